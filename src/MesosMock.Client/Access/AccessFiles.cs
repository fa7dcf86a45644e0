using System.Collections.Concurrent;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using System.Text.Json.Nodes;
using MesosMock.Client.Files;

namespace MesosMock.Client.Access;

/// <summary>
/// Reads the files of a <see cref="ClientAccess"/>. Invalid input throws an
/// <see cref="ArgumentException"/> whose message is for the user and never quotes a file's content.
/// </summary>
internal static class AccessFiles
{
    private const string Scheme = "file://";

    // A device or a pipe may be endless.
    private const int BytesMax = 1 << 20;

    // Caches the content of pipes, such as a shell's process substitution, which can be read only
    // once.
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
            var parts = given.Split(':', 2);
            if (parts.Length < 2 || parts[0].Length == 0)
            {
                // The given value may be a secret, so the error message does not quote it.
                throw new ArgumentException(
                    $"{name}: is neither principal:secret nor a file that exists");
            }

            return (parts[0], parts[1]);
        }

        var text = ReadText(name, given).Trim();
        var credential = text.StartsWith('{') ? ParseJsonCredential(text) : ParseCredential(text);
        return credential ?? throw new ArgumentException(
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
            if (access.KeyFile is not null)
            {
                throw new ArgumentException($"{keyName}: needs {name}");
            }

            return null;
        }

        var text = ReadText(name, path);
        var chain = ParseCertificates(name, path, text);
        var key = access.KeyFile is null ? text : ReadText(keyName, access.KeyFile);
        try
        {
            // Windows cannot use a key that comes straight from PEM.
            using var pair = X509Certificate2.CreateFromPem(text, key);
            var pkcs12 = pair.Export(X509ContentType.Pkcs12);
            var certificate = X509CertificateLoader.LoadPkcs12(pkcs12, password: null);
            return SslStreamCertificateContext.Create(certificate, chain, offline: true);
        }
        catch (Exception error) when (error is CryptographicException or ArgumentException)
        {
            throw new ArgumentException(
                $"{access.KeyFile ?? path} does not have the key of the certificate in {path}; "
                    + $"give it as PEM without a password with {keyName}",
                error);
        }
    }

    /// <summary>Reads a credential in Mesos's text format: the first line that is not a
    /// comment.</summary>
    private static (string, string)? ParseCredential(string text)
    {
        var lines = text.Split(['\r', '\n'], StringSplitOptions.TrimEntries);
        var first = lines.FirstOrDefault(line => line.Length > 0 && !line.StartsWith('#')) ?? "";
        var words = first.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
        if (words.Length == 1)
        {
            words = words[0].Split(':', 2);
        }

        return words is [var principal, var secret] ? (principal, secret) : null;
    }

    /// <summary>Reads Mesos's JSON forms: one credential, or the first of a list.</summary>
    private static (string, string)? ParseJsonCredential(string text)
    {
        try
        {
            var credential = JsonNode.Parse(text);
            if (credential?["credentials"] is JsonArray { Count: > 0 } list)
            {
                credential = list[0];
            }

            var principal = (string?)credential?["principal"];
            if (string.IsNullOrEmpty(principal))
            {
                return null;
            }

            var secret = (string?)credential?["secret"] ?? "";
            return (principal, secret);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException
            or ArgumentException)
        {
            // Drop the JSON parser's exception, because its message could quote the secret.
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

        if (certificates.Count == 0)
        {
            throw new ArgumentException(problem);
        }

        return certificates;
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
        catch (Exception error)
            when (error is IOException or UnauthorizedAccessException or FormatException)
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
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read);
        var bytes = new byte[BytesMax + 1];
        var count = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        if (count > BytesMax)
        {
            throw new FormatException($"it is larger than {BytesMax >> 20} MB");
        }

        var text = TextFile.Decode(bytes[..count]);
        return file.CanSeek ? text : Pipes.GetOrAdd(path, text);
    }
}
