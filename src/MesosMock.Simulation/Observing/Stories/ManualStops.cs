using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Stories;

/// <summary>A framework that the mock does not run has closed its stream, as it does when its user
/// stops it.</summary>
/// <param name="Sequence">The journal entry of the stream's end.</param>
/// <param name="Time">When the stream ended.</param>
/// <param name="Framework">The framework's name.</param>
internal sealed record ManualStop(long Sequence, Instant Time, string Framework)
{
    /// <summary>Null until the framework has subscribed again.</summary>
    public ManualReturn? Return { get; init; }

    /// <summary>The story's problem at the stop, timed from the stop; null for none.</summary>
    public LastingProblem? Unmended { get; init; }

    public bool Covers(long entry) =>
        Sequence < entry && (Return is null || entry < Return.Sequence);
}

/// <summary>The SUBSCRIBE that ends a <see cref="ManualStop"/>.</summary>
internal sealed record ManualReturn(long Sequence, Instant Time, bool HasSameId);

/// <summary>Tells the stories when the user stops the tested framework, and starts it again. The
/// mock sees only the stream, so an end that a failure explains is no stop.</summary>
internal sealed class ManualStops(Simulator simulator, Judges judges)
{
    /// <summary>A framework crashes within this time of a failure, and a person needs longer.
    /// </summary>
    public static readonly TimeSpan CrashTime = TimeSpan.FromSeconds(0.5);

    private FrameworkId _stoppedId;

    /// <summary>The newest end of a stream; null for none.</summary>
    public ManualStop? Last { get; private set; }

    /// <summary>Whether a failure explains <see cref="Last"/>.</summary>
    public bool IsExplained { get; private set; }

    private StoryRecorder Stories => simulator.Observers.Stories;

    public void OnClosing(string stream, long entry)
    {
        if (simulator.Observers.Scheduler.View is not null
            || simulator.FrameworkTable.FindByStream(stream) is not { } framework
            || framework.Info.Name != judges.Tested?.Info.Name)
        {
            return;
        }

        Last = new(entry, simulator.Now, framework.Info.Name);
        _stoppedId = framework.Id;
        IsExplained = FollowsFailureAtOnce()
            || simulator.Faults.Rules.Any(rule => MayHaveBrokenConnection(rule, framework));
        foreach (var story in IsExplained ? [] : Stories.Drafts)
        {
            story.Stops.OnStop(Last, story);
        }
    }

    public void OnSubscribed(string stream, long entry)
    {
        if (Last is not { Return: null } stop
            || simulator.FrameworkTable.FindByStream(stream) is not { } framework
            || framework.Info.Name != stop.Framework)
        {
            return;
        }

        Last = stop with { Return = new(entry, simulator.Now, framework.Id == _stoppedId) };
        foreach (var story in Stories.Drafts)
        {
            story.OnReturn(Last);
        }
    }

    /// <summary>Under a ratio, any stop may follow one of its failures by chance.</summary>
    private bool FollowsFailureAtOnce() => !Stories.KeepsFailing && Stories.Drafts.Any(story =>
        simulator.Observers.RealTime.Now - story.LastEffect < CrashTime);

    private bool MayHaveBrokenConnection(FaultRule rule, Framework framework)
    {
        var isOfConnection = rule.Definition.Target
            is not (FaultTargetKind.Agent or FaultTargetKind.Task or FaultTargetKind.Offer);
        var noticeTime = 2 * Excuses.HeartbeatsMissed * simulator.Options.HeartbeatInterval;
        var isRecent = simulator.Now - rule.LastFiredAt < noticeTime * simulator.Clock.Speed;
        var hasHitStream = rule.LastFiredAt >= framework.ReregisteredAt && isRecent;
        return (isOfConnection && hasHitStream)
            || simulator.Faults.Shapes.IsSilent(framework.StreamId);
    }
}
