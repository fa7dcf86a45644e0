using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>The words of a framework's line of health. No code parses them.</summary>
internal static class HealthText
{
    /// <summary>The action for a framework that is in a debugger.</summary>
    public const string LimitsOffLine =
        $"{SetExpectation.Name} {FrameworkDesign.TimeoutKey}={FrameworkDesign.Never}";

    private const int NamesMax = 2;

    /// <summary>Such as <c>4/5 services, web-2 missing for 32 s, fails in 1:28</c>.</summary>
    /// <param name="health">The framework.</param>
    /// <param name="view">The cluster.</param>
    public static string Of(FrameworkHealth health, ClusterView view)
    {
        var refusal = RefusalOf(health).FirstOrDefault("");
        if (DetectionOf(health, view.Now) is [var detection, ..])
        {
            return Join(CountOf(health), refusal, detection);
        }

        var news = NewsOf(health, view.Now) ?? AssumptionOf(health, view);
        return Join(CountOf(health), refusal, news) + OutlookOf(health);
    }

    /// <summary>Such as <c>2 calls refused: wrong Mesos-Stream-Id</c>.</summary>
    /// <returns>The wordings, the longest first; none without a refusal.</returns>
    public static string[] RefusalOf(FrameworkHealth health) => health.Refusal is { } refusal
        ? [$"{refusal.Tally}: {refusal.Brief}", refusal.Tally]
        : [];

    /// <summary>The parts of a line that are not empty.</summary>
    public static string Join(params string[] parts) =>
        string.Join(", ", parts.Where(part => part.Length > 0));

    /// <summary>When the master will notice the outage that is the framework's only problem. This
    /// replaces the news and the outlook.</summary>
    /// <returns>The wordings, the longest first; none unless that time is known.</returns>
    public static string[] DetectionOf(FrameworkHealth health, Instant now)
    {
        if (health is not { Problem.Kind: ProblemKind.AgentAway, Doubt: { } doubt }
            || health.DetectedAt - now is not { Ticks: > 0 } left)
        {
            return [];
        }

        var brief = $"{doubt.Subject} unreachable in {SpanText.Countdown(left)}";
        return [JudgementText.SummaryOf(doubt, left), brief];
    }

    /// <summary>The silence, with the action for a reader who has no keys; null for none.</summary>
    public static string? SilenceWithActionOf(FrameworkHealth health) =>
        health.MayTurnLimitsOff && SilenceOf(health) is { } silence
            ? $"{silence}{QuestionOf(health)} \"{LimitsOffLine}\" turns the time limits off"
            : SilenceOf(health);

    /// <returns>Null unless the framework is silent or stopped.</returns>
    public static string? SilenceOf(FrameworkHealth health) => health switch
    {
        { IsProcessStopped: true } => "process stopped",
        { SilentFor: { } time, HasNeverCalled: true } =>
            $"no call in {SpanText.Rough(time)}; does it read its stream?",
        { SilentFor: { } time } => $"silent for {SpanText.Rough(time)}",
        _ => null,
    };

    /// <summary>What stands between a silence and the offer to turn the time limits off.</summary>
    public static string QuestionOf(FrameworkHealth health) =>
        health.IsProcessStopped ? ";" : "; in a debugger?";

    /// <returns>Empty for a framework without services, and for one that is gone.</returns>
    public static string CountOf(FrameworkHealth health) => health switch
    {
        { HasServices: false } or { State: HealthState.Gone } or { Problem.IsExit: true } => "",
        { Unconfirmed: > 0 } when health.Unconfirmed == health.Expected =>
            $"{Counts.Of(health.Unconfirmed, "service")} unconfirmed",
        { Unconfirmed: > 0 } => $"{health.Running - health.Unconfirmed:N0}/{health.Expected:N0} "
            + $"services, {health.Unconfirmed:N0} unconfirmed",

        // The user's condition need not ask for any number, so 2/2 would claim too much.
        { IsHealthStated: true } when health.Running == health.Expected =>
            Counts.Of(health.Running, "service"),
        { Expected: 0 } => Counts.Of(health.Running, "service"),
        _ => $"{health.Running:N0}/{health.Expected:N0} services",
    };

    /// <summary>The problem and its age, a difference, or the last recovery; null for none.
    /// </summary>
    public static string? NewsOf(FrameworkHealth health, Instant now)
    {
        if (health.Difference is { } difference)
        {
            // The line of the jobs has the times.
            var fact = difference.Kind == ProblemKind.JobsStopped
                ? "its jobs have stopped"
                : difference.Text;
            return health.IsUnclear ? $"{VerdictWords.Of(Verdict.Unclear)}: {fact}" : fact;
        }

        if (health.Problem is not { } problem)
        {
            return health.RecoveredIn is { } time ? $"recovered in {SpanText.Tenths(time)}" : null;
        }

        var text = DescribeGaps(health) ?? Describe(problem, health.Copies);
        if (problem.Kind == ProblemKind.WorkTwice && health.Running < health.Expected)
        {
            text = $"{health.Expected - health.Running:N0} missing, and {text}";
        }

        var isEvent = problem.IsExit || problem.Kind is ProblemKind.Removed or ProblemKind.NewId
            or ProblemKind.HealthyTaskKilled or ProblemKind.JobRepeated;

        // Tenths of a second would change with each frame.
        var age = TimeSpan.FromSeconds(Math.Floor((now - health.Since).TotalSeconds));

        // Of several missing tasks, the age is that of the first.
        var isOfSeveral =
            problem.Kind == ProblemKind.WorkMissing && health.Expected - health.Running > 1;
        var length = isOfSeveral ? $"up to {SpanText.Rough(age)}" : SpanText.Rough(age);
        return isEvent || age <= TimeSpan.Zero ? text : $"{text} for {length}";
    }

