
namespace MesosMock.EndToEndTests.Production;

/// <summary>The files in which a mock keeps its certificate authority.</summary>
public sealed class AuthorityFileTests : IDisposable
{
    private const string Authority = "mesosmock-ca.pem";
    private const string Key = "mesosmock-ca-key.pem";
    private const string Client = "mesosmock-client.pem";

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task A_restart_changes_no_file_and_keys_are_private()
    {
        var first = await RunAsync();
        var files = ReadAll();

        Assert.Equal(first, await RunAsync());
        Assert.Equal(files, ReadAll());
        Assert.Equal([Key, Authority, Client], files.Keys);
        Assert.Equal(first, files[Authority]);
        foreach (var name in (string[])[Key, Client])
        {
            Assert.True(OperatingSystem.IsWindows() || File.GetUnixFileMode(PathOf(name))
                == (UnixFileMode.UserRead | UnixFileMode.UserWrite));
        }
    }

    [Fact]
    public async Task Half_a_key_is_named_with_the_way_out()
    {
        await RunAsync();
        File.WriteAllText(PathOf(Key), ReadAll()[Key][..300]);

        var error = await Assert.ThrowsAsync<IOException>(RunAsync);

        Assert.Contains("is cut short, as after a crash; delete it", error.Message);
    }

    [Fact]
    public async Task Mocks_that_start_together_agree_on_one_authority()
    {
        var all = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(RunAsync)));

        Assert.Equal(ReadAll()[Authority], Assert.Single(all.Distinct()));
    }

    [Theory]
    [InlineData(Authority, true)]
    [InlineData(Key, false)]
    public async Task A_lost_file_is_made_again(string lost, bool isSame)
    {
        var first = await RunAsync();
        var client = ReadAll()[Client];
        File.Delete(PathOf(lost));

        var second = await RunAsync();

        Assert.Equal(second, ReadAll()[Authority]);
        Assert.Equal((isSame, isSame), (first == second, client == ReadAll()[Client]));
    }

    [Fact]
    public async Task An_empty_file_is_filled()
    {
        await File.WriteAllTextAsync(PathOf(Authority), "");

        Assert.Equal(await RunAsync(), ReadAll()[Authority]);
    }

    [Theory]
    [InlineData(Authority)]
    [InlineData(Key)]
    [InlineData(Client)]
    public async Task A_file_of_somebody_else_stays_and_ends_the_start(string name)
    {
        await File.WriteAllTextAsync(PathOf(name), "mine");

        var error = await Assert.ThrowsAsync<IOException>(RunAsync);

        Assert.Contains($"{name} was not written by a mock", error.Message);
        Assert.Equal(new(name, "mine"), Assert.Single(ReadAll()));
    }

    public void Dispose() => _folder.Dispose();

    private string PathOf(string name) => Path.Combine(_folder.Path, name);

    private SortedDictionary<string, string> ReadAll() => new(
        Directory.GetFiles(_folder.Path)
            .ToDictionary(path => Path.GetFileName(path), File.ReadAllText),
        StringComparer.Ordinal);

    private async Task<string?> RunAsync()
    {
        await using var master = await TlsMaster.StartAsync(
            new() { AuthorityFile = PathOf(Authority), RequiresClientCertificate = true });
        return master.Server.Authority;
    }
}
