using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace MesosMock.Configuration.Keys;

/// <summary>Reads <c>[tls]</c>. The keys are named after Mesos's variables.</summary>
internal static class TlsReader
{
    private const string Enabled = "enabled";
    private const string CertFile = "cert_file";
    private const string KeyFile = "key_file";
    private const string CaFile = "ca_file";
    private const string CaDir = "ca_dir";
    private const string Downgrade = "support_downgrade";
    private const string RequireClientCert = "require_client_cert";
    private const string Tls12 = "enable_tls_v1_2";
    private const string CiphersKey = "ciphers";
    private const string Modern = "modern";
    private const string Mesos = "mesos";

    // DER and PKCS #12 begin with this byte.
    private const byte Asn1SequenceTag = 0x30;

    // The object identifiers of the kinds of keys that .NET can use for TLS.
    private const string RsaKey = "1.2.840.113549.1.1.1";
    private const string EllipticKey = "1.2.840.10045.2.1";

    private static readonly OptionType<bool> ValidationScheme =
        OptionTypes.Choice(("legacy", true), ("openssl", false));

    private static readonly OptionType<string> Ciphers = OptionTypes.Text(
        $"\"{Modern}\", \"{Mesos}\", or names of OpenSSL with colons between, such as "
            + "\"ECDHE-RSA-AES128-GCM-SHA256:AES128-SHA\"",
        FindCipherProblem);

    public static MasterServerOptions Read(SectionReader section, MasterServerOptions server)
    {
        var tls = server.Tls;
        bool Flag(string key, bool fallback) => section.Read(key, fallback, OptionTypes.Boolean);
        string? ReadPath(string key) => section.Read(key, fallback: null, OptionTypes.File);

        var isEnabled = Flag(Enabled, tls.IsEnabled);
        var authorityFile = section.Read("authority_file", "mesosmock-ca.pem", OptionTypes.File);
        var certFile = ReadPath(CertFile);
        var keyFile = ReadPath(KeyFile);
        tls = tls with
        {
            IsEnabled = isEnabled,
            AuthorityFile = authorityFile,
            SupportsDowngrade = Flag(Downgrade, tls.SupportsDowngrade),
            RequiresClientCertificate = Flag(RequireClientCert, tls.RequiresClientCertificate),
        };
        var caFile = ReadPath(CaFile);
        var caDir = ReadPath(CaDir);
        tls = tls with
        {
            VerifiesClientName = section.Read(
                "hostname_validation_scheme", tls.VerifiesClientName, ValidationScheme),
            VerifiesClientAddress = Flag("verify_ipadd", tls.VerifiesClientAddress),
            IsTls12Enabled = Flag(Tls12, tls.IsTls12Enabled),
            IsTls13Enabled = Flag("enable_tls_v1_3", tls.IsTls13Enabled),
            Ciphers = CiphersOf(section.Read(CiphersKey, Modern, Ciphers)),
        };
        if (!isEnabled)
        {
            if (certFile is not null || tls.RequiresClientCertificate)
            {
                section.Warning($"has no effect without {Enabled} = true");
            }

            return server;
        }

        tls = tls with
        {
            Certificate = ReadCertificate(section, certFile, keyFile, tls),
            ClientAuthorities = ReadAuthorities(section, caFile, caDir),
        };
        Check(section, tls);
        return server with { Tls = tls };
    }

    private static string? FindCipherProblem(string text)
    {
        if (text is Modern or Mesos)
        {
            return null;
        }

        var known = TlsCiphers.All.Select(cipher => cipher.Name).ToArray();
        var effectiveNames = NamesIn(text).Where(HasEffect);
        var unknown = effectiveNames.FirstOrDefault(name => !known.Contains(name));
        if (unknown is not null)
        {
            return $"unknown cipher \"{unknown}\""
                + NearestName.Suggest(unknown, [Modern, Mesos, .. known]);
        }

        return CiphersOf(text).Count > 0 ? null : "has no cipher that a master can use";
    }

    // The cipher lists of real masters include ciphers that have no effect; see TlsCiphers.OfMesos.
    private static bool HasEffect(string cipher) =>
        !cipher.StartsWith("DHE-", StringComparison.Ordinal)
        && !cipher.Contains("RC4", StringComparison.Ordinal);

