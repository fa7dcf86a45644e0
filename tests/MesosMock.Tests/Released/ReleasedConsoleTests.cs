namespace MesosMock.Tests.Released;

/// <summary>Keys that people know. The letters of the menus are part of the actions.</summary>
public sealed class ReleasedConsoleTests
{
    [Fact]
    public void Every_key_is_still_there_in_its_pane()
    {
        var released = File.ReadAllLines(
            ReleasedFiles.PathOf(ReleasedFiles.Second, "console-keys.txt"));

        var today = PaneTable.Create(new ConsoleSources())
            .SelectMany(pane => pane.Hints.Select(
                hint => $"{pane.Number} {pane.Title}: {hint.Keys}"))
            .Concat(Hints.Everywhere.Select(hint => $"everywhere: {hint.Keys}"));

        Assert.NotEmpty(released);
        Assert.Empty(released.Except(today));
    }
}
