using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Grading;

/// <summary>Finds the mistake behind a verdict, and never changes the verdict. A method that
/// returns null has found nothing.</summary>
/// <param name="result">A check that did not pass.</param>
/// <param name="handled">The task terminations after which the framework launched a replacement, in
/// any check.</param>
internal sealed partial class MistakeFinder(CheckResult result, IReadOnlyList<TaskEnd> handled)
{
    // Events that are this close were sent together.
    private static readonly TimeSpan BurstTime = TimeSpan.FromMilliseconds(100);

    // A framework often sends two RECONCILEs before it reads an answer. On a busy computer, the
    // answers are then this far apart.
    private static readonly TimeSpan AnswersTime = TimeSpan.FromSeconds(2);

    // An offer that comes this soon after a task's end may fall into the framework's backoff.
    private static readonly TimeSpan BackoffTime = TimeSpan.FromSeconds(3);

    private readonly TaskEnds _ends = new(result);

    private WireLog Wire => result.Wire;

    private IReadOnlyList<JournalEntry> Entries => Wire.Entries;

    private IEnumerable<Lane> Tasks =>
        result.Timeline.Lanes.Where(lane => lane.Kind == LaneKind.Task);

    private IEnumerable<ProvenFinding> Findings => result.Findings.Where(proven => !proven.IsLate);

    private JournalEntry? LastSubscribed => Entries.Latest(entry => entry.Is(EventType.Subscribed));

    private bool HasSubscribedAgain => LastSubscribed is { } subscribed
        && (subscribed.Time - Wire.Start).TotalSeconds >= result.Timeline.FirstFailure?.At;

    /// <summary>Whether only the user's condition or probe has found the problem. It does not say
    /// which task is missing or too many, so the wire must show that.</summary>
    private bool IsUnmetStatement => result.Problem is { IsOfStatedHealth: true };

    private JournalEntry? LastQuestion =>
        Entries.Latest(entry => entry.Is(EventType.Offers) || entry.Is(EventType.Update));

    private Blame HeldOffers => Found(
        MistakeKind.HeldOffers,
        Entries.Latest(entry => entry.Is(EventType.Offers)) ?? Entries.Earliest(IsAction));

    public Blame Find()
    {
        if (result.Reason is CheckReason.LongJobs)
        {
            return Found(MistakeKind.ReactedToLongJob, last: null);
        }

        var found = result.IsBroken
            ? null
            : FindExit() ?? FindWrongStreamId() ?? FindRule(IsRootError) ?? FindAfterRemoval()
                ?? FindByJob() ?? FindByDamage() ?? FindRule(HasDecided)
                ?? FindRule(ExplainsWeakness);
        return found ?? DescribeSymptom();
    }

    private static bool IsAction(JournalEntry entry) => entry.Kind == JournalKind.Action;

    private static bool IsFault(JournalEntry entry) => entry.Kind == JournalKind.Fault;

    private static bool IsInbound(JournalEntry entry) =>
        entry.Kind is JournalKind.Event or JournalKind.Refusal or JournalKind.End;

    /// <summary>Whether a lint error counts as a root cause. Rules such as TASK-TWO-COPIES do not,
    /// since they only report damage that shows sooner without the linter.</summary>
    private static bool IsRootError(ProvenFinding proven) => proven.Finding is
    {
        Severity: Severity.Error,
        Rule: not ("TASK-TWO-COPIES" or "KILL-FORGOTTEN" or "HB-IGNORED" or "RECON-MISSING"),
    };

    private bool HasDecided(ProvenFinding proven) => proven.Finding.Rule == result.Rule;

    private bool ExplainsWeakness(ProvenFinding proven) =>
        result is { Verdict: Verdict.Weak } or { IsAsked: true }
        && proven.Finding.Severity == Severity.Warning;

    private Blame Found(MistakeKind kind, JournalEntry? last, string fault = "") =>
        new(result, new Mistake(kind) { Fault = fault }, last);

