using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Lint;

internal sealed class LaunchNoPause : FrameworkRule
{
    private const int FailuresMin = 10;

    private static readonly TimeSpan LifetimeMax = Seconds(5);

    // Failures are counted by task name and by the stem of the task id. Only a scan of all tasks of
    // a name shows which of the two identifies the work.
    private readonly RecentMap<Chain> _byName = new();
    private readonly RecentMap<Chain> _byId = new();

    // Some frameworks give each replacement a new name, such as tracker_7.
    private readonly RecentMap<Chain> _byNameStem = new();

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "LAUNCH-NO-PAUSE",
        Severity = Severity.Warning,
        Fires = "A task and its replacements fail 10 times in 60 s, each within 5 s of its launch, "
            + "and the pauses between them do not grow. A new name that differs only in a counter "
            + "counts as a replacement.",
        Spares = "Launches on invalid offers; tasks that fail in parallel; a success in between; "
            + "different commands under one name, or under numbered names.",
        Remedy = "Wait 1 s after the first failure, and double the pause after each further one.",
        Source = "d2iq-archive/marathon#1504",
    };

    public override Traffic Watches => Traffic.Update;

    public override void OnEvent(in SeenEvent seen)
    {
        if (seen.Status is not { } status || seen.Task is not { Name: { } name } task)
        {
            return;
        }

        if (status.State == TaskState.Finished)
        {
            OnFinished(task, name);
        }
        else if (status.State is TaskState.Failed or TaskState.Error)
        {
            OnFailed(task, name, seen.Entry);
        }
    }

    private void OnFinished(SeenTask task, string name)
    {
        var hasSeenFailures = !_byId.IsEmpty;
        if (hasSeenFailures && task.Work is { } work)
        {
            _byName.Set(name, Chain.Empty);
            _byId.Set(work, Chain.Empty);
            _byNameStem.Set(StemOfName(name), Chain.Empty);
        }
    }

    private void OnFailed(SeenTask task, string name, long entry)
    {
        if (task.IsEnded || task.LaunchedAt is not { } launched)
        {
            return;
        }

        // Scale by the simulation speed, at which a long-lived task would look short-lived in real
        // time.
        var lifetime = (Now - launched) * Math.Max(1, Simulator.Clock.Speed);
        if (lifetime > LifetimeMax || task.Work is not { } work)
        {
            return;
        }

        var command = HashOf(Framework.Tasks.FindCommand(task));
        var failure = new Failure(launched, task.LaunchEntry, entry, command);
        var hasStem = !WorkKey.StemOf(task.Id.Value).IsEmpty;
        var nameStem = StemOfName(name);
        var hasFailedBefore = _byName.Find(name).Failures.Count > 0;
        if (hasFailedBefore)
        {
            // A task name that fails again identifies one replica with its own backoff, so reset
            // the failure count shared by similar names.
            _byNameStem.Set(nameStem, Chain.Empty);
        }

        var byNameStem = Extend(_byNameStem, nameStem, failure, hasStem: false);
        var byId = Extend(_byId, work, failure, hasStem);
        var byName = Extend(_byName, name, failure, hasStem: false);
        if (byId.IsLoop)
        {
            ReportLoop(byId.Failures, task, name, entry);
        }
        else if (byName.IsLoop && NameIdentifiesWork(name))
        {
            ReportLoop(byName.Failures, task, name, entry);
        }
        else if (byNameStem.IsLoop)
        {
            ReportLoop(byNameStem.Failures, task, nameStem, entry);
        }
    }

    /// <summary>A chain keeps only a hash, since a command has any size.</summary>
    private static ulong? HashOf(CommandInfo? command) => command is null
        ? null
        : DeterministicRandom.Subject(command.Value ?? "", string.Join('\0', command.Arguments));

    private static string StemOfName(string name) =>
        WorkKey.StemOf(name).TrimEnd("0123456789 #").ToString();

    private void ReportLoop(Repeats failures, SeenTask task, string name, long entry)
    {
        var subject = name.Length > 0 ? name : SubjectOf(task.Id);
        Report(
            subject,
            $"{subject} was launched {FailuresMin} times in {Text(failures.Span)}, and failed "
            + "at once each time",
            failures.FirstEntry,
            task.LaunchEntry,
            entry);
    }

    /// <summary>Adds a failure to a relaunch chain, in which each launch follows the failure of the
    /// one before.</summary>
    private Chain Extend(RecentMap<Chain> chains, string key, in Failure failure, bool hasStem)
    {
        var before = chains.Find(key);
        var pause = failure.LaunchedAt - before.Failures.Last;
        var followsFailure = before.Failures.Count > 0
            && failure.LaunchEntry > before.LastEntry
            && pause < Repeats.Minute;

        // If the id has no stem, only the command distinguishes a replacement from other work.
        var isSameCommand = failure.Command is not null && failure.Command == before.Command;
        var isSameWork = hasStem || isSameCommand;
        var chain = followsFailure && isSameWork ? before.After(pause) : Chain.Empty;
        chain = chain with
        {
            Failures = chain.Failures.Increment(Now, failure.LaunchEntry, Repeats.Minute),
            LastEntry = failure.Entry,
            Command = hasStem ? null : failure.Command,
        };
        if (chain.Failures.Count == 1)
        {
            // A long pause between relaunches, as for a late offer, counts as backoff only within
            // its own one-minute window.
            chain = chain with { HasGrown = false };
        }

        chains.Set(key, chain);
        return chain;
    }

    /// <summary>Whether a task name identifies one piece of work. This scans all tasks, so it runs
    /// only after a whole loop of failed launches.</summary>
    private bool NameIdentifiesWork(string name)
    {
        var census = new WorkCensus(
            Simulator, task => task.Framework.Id == Framework.Id && task.Info.Name == name);
        return census.IsByNames;
    }

    private readonly record struct Failure(
        TimeSpan LaunchedAt, long LaunchEntry, long Entry, ulong? Command);

    private readonly record struct Chain(
        Repeats Failures, TimeSpan? FirstPause, bool HasGrown, long LastEntry, ulong? Command)
    {
        public static Chain Empty => default;

        public bool IsLoop => Failures.Count == FailuresMin && !HasGrown;

        /// <summary>Adds a pause between relaunches to the chain. Pauses vary a little even without
        /// backoff, because of the wait for the next offer.</summary>
        public Chain After(TimeSpan pause)
        {
            if (FirstPause is not { } firstPause)
            {
                return this with { FirstPause = pause };
            }

            var isLonger = pause > (2 * firstPause) + Seconds(1);
            return this with { HasGrown = HasGrown || isLonger };
        }
    }
}
