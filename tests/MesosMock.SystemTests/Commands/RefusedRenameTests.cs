namespace MesosMock.SystemTests.Commands;

[Trait(Tier.Name, Tier.System)]
public sealed class RefusedRenameTests
{
    [FactWith("bash", "setsid", "strace")]
    public async Task The_mock_writes_its_files_although_the_first_rename_of_each_is_refused()
    {
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(folder.PathOf("tls.toml"), "tls.enabled = true");
        string[] arguments = ["--headless", "--port", "0", "--port-file", "port", "-c", "tls.toml"];

        await using var mock = new BackgroundProgram(
            [.. RefusedRenames.Command, MockProgram.Path, .. arguments], folder.Path);

        await mock.LineWithAsync("listening on");
        Assert.Contains(RefusedRenames.Mark, mock.Output);
        Assert.NotEmpty(await File.ReadAllTextAsync(folder.PathOf("port")));
        Assert.NotEmpty(await File.ReadAllTextAsync(folder.PathOf("mesosmock-ca.pem")));
    }
}
