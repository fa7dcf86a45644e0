using System.Diagnostics;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using MesosMock.Client.Files;

namespace MesosMock.Server.Security;

/// <summary>Stores the mock's CA in files, so that clients still trust a restarted mock, and all
/// mocks that use one folder share the CA. Only files that a mock wrote are overwritten.</summary>
/// <remarks>The key file also contains the certificate, and the other files are derived from it. It
/// is locked while the files are used, since mocks may start at the same moment.</remarks>
internal static class AuthorityFiles
{
    private const string Extension = ".pem";

    // A mock's certificate files have less than 2,000 bytes, unless there are very many host names.
    private const int FileBytesMax = 1 << 20;

    // A client certificate is replaced when it expires in fewer days than this.
    private const int DaysLeftMin = 90;

    private static readonly TimeSpan LockTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LockPause = TimeSpan.FromMilliseconds(20);

    private static readonly OutputKind Certificate = new("a certificate of a mock", IsOwn);

    /// <summary>The key file: <c>mesosmock-ca-key.pem</c> for <c>mesosmock-ca.pem</c>.</summary>
    public static string KeyFileOf(string path) =>
        $"{Path.ChangeExtension(path, null)}-key{Extension}";

    /// <summary>The client certificate's file: <c>mesosmock-client.pem</c> for
    /// <c>mesosmock-ca.pem</c>.</summary>
    public static string ClientFileOf(string path)
    {
        const string Mark = "-ca";
        var stem = Path.ChangeExtension(path, null);
        if (stem.EndsWith(Mark, StringComparison.Ordinal))
        {
            stem = stem[..^Mark.Length];
        }

        return $"{stem}-client{Extension}";
    }

    /// <summary>Reads the certificate authority and the client certificate, or creates and writes
    /// them.</summary>
    /// <param name="path">The file of the authority's certificate.</param>
    /// <param name="clientNames">The hosts of clients; null if they need no certificate.</param>
    /// <exception cref="IOException">A file is not ours, or cannot be read or written.</exception>
    public static (CertificateAuthority Authority, X509Certificate2? Client) Load(
        string path, X509Extension? clientNames)
    {
        try
        {
            // Existing certificate files are checked before any is written, so that a refused start
            // leaves nothing behind.
            ThrowIfForeign(path);
            if (clientNames is not null)
            {
                ThrowIfForeign(ClientFileOf(path));
            }

            using var keyFile = Lock(KeyFileOf(path));
            var authority = LoadAuthority(path, keyFile);
            var client =
                clientNames is null ? null : LoadClient(ClientFileOf(path), authority, clientNames);
            return (authority, client);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            var cause = error switch
            {
                DirectoryNotFoundException => "there is no such folder",
                UnauthorizedAccessException => "permission denied for it, or for a file beside it",
                _ => error.Message.TrimEnd('.'),
            };
            throw new IOException(
                $"the TLS authority cannot be kept in {path}: {cause}; name another file with "
                    + "[tls] authority_file, or \"\" for none",
                error);
        }
    }

    /// <summary>Why the existing files of the certificate authority cannot be used; null if they
    /// can.</summary>
    public static string? FindProblem(string path)
    {
        try
        {
            ThrowIfForeign(path);
            ThrowIfForeign(KeyFileOf(path));
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return $"the TLS authority cannot be kept in {path}: {error.Message}";
        }
    }

    /// <exception cref="IOException">The file was not written by a mock.</exception>
    private static void ThrowIfForeign(string path)
    {
        var refusal = StreamPaths.IsStream(path)
            ? "this is not a file"
            : UserFile.FindRefusal(path, Certificate);
        if (refusal is not null)
        {
            throw new IOException($"{Path.GetFileName(path)}: {refusal}");
        }
    }

    private static string ReadIfPresent(string path) =>
        File.Exists(UserFile.TargetOf(path)) ? File.ReadAllText(path) : "";

    private static string ReadAll(Stream file)
    {
        file.Position = 0;
        using var reader = new StreamReader(file, leaveOpen: true);
        return reader.ReadToEnd();
    }

    private static bool IsCutShort(string text) =>
        text.StartsWith("-----BEGIN CERTIFICATE", StringComparison.Ordinal)
        && !text.Contains("-----END CERTIFICATE-----", StringComparison.Ordinal);

