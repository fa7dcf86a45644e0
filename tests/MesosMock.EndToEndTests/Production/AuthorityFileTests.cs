namespace MesosMock.EndToEndTests.Production;

/// <summary>Tests the files in which a mock keeps its certificate authority.</summary>
public sealed class AuthorityFileTests : IDisposable
{
    private const string Authority = "mesosmock-ca.pem";
    private const string Key = "mesosmock-ca-key.pem";
    private const string Client = "mesosmock-client.pem";

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task A_mock_restart_keeps_its_CA_files_and_only_their_owner_can_read_the_keys()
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
    public async Task A_truncated_CA_key_file_is_reported_with_the_remedy()
    {
        await RunAsync();
        File.WriteAllText(PathOf(Key), ReadAll()[Key][..300]);

        var error = await Assert.ThrowsAsync<IOException>(RunAsync);

        Assert.Contains("is cut short, as after a crash; delete it", error.Message);
    }

    [Fact]
    public async Task Mocks_that_start_together_share_one_certificate_authority()
    {
        var all = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(RunAsync)));

        Assert.Equal(ReadAll()[Authority], Assert.Single(all.Distinct()));
    }

    [Theory]
    [InlineData(Authority, true)]
    [InlineData(Key, false)]
    public async Task A_missing_CA_file_is_recreated(string lost, bool isSame)
    {
        var first = await RunAsync();
        var client = ReadAll()[Client];
        File.Delete(PathOf(lost));

        var second = await RunAsync();

        Assert.Equal(second, ReadAll()[Authority]);
        Assert.Equal((isSame, isSame), (first == second, client == ReadAll()[Client]));
    }

    [Fact]
    public async Task The_mock_writes_its_CA_certificate_into_an_existing_empty_CA_file()
    {
        await File.WriteAllTextAsync(PathOf(Authority), "");

        Assert.Equal(await RunAsync(), ReadAll()[Authority]);
    }

    [Theory]
    [InlineData(Authority)]
    [InlineData(Key)]
    [InlineData(Client)]
    public async Task A_CA_file_not_written_by_a_mock_is_kept_and_aborts_startup(string name)
    {
        await File.WriteAllTextAsync(PathOf(name), "mine");

        var error = await Assert.ThrowsAsync<IOException>(RunAsync);

        Assert.Contains($"{name}: the file is not a certificate of a mock", error.Message);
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