    private Blame DescribeSymptom()
    {
        var forbidden = result.Played?.Steps
            .FirstOrDefault(step => step is { Verdict: Verdict.Fail, Step.Verb: Verb.Never });
        var call = forbidden?.Step.AwaitedCall is { } type
            ? Entries.Latest(entry => entry.Kind == JournalKind.Call && entry.Type == type)
            : null;
        var mistake = new Mistake(MistakeKind.Other)
        {
            Fault = result.IsBroken ? "" : result.Fault,
            Symptom = result.Symptom,
        };
        return new(result, mistake, call);
    }

    private Blame? FindExit()
    {
        if (result is not { Damage: Damage.Dead, ExitCode: not null })
        {
            return null;
        }

        var burst = FindLastMessages();
        var message = FindMostNotable(burst);
        var subject = message is { Kind: JournalKind.Event } ? message?.Type : $"{message?.Kind}";

        // Without output, only the fault distinguishes two crashes on the same type of event.
        var output = result.Symptom.LastOutput;
        var needsFault = output is "" && message is { Kind: JournalKind.Event };
        var symptom = new Symptom(Verdict.Fail, Damage.Dead, WeakReason.Other)
        {
            LastOutput = output,
        };
        var mistake = new Mistake(MistakeKind.Exited, subject ?? "")
        {
            Fault = needsFault ? result.Fault : "",
            Symptom = symptom,
        };
        return new(result, mistake, message) { Together = burst };
    }

    /// <summary>Finds the messages that may have crashed the framework. The last one may be
    /// harmless, since the master keeps sending until it notices the exit.</summary>
    private List<JournalEntry> FindLastMessages()
    {
        if (Entries.Latest(IsInbound) is not { } last)
        {
            return [];
        }

        var attempt =
            Entries.Latest(entry => entry.StreamChange == StreamChange.SubscribeAttempted);
        if (attempt is { } refused && refused.Sequence > last.Sequence)
        {
            return [Wire.After(refused).Earliest(IsFault) ?? refused];
        }

        var lastCall = Entries.Latest(entry => entry.Kind == JournalKind.Call);
        var burst = Entries.Where(IsInbound)
            .Where(one => one.Sequence > lastCall?.Sequence
                || last.Time - one.Time <= FindBurstTime(one))
            .ToList();
        var withoutHeartbeats = burst.FindAll(entry => !entry.Is(EventType.Heartbeat));
        return withoutHeartbeats is [] ? [last] : withoutHeartbeats;

        TimeSpan FindBurstTime(JournalEntry entry) =>
            entry.IsReconciliation && last.IsReconciliation ? AnswersTime : BurstTime;
    }

    /// <summary>The message by which exits in several checks are grouped.</summary>
    private static JournalEntry? FindMostNotable(List<JournalEntry> burst) =>
        burst.Latest(entry => entry.Is(EventType.Error) || entry.Kind == JournalKind.Refusal)
            ?? burst.Latest(entry => entry.Kind == JournalKind.End)
            ?? burst.Latest(entry => entry.Is(EventType.Update) && TaskEnds.IsEnd(entry))
            ?? burst.Latest(entry => entry.Is(EventType.Update))
            ?? burst.Earliest(entry => burst[^1].Time - entry.Time <= BurstTime);

    /// <summary>Finds the first call refused for a wrong stream ID. The linter's evidence comes
    /// later, since it ignores calls that may have been in flight.</summary>
    private Blame? FindWrongStreamId()
    {
        if (FindRule(IsRootError) is not
            { Finding: { Finding.Rule: "CALL-STREAM-ID" } proven, Last: { } call })
        {
            return null;
        }

        var answer = Wire.After(call).Earliest(entry => entry.Kind == JournalKind.Refusal);
        var first = Entries.Earliest(
            entry => entry.Kind == JournalKind.Refusal && entry.Detail == answer?.Detail);
        var mistake = new Mistake(MistakeKind.WrongStreamId, proven.Finding.Rule);
        return new(result, mistake, first ?? call) { Finding = proven with { Evidence = [] } };
    }

    private Blame? FindRule(Func<ProvenFinding, bool> matches)
    {
        if (Findings.Where(matches).MinBy(proven => proven.Finding.Number) is not { } first)
        {
            return null;
        }

        var last = Entries.Latest(
            entry => first.Evidence.Any(proof => proof.Sequence == entry.Sequence));
        var mistake = new Mistake(MistakeKind.BrokeRule, first.Finding.Rule);
        return new(result, mistake, last) { Finding = first };
    }

