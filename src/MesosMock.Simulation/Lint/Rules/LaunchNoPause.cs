using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Lint;

internal sealed class LaunchNoPause : FrameworkRule
{
    private const int FailuresMin = 10;

    private readonly RecentMap<Chain> _chains = new();

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "LAUNCH-NO-PAUSE",
        Severity = Severity.Warning,
        Fires = "A task and its replacements fail 10 times in 60 s, each within 5 s of its launch, "
            + "and the pauses between them do not grow.",
        Spares = "Launches on invalid offers; tasks that fail in parallel; a success in between.",
        Remedy = "Back off longer after each failure.",
        Source = "d2iq-archive/marathon#1504",
    };

    public override Traffic Watches => Traffic.Update;

    public override void OnEvent(in SeenEvent seen)
    {
        if (!_chains.IsEmpty && seen.Status is { State: TaskState.Finished }
            && seen.Task?.Work is { } done)
        {
            _chains.Set(done, default);
        }

        // At a higher speed, a long-lived task looks short-lived in real time.
        if (seen.Status is not { State: TaskState.Failed or TaskState.Error }
            || seen.Task is not { IsEnded: false, LaunchedAt: { } launched, Work: { } work } task
            || (Now - launched) * Math.Max(1, Simulator.Clock.Speed) > Seconds(5))
        {
            return;
        }

        // Each launch of a chain follows the failure of the one before.
        var before = _chains.Find(work);
        var pause = launched - before.Failures.Last;
        var isNext = before.Failures.Count > 0 && pause >= TimeSpan.Zero && pause < Repeats.Minute;
        var chain = isNext ? before.After(pause) : default;
        var failures = chain.Failures.With(Now, task.LaunchEntry, Repeats.Minute);
        chain = chain with { Failures = failures };
        if (chain is { Failures.Count: FailuresMin, HasGrown: false })
        {
            Report(
                task.Name ?? "",
                $"{task.Name} was launched {FailuresMin} times in {Text(chain.Failures.Span)}, and "
                    + "failed at once each time",
                chain.Failures.FirstEntry,
                task.LaunchEntry,
                seen.Entry);
        }

        _chains.Set(work, chain);
    }

    private readonly record struct Chain(Repeats Failures, TimeSpan? FirstPause, bool HasGrown)
    {
        /// <summary>Pauses also vary a little because of the wait for the next offer.</summary>
        public Chain After(TimeSpan pause) => this with
        {
            FirstPause = FirstPause ?? pause,
            HasGrown = HasGrown || pause > (2 * FirstPause) + Seconds(1),
        };
    }
}