    /// <exception cref="IOException">The file may be a mock's, but is incomplete.</exception>
    private static bool IsOwn(Stream file)
    {
        var text = file.Length <= FileBytesMax ? ReadAll(file) : "";
        if (IsCutShort(text))
        {
            throw new IOException(
                "the file is cut short, as after a crash; delete it to get a new authority");
        }

        try
        {
            X509Certificate2Collection all = [];
            all.ImportFromPem(text);
            return all is [var only] && CertificateAuthority.IsOfMock(only);
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    private static FileStream Lock(string path)
    {
        var options = new FileStreamOptions { Share = FileShare.None, BufferSize = 0 };

        // A key file that already has content is only read, so its folder may be read-only.
        if (new FileInfo(path) is not { Exists: true, Length: > 0 })
        {
            options.Mode = FileMode.OpenOrCreate;
            options.Access = FileAccess.ReadWrite;
            if (!OperatingSystem.IsWindows())
            {
                options.UnixCreateMode = OutputKind.Private;
            }
        }

        var start = Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                // The content counts only under the lock, since another mock may be writing it.
                return UserFile.Open(path, OutputKind.Any, options);
            }
            catch (IOException) when (
                File.Exists(path) && Stopwatch.GetElapsedTime(start) < LockTimeout)
            {
                // Another mock holds the lock on the key file, so wait and retry.
                Thread.Sleep(LockPause);
            }
        }
    }

    /// <summary>The certificate with its key; null if the text lacks one of them.</summary>
    private static X509Certificate2? ReadWithKey(string text)
    {
        try
        {
            return X509Certificate2.CreateFromPem(certPem: text, keyPem: text);
        }
        catch (Exception error) when (error is CryptographicException or ArgumentException)
        {
            return null;
        }
    }

    private static CertificateAuthority LoadAuthority(string path, FileStream keyFile)
    {
        if (UserFile.FindRefusal(keyFile, Certificate) is { } refusal)
        {
            throw new IOException($"{Path.GetFileName(keyFile.Name)}: {refusal}");
        }

        var text = ReadAll(keyFile);
        var authority = text.Length == 0 ? CreateAuthority(keyFile) : ParseAuthority(path, text);
        var pem = CertificateAuthority.Export(authority.Certificate).Chain;
        if (ReadIfPresent(path).ReplaceLineEndings("\n") != pem)
        {
            UserFile.Write(path, Certificate, Encoding.ASCII.GetBytes(pem));
        }

        return authority;
    }

    private static CertificateAuthority ParseAuthority(string path, string text)
    {
        var certificate = ReadWithKey(text) ?? throw new IOException(
            $"{KeyFileOf(path)} has no valid key; delete it to get a new authority");
        return new CertificateAuthority(certificate);
    }

    private static CertificateAuthority CreateAuthority(FileStream keyFile)
    {
        var authority = CertificateAuthority.Create();
        var pem = CertificateAuthority.Export(authority.Certificate);
        if (!OperatingSystem.IsWindows())
        {
            // Set the key file's permissions explicitly, since an empty file with other permissions
            // may have existed.
            File.SetUnixFileMode(keyFile.SafeFileHandle, OutputKind.Private);
        }

        try
        {
            keyFile.Write(Encoding.ASCII.GetBytes(pem.Chain + pem.Key));
        }
        catch (Exception error) when (error is IOException or ArgumentOutOfRangeException)
        {
            // Empty the key file after a failed write: the next start accepts an empty file, but
            // not a partial key.
            keyFile.SetLength(0);
            throw new IOException(error.Message, error);
        }

        return authority;
    }

    private static X509Certificate2 LoadClient(
        string path, CertificateAuthority authority, X509Extension names)
    {
        var kept = ReadWithKey(ReadIfPresent(path));
        if (kept is not null
            && kept.Issuer == authority.Certificate.Subject
            && kept.NotAfter > DateTime.Now.AddDays(DaysLeftMin)
            && kept.Extensions.Any(other => other.RawData.SequenceEqual(names.RawData)))
        {
            return kept;
        }

        var client = authority.IssueForClients(names);
        var pem = CertificateAuthority.Export(client);
        var secret = Certificate with { Mode = OutputKind.Private };
        UserFile.Write(path, secret, Encoding.ASCII.GetBytes(pem.Chain + pem.Key));
        return client;
    }
}
