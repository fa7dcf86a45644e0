using System.Text;
using MesosMock.Testing;

namespace MesosMock.Tests.Demo;

/// <summary>Tests the credentials and files that a client is given.</summary>
public sealed class ClientAccessTests : IDisposable
{
    private readonly TemporaryFile _file = new();

    public void Dispose() => _file.Dispose();

    [Theory]
    [InlineData("""{"principal":"ann","secret":"x"}""", "utf-8")]
    [InlineData("""{"credentials":[{"principal":"ann","secret":"x"},{}]}""", "utf-8")]
    [InlineData("\r\nann  x\r\nbob y\r\n\r\n", "utf-16")]
    [InlineData("ann:x\n", "utf-8")]
    [InlineData("# operators\n\nann x\n", "utf-8")]
    public void A_client_uses_the_first_credential_of_a_credentials_file(
        string text, string encoding)
    {
        File.WriteAllText(_file.Path, text, Encoding.GetEncoding(encoding));

        var header = new ClientAccess { Credential = $"file://{_file.Path}" }.ReadAuthorization();

        Assert.Equal(new ClientAccess { Credential = "ann:x" }.ReadAuthorization(), header);
        Assert.Equal("Basic YW5uOng=", $"{header}");
    }

    [Fact]
    public void A_credential_file_in_Latin_1_is_refused_with_the_cause()
    {
        File.WriteAllText(_file.Path, "ann gehäim", Encoding.Latin1);

        var problems = new ClientAccess { Credential = $"file://{_file.Path}" }.FindProblems();

        Assert.EndsWith(TextFile.NotUtf8, Assert.Single(problems));
    }

    [Fact]
    public void Client_credential_and_TLS_file_errors_are_listed_together_without_secrets()
    {
        File.WriteAllText(_file.Path, """{"principal":"ann","secret":hush}""");
        var path = _file.Path;
        var access =
            new ClientAccess { Credential = path, CaFile = path, CertFile = "/no/such" };

        var problems = access.FindProblems();

        Assert.Collection(
            problems,
            line => Assert.StartsWith($"Credential: {_file.Path} has no credential", line),
            line => Assert.StartsWith($"CaFile: {_file.Path} has no valid certificate", line),
            line => Assert.Equal("CertFile: /no/such cannot be read: there is no such file", line));
        Assert.DoesNotContain("hush", string.Concat(problems));
    }

    [Fact]
    public void Printing_the_options_of_the_demo_framework_reveals_no_secret()
    {
        var access = new ClientAccess { Credential = "ann:hush", Token = "hush" };

        var text = $"{new DemoOptions { Master = new("http://a"), Access = access }}";

        Assert.DoesNotContain("hush", text);
    }
}
