using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A replay in virtual time, with a user who runs the framework and reads the panel.
/// </summary>
internal sealed class ManualReplay(string export, FrameworkTraits traits)
{
    /// <summary>The seconds that the user needs for each request.</summary>
    public double Delay { get; init; }

    /// <summary>Whether the user starts the framework without waiting to be asked.</summary>
    public bool IsHasty { get; init; }

    /// <summary>What else the user does, given the seconds since the first failure.</summary>
    public Action<SimulatedRunner, double> Acts { get; init; } = (_, _) => { };

    /// <summary>The first word of each request.</summary>
    public List<string> Requests { get; } = [];

    public SimulatedRunner Runner { get; private set; } = null!; // set by PlayAsync

    public ScenarioResult Result { get; private set; } = null!; // set by PlayAsync

    public async Task<PlayOutcome> PlayAsync()
    {
        var scenario = LiveReplay.Prepare(new("story", export), isSupervised: false);
        Runner = new(scenario.Server, traits with { IsByHand = true });
        string? shown = null;
        var shownAt = TimeSpan.Zero;
        Runner.Watcher = Watch;
        Result = await Runner.PlayAsync(scenario, default);
        return LiveReplay.WeighStops(LiveReplay.Conclude(Result), Result);

        void Watch(ScenarioProgress progress)
        {
            Assert.True(Runner.Now < TimeSpan.FromHours(1), $"no end: {progress.Request}");
            var request = progress.Request?.Split(' ')[0];
            if (request != shown && request is not null)
            {
                Requests.Add(request);
                shownAt = Runner.Now;
            }

            shown = request;
            if ((Runner.Now - shownAt).TotalSeconds >= Delay)
            {
                Follow(request);
            }

            if (Runner.Cluster.Observers.Stories.Drafts is [var first, ..])
            {
                Acts(Runner, (Runner.Cluster.Now - first.Head.Time).TotalSeconds);
            }
        }
    }

    private void Follow(string? request)
    {
        if (request is "stop" or "restart")
        {
            Runner.Stop(isPause: false);
        }
        else if (request is "start" || (request is "leave" && IsHasty))
        {
            Assert.True(Runner.ContinueAsync().IsCompleted);
        }
    }
}
