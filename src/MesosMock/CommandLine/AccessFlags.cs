using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The flags of a <see cref="ClientAccess"/>, the same for all commands.</summary>
internal static class AccessFlags
{
    /// <summary>The only one without a value, and without a variable: it is never on unseen.
    /// </summary>
    public const string AllowExpired = "--allow-expired";

    private static readonly Flag[] WithValues =
    [
        new(
            "--token",
            "TOKEN",
            nameof(ClientAccess.Token),
            "What the control API asks for, if [control] token is set."),
        new(
            "--credential",
            "CREDENTIAL",
            nameof(ClientAccess.Credential),
            "principal:secret, or a file as Mesos reads it, if [master] credentials is set."),
        new(
            "--ca-file",
            "FILE",
            nameof(ClientAccess.CaFile),
            "The authority to trust, as PEM. With it an address without a scheme is https."),
        new(
            "--cert-file",
            "FILE",
            nameof(ClientAccess.CertFile),
            "The client's certificate as PEM, if the mock asks for one."),
        new("--key-file", "FILE", nameof(ClientAccess.KeyFile), "The key of that certificate."),
    ];

    /// <summary>Whether a word is one of the flags that have a value.</summary>
    public static bool HasValue(string name) => WithValues.Any(flag => flag.Name == name);

    public static IEnumerable<Option> CreateOptions() =>
    [
        .. WithValues.Select(flag => TextOptions.Create(
            flag.Name, flag.Value, $"{flag.Help} Default ${flag.Variable}.")),
        new Option<bool>(AllowExpired)
        {
            Description = "Accept an expired certificate, for example to end the fault tls.expire. "
                + "Authority and name are still checked.",
        },
    ];

    /// <summary>Reads the options of <see cref="CreateOptions"/>, and the variables.</summary>
    public static ClientAccess Read(ParseResult result) =>
        Read(result.GetValue<string?>, result.GetValue<bool>(AllowExpired));

    /// <summary>Reads the flags, and the variables for those that are missing.</summary>
    /// <param name="valueOf">The value of a flag; null without it.</param>
    /// <param name="allowsExpired">Whether <see cref="AllowExpired"/> is given.</param>
    public static ClientAccess Read(Func<string, string?> valueOf, bool allowsExpired)
    {
        return new ClientAccess
        {
            Token = valueOf(FlagOf(nameof(ClientAccess.Token)).Name),
            Credential = valueOf(FlagOf(nameof(ClientAccess.Credential)).Name),
            CaFile = valueOf(FlagOf(nameof(ClientAccess.CaFile)).Name),
            CertFile = valueOf(FlagOf(nameof(ClientAccess.CertFile)).Name),
            KeyFile = valueOf(FlagOf(nameof(ClientAccess.KeyFile)).Name),
            AllowExpired = allowsExpired,
            NameOf = property => property == nameof(ClientAccess.AllowExpired)
                ? AllowExpired
                : SourceOf(FlagOf(property)),
        }.WithEnvironment();

        // A message names the variable if the value may have come from there.
        string SourceOf(Flag flag) => valueOf(flag.Name) is null
            && Environment.GetEnvironmentVariable(flag.Variable) is [_, ..]
                ? flag.Variable
                : flag.Name;
    }

    private static Flag FlagOf(string property) =>
        WithValues.Single(flag => flag.Property == property);

    private sealed record Flag(string Name, string Value, string Property, string Help)
    {
        public string Variable => $"MESOSMOCK_{Name[2..].Replace('-', '_').ToUpperInvariant()}";
    }
}
