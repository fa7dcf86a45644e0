using MesosMock.Server.ZooKeeper;

namespace MesosMock.Server;

/// <summary>The settings that a framework's process gets in its command and environment.</summary>
/// <param name="Masters">The URLs of all masters, without a slash at the end.</param>
/// <param name="CaFile">The file of the certificate authority to trust; null for none.</param>
/// <param name="CertFile">The file of a client certificate; null for none.</param>
/// <param name="KeyFile">The private key's file; null if <c>CertFile</c> contains the key.</param>
internal sealed record FrameworkSettings(
    IReadOnlyList<string> Masters, string? CaFile, string? CertFile, string? KeyFile = null)
{
    /// <summary>The variables such as <c>MESOSMOCK_CA_FILE</c> that have a value.</summary>
    public IEnumerable<KeyValuePair<string, string>> Variables =>
        from setting in Values
        where setting.Value is not null
        select KeyValuePair.Create($"MESOSMOCK_{setting.Name.ToUpperInvariant()}", setting.Value);

    /// <summary>Additional settings that the framework's process gets only in some cases, such as
    /// <c>state_dir</c>.</summary>
    internal (string Name, string? Value)[] More { get; init; } = [];

    /// <summary>The host name that the masters advertise; null if it is not known.</summary>
    internal string? Hostname { get; init; }

    /// <summary>The names by which a client reaches the masters.</summary>
    internal IEnumerable<string> Hosts =>
        Masters.Select(url => new Uri(url).Host).Append(Hostname).OfType<string>();

    private (string Name, string? Value)[] Values =>
    [
        ("url", Masters[0]),
        ("masters", string.Join(',', Masters)),
        ("ca_file", CaFile),
        ("cert_file", CertFile),
        ("key_file", KeyFile ?? CertFile),
        .. More,
    ];

    /// <summary>Fills in placeholders such as <c>{ca_file}</c>. Other braces stay, since a command
    /// may contain JSON, or a shell's <c>${name}</c>.</summary>
    public string Fill(string text) => Placeholders.Fill(text, Values);

    /// <summary>Fills in a text's placeholders, including <c>{address}</c> and
    /// <c>{port}</c>.</summary>
    internal string FillWithAddress(string text)
    {
        var url = new Uri(Masters[0]);
        return Placeholders.Fill(
            text, [.. Values, ("address", $"{url.Host}:{url.Port}"), ("port", $"{url.Port}")]);
    }

    /// <summary>The same for a part of a command line, which every user of the computer can read.
    /// </summary>
    internal string FillArgument(string text)
    {
        var more = Array.ConvertAll(More, setting => (setting.Name, WithoutLogin(setting.Value)));
        return (this with { More = more }).FillWithAddress(text);
    }

    private static string? WithoutLogin(string? value) =>
        ZooKeeperUrl.TryParse(value ?? "", out var url, out _) && url.Credentials is not null
            ? url.WithoutLogin()
            : value;
}
