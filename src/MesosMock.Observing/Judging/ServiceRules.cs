using static MesosMock.Observing.Judging.RulingKind;
using Row = MesosMock.Observing.Judging.VerdictRow<MesosMock.Observing.Judging.ServiceCase>;

namespace MesosMock.Observing.Judging;

/// <summary>The table that rules on each difference of a framework's services. The last row of a
/// difference is never a pass.</summary>
internal static class ServiceRules
{
    private const string Replicas = FrameworkDesign.ReplicasKey;
    private const string Restarts = FrameworkDesign.ReplacesHealthyTasksKey;
    private const string Gangs = $"{Restarts} {FrameworkDesign.GangSizeKey}";
    private const string Versions = AppDesign.VersionsKey;
    private const string Health = AppDesign.KeepsUnhealthyTasksKey;

    private static readonly Row[] OfFewer =
    [
        new("fewer-allowed", Pass, Replicas,
            "`web` lacks a task, but your condition, probe or total of `replicas` is met.")
        {
            When = one => one.Stated.Replicas is null && (one.HasStatedHealth || one.IsLeftToTotal),
        },
        new("fewer-than-stated", FailIfItLasts, Replicas,
            "`web` has fewer tasks than stated, or than `grade` has seen without a failure.")
        {
            When = one => one.IsNumberStated || one.Facts.Settings.HasRunUndisturbed,
            Tell = one => one.Lack(ProblemKind.WorkMissing),
        },
        new("fewer-after-upgrade", UnclearIfItLasts, Replicas,
            "`web` lacks a task, and what looked like an upgrade may have been a further replica.")
        {
            When = one => one.App.Before.Upgrade is not null
                && one.App.Live.Count >= one.App.Before.Least,
            Tell = one => one.AskOfScaling(one.Lack(ProblemKind.FewerAfterUpgrade)),
        },
        new("fewer-after-kill", UnclearIfItLasts, Replicas,
            "`web` lacks a task, and the framework has killed a healthy one itself.")
        {
            When = one => one.HasShrunkByKills,
            Tell = one => one.AskOfScaling(one.Lack(ProblemKind.FewerAfterKills)),
        },
        new("fewer-on-each-agent", UnclearIfItLasts, Replicas,
            "`web` lacks a task, but had one on each agent, and has that still.")
        {
            When = one => one.StaysOnEachAgent && one.Stated.UnreachableWait is null,
            Tell = one => one.AskOfDaemon(one.Lack(ProblemKind.DaemonLostAgent)),
        },
        new("fewer", FailIfItLasts, Replicas, "`web` lacks a task, even beside a new `mail`.")
        {
            Tell = one => one.Lack(ProblemKind.WorkMissing) with { Guess = Guess.SameTasks },
        },
    ];

    private static readonly Row[] OfWaited =
    [
        new("waited-too-long", Slow, FrameworkDesign.UnreachableWaitKey,
            "`web` has waited for the return of an agent, and for longer than you have stated.")
        {
            When = one => one.Stated.UnreachableWait is not null,
            Tell = one => one.Timed(ProblemKind.ReplacedLate),
        },
        new("waited", Unclear, $"{FrameworkDesign.UnreachableWaitKey} {Replicas}",
            "`web` has lacked a task for a quarter of the time limit, until its agent returned.")
        {
            Tell = one => one.Timed(ProblemKind.WaitedForReturn) with
            {
                Question = Questions.OfWait(one.App.Name, one.App.Wanted.Least),
            },
        },
    ];

    private static readonly Row[] OfLostAgent =
    [
        new("agent-failed-too", Unclear, "",
            "A daemon has lacked a task for a quarter of the time limit, until that agent failed.")
        {
            Tell = one => one.Timed(ProblemKind.DaemonNotReplaced),
        },
    ];

    private static readonly Row[] OfLateReplacement =
    [
        new("replaced-late", Slow, "",
            "`web` gets its task back after the mock has asked about it.")
        {
            Tell = one => one.Timed(ProblemKind.ReplacedLate),
        },
    ];