    private static string[] NamesIn(string text) =>
        text.Split([':', ',', ' '], StringSplitOptions.RemoveEmptyEntries);

    private static IReadOnlyList<TlsCipherSuite> CiphersOf(string text) => text switch
    {
        Modern => [], // an empty list does not restrict the ciphers
        Mesos => TlsCiphers.OfMesos,
        _ =>
        [
            .. from name in NamesIn(text)
               join cipher in TlsCiphers.All on name equals cipher.Name
               select cipher.Suite,
        ],
    };

    private static void Check(SectionReader section, TlsOptions tls)
    {
        if (!tls.IsTls12Enabled && !tls.IsTls13Enabled)
        {
            section.Problem(Tls12, "no version of TLS is left; set enable_tls_v1_3 = true");
        }

        if (tls.IsTls13Enabled && !tls.IsTls12Enabled && OperatingSystem.IsMacOS())
        {
            section.Warning(Tls12, "on macOS a server of .NET may lack TLS 1.3; set this to true");
        }

        if (tls.RequiresClientCertificate && tls.SupportsDowngrade)
        {
            section.Warning(Downgrade, "clients that speak plain HTTP need no certificate");
        }

        if (!tls.RequiresClientCertificate && tls.ClientAuthorities is not null)
        {
            section.Warning(CaFile, $"has no effect without {RequireClientCert} = true");
            section.Warning(CaDir, $"has no effect without {RequireClientCert} = true");
        }
    }

    private static PemCertificate? ReadCertificate(
        SectionReader section, string? certFile, string? keyFile, TlsOptions tls)
    {
        if (certFile is not null && keyFile is null)
        {
            section.Problem(CertFile, $"needs {KeyFile}, too; both may name the same file");
        }
        else if (certFile is null && keyFile is not null)
        {
            section.Problem(KeyFile, $"needs {CertFile}, too; both may name the same file");
        }

        // Read both the certificate file and the key file before any return, so that the problems
        // of both are reported.
        var chain = certFile is null ? null : ReadText(section, CertFile, certFile);
        var certificates = chain is null ? null : ReadPem(section, CertFile, chain);
        var key = keyFile is null ? null : ReadText(section, KeyFile, keyFile);
        if (key is null || !CheckPrivateKey(section, key) || chain is null || certificates is null)
        {
            return null;
        }

        if (certificates[0].GetKeyAlgorithm() is not (RsaKey or EllipticKey))
        {
            section.Problem(CertFile, $"{chain.Path} has a key that is neither RSA nor ECDSA");
            return null;
        }

        try
        {
            using var pair = X509Certificate2.CreateFromPem(chain.Text, key.Text);
            CheckCertificate(section, pair, tls);
            return new PemCertificate(Export(certificates), key.Text);
        }
        catch (Exception error) when (error is CryptographicException or ArgumentException)
        {
            section.Problem(
                KeyFile,
                $"{key.Path} is damaged, or is not the key of the first certificate in "
                    + $"{chain.Path}, which is for {certificates[0].Subject}");
            return null;
        }
    }

    /// <summary>Reads a file, and refuses a binary format with advice on converting it.</summary>
    private static NamedFile? ReadText(SectionReader section, string key, string name)
    {
        var path = NamedFile.Resolve(section, key, name);
        if (!IsBinary(path))
        {
            return NamedFile.Read(section, key, name);
        }

        section.Problem(
            key, $"{path} is binary (DER or PKCS #12); convert it to PEM, as openssl does");
        return null;
    }

