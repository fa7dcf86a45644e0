using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class LaunchNoPause : FrameworkRule
{
    private const int FailuresMin = 10;

    // A crash loop lets a task run for up to 5 s by default, and its start takes time, too.
    private static readonly TimeSpan LifetimeMax = Seconds(10);

    private readonly RecentMap<Chain> _chains = new();

    // Reported in d2iq-archive/marathon#1504.
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "LAUNCH-NO-PAUSE",
        Severity = Severity.Warning,
        Fires = "A task and its replacements fail 10 times in 60 s, each within 10 s of its "
            + "launch, and the pauses between them do not grow.",
        Spares = "Launches on invalid offers; tasks that fail in parallel; a success in between; "
            + "different commands under one name, or under numbered names.",
        Remedy = "Wait 1 s after the first failure, and double the pause after each further one.",
        Source = "seen in Marathon",
    };

    public override Traffic Watches => Traffic.Update;

    public override void OnEvent(in SeenEvent seen)
    {
        if (seen.Status is not { } status || seen.Task is not { Name: { } name } task)
        {
            return;
        }

        if (status.State == TaskState.Finished && !_chains.IsEmpty)
        {
            _chains.Remove(KeyOf(task));
            _chains.Remove(task.Work ?? "");
        }
        else if (status.State is TaskState.Failed or TaskState.Error)
        {
            OnFailed(task, name, seen.Entry);
        }
    }

    /// <summary>The task's replica. A refused launch has none, and stays with its name and stem.
    /// </summary>
    private string KeyOf(SeenTask task) =>
        Framework.Record.Tasks.Find(task.Id) is { } record ? $"{record.Replica}" : task.Work ?? "";

    private void OnFailed(SeenTask task, string name, long entry)
    {
        if (task.IsEnded || task.LaunchedAt is not { } launched)
        {
            return;
        }

        // Scale by the simulation speed, at which a long-lived task would look short-lived in real
        // time.
        var lifetime = (Now - launched) * Math.Max(1, Cluster.Clock.Speed);
        if (lifetime > LifetimeMax)
        {
            return;
        }

        var key = KeyOf(task);
        var chain = Extend(_chains.Find(key), task, launched) with { LastEntry = entry };
        _chains.Set(key, chain);
        if (chain.IsLoop)
        {
            var stem = WorkKey.StemOf(name).ToString();
            ReportLoop(chain.Failures, task, name == chain.FirstName ? name : stem, entry);
        }
    }

    /// <summary>A chain keeps only a hash, since a command has any size.</summary>
    private static ulong? HashOf(CommandInfo? command) => command is null
        ? null
        : DeterministicRandom.Subject(command.Value ?? "", string.Join('\0', command.Arguments));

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
    private Chain Extend(Chain before, SeenTask task, TimeSpan launched)
    {
        var pause = launched - before.Failures.Last;
        var followsFailure = before.Failures.Count > 0
            && task.LaunchEntry > before.LastEntry
            && pause < Repeats.Minute;

        // A name alone does not tell a replacement from the next job of a queue.
        var command = HashOf(Framework.Tasks.FindCommand(task));
        var stem = WorkKey.StemOf(task.Id.Value).ToString();
        var isCertain = Framework.Record.Tasks.Find(task.Id) is { Replaces.IsCertain: true };
        var isSameWork = command is not null && command == before.Command
            ? stem == before.Stem || isCertain
            : stem == before.Stem && stem is not "" && task.Name == before.FirstName;
        var chain = followsFailure && isSameWork ? before.After(pause) : Chain.Empty;
        chain = chain with
        {
            Failures = chain.Failures.Increment(Now, task.LaunchEntry, Repeats.Minute),
            Command = command,
            Stem = stem,
            FirstName = chain.FirstName ?? task.Name,
        };
        if (chain.Failures.Count == 1)
        {
            // A long pause between relaunches, as for a late offer, counts as backoff only within
            // its own one-minute window.
            chain = chain with { HasGrown = false };
        }

        return chain;
    }

    private readonly record struct Chain(
        Repeats Failures, TimeSpan? FirstPause, bool HasGrown, long LastEntry, ulong? Command)
    {
        public string? Stem { get; init; }

        public string? FirstName { get; init; }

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