    private static readonly Row[] OfMore =
    [
        new("more-allowed", Pass, Replicas,
            "`web` has more tasks, but was starting, or your condition, probe or total is met.")
        {
            When = one => one.Stated.Replicas is null && one.MayHaveMore,
        },
        new("more-than-stated", FailIfItLasts, Replicas,
            "`web` has more tasks than you have stated.")
        {
            When = one => one.IsNumberStated,
            Tell = one => one.Surplus(ProblemKind.TooManyTasks),
        },
        new("more-after-return", FailIfItLasts, Replicas,
            "`web` has more tasks, since it has launched some for tasks that then came back.")
        {
            When = one => one.IsSurplusOfReturns || one.Facts.Settings.CountsServices,
            Tell = one => one.Surplus(ProblemKind.TooManyTasks) with { Guess = Guess.SameTasks },
        },
        new("more", UnclearIfItLasts, Replicas, "`web` has more tasks, or `mail` is new.")
        {
            Tell = one => one.StaysOnEachAgent
                ? one.AskOfDaemon(one.Surplus(ProblemKind.AppGrown))
                : one.AskOfScaling(one.Surplus(ProblemKind.AppGrown)),
        },
    ];

    private static readonly Row[] OfTwice =
    [
        new("twice-after-return", FailIfItLasts, "",
            "`web-1` has come back, and runs beside its replacement.")
        {
            When = one => one.Tasks.Any(
                task => ServiceDifferences.HasComeBack(task) && task.IsReplaced),
            Tell = one => one.Tasks[^1].Replaces is { IsAmbiguous: true }
                ? one.Surplus(ProblemKind.TooManyTasks)
                : one.Describe(ProblemKind.WorkTwice),
        },
        new("twice-as-replica", Pass, Replicas,
            "A second `web` may be the next replica, as at the start or with a higher `replicas`.")
        {
            When = one => one.MayRunTwice,
        },
        new("twice", FailIfItLasts, Replicas,
            "One [piece of work](SELECTORS.md#pieces-of-work), such as `web-1`, runs twice.")
        {
            Tell = one => one.Describe(ProblemKind.WorkTwice) with { Guess = Guess.SameTasks },
        },
    ];

    private static readonly Row[] OfReturned =
    [
        new("return-ended", Pass, "",
            "A task has come back beside its replacement, and the framework has soon killed one.")
        {
            When = one => one.WasNoCopy || (one.WasCopyKilled && !one.HasCopyLasted),
        },
        new("return-ended-late", Slow, "",
            "The framework has killed one of the two after a quarter of the time limit.")
        {
            When = one => one.WasCopyKilled,
            Tell = one => one.DescribeCopy(ProblemKind.CopyLasted),
        },
        new("return-ended-by-failure", Unclear, "",
            "The two have run side by side for 2 s or more, until another failure ended one.")
        {
            Tell = one => one.DescribeCopy(ProblemKind.CopyNotKilled),
        },
    ];

    private static readonly Row[] OfCopied =
    [
        new("copy-explained", Pass, Restarts,
            "A healthy task is copied, as without a failure, or a broken stream has hidden it.")
        {
            When = one => one.IsCopyExplained || one.MayRestart,
        },
        new("copy-forbidden", Fail, Restarts, "A healthy task is copied, which you have ruled out.")
        {
            When = one => one.Stated.ReplacesHealthyTasks is false,
            Tell = one => one.Describe(ProblemKind.HealthyTaskCopied),
        },
        new("copy-at-start", Unclear, Replicas,
            "A broken stream is followed by a second `db`, while the framework was still starting.")
        {
            When = one => one.MayBeStartingReplicas,
            Tell = one => one.Describe(ProblemKind.HealthyTaskCopied) with
            {
                Question = Questions.OfScaling(one.App.Name, before: 1),
            },
        },
        new("copy-after-interruption", Fail, Restarts,
            "A healthy task is copied after only a broken stream, an agent's restart or a repeated "
            + "update.")
        {
            When = one => one.IsOnlyInterrupted && !one.HasStatedHealth,
            Tell = one => one.Describe(ProblemKind.HealthyTaskCopied) with
            {
                Guess = Guess.KeepsHealthyTasks,
            },
        },
        new("copy-of-gang", Pass, FrameworkDesign.GangSizeKey,
            "A gang launches its new tasks before it kills the old ones. While both run, `twice` "
            + "decides.")
        {
            When = one => one.Copy.Length is null || one.IsCopyOfGang,
        },
        new("copy", Unclear, Restarts, "A healthy task was copied, and one of the two has ended.")
        {
            Tell = one => one.Describe(ProblemKind.HealthyTaskCopied) with
            {
                Question = Questions.OfRestart(one.App.Name),
            },
        },
    ];