    private static bool IsBinary(string path)
    {
        try
        {
            // A pipe has no length, and can be read only once.
            var file = File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path);
            if (file is not FileInfo { Exists: true, Length: > 0 })
            {
                return false;
            }

            var bytes = InputFile.Read(path);
            return bytes is [Asn1SequenceTag, ..] && !System.Text.Unicode.Utf8.IsValid(bytes);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Ignore the file error here, since NamedFile reports it when the file is read.
            return false;
        }
    }

    private static bool CheckPrivateKey(SectionReader section, NamedFile key)
    {
        // "4,ENCRYPTED" marks an encrypted private key in OpenSSL's older format.
        var isEncrypted = key.Text.Contains("BEGIN ENCRYPTED", StringComparison.Ordinal)
            || key.Text.Contains("4,ENCRYPTED", StringComparison.Ordinal);
        var hasKey = key.Text.Contains("PRIVATE KEY-----", StringComparison.Ordinal);
        if (hasKey && !isEncrypted)
        {
            return true;
        }

        var problem = isEncrypted
            ? "is encrypted; decrypt it with: openssl pkey -in FILE -out NEW"
            : "has no private key in PEM format (-----BEGIN PRIVATE KEY-----)";
        section.Problem(KeyFile, $"{key.Path} {problem}");
        return false;
    }

    private static void CheckCertificate(
        SectionReader section, X509Certificate2 certificate, TlsOptions tls)
    {
        var isRsa = certificate.GetKeyAlgorithm() == RsaKey;
        var restrictsCiphers = tls.IsTls12Enabled && tls.Ciphers.Count > 0;
        var hasFittingCipher = isRsa
            ? tls.Ciphers.Any(TlsCiphers.IsForRsa)
            : tls.Ciphers.Any(suite => !TlsCiphers.IsForRsa(suite));
        if (restrictsCiphers && !hasFittingCipher)
        {
            var keyKind = isRsa ? "RSA" : "elliptic";
            section.Problem(CiphersKey, $"none of them fits the {keyKind} key of {CertFile}");
        }

        // A real master also starts with an expired or not yet valid certificate, and a user may
        // want to test that.
        if (DateTime.Now > certificate.NotAfter || DateTime.Now < certificate.NotBefore)
        {
            section.Warning(
                CertFile,
                $"clients will refuse it: it is valid from {certificate.NotBefore:yyyy-MM-dd} "
                    + $"until {certificate.NotAfter:yyyy-MM-dd}");
        }
    }

    private static string? ReadAuthorities(SectionReader section, string? file, string? folder)
    {
        X509Certificate2Collection all = [];
        if (file is not null && ReadText(section, CaFile, file) is { } named)
        {
            all.AddRange(ReadPem(section, CaFile, named) ?? []);
        }

        if (folder is not null)
        {
            all.AddRange(ReadFolder(section, NamedFile.Resolve(section, CaDir, folder)));
        }

        return all.Count > 0 ? Export(all) : null;
    }

    /// <summary>Differs from Mesos: the certificate files in a CA folder need not be named after
    /// their hashes.</summary>
    private static X509Certificate2Collection ReadFolder(SectionReader section, string folder)
    {
        X509Certificate2Collection all = [];
        if (!Directory.Exists(folder))
        {
            section.Problem(CaDir, $"{folder} is not a folder");
            return all;
        }

        foreach (var path in Directory.EnumerateFiles(folder, "*", new EnumerationOptions()))
        {
            try
            {
                all.ImportFromPem(TextFile.Decode(InputFile.Read(path)));
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException
                or FormatException or CryptographicException)
            {
                // A CA folder also holds files that are not certificates.
            }
        }

        if (all.Count == 0)
        {
            section.Problem(CaDir, $"{folder} has no readable certificate in PEM format");
        }

        return all;
    }

    /// <returns>At least one certificate; null after a problem.</returns>
    private static X509Certificate2Collection? ReadPem(
        SectionReader section, string key, NamedFile file)
    {
        X509Certificate2Collection all = [];
        try
        {
            all.ImportFromPem(file.Text);
        }
        catch (CryptographicException)
        {
            section.Problem(key, $"{file.Path} has a damaged certificate");
            return null;
        }

        if (all.Count == 0)
        {
            section.Problem(
                key, $"{file.Path} has no certificate in PEM format (-----BEGIN CERTIFICATE-----)");
            return null;
        }

        return all;
    }

    // Encodes the certificates anew, because their file may hold a private key, too.
    private static string Export(X509Certificate2Collection certificates) =>
        certificates.ExportCertificatePems() + "\n";
}
