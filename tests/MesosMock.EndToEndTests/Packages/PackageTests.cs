namespace MesosMock.EndToEndTests.Packages;

/// <summary>
/// The tool as its users meet it: packed from what is built, installed from a local
/// folder without a network, and used.
/// </summary>
public sealed class PackageTests : IDisposable
{
    private readonly PackageFolder _folder = new();

    [Fact]
    public async Task The_tool_is_installed_from_a_folder_and_runs()
    {
        await _folder.PackAsync("MesosMock");

        await _folder.RunAsync(
            "dotnet", "tool", "install", "MesosMock", "--version", PackageFolder.Version,
            "--source", _folder.Path, "--tool-path", Path.Combine(_folder.Path, "bin"),
            "--no-http-cache");
        var tool = Path.Combine(_folder.Path, "bin", "mesosmock");
        var version = await _folder.RunAsync(tool, "--version");
        await _folder.RunAsync(tool, "config", "init", Path.Combine(_folder.Path, "config.toml"));
        var valid = await _folder.RunAsync(
            tool, "config", "validate", Path.Combine(_folder.Path, "config.toml"));

        Assert.StartsWith("mesosmock", version);
        Assert.Contains("config.toml: ok", valid);
    }

    public void Dispose() => _folder.Dispose();
}
