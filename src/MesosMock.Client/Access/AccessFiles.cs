using System.Collections.Concurrent;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace MesosMock.Client.Access;

/// <summary>
/// Reads the files of a <see cref="ClientAccess"/>. A mistake is an <see cref="ArgumentException"/>
/// whose message is for the user, and never has the content of a file.
/// </summary>
internal static class AccessFiles
{
    private const string Scheme = "file://";

    // A device or a pipe may be endless.
    private const int LettersMax = 1 << 20;

    // A pipe, as from <(command) in a shell, can be read only once.
    private static readonly ConcurrentDictionary<string, string> Pipes = [];

    /// <returns>Null if none is given.</returns>
    public static (string Principal, string Secret)? ReadCredential(ClientAccess access)
    {
        if (access.Credential is not { } given)
        {
            return null;
        }

        var name = access.NameOf(nameof(access.Credential));
        var isFile = given.StartsWith(Scheme, StringComparison.Ordinal) || File.Exists(given);
        if (!isFile)
        {
            // The text may be a secret, so the message does not repeat it.
            return given.Split(':', 2) is [[_, ..] principal, var secret]
                ? (principal, secret)
                : throw new ArgumentException(
                    $"{name}: is neither principal:secret nor a file that exists");
        }

        return ParseCredential(ReadText(name, given).Trim()) ?? throw new ArgumentException(
            $"{name}: {given} has no credential; allowed: "
            + """{"principal":"…","secret":"…"}, a master's list of these, """
            + "or a line with principal and secret");
    }

    /// <returns>Null if none is given.</returns>
    public static X509Certificate2Collection? ReadAuthorities(ClientAccess access)
    {
        var name = access.NameOf(nameof(access.CaFile));
        return access.CaFile is { } path
            ? ParseCertificates(name, path, ReadText(name, path))
            : null;
    }

    /// <returns>The client's certificate with its key and chain; null if none is given.</returns>
    public static SslStreamCertificateContext? ReadCertificate(ClientAccess access)
    {
        var name = access.NameOf(nameof(access.CertFile));
        var keyName = access.NameOf(nameof(access.KeyFile));
        if (access.CertFile is not { } path)
        {
            return access.KeyFile is null
                ? null
                : throw new ArgumentException($"{keyName}: needs {name}");
        }

        var text = ReadText(name, path);
        var chain = ParseCertificates(name, path, text);
        var key = access.KeyFile is null ? text : ReadText(keyName, access.KeyFile);
        try
        {
            // Windows cannot use a key that comes straight from PEM.
            using var pair = X509Certificate2.CreateFromPem(text, key);
            return SslStreamCertificateContext.Create(
                X509CertificateLoader.LoadPkcs12(pair.Export(X509ContentType.Pkcs12), null),
                chain,
                offline: true);
        }
        catch (Exception error) when (error is CryptographicException or ArgumentException)
        {
            throw new ArgumentException(
                $"{access.KeyFile ?? path} does not have the key of the certificate in {path}; "
                    + $"give it as PEM without a password with {keyName}",
                error);
        }
    }

    /// <summary>
    /// The forms of Mesos: JSON with one credential or with a master's list, or a line of text.
    /// </summary>
    private static (string, string)? ParseCredential(string text)
    {
        if (!text.StartsWith('{'))
        {
            var line = text.Split(['\r', '\n'], StringSplitOptions.TrimEntries)
                .FirstOrDefault(text => text is [not '#', ..], "");
            var words = line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
            return (words.Length == 1 ? words[0].Split(':', 2) : words) is [var name, var secret]
                ? (name, secret)
                : null;
        }

        try
        {
            var root = JsonNode.Parse(text);
            var first = root?["credentials"] is JsonArray and [var item, ..] ? item : root;
            return (string?)first?["principal"] is [_, ..] principal
                ? (principal, (string?)first["secret"] ?? "")
                : null;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException
            or ArgumentException)
        {
            // Its message could quote the secret.
            return null;
        }
    }

    private static X509Certificate2Collection ParseCertificates(
        string name, string path, string text)
    {
        var problem = $"{name}: {path} has no valid certificate; allowed: PEM, which begins with "
            + "-----BEGIN CERTIFICATE-----";
        var certificates = new X509Certificate2Collection();
        try
        {
            certificates.ImportFromPem(text);
        }
        catch (CryptographicException error)
        {
            throw new ArgumentException(problem, error);
        }

        return certificates.Count > 0 ? certificates : throw new ArgumentException(problem);
    }

    private static string ReadText(string name, string given)
    {
        var path = given.StartsWith(Scheme, StringComparison.Ordinal)
            ? given[Scheme.Length..]
            : given;
        if (path.Length == 0)
        {
            throw new ArgumentException($"{name}: is empty; allowed: the path of a file");
        }

        try
        {
            return Pipes.GetValueOrDefault(path) ?? ReadFile(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            var reason = error switch
            {
                _ when Directory.Exists(path) => "it is a directory",
                FileNotFoundException or DirectoryNotFoundException => "there is no such file",
                UnauthorizedAccessException => "permission denied",
                _ => error.Message,
            };
            throw new ArgumentException($"{name}: {path} cannot be read: {reason}", error);
        }
    }

    private static string ReadFile(string path)
    {
        using var reader = new StreamReader(path);
        var text = new StringBuilder();
        while (text.Length < LettersMax && reader.Read() is >= 0 and var character)
        {
            text.Append((char)character);
        }

        return reader.BaseStream.CanSeek ? $"{text}" : Pipes.GetOrAdd(path, $"{text}");
    }
}