    private static readonly Row[] OfKilled =
    [
        new("kill-explained", Pass, Gangs,
            "A task is killed as you have stated, as without a failure, or for "
            + "[a reason of the protocol](#reasons-to-kill-a-task).")
        {
            When = one => one.Kills.IsExplained || one.MayRestart,
        },
        new("kill-forbidden", Fail, Gangs, "Healthy tasks are killed, which you have ruled out.")
        {
            When = one => one.Kills.IsForbidden,
            Tell = one => one.Kills.Describe(),
        },
        new("kill-without-launch", Pass, "",
            "A healthy task is killed for good, so `fewer-after-kill` decides, or your condition "
            + "still holds.")
        {
            When = one => one.Kills.IsLeftToOtherRow,
        },
        new("kill-after-interruption", Fail, Restarts,
            "Healthy tasks are restarted, or all are killed, after only a broken stream, an "
            + "agent's restart or a repeated update.")
        {
            When = one => one.Kills.IsOfForgottenTasks,
            Tell = one => one.Kills.Describe() with { Guess = Guess.KeepsHealthyTasks },
        },
        new("kill", Unclear, Gangs,
            "A healthy task is restarted. The gang of all apps counts, unless an app has its own "
            + "size.")
        {
            Tell = one => one.Kills.Describe() with { Question = one.Kills.Ask() },
        },
    ];

    private static readonly Row[] OfChanged =
    [
        new("version-allowed", Pass, Versions,
            "Tasks have another [version](#what-is-compared), as you have stated, or since an "
            + "earlier upgrade is over.")
        {
            When = one => one.MayDiffer || (one.MayUpgrade && one.IsUpgradeOver),
        },
        new("upgrade-stopped", FailIfItLasts, Versions,
            "An upgrade that you have stated stops halfway.")
        {
            When = one => one.IsUpgrading && one.Stated.Versions is not null,
            Tell = one => one.DescribeUpgrade(),
        },
        new("upgrade-unfinished", UnclearIfItLasts, Versions,
            "An upgrade that began before the failure stops halfway.")
        {
            When = one => one.IsUpgrading,
            Tell = one => one.DescribeUpgrade() with
            {
                Question = Questions.OfMixing(one.App.Name, AppVersions.Rolling),
            },
        },
        new("version-forbidden", Fail, Versions,
            "A task has another version, which you have ruled out.")
        {
            When = one => one.Stated.Versions == AppVersions.Fixed,
            Tell = one => one.DescribeChange(),
        },
        new("version-of-all", Unclear, Versions, "All tasks of an app have another version.")
        {
            When = one => one.IsUpgradeOver && one.Difference.Path != TaskFields.Name,
            Tell = one => one.DescribeChange() with
            {
                Question = Questions.OfUpgrade(one.App.Name),
            },
        },
        new("version", UnclearIfItLasts, Versions,
            "A new task has another version, the own value of another task, or "
            + "[an unlike name](#a-task-with-a-new-name).")
        {
            Tell = one => one.DescribeChange() with
            {
                Question = Questions.OfMixing(one.App.Name, AppVersions.Fixed),
            },
        },
    ];

    private static readonly Row[] OfUnhealthy =
    [
        new("unhealthy-forbidden", FailIfItLasts, Health,
            "A task stays unhealthy, which you have ruled out.")
        {
            When = one => one.Stated.KeepsUnhealthyTasks is false,
            Tell = one => one.DescribeUnhealthy(),
        },
        new("unhealthy-allowed", Pass, Health,
            "A task stays unhealthy, but your condition or probe is met.")
        {
            When = one => one.HasStatedHealth,
        },
        new("unhealthy", UnclearIfItLasts, Health, "A task stays unhealthy.")
        {
            Tell = one => one.DescribeUnhealthy() with
            {
                Question = Questions.OfUnhealthy(one.App.Name),
            },
        },
    ];