    /// <summary>Finds what a framework has left undone after a check removed it.</summary>
    private Blame? FindAfterRemoval()
    {
        if (result is not { Verdict: Verdict.Fail, Check.RemovesFramework: true })
        {
            return null;
        }

        var error = Entries.Latest(entry => entry.Is(EventType.Error));
        if (error is not { } told)
        {
            return HasSubscribedAgain ? null : FindMissingSubscribe();
        }

        if (Wire.After(told).Latest(entry => entry.Is(EventType.Subscribed)) is not { } subscribed)
        {
            return Found(MistakeKind.KeptRemovedId, told);
        }

        var hasLaunched = Wire.After(subscribed).Any(entry => entry.LaunchedNames.Count > 0);
        return hasLaunched ? null : Found(MistakeKind.KeptRemovedTasks, subscribed);
    }

    private Blame? FindByDamage() => result switch
    {
        { Problem.Kind: ProblemKind.Removed, Check.RemovesFramework: false } => Found(
            MistakeKind.ShortFailoverTimeout,
            Entries.Earliest(entry => entry.Kind is JournalKind.End or JournalKind.Stream)),
        { Problem.Kind: ProblemKind.HealthyTaskKilled, Problem.Tasks: var tasks } =>
            FindNeedlessKill(tasks),
        { Problem.Kind: ProblemKind.UpdateUnacknowledged } =>
            FindRule(proven => proven.Finding.Rule == "ACK-MISSING"),
        { Problem.Kind: ProblemKind.Left or ProblemKind.NoExit or ProblemKind.NewId } => null,
        { Problem.Kind: ProblemKind.StreamSilent } or { Rule: "HB-IGNORED" } =>
            Found(MistakeKind.KeptSilentStream, Entries.Latest(IsAction)),
        { Problem.Kind: ProblemKind.Unanswered } => Found(MistakeKind.Hung, LastQuestion),
        { Damage: Damage.Dead } => FindMissingSubscribe(),
        { Damage: Damage.Twice } or { Rule: "KILL-FORGOTTEN" } => FindCopy(),
        { DecidingClaim: not null } when result.Check == CheckCatalogue.OfferShare => HeldOffers,
        { Rule: "OFFER-HELD" } => HeldOffers with { Last = FindRule(HasDecided)?.Last },
        { Rule: "LAUNCH-UNCONFIRMED" } => FindUnconfirmedLaunch(),
        { Rule: "RECON-MISSING" } => Found(MistakeKind.NoExplicitReconcile, LastSubscribed),
        { Damage: Damage.Lost }
            or { Damage: null, Problem: { Damage: Damage.Lost, IsOnlySlow: false } } =>
            FindMissingWork(),
        { WeakReason: WeakReason.Slow, Rule: null } => FindDelay(),
        { Verdict: Verdict.Weak, Rule: null } => FindAwaitedReconcile(),
        _ => null,
    };

    private Blame? FindAwaitedReconcile()
    {
        var isAwaited = result.Played?.Steps.Any(
            step => step is { Verdict: Verdict.Weak, Step.AwaitedCall: "RECONCILE" });
        return isAwaited is true ? Found(MistakeKind.NoExplicitReconcile, LastSubscribed) : null;
    }

    private Blame FindMissingSubscribe()
    {
        var since = LastSubscribed is { } subscribed ? [.. Wire.After(subscribed)] : Entries;
        var attempt = since.Latest(entry =>
            entry.Is(CallType.Subscribe) || entry.StreamChange == StreamChange.SubscribeAttempted);
        if (attempt is { } tried && Wire.After(tried).Earliest(IsFault) is { } fault)
        {
            return Found(MistakeKind.NoSubscribe, fault, fault.Type);
        }

        var end = since.Latest(entry =>
            entry.Kind is JournalKind.End or JournalKind.Stream or JournalKind.Refusal);
        return Found(MistakeKind.NoSubscribe, end ?? since.Latest(IsFault));
    }

