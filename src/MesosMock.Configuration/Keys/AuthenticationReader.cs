using System.Text;

namespace MesosMock.Configuration.Keys;

/// <summary>Reads the authentication keys of <c>[master]</c>, which are named after Mesos's
/// flags.</summary>
internal static class AuthenticationReader
{
    private const string FrameworksKey = "authenticate_http_frameworks";
    private const string ReadWriteKey = "authenticate_http_readwrite";
    private const string ReadOnlyKey = "authenticate_http_readonly";
    private const string AgentsKey = "authenticate_http_at_agents";
    private const string CredentialsKey = "credentials";
    private const string JwtKey = "jwt_secret_key";

    private static readonly OptionType<IReadOnlyList<AuthenticationScheme>> Schemes =
        OptionTypes.List(
            OptionTypes.Choice(
                ("basic", AuthenticationScheme.Basic), ("jwt", AuthenticationScheme.Jwt)),
            "a list of \"basic\" and \"jwt\"");

    // The value may be the credentials themselves, as with acls. Listings must hide those.
    private static readonly OptionType<string?> CredentialsText = OptionTypes.OptionalText(
        "a path, JSON text, or \"\" for none") with
    {
        Format = value => TomlText.Quote(MaskJson(value ?? "")),
    };

    public static MasterServerOptions Read(SectionReader section, MasterServerOptions server)
    {
        var defaults = server.Authentication;
        var options = new AuthenticationOptions
        {
            AuthenticatesFrameworks = ReadSwitch(section, FrameworksKey),
            AuthenticatesReadWrite = ReadSwitch(section, ReadWriteKey),
            AuthenticatesReadOnly = ReadSwitch(section, ReadOnlyKey),
            AuthenticatesAtAgents = ReadSwitch(section, AgentsKey),
            Schemes = ReadSchemes(section, "http_authenticators", defaults.Schemes),
            FrameworkSchemes =
                ReadSchemes(section, "http_framework_authenticators", defaults.FrameworkSchemes),
        };
        var credentials = section.Read(CredentialsKey, fallback: null, CredentialsText);
        var key = section.Read(JwtKey, fallback: null, OptionTypes.File);
        RequireSecrets(section, options, credentials is not null, key is not null);
        if (credentials is not null)
        {
            options = ReadCredentials(section, credentials, options);
        }

        if (key is not null)
        {
            options = options with { JwtSecretKey = ReadKey(section, key) };
        }

        return server with { Authentication = options };
    }

    private static string MaskJson(string value) => NamedFile.IsJson(value) ? "***" : value;

    private static bool ReadSwitch(SectionReader section, string key) =>
        section.Read(key, fallback: false, OptionTypes.Boolean);

    private static IReadOnlyList<AuthenticationScheme> ReadSchemes(
        SectionReader section, string key, IReadOnlyList<AuthenticationScheme> fallback)
    {
        var schemes = section.Read(key, fallback, Schemes);
        if (schemes.Count == 0)
        {
            section.Problem(key, $"is empty; allowed: {Schemes.Text.Allowed}");
        }

        return schemes;
    }

    /// <summary>Reports an error if authentication is on but its secrets are missing. A real master
    /// does not start then either (src/common/http.cpp, initializeHttpAuthenticators).</summary>
    private static void RequireSecrets(
        SectionReader section, AuthenticationOptions options, bool hasCredentials, bool hasKey)
    {
        Require(FrameworksKey, options.AuthenticatesFrameworks, options.FrameworkSchemes);
        Require(ReadWriteKey, options.AuthenticatesReadWrite, options.Schemes);
        Require(ReadOnlyKey, options.AuthenticatesReadOnly, options.Schemes);
        Require(AgentsKey, options.AuthenticatesAtAgents, options.Schemes);

        void Require(string key, bool isOn, IReadOnlyList<AuthenticationScheme> schemes)
        {
            if (isOn && schemes.Contains(AuthenticationScheme.Basic) && !hasCredentials)
            {
                section.Problem(
                    key, $"needs {CredentialsKey} = \"FILE\", with a principal and its secret");
            }

            if (isOn && schemes.Contains(AuthenticationScheme.Jwt) && !hasKey)
            {
                section.Problem(key, $"needs {JwtKey} = \"FILE\", with the key that signs tokens");
            }
        }
    }

    private static AuthenticationOptions ReadCredentials(
        SectionReader section, string value, AuthenticationOptions options)
    {
        if (NamedFile.IsJson(value))
        {
            return options with { Credentials = ParseCredentials(section, value, place: "") };
        }

        var file = NamedFile.Read(section, CredentialsKey, value, isOfSecret: true);
        if (file is null)
        {
            return options;
        }

        return options with
        {
            Credentials = ParseCredentials(section, file.Text, place: $"{file.Path}: "),
            CredentialsFile = file.Path,
        };
    }

    private static List<KeyValuePair<string, string>> ParseCredentials(
        SectionReader section, string text, string place)
    {
        var parsed = new CredentialsFile(text);
        parsed.Problems.ForEach(problem => section.Problem(CredentialsKey, place + problem));
        parsed.Warnings.ForEach(warning => section.Warning(CredentialsKey, place + warning));
        return parsed.Credentials;
    }

    /// <summary>Reads a secret key without the file's trailing newline. Differs from Mesos, where
    /// the newline is part of the key.</summary>
    private static byte[] ReadKey(SectionReader section, string path)
    {
        var file = NamedFile.Read(section, JwtKey, path, isOfSecret: true);
        var key = file?.Text.TrimEnd('\r', '\n') ?? "";
        if (file is not null && key.Length == 0)
        {
            section.Problem(JwtKey, $"{file.Path} is empty");
        }

        return Encoding.UTF8.GetBytes(key);
    }
}
