using System.Globalization;
using System.Text.RegularExpressions;

namespace MesosMock.Client.Control;

/// <summary>Address of a running mock master, the same for all commands.</summary>
internal static partial class MockAddress
{
    public const string UrlHelp = "Address of the mock master. Default $MESOSMOCK_URL, "
        + "else http://127.0.0.1:5050.";

    public const string PortHelp = "Port of a mock master on this machine.";

    private const string UrlVariable = "MESOSMOCK_URL";

    /// <summary>The token from the environment; null for none.</summary>
    public static string? Token => new ClientAccess().WithEnvironment().Token;

    /// <summary>The error in a token; null if the token is valid in an HTTP header.</summary>
    public static string? FindTokenProblem(string? token)
    {
        var problems = new ClientAccess { Token = token }.FindProblems();
        return problems.Count == 1 ? problems[0] : null;
    }

    /// <summary>The address to use if no option gives one.</summary>
    public static string Default =>
        Environment.GetEnvironmentVariable(UrlVariable) is { Length: > 0 } url
            ? url
            : OfPort("5050");

    public static string OfPort(string port) => $"127.0.0.1:{port}";

    /// <summary>Error message for an invalid port; null if the port is valid.</summary>
    public static string? FindProblem(string port)
    {
        var isNumber = ushort.TryParse(
            port, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        return isNumber && number > 0 ? null : $"--port: \"{port}\" is not a port; use 1 to 65535";
    }

    /// <summary>Parses a URL with or without a scheme; null if it is invalid.</summary>
    public static Uri? Read(string url, ClientAccess access)
    {
        if (!url.Contains("://", StringComparison.Ordinal))
        {
            url = $"{SchemeOf(access)}://{url}";
        }

        if (!Uri.TryCreate(url, UriKind.Absolute, out var address))
        {
            return null;
        }

        var isHttp = address.Scheme is "http" or "https";
        return isHttp ? new Uri(WithoutUser(address.OriginalString)) : null;
    }

    /// <summary>Appends a path to that of a URL, which may be the prefix of a proxy.</summary>
    /// <exception cref="ArgumentException">The URL has no scheme.</exception>
    public static Uri Below(Uri url, string path)
    {
        if (url is not { IsAbsoluteUri: true, Scheme: "http" or "https" })
        {
            throw new ArgumentException(DescribeInvalid(url.OriginalString), nameof(url));
        }

        return new($"{url.GetLeftPart(UriPartial.Path).TrimEnd('/')}/{path}");
    }

    /// <summary>Creates a client, or prints the errors in its flags and returns null.</summary>
    public static ControlClient? Connect(Uri address, ClientAccess access, TextWriter errors)
    {
        var problems = access.FindProblems();
        foreach (var problem in problems)
        {
            errors.WriteLine($"mesosmock: {problem}");
        }

        return problems.Count == 0 ? ControlClient.Create(address, access) : null;
    }

    /// <summary>Error message for a text that <see cref="Read"/> refuses.</summary>
    public static string DescribeInvalid(string url) =>
        $"invalid URL \"{WithoutUser(url)}\"; use http://HOST:PORT";

    /// <summary>Error message for a mock that does not answer.</summary>
    public static string Describe(Uri address, HttpRequestException error)
    {
        if (error is AccessException or LostAnswerException)
        {
            return $"mesosmock: {error.Message}";
        }

        var reason = error.InnerException?.Message ?? error.Message;
        return $"mesosmock: cannot reach {address.OriginalString}: {reason}; "
            + "mesosmock starts a mock; --url selects another address";
    }

    /// <summary>Removes the user and password from a URL, since error messages repeat the
    /// URL.</summary>
    public static string WithoutUser(string url) => UserInfo().Replace(url, "");

    // Matches "user:secret@" at the start of a URL, or after its scheme.
    [GeneratedRegex("(?<=^|://)[^/]*@")]
    private static partial Regex UserInfo();

    private static string SchemeOf(ClientAccess access) =>
        access is { CaFile: null, CertFile: null, Insecure: false }
            ? Uri.UriSchemeHttp
            : Uri.UriSchemeHttps;
}
