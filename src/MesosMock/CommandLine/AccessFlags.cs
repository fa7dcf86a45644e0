using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The command-line flags for credentials and TLS (<see cref="ClientAccess"/>), the same
/// for all commands.</summary>
internal static class AccessFlags
{
    /// <summary>The only access flag without a value. It has no environment variable, so that it
    /// cannot be on without the user seeing it.</summary>
    public const string Insecure = "--insecure";

    private static readonly Flag[] WithValues =
    [
        new(
            "--token",
            "TOKEN",
            nameof(ClientAccess.Token),
            "The token of the control API, if [control] token is set."),
        new(
            "--credential",
            "CREDENTIAL",
            nameof(ClientAccess.Credential),
            "principal:secret, or a file as Mesos reads it, if [master] credentials is set."),
        new(
            "--ca-file",
            "FILE",
            nameof(ClientAccess.CaFile),
            "The CA certificate to trust, as PEM. It makes https the default scheme."),
        new(
            "--cert-file",
            "FILE",
            nameof(ClientAccess.CertFile),
            "The client's certificate as PEM, if the mock asks for one."),
        new("--key-file", "FILE", nameof(ClientAccess.KeyFile), "The key of that certificate."),
    ];

    /// <summary>Whether an argument is one of the credential and TLS flags that take a
    /// value.</summary>
    public static bool HasValue(string name) => WithValues.Any(flag => flag.Name == name);

    public static IEnumerable<Option> CreateOptions() =>
    [
        .. WithValues.Select(flag => TextOptions.Create(
            flag.Name, flag.Value, $"{flag.Help} Default ${flag.Variable}.")),
        new Option<bool>(Insecure)
        {
            Description = "Accept any certificate, to end a fault such as tls.expire. Others on "
                + "the network could then read the credential.",
        },
    ];

    /// <summary>Reads the credential and TLS options of <see cref="CreateOptions"/>, and their
    /// environment variables.</summary>
    public static ClientAccess Read(ParseResult result) =>
        Read(result.GetValue<string?>, result.GetValue<bool>(Insecure));

    /// <summary>Reads the access flags, and the environment variables for those that are
    /// missing.</summary>
    /// <param name="valueOf">The value of a flag; null without it.</param>
    /// <param name="isInsecure">Whether <see cref="Insecure"/> is given.</param>
    public static ClientAccess Read(Func<string, string?> valueOf, bool isInsecure)
    {
        return new ClientAccess
        {
            Token = ValueOfProperty(nameof(ClientAccess.Token)),
            Credential = ValueOfProperty(nameof(ClientAccess.Credential)),
            CaFile = ValueOfProperty(nameof(ClientAccess.CaFile)),
            CertFile = ValueOfProperty(nameof(ClientAccess.CertFile)),
            KeyFile = ValueOfProperty(nameof(ClientAccess.KeyFile)),
            Insecure = isInsecure,
            NameOf = NameOfProperty,
        }.WithEnvironment();

        string? ValueOfProperty(string property) => valueOf(FlagOf(property).Name);

        string NameOfProperty(string property) =>
            property == nameof(ClientAccess.Insecure) ? Insecure : SourceOf(FlagOf(property));

        // An error message names the environment variable if the value may have come from there.
        string SourceOf(Flag flag)
        {
            var isFromVariable = valueOf(flag.Name) is null
                && !string.IsNullOrEmpty(Environment.GetEnvironmentVariable(flag.Variable));
            return isFromVariable ? flag.Variable : flag.Name;
        }
    }

    private static Flag FlagOf(string property) =>
        WithValues.Single(flag => flag.Property == property);

    private sealed record Flag(string Name, string Value, string Property, string Help)
    {
        /// <summary>The flag's environment variable, such as <c>MESOSMOCK_CA_FILE</c> for
        /// <c>--ca-file</c>.</summary>
        public string Variable => $"MESOSMOCK_{Name[2..].Replace('-', '_').ToUpperInvariant()}";
    }
}
