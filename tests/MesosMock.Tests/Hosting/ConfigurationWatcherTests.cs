namespace MesosMock.Tests.Hosting;

public sealed class ConfigurationWatcherTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly FakeTimeProvider _time = new();
    private readonly List<string> _loaded = [];

    public void Dispose() => _folder.Dispose();

    [LinuxFact(Linux.Processes)]
    public void A_symlinked_config_file_is_reloaded_when_saved_and_when_a_link_is_swapped()
    {
        foreach (var version in (string[])["one", "two"])
        {
            Directory.CreateDirectory(_folder.PathOf(version));
            File.WriteAllText(_folder.PathOf($"{version}/a.toml"), version);
        }

        Directory.CreateSymbolicLink(_folder.PathOf("data"), "one");
        File.CreateSymbolicLink(_folder.PathOf("a.toml"), "data/a.toml");
        using var watcher = Watch();

        File.WriteAllText(_folder.PathOf("one/a.toml"), "saved");
        Look(3);
        File.Delete(_folder.PathOf("data"));
        Directory.CreateSymbolicLink(_folder.PathOf("data"), "two");
        Look(3);

        Assert.Equal(["saved", "two"], _loaded);
    }

    [Fact]
    public void An_empty_configuration_file_is_reloaded_only_after_a_delay()
    {
        File.WriteAllText(_folder.PathOf("a.toml"), "old");
        using var watcher = Watch();

        File.WriteAllText(_folder.PathOf("a.toml"), "");
        Look(10);
        File.WriteAllText(_folder.PathOf("a.toml"), "newer");
        Look(3);
        File.WriteAllText(_folder.PathOf("a.toml"), "");
        Look(ConfigurationWatcher.PollsWhileEmpty + 2);

        Assert.Equal(["newer", ""], _loaded);
    }

    private ConfigurationWatcher Watch() => new(_folder.PathOf("a.toml"), false, _time, () =>
    {
        _loaded.Add(File.ReadAllText(_folder.PathOf("a.toml")));
        return Task.CompletedTask;
    });

    private void Look(int times) => _time.Advance(ConfigurationWatcher.Interval * times);
}