    private Blame? FindCopy()
    {
        var live = Tasks.Where(HasRunOn).ToList();
        var kill = Entries.Latest(
            entry => entry.Is(CallType.Kill) && live.Exists(lane => lane.Name == entry.Task));
        if (kill is not null)
        {
            return Found(MistakeKind.NoSecondKill, kill);
        }

        var returned = _ends.Replaced.Find(end => live.Exists(
            lane => lane.WasLost && lane.Name == end.Update.Task));
        if (returned is null)
        {
            return FindNeedlessLaunch();
        }

        var news = Wire.After(returned.Update).Earliest(entry => entry.Is(EventType.Update)
            && entry.Task == returned.Update.Task && !TaskEnds.IsEnd(entry));
        return news is null
            ? Found(MistakeKind.NoImplicitReconcile, LastSubscribed)
            : Found(MistakeKind.NoKill, news);
    }

    private Blame? FindNeedlessLaunch()
    {
        var copies = Tasks.GroupBy(lane => lane.Work).SelectMany(work => work.Skip(1));
        var ids = copies.Select(lane => lane.Name).ToHashSet();
        var failedAt = result.Timeline.FirstFailure?.At ?? 0;
        var twice = result.Problem?.Tasks ?? [];
        var additions = _ends.Additions
            .Where(added => (added.Accept.Time - Wire.Start).TotalSeconds >= failedAt)
            .Where(added => !IsUnmetStatement || twice.Contains(added.Task))
            .Where(added => !IsOfJobs || ids.Contains(added.Task))
            .OrderByDescending(added => ids.Contains(added.Task));

        // The verdict on a copy may come before the first update about it.
        var isCopied = result.Problem is { Kind: ProblemKind.HealthyTaskCopied };
        var unconfirmed = isCopied ? _ends.UnconfirmedAccept : null;
        var launch = additions.ToList() is [var (_, first), ..] ? first : unconfirmed;
        return launch is { } accept ? BlameLaunch(accept) : null;
    }

    private Blame BlameLaunch(JournalEntry accept)
    {
        // Do not blame a launch that follows an ERROR event: the mistake is that the framework
        // continued at all.
        if (Wire.UpTo(accept).Any(entry => entry.Is(EventType.Error)))
        {
            return DescribeSymptom() with { Last = accept };
        }

        if (!HasSubscribedAgain)
        {
            return Found(MistakeKind.NeedlessLaunch, accept, result.Fault);
        }

        var kind = result.HasRestart ? MistakeKind.LaunchAtRestart : MistakeKind.LaunchAtSubscribe;
        return Found(kind, accept);
    }

    private Blame FindNeedlessKill(IReadOnlyList<string> tasks)
    {
        var kill = Entries.Earliest(entry => entry.Is(CallType.Kill) && tasks.Contains(entry.Task));
        return HasSubscribedAgain
            ? Found(MistakeKind.KillAtSubscribe, kill)
            : Found(MistakeKind.NeedlessKill, kill, result.Fault);
    }

    private Blame? FindMissingWork()
    {
        var missing = result.Problem?.Tasks ?? [];
        var end = _ends.Unreplaced.FindLast(open => missing.Contains(open.Work))
            ?? _ends.Unreplaced.LastOrDefault();
        if (end is null)
        {
            // A failed user-defined health condition does not tell whether too few tasks run or too
            // many, so also look for a duplicate.
            var ofStatement =
                IsUnmetStatement ? FindCopy() ?? FindOtherWork(_ends.KilledOnReturn) : null;
            return FindUnreportedEnd() ?? ofStatement;
        }

        if (IsUnmetStatement && FindLaunchesAfter(end) is not [])
        {
            return FindOtherWork(_ends.Unreplaced);
        }

        // Ignore an unconfirmed launch just before the check's end: a periodic job's last launch
        // may have had no time for an update.
        var hasTried = _ends.UnconfirmedAccept is { } accept
            && accept.Sequence > end.First.Sequence
            && (accept.Time - Wire.Start + BackoffTime).TotalSeconds < result.Timeline.Seconds;
        return hasTried
            ? FindUnconfirmedLaunch()
            : FindRefusal(end.First) ?? FindStarvation(end) ?? FindIgnoredEnd(end);
    }

