using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>A test console on a cluster with a simulated scheduler that reacts to events by
/// itself.</summary>
internal sealed class PlayedConsole
{
    public PlayedConsole(
        int width = 80,
        int height = 24,
        Bug bug = Bug.None,
        int agents = 3,
        Theme? theme = null,
        bool isAscii = false,
        FrameworkTraits? traits = null,
        HandRun? run = null)
    {
        Run = run ?? new(traits ?? new(bug), agents);
        Terminal = new(width, height, isAscii, theme);
        Terminal.App.Context.Sources.Journal = Run.Journal;
        Terminal.App.Context.Sources.PreviewReplay =
            source => ScenarioWriter.Write(source).Scenario;
        Wait(0);
    }

    public HandRun Run { get; }

    public HeadlessConsole Terminal { get; }

    /// <summary>The action lines that the cluster has carried out.</summary>
    public List<string> Lines { get; } = [];

    public string Screen => Terminal.Screen();

    /// <param name="keys">Names of keys, with spaces between.</param>
    public PlayedConsole Press(string keys)
    {
        foreach (var key in keys.Split(' '))
        {
            Terminal.Press(key);
            Wait(0);
        }

        return this;
    }

    public PlayedConsole Wait(double seconds)
    {
        Run.Wait(seconds);
        Lines.AddRange(Terminal.Obey(Run.Cluster.Apply, Run.Cluster)
            .Where(answer => answer.Reply.IsSuccess)
            .Select(answer => ShortId.Shorten(answer.Line)));
        return this;
    }
}
