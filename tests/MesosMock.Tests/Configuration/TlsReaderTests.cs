using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace MesosMock.Tests.Configuration;

/// <summary>Tests the table [tls], and the files that it names.</summary>
public sealed class TlsReaderTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public TlsReaderTests()
    {
        var authority = CertificateAuthority.Create();
        using var certificate = authority.IssueForClients(CertificateAuthority.Name(["host"]));
        using var key = certificate.GetECDsaPrivateKey()!;
        var (own, other) = (
            CertificateAuthority.Export(certificate),
            CertificateAuthority.Export(authority.Certificate));
        var cipher =
            new PbeParameters(PbeEncryptionAlgorithm.Aes128Cbc, HashAlgorithmName.SHA256, 1);
        File.WriteAllText(PathOf("chain.pem"), own.Chain + other.Chain);
        File.WriteAllText(PathOf("own.key"), own.Key);
        File.WriteAllText(PathOf("other.key"), other.Key);
        File.WriteAllText(PathOf("locked.key"), key.ExportEncryptedPkcs8PrivateKeyPem("a", cipher));
        File.WriteAllBytes(PathOf("own.der"), certificate.RawData);
        File.WriteAllText(
            PathOf("windows.pem"),
            (own.Key + own.Chain + other.Chain).ReplaceLineEndings("\r\n"),
            Encoding.Unicode);
    }

    [Fact]
    public void Enabling_TLS_without_other_settings_uses_a_CA_file_in_the_current_folder()
    {
        var expected = new TlsOptions { IsEnabled = true, AuthorityFile = "mesosmock-ca.pem" };

        Assert.Equivalent(expected, Load("").Settings!.Server.Tls);
    }

    [Theory]
    [Trait("Fact", "P-069")]
    [InlineData("chain.pem", "own.key")]
    [InlineData("windows.pem", "windows.pem")]
    public void TLS_certificate_chain_and_key_paths_are_relative_to_the_config_file(
        string chain, string key)
    {
        var loaded = Load($"cert_file = '{chain}'\nkey_file = '{key}'");

        Assert.Empty(loaded.Problems);
        var tls = loaded.Settings!.Server.Tls;
        Assert.Equal(File.ReadAllText(PathOf("chain.pem")), tls.Certificate!.Chain);
        Assert.DoesNotContain("PRIVATE", $"{tls}");
    }

    [Theory]
    [Trait("Fact", "P-069")]
    [InlineData("cert_file = 'chain.pem'", "tls.cert_file: needs key_file")]
    [InlineData("cert_file = 'chian.pem'\nkey_file = 'own.key'", "did you mean \"chain.pem\"?")]
    [InlineData("cert_file = 'own.key'\nkey_file = 'own.key'", "has no certificate")]
    [InlineData("cert_file = 'own.der'\nkey_file = 'own.key'", "is binary")]
    [InlineData("cert_file = 'chain.pem'\nkey_file = 'chain.pem'", "has no private key")]
    [InlineData("cert_file = 'chain.pem'\nkey_file = 'other.key'", "is not the key")]
    [InlineData("cert_file = 'chain.pem'\nkey_file = 'locked.key'", "is encrypted")]
    [InlineData("cert_file = 'chain.pem'\nkey_file = 'own.key'\nciphers = 'mesos'", "elliptic")]
    [InlineData("ca_file = 'own.key'", "has no certificate")]
    [InlineData("ca_dir = 'chain.pem'", "is not a folder")]
    [InlineData("ciphers = 'mesoss'", "did you mean \"mesos\"?")]
    [InlineData("ciphers = 'RC4-SHA'", "no cipher that a master can use")]
    [InlineData("enable_tls_v1_2 = false", "no version of TLS is left")]
    public void An_invalid_TLS_setting_is_refused_with_the_reason(string lines, string expected) =>
        Assert.Contains(expected, Assert.Single(Load(lines).Problems));

    [Fact]
    public void Unsupported_ciphers_in_the_list_of_a_real_master_are_dropped()
    {
        var loaded = Load("ciphers = 'AES128-SHA:RC4-SHA:DHE-RSA-AES128-SHA'");

        Assert.Equal(
            [TlsCipherSuite.TLS_RSA_WITH_AES_128_CBC_SHA], loaded.Settings!.Server.Tls.Ciphers);
    }

    [Fact]
    public void A_CA_folder_may_contain_files_that_are_not_certificates()
    {
        var tls = Load("require_client_cert = true\nca_dir = '.'").Settings!.Server.Tls;

        Assert.Equal(4, tls.ClientAuthorities!.Split("BEGIN CERTIFICATE").Length - 1);
        Assert.Null(tls.ClientFile);
    }

    [Theory]
    [InlineData("ca_file = 'chain.pem'", "no effect without require_client_cert")]
    [InlineData("require_client_cert = true\nsupport_downgrade = true", "need no certificate")]
    public void TLS_settings_that_protect_less_than_they_seem_to_get_a_warning(
        string lines, string expected) =>
        Assert.Contains(expected, Assert.Single(Load(lines).Warnings));

    public void Dispose() => _folder.Dispose();

    private string PathOf(string name) => _folder.PathOf(name);

    private LoadedConfiguration Load(string lines) => ConfigurationLoader.Read(
        PathOf("config.toml"), Encoding.UTF8.GetBytes($"[tls]\nenabled = true\n{lines}"), []);
}
