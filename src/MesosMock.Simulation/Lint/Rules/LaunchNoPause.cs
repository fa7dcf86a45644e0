using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Lint;

internal sealed class LaunchNoPause : FrameworkRule
{
    private const int FailuresMin = 10;

    // Which of the two identifies the work is known only from all tasks of the name.
    private readonly RecentMap<Chain> _byName = new();
    private readonly RecentMap<Chain> _byId = new();

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "LAUNCH-NO-PAUSE",
        Severity = Severity.Warning,
        Fires = "A task and its replacements fail 10 times in 60 s, each within 5 s of its launch, "
            + "and the pauses between them do not grow.",
        Spares = "Launches on invalid offers; tasks that fail in parallel; a success in between; "
            + "different commands under one name.",
        Remedy = "Back off longer after each failure.",
        Source = "d2iq-archive/marathon#1504",
    };

    public override Traffic Watches => Traffic.Update;

    public override void OnEvent(in SeenEvent seen)
    {
        if (!_byId.IsEmpty && seen.Status is { State: TaskState.Finished }
            && seen.Task is { Name: { } doneName, Work: { } done })
        {
            _byName.Set(doneName, default);
            _byId.Set(done, default);
        }

        // At a higher speed, a long-lived task looks short-lived in real time.
        if (seen.Status is not { State: TaskState.Failed or TaskState.Error }
            || seen.Task is not { IsEnded: false, LaunchedAt: { } launched, Name: { } name } task
            || (Now - launched) * Math.Max(1, Simulator.Clock.Speed) > Seconds(5)
            || task.Work is not { } work)
        {
            return;
        }

        var failure = new Failure(
            launched, task.LaunchEntry, seen.Entry, Framework.Tasks.FindCommand(task));
        var byId = Extend(_byId, work, failure, hasStem: work.Length > name.Length + 1);
        var byName = Extend(_byName, name, failure, hasStem: false);
        if (byId.IsLoop || (byName.IsLoop && IsOnePiece(name)))
        {
            var failures = byId.IsLoop ? byId.Failures : byName.Failures;
            var subject = name.Length > 0 ? name : SubjectOf(task.Id);
            Report(
                subject,
                $"{subject} was launched {FailuresMin} times in {Text(failures.Span)}, and failed "
                    + "at once each time",
                failures.FirstEntry,
                task.LaunchEntry,
                seen.Entry);
        }
    }

    /// <summary>Each launch of a chain follows the failure of the one before.</summary>
    private Chain Extend(RecentMap<Chain> chains, string key, in Failure failure, bool hasStem)
    {
        var before = chains.Find(key);
        var pause = failure.LaunchedAt - before.Failures.Last;
        var isNext = before.Failures.Count > 0 && failure.LaunchEntry > before.LastEntry
            && pause < Repeats.Minute
            && (hasStem || SeenTasks.AreSame(before.Command, failure.Command));
        var chain = isNext ? before.After(pause) : default;
        chain = chain with
        {
            Failures = chain.Failures.With(Now, failure.LaunchEntry, Repeats.Minute),
            LastEntry = failure.Entry,
            Command = hasStem ? null : failure.Command,
        };
        chains.Set(key, chain);
        return chain;
    }

    /// <summary>Goes through all tasks, so it is asked only when a loop is complete.</summary>
    private bool IsOnePiece(string name) =>
        new WorkCensus(Simulator, task => task.Framework.Id == Framework.Id
            && task.Info.Name == name).IsByNames;

    private readonly record struct Failure(
        TimeSpan LaunchedAt, long LaunchEntry, long Entry, CommandInfo? Command);

    private readonly record struct Chain(
        Repeats Failures, TimeSpan? FirstPause, bool HasGrown, long LastEntry, CommandInfo? Command)
    {
        public bool IsLoop => Failures.Count == FailuresMin && !HasGrown;

        /// <summary>Pauses also vary a little because of the wait for the next offer.</summary>
        public Chain After(TimeSpan pause) => this with
        {
            FirstPause = FirstPause ?? pause,
            HasGrown = HasGrown || pause > (2 * FirstPause) + Seconds(1),
        };
    }
}
