using System.Text;

namespace MesosMock.Tests.Demo;

/// <summary>The credentials and files that a client is given.</summary>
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
    public void A_file_gives_its_first_credential(string text, string encoding)
    {
        File.WriteAllText(_file.Path, text, Encoding.GetEncoding(encoding));

        var header = new ClientAccess { Credential = $"file://{_file.Path}" }.ReadAuthorization();

        Assert.Equal(new ClientAccess { Credential = "ann:x" }.ReadAuthorization(), header);
        Assert.Equal("Basic YW5uOng=", $"{header}");
    }

    [Fact]
    public void All_mistakes_are_told_at_once_and_without_the_secret()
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
    public void Options_that_are_printed_show_no_secret()
    {
        var access = new ClientAccess { Credential = "ann:hush", Token = "hush" };

        var text = $"{new DemoOptions { Master = new("http://a"), Access = access }}";

        Assert.DoesNotContain("hush", text);
    }
}