    /// <summary>When the problem decides the verdict, or why it does not; may be empty.</summary>
    public static string OutlookOf(FrameworkHealth health)
    {
        // The top line of the screen says that a ratio is on.
        if (health is { IsRoutine: true } or { Doubt.IsOfRatio: true })
        {
            return "";
        }

        if (health.Doubt is { } doubt)
        {
            return $"; {JudgementText.SummaryOf(doubt)}";
        }

        if (health is not { TimeLeft: { } left, Problem: { EndsByItself: false } problem })
        {
            return "";
        }

        return $", {CountdownOf(left, problem)}";
    }

    /// <summary>Such as <c>fails in 1:28</c>.</summary>
    public static string CountdownOf(TimeSpan left, Problem? problem = null) =>
        $"{(problem?.AtWorst is null ? "fails" : "unclear")} in {SpanText.Countdown(left)}";

    /// <summary>What the user has stated for the next verdict; empty for nothing.</summary>
    public static string AssumptionOf(FrameworkHealth health, ClusterView view)
    {
        var design = view.Options.Design;
        List<string> parts = health.IsHealthStated ? ["healthy as stated"] : [];
        if (design.HasNoTimeLimit)
        {
            parts.Add(ExpectationText.NoTimeLimit);
        }
        else if (design.Timeout is { } limit)
        {
            parts.Add($"time limit {SpanText.Exact(limit)}");
        }

        return string.Join(", ", parts);
    }

    /// <summary>Words the problem so that it fits the count before it: "1/3 services" needs "2
    /// missing", even if one replacement is already starting.</summary>
    /// <returns>Null if the problem's own words agree with them.</returns>
    private static string? DescribeGaps(FrameworkHealth health)
    {
        var lack = health.Expected - health.Running;
        if (health.Problem is { Kind: ProblemKind.TaskStarting } && lack > 1)
        {
            return $"{lack:N0} starting";
        }

        if (health.Problem is not { Kind: ProblemKind.WorkMissing } problem)
        {
            return null;
        }

        if (problem is { Expected: 0, Tasks: not [] })
        {
            // The account has their number, and the age is that of the oldest.
            var oldest = problem.WithFirstTasks(1).ListTasks(NamesMax);
            var areAllWaiting = health.Jobs?.Waiting >= problem.Tasks.Count;
            return areAllWaiting ? $"{oldest} waiting" : $"{oldest} missing";
        }

        // The judge leaves out a replacement that is still starting.
        return lack > problem.Lack ? $"{lack:N0} missing" : null;
    }

    private static string Describe(Problem problem, IReadOnlyList<TaskCopy> copies)
    {
        var tasks = problem.ListTasks(NamesMax);
        var state = EnumNames<TaskState>.ShortName(problem.State);
        return problem.Kind switch
        {
            ProblemKind.ProcessEnded => $"exited with code {problem.Found}",
            ProblemKind.Left => "left by a TEARDOWN",
            ProblemKind.Removed => "removed by the master",
            ProblemKind.NewId => "has a new id, and left its tasks behind",
            ProblemKind.NotSubscribed => "not subscribed",
            ProblemKind.StreamSilent => "its stream is silent",
            ProblemKind.Unanswered => "does not answer",
            ProblemKind.OffersUnanswered => "has not answered its offers",
            ProblemKind.CallFlood => $"{problem.Found:N0} calls a second",
            ProblemKind.WorkMissing when problem.Tasks.Count is > 0 and <= NamesMax =>
                $"{tasks} missing",
            ProblemKind.WorkMissing => $"{problem.Lack:N0} missing",
            ProblemKind.WorkTwice or ProblemKind.HealthyTaskCopied => DescribeCopies(copies, tasks),
            ProblemKind.TooManyTasks or ProblemKind.AppGrown => DescribeSurplus(problem),
            ProblemKind.HealthyTaskKilled => $"killed a healthy task: {tasks}",
            ProblemKind.TaskUnhealthy when problem.Found == 1 => $"{tasks} unhealthy",
            ProblemKind.TaskUnhealthy => $"{problem.Found:N0} tasks unhealthy",
            ProblemKind.UpgradeUnfinished => "upgrading",
            ProblemKind.TaskStarting or ProblemKind.TaskChanging => $"{tasks} {state}",
            _ => problem.Text,
        };
    }

    /// <summary>The count before it is of all apps, so a surplus of one app names that.</summary>
    private static string DescribeSurplus(Problem problem)
    {
        var surplus = $"{problem.Found - problem.Expected:N0} too many";
        return problem.Detail is "" ? surplus : $"{problem.Detail} has {surplus}";
    }

    private static string DescribeCopies(IReadOnlyList<TaskCopy> copies, string ids)
    {
        var works = copies.DistinctBy(copy => copy.Work).Count();
        return (works, copies.Count) switch
        {
            (0, _) => $"{ids} did the same work",
            (1, 2) => $"{copies[0].Name} runs twice",
            (1, > TaskCopies.CopiesMax) =>
                $"{copies[0].Name} runs over {TaskCopies.CopiesMax:N0} times",
            (_, > TaskCopies.CopiesMax) => $"over {works - 1:N0} tasks run more than once",
            (1, _) => $"{copies[0].Name} runs {copies.Count:N0} times",
            _ when copies.Count == 2 * works => $"{works:N0} tasks run twice",
            _ => $"{works:N0} tasks run more than once",
        };
    }
}