    private static readonly Row[] OfCrowded =
    [
        new("spread-lost", Unclear, Versions,
            "Each task had its own agent. A replacement shares one, although the framework has "
            + "declined a free agent just before.")
        {
            Tell = one => one.Describe(ProblemKind.SpreadLost) with
            {
                Question = Questions.OfSpread(one.App.Name),
            },
        },
    ];

    private static readonly Row[] OfMoved =
    [
        new("data-gone", Pass, "", "A task starts on a new volume, since the old agent is gone.")
        {
            When = one => one.IsDataGone,
        },
        new("data-moved", Unclear, AppDesign.MovesDataKey,
            "A task starts on a new volume, since the agent of the old one was away.")
        {
            When = one => one.WasHomeAway || one.Stated.MovesData is false,
            Tell = one => one.DescribeMove(ProblemKind.DataMoved) with
            {
                Question = Questions.OfMove(one.App.Name),
            },
        },
        new("data-dropped", Unclear, Versions,
            "A task starts on a new volume, although the agent of the old one was there all along.")
        {
            Tell = one => one.DescribeMove(ProblemKind.DataDropped) with
            {
                Question = Questions.OfScratch(one.App.Name),
            },
        },
    ];

    private static readonly Row[] OfLeaked =
    [
        new("reservation-leaked", UnclearIfItLasts, Versions,
            "The framework has reserved more, and leaves reservations or volumes unused on an "
            + "active agent.")
        {
            Tell = one => one.DescribeLeak() with { Question = Questions.OfSpares(one.App.Name) },
        },
    ];

    private static readonly Row[] OfUnknown =
    [
        new("too-many-allowed", Pass, Restarts,
            "The kills and copies exceed [the mock's limits](LIMITS.md#what-verdicts-remember), "
            + "but you allow them.")
        {
            When = one => one.HasStatedHealth || one.MayRestartAllKilled,
        },
        new("too-many", Unclear, "", "The kills and copies exceed the mock's limits.")
        {
            Tell = one => one.Describe(ProblemKind.AccountFull),
        },
    ];

    public static OrderedDictionary<DifferenceKind, Row[]> Rows { get; } = new()
    {
        [DifferenceKind.Fewer] = OfFewer,
        [DifferenceKind.Waited] = OfWaited,
        [DifferenceKind.LostAgent] = OfLostAgent,
        [DifferenceKind.ReplacedLate] = OfLateReplacement,
        [DifferenceKind.More] = OfMore,
        [DifferenceKind.Twice] = OfTwice,
        [DifferenceKind.Returned] = OfReturned,
        [DifferenceKind.Copied] = OfCopied,
        [DifferenceKind.Killed] = OfKilled,
        [DifferenceKind.Changed] = OfChanged,
        [DifferenceKind.Unhealthy] = OfUnhealthy,
        [DifferenceKind.Crowded] = OfCrowded,
        [DifferenceKind.Moved] = OfMoved,
        [DifferenceKind.Leaked] = OfLeaked,
        [DifferenceKind.Unknown] = OfUnknown,
    };

    public static Ruling Rule(ServiceDifference difference, ServiceFacts facts)
    {
        var rows = Rows[difference.Kind];
        var stated = facts.Design.Of(difference.App.Name);
        var ruling = Ruling.Of(rows, new(difference, stated, facts));
        if (ruling is { Problem: { } problem, IsBlame: true } && stated != AppDesign.None)
        {
            var unstated = Ruling.Of(rows, new(difference, AppDesign.None, facts)).Problem;
            return ruling with { Problem = problem.RestingOn(unstated) };
        }

        // A difference that a "yes" allows need not be waited for.
        return ruling.Problem?.WithAnswer(facts.Design) is null
            ? ruling with { Problem = null }
            : ruling;
    }
}