    private List<(string Task, JournalEntry Accept)> FindLaunchesAfter(TaskEnd end) =>
        _ends.Additions.FindAll(added => added.Accept.Sequence > end.First.Sequence);

    /// <summary>Explains an unmet statement although the framework has launched tasks after the
    /// failure. They may be its new jobs or a new demand, unless it only keeps services.</summary>
    private Blame? FindOtherWork(List<TaskEnd> ends)
    {
        var keepsServices = result is
        {
            Problem.Kind: ProblemKind.Unhealthy,
            Played.Framework.HasJobs: false,
        };
        if (!keepsServices || ends is not [var end, ..])
        {
            return null;
        }

        var later = FindLaunchesAfter(end);
        if (later.Count != ends.Count)
        {
            return null;
        }

        var (task, accept) = later[0];
        var launched = Tasks.FirstOrDefault(lane => lane.Name == task)?.TaskName;
        var missing = Tasks.FirstOrDefault(lane => lane.Name == end.First.Task)?.TaskName;
        if (launched is null || missing is null || launched == missing)
        {
            return null;
        }

        var mistake = new Mistake(MistakeKind.OtherWork);
        return new(result, mistake, accept) { Swap = (launched, missing) };
    }

    private Blame? FindUnconfirmedLaunch() =>
        _ends.UnconfirmedAccept is { } accept ? Found(MistakeKind.NoLaunchTimeout, accept) : null;

    private Blame? FindRefusal(JournalEntry since)
    {
        var last = Wire.After(since).Latest(entry => entry.Type == "REVIVE");
        return last is { Kind: JournalKind.Refusal } refusal
            ? new Blame(result, new Mistake(MistakeKind.NoRetry, refusal.Type), refusal)
            : null;
    }

    private Blame? FindUnreportedEnd()
    {
        var reported = Entries.Where(entry => entry.Is(EventType.Update) && TaskEnds.IsEnd(entry))
            .Select(update => update.Task)
            .ToHashSet();
        var gone =
            Tasks.Where(lane => lane.Stretches is [.., { Phase: Phase.Ended or Phase.Away }]);
        var hasLeft = Entries.Any(entry => entry.Is(CallType.Teardown));
        if (hasLeft || gone.All(lane => reported.Contains(lane.Name)))
        {
            return null;
        }

        var since = LastSubscribed is { } subscribed ? [.. Wire.After(subscribed)] : Entries;
        var calls = since.Where(entry => entry.Is(CallType.Reconcile)).ToList();
        return calls.Latest(call => call.Count > 0) is { } unanswered
            ? Found(MistakeKind.NoSecondReconcile, unanswered)
            : Found(MistakeKind.NoExplicitReconcile, calls.Latest(_ => true) ?? LastSubscribed);
    }

    /// <summary>Finds why no more offers came, although the framework had asked for them.</summary>
    private Blame? FindStarvation(TaskEnd end)
    {
        var later = Wire.After(end.First).ToList();
        var halfTime = ((end.First.Time - Wire.Start).TotalSeconds + result.Timeline.Seconds) / 2;
        var offers = later.Latest(entry => entry.Is(EventType.Offers));
        var hasLateOffers = (offers?.Time - Wire.Start)?.TotalSeconds > halfTime;

        // Count a REVIVE as an unmet request for offers only if it follows the last ACCEPT or
        // SUBSCRIBED, and is not the first to do so. Other REVIVEs may have had another reason.
        var other = later.Latest(
            entry => entry.Is(CallType.Accept) || entry.Is(EventType.Subscribed));
        var revives = Wire.After(other ?? end.First).Count(entry => entry.Is(CallType.Revive));
        var wantsOffers = revives > (other is null ? 0 : 1);
        if (hasLateOffers || !wantsOffers)
        {
            return null;
        }

        var refusal = later.Latest(
            entry => entry.Is(CallType.Decline) || entry.Is(CallType.Suppress));
        return Wire.OwnObstacle switch
        {
            null => null,
            NoOfferCause.Unanswered => HeldOffers,
            _ when Wire.NeedsRevive => Found(MistakeKind.NoSecondRevive, refusal ?? end.Update),
            _ => Found(MistakeKind.ExcludedAgents, end.Update),
        };
    }

    private Blame FindIgnoredEnd(TaskEnd end)
    {
        var update = end.Update;
        var later = Wire.After(end.First).ToList();
        if (result is { FirstSort: { } first, Facts.Victim: { } sort }
            && result.Reason is not CheckReason.FailedLiveness
            && new TaskEnds(first).Replaced.Exists(other => other.Update.State == update.State))
        {
            return new(result, new Mistake(MistakeKind.IgnoredSort, sort.Text), update);
        }

        var dropped = HasSubscribedAgain ? FindDroppedWork(update).Mistake : null;
        var revive = later.Latest(entry => entry.Is(CallType.Revive));
        var hasOffers = later.Exists(
            entry => entry.Is(EventType.Offers) && entry.Time - end.First.Time > BackoffTime);
        var everRevives = revive is not null || handled.Any(other => other.HasRevived);
        if (Wire.NeedsRevive && !hasOffers && !everRevives && !HasGoneOn(end))
        {
            return Found(MistakeKind.NoRevive, update) with { Alternative = dropped };
        }

        // A REVIVE shows that the framework wants to launch, unless the call was for another task
        // or stream.
        var hasOtherReason =
            later.Exists(entry => entry.Is(CallType.Accept) || entry.Is(EventType.Subscribed));

        // Blame declined offers only if an agent was disturbed, too: a REVIVE alone may just come
        // from a timer.
        var hasLostAgent = result.Timeline.Lanes.Any(lane => lane.Kind == LaneKind.Agent);
        if (hasLostAgent && later.Exists(IsAnsweredRevive) && !hasOtherReason)
        {
            return Found(MistakeKind.DeclinedOffers, update);
        }

        var sameState = handled.Where(other => other.Update.State == update.State).ToList();
        if (sameState is [])
        {
            return Found(MistakeKind.IgnoredState, update) with { Alternative = dropped };
        }

        var isReasonHandled = sameState.Exists(other => other.Update.Reason == update.Reason);
        var isInterrupted = LastSubscribed?.Sequence > end.First.Sequence;
        return isReasonHandled || isInterrupted
            ? FindDroppedWork(update)
            : Found(MistakeKind.IgnoredReason, update);
    }

    private bool IsAnsweredRevive(JournalEntry call) => call.Is(CallType.Revive) && Wire.After(call)
        .TakeWhile(entry => entry.Time - call.Time <= BackoffTime)
        .Any(entry => entry.Is(EventType.Offers));

    private Blame FindDroppedWork(JournalEntry update)
    {
        if (!HasSubscribedAgain)
        {
            return Found(MistakeKind.DroppedWork, update, result.Fault);
        }

        return result.HasRestart
            ? Found(MistakeKind.DroppedWorkAtRestart, update)
            : Found(MistakeKind.DroppedWorkAtSubscribe, update);
    }

    private Blame? FindDelay()
    {
        var slowest = _ends.Replaced.MaxBy(end => end.Accept?.Time - end.First.Time);
        var late = result.Played?.Steps.FirstOrDefault(step => step.Verdict == Verdict.Weak);

        // If the replacement took little of the time, the framework was slow at something else.
        if (result.DecidingClaim is not null || slowest is not { Accept: { } accept }
            || accept.Time - slowest.First.Time < late?.Duration / 2)
        {
            return null;
        }

        if (handled.All(other => other.Update.State != slowest.First.State))
        {
            return Found(MistakeKind.IgnoredState, slowest.First);
        }

        var offers = Wire.After(slowest.First).Earliest(entry =>
            entry.Is(EventType.Offers) && entry.Time - slowest.First.Time > BackoffTime);
        var hasWaitedForOffers = offers?.Time - slowest.First.Time > accept.Time - offers?.Time;
        return hasWaitedForOffers && !handled.Any(other => other.HasRevived)
            ? Found(MistakeKind.NoRevive, slowest.First)
            : Found(MistakeKind.Slow, accept);
    }
}
