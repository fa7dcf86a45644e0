using System.Diagnostics;
using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>The sentences that say why a framework is not steady, or not to blame. No code parses
/// them.</summary>
internal static class JudgementText
{
    public const string SameWork = "that the same work runs (compared by number)";
    public const string HeldJobs = "that its jobs finish (the mock keeps them running)";
    public const string AlikeJobs = "that each job ran once (give each its own name or command)";
    public const string Answers = "that it still answers (it has not called since its last offers)";
    public const string CanLaunch = "that it can still launch";
    public const string Exits = "that it exits with 0 (its process still runs)";
    public const string Noticed = "that the failure has reached it";
    public const string ReplacesUnreachable = "that it replaces tasks which stay unreachable";
    public const string KeepsUnhealthy = "that it means to keep its unhealthy tasks";
    public const string KillsCopy = "that it kills a duplicate (a failure ended one first)";
    public const string FlowGoesOn = "that new jobs keep coming";
    public const string AwaitsFlow = "it waits for further jobs, to see that their flow goes on";
    public const string Slow = "recovered, but slowly";
    public const string AllowedExit = "its process has exited, as it may after this failure";

    public const int NamesMax = 5;

    /// <summary>The first few names, with commas between them.</summary>
    public static string List(IReadOnlyList<string> names, int countMax = NamesMax)
    {
        var listed = string.Join(", ", names.Take(countMax));
        return names.Count > countMax ? $"{listed} and {names.Count - countMax} more" : listed;
    }

    /// <summary>What a passing verdict could not verify; empty if it has verified all.</summary>
    /// <param name="unverified">The clauses.</param>
    /// <param name="separator">Joins the text to a sentence before it.</param>
    public static string NotVerified(IReadOnlyList<string> unverified, string separator = "; ") =>
        unverified is [] ? "" : $"{separator}not verified: {string.Join(", and ", unverified)}";

    /// <summary>The wait of a framework that only has to stay steady.</summary>
    public static string VerdictIn(TimeSpan left) =>
        $"the verdict comes in {SpanText.Countdown(left)}";

    /// <summary>What a pass has not verified after an outage was shortened.</summary>
    public static string FullOutage(TimeSpan length) =>
        $"that it survives an outage of {SpanText.Rough(length)}";

    /// <summary>What a pass has not verified if the framework has ended amid the failure.</summary>
    public static string EndedBefore(PlannedStep step) =>
        $"that it survives {step.Name} (it ended first; \"undo\" ends a failure sooner)";

    /// <summary>The judge's guess behind a problem, and the configuration line that overrides it;
    /// empty for none.</summary>
    public static string[] GuessOf(Problem? problem) => AdviceOf(problem) is { } advice
        ? [$"guessed: it {advice.Guess}", $"if not: [{FrameworkDesign.Table}] {advice.Line}"]
        : [];

    /// <returns>Null if a problem rests on no guess.</returns>
    public static Advice? AdviceOf(Problem? problem) => problem switch
    {
        { Guess: Guess.SameTasks, Found: 0, Kind: not ProblemKind.WorkTwice } =>
            new("keeps tasks running", FrameworkDesign.KindKey, "\"queue\""),
        { Guess: Guess.SameTasks, App: not "" } => Advise(
            "wants the same tasks again", problem, new() { Replicas = AppReplicas.Any }),
        { Guess: Guess.KeepsHealthyTasks } =>
            Advise("keeps its healthy tasks", problem, new() { ReplacesHealthyTasks = true }),
        { Guess: Guess.RetriesJobs } =>
            Advise("retries failed jobs", problem, new() { RetriesJobs = false }),
        { Guess: Guess.RunsJobsOnce } =>
            Advise("runs each job once", problem, new() { RepeatsJobs = true }),
        { Guess: Guess.ReplacesUnreachable } => Advise(
            "replaces unreachable tasks", problem, new() { UnreachableWait = Questions.UsualWait }),
        _ => null,
    };

    /// <summary>A difference, with its question.</summary>
    public static string Ask(Problem difference) =>
        difference.Question is { } question ? $"{Of(difference)}. {question.Text}" : Of(difference);

    /// <summary>The same, with both answers.</summary>
    public static string OfDifference(Problem difference)
    {
        if (difference.Question is not { } question)
        {
            return Of(difference);
        }

        var third = question.WantsNumber is { } own ? $"; if {Wants(own)}, {own.Line}" : "";
        return $"{Ask(difference)} If yes, state {question.Yes.Line}; "
            + $"if no, {question.No.Line}{third}";
    }

    /// <summary>The same for a report, where each answer has a line of its own. A question about
    /// several differences stands once, after the last of them.</summary>
    public static IEnumerable<string> LinesOf(IEnumerable<Problem> differences) => differences
        .GroupBy(difference => difference.Question)
        .SelectMany(alike => alike.Key is { } question
            ? [.. alike.SkipLast(1).Select(Of), Ask(alike.Last()), .. AnswersOf(question)]
            : alike.Select(Of));

    public static string[] AnswersOf(Question question) =>
    [
        $"if yes, add to [{FrameworkDesign.Table}]: {question.Yes.Line}",
        $"if no, add to [{FrameworkDesign.Table}]: {question.No.Line}",
        .. question.WantsNumber is { } own
            ? [$"if {Wants(own)}, add to [{FrameworkDesign.Table}]: {own.Line}"]
            : Array.Empty<string>(),
    ];

    /// <summary>The answer of <see cref="Question.WantsNumber"/> in words.</summary>
    public static string Wants(AppStatement number) => $"it wants {number.Keys.Replicas?.Text}";

    /// <summary>A sentence with further clauses, such as the reasons of a pass.</summary>
    public static string Join(string sentence, IEnumerable<string> clauses) =>
        string.Join("; ", clauses.Prepend(sentence));

    /// <summary>The lines printed after a failed verdict: the probe's output, and the judge's
    /// guess.</summary>
    public static IEnumerable<string> NotesOf(Problem? problem)
    {
        var output = (problem?.Output ?? []).Select(line => $"probe: {line}");
        return output.Concat(GuessOf(problem));
    }

    /// <summary>Describes a framework's problem as the reason for a verdict.</summary>
    public static string Of(Problem problem)
    {
        if (problem.BeginsWithOwner)
        {
            return Owners.Before(Of(problem with { BeginsWithOwner = false }), problem.Framework);
        }

        var name = problem.Framework;
        var tasks = problem.ListTasks(NamesMax);
        var found = Counts.Of((int)problem.Found, "task");
        var running = $"{found} running, not {problem.Expected}";
        var state = EnumNames<TaskState>.Name(problem.State);
        return problem.Kind switch
        {
            ProblemKind.ProcessEnded when problem.Tasks is not [] =>
                $"the process has exited with code {problem.Found}, and work is undone: {tasks}",
            ProblemKind.ProcessEnded => $"the process has exited with code {problem.Found}",
            ProblemKind.Left when problem.Tasks is [] =>
                $"{name} has left by a TEARDOWN, which kills all its tasks",
            ProblemKind.Left => $"{name} has left by a TEARDOWN with work undone: {tasks}",
            ProblemKind.Removed => $"the master has removed {name} and killed its tasks; its "
                + $"failover_timeout is {problem.Found:0.###} s",
            ProblemKind.NewId => $"{name} came back with a new id, and left its tasks behind",
            ProblemKind.NotSubscribed => $"{name} is not subscribed",
            ProblemKind.StreamSilent => $"the stream of {name} is silent",
            ProblemKind.NoTask => "no task runs",
            ProblemKind.WorkMissing when problem is { Tasks: [], Detail: not "" } => problem.Detail,
            ProblemKind.WorkMissing when problem.Tasks is [] => running,
            ProblemKind.WorkMissing when problem.Detail is not "" =>
                $"{tasks} did not run again, {problem.Detail}",
            ProblemKind.WorkMissing when problem.Expected == 0 => $"{tasks} did not run again",
            ProblemKind.WorkMissing => $"{tasks} did not run again: {running}",
            ProblemKind.WorkTwice => $"{tasks} run for the same work",
            ProblemKind.TooManyTasks when problem.Detail is not "" =>
                $"{problem.Detail} has {running}",
            ProblemKind.TooManyTasks => running,
            ProblemKind.HealthyTaskKilled => $"{name} killed a healthy task: {tasks}",
            ProblemKind.HealthyTaskCopied => $"{name} launched the same work twice: {tasks}",
            ProblemKind.WorkUnfinished or ProblemKind.WorkFinishedTwice when problem.Tasks is [] =>
                $"{found} finished, not {problem.Expected}",
            ProblemKind.WorkUnfinished => $"{tasks} did not finish",
            ProblemKind.WorkFinishedTwice => $"{tasks} finished twice",
            ProblemKind.JobRepeated => $"{tasks} ran again after it had finished",
            ProblemKind.JobNotOver => "it still has tasks",
            ProblemKind.NoExit => "its work is done, and it does not exit",
            ProblemKind.UpdateUnacknowledged => $"an update of {tasks} is not acknowledged",
            ProblemKind.CallFlood =>
                $"it makes {problem.Found:0} calls a second; before it made {problem.Expected:0}",
            ProblemKind.AgentAway => $"the agent of {tasks} is not connected",
            ProblemKind.TaskStarting => $"{running}; {tasks} is {state}",
            ProblemKind.TaskChanging => $"{tasks} is {state}",
            ProblemKind.ProbeFailed or ProblemKind.FindingDue => problem.Detail,
            ProblemKind.Unhealthy => $"not healthy: {problem.Detail}",
            ProblemKind.FailureNotOver => $"the failure is not over: {problem.Detail}",
            ProblemKind.Unanswered =>
                $"{name} has made no call for {problem.Found:0} s, though offers or updates wait",
            ProblemKind.OffersUnanswered =>
                $"{name} has left {Counts.Of((int)problem.Expected, "offer")} unanswered for "
                + $"{problem.Found:0} s; before, it answered them",
            ProblemKind.WatchTooShort =>
                $"steady needs a wait of {SpanText.Rough(TimeSpan.FromSeconds(problem.Expected))}",
            ProblemKind.RecentChange when problem.Detail is not "" => problem.Detail,
            ProblemKind.RecentChange =>
                $"its stream and tasks have not stayed the same for {problem.Expected}s",
            ProblemKind.ConditionUnmet => $"{name} is not steady",
            _ => DifferenceText.Of(problem, tasks),
        };
    }

    /// <summary>Describes a framework's persistent problem, briefly enough for the last line of a
    /// recovery story.</summary>
    /// <param name="problem">The problem.</param>
    /// <param name="time">Such as <c> after 5 s</c>; may be empty.</param>
    public static string Still(Problem problem, string time = "")
    {
        if (problem.BeginsWithOwner)
        {
            var still = Still(problem with { BeginsWithOwner = false }, time);
            return Owners.Before(still, problem.Framework);
        }

        var name = problem.Framework;
        var tasks = problem.ListTasks(countMax: 3);
        var which = problem.Tasks is [] ? "" : $": {tasks}";
        var state = EnumNames<TaskState>.ShortName(problem.State);
        return problem.Kind switch
        {
            ProblemKind.ProcessEnded when problem.Tasks is not [] =>
                $"the process has exited with code {problem.Found}; undone{which}",
            ProblemKind.NotSubscribed => $"{name} still not subscribed{time}",
            ProblemKind.StreamSilent => $"the stream of {name} is still silent{time}",
            _ when problem.IsOfStatedHealth => $"still not healthy{time}: {problem.Detail}",
            ProblemKind.WorkMissing =>
                $"{Counts.Of(problem.Lack, "task")} still missing{time}{which}",
            ProblemKind.WorkTwice when problem.IsFinal => $"the same work has run twice{which}",
            ProblemKind.WorkTwice => $"the same work still runs twice{time}{which}",
            ProblemKind.TooManyTasks => $"still {Of(problem)}{time}",
            ProblemKind.UpdateUnacknowledged => $"an update still not acknowledged{time}{which}",
            ProblemKind.CallFlood => $"{name} still makes {problem.Found:0} calls a second{time}",
            ProblemKind.TaskStarting when problem.Expected - problem.Found > 1 =>
                $"{problem.Found:N0} of {problem.Expected:N0} running{time}; "
                    + $"the others have yet to start, such as {tasks} ({state})",
            ProblemKind.TaskStarting =>
                $"{problem.Found:N0} of {problem.Expected:N0} running{time}; still {state}{which}",
            ProblemKind.TaskChanging => $"still {state}{time}{which}",
            _ => Of(problem),
        };
    }

    /// <summary>Describes why the framework cannot be judged, and what would change that.</summary>
    public static string Of(Doubt doubt)
    {
        var remedy = doubt switch
        {
            { EndLine: { } line } => $"; \"{line}\" ends that",
            { Kind: DoubtKind.TooSlow } => $", and {doubt.Subject} were lost; "
                + "run fewer programs beside the mock, or resume that process",
            _ => "",
        };
        return ReasonOf(doubt) + remedy;
    }

    /// <summary>The reason for a line on the screen. Reports keep <see cref="ReasonOf"/>.</summary>
    /// <param name="doubt">The doubt.</param>
    /// <param name="untilDetection">The time until the master marks the doubt's agent unreachable;
    /// null for a line without a countdown.</param>
    public static string SummaryOf(Doubt doubt, TimeSpan? untilDetection = null)
    {
        if (doubt.Kind != DoubtKind.NotDetected)
        {
            return ReasonOf(doubt);
        }

        return untilDetection is { Ticks: > 0 } left
            ? $"{Detection(doubt.Subject)} in {SpanText.Countdown(left)}"
            : $"the master has no contact with {doubt.Subject}";
    }

    /// <summary>The words before the countdown to the master's detection of an outage.</summary>
    public static string Detection(string agents) => $"{agents} will be marked unreachable";

    public static string ReasonOf(Doubt doubt)
    {
        var subject = doubt.Subject;
        return doubt.Kind switch
        {
            DoubtKind.NoRoom when doubt.Detail is not "" => doubt.Detail,
            DoubtKind.NoRoom when subject is "" => "no agent is alive and active",
            DoubtKind.NoRoom => $"no agent has room for {subject}",
            DoubtKind.NoOffers when doubt.Detail is "" => $"{subject} gets no offers",
            DoubtKind.NoOffers => $"{subject} gets no offers: {doubt.Detail}",
            DoubtKind.NoLeader when doubt.EndLine is null => "no master leads yet",
            DoubtKind.NoLeader => "no master leads",
            DoubtKind.FaultActive when doubt.Detail is not "" => doubt.Detail,
            DoubtKind.FaultActive => $"{subject} is still on",
            DoubtKind.NotDetected => $"the master still waits for {subject}",
            DoubtKind.TooSlow => "the computer was too slow or a process was suspended",
            DoubtKind.ClockChanged => $"the cluster's time is {subject}",
            DoubtKind.TakenOver => $"another scheduler took the id of {subject}, which may leave",
            DoubtKind.MayBeDone => $"{subject} has no task left, and may have finished its work",
            DoubtKind.NotInjected when subject is "" => "nothing was hit",
            DoubtKind.NotInjected => $"nothing was hit: {subject}",
            DoubtKind.NotSteadyBefore =>
                $"the framework was not steady before the check: {subject}",
            DoubtKind.OtherAction => $"{subject} came in between",
            DoubtKind.SameName => $"two frameworks are named {subject}",
            DoubtKind.NoFramework when doubt.Detail is not "" => doubt.Detail,
            DoubtKind.NoFramework when subject is not "" => $"the framework ended before {subject}",
            DoubtKind.NoFramework => "no framework was subscribed, so nothing was tested",
            DoubtKind.MayWait => $"the framework may wait for its unreachable tasks {subject}",
            DoubtKind.SilenceUnnoticed =>
                $"the framework may take {subject} to notice that its stream is silent",
            DoubtKind.UnhealthyBefore => $"the framework was not healthy before: {subject}",
            DoubtKind.NoProbe => "the probe cannot start; check the command of --probe",
            DoubtKind.MissingCapability => subject,
            DoubtKind.TimeUsedUp => $"the mock's own delays took {subject} of the timeout",
            var kind => throw new UnreachableException($"The doubt {kind} has no words."),
        };
    }

    /// <summary>A statement about the app of a problem, or else about the whole framework.
    /// </summary>
    private static Advice Advise(string guess, Problem problem, AppDesign keys)
    {
        var (key, value) = keys.List().First();

        return new(guess, key, value)
        {
            ForApp = problem.App is "" ? null : new(problem.App, keys),
        };
    }
}

/// <summary>What the judge has guessed, and the statement that would replace the guess.</summary>
/// <param name="Guess">What the framework is taken to do.</param>
/// <param name="Key">A key of <c>[framework]</c>.</param>
/// <param name="Value">Its value in TOML.</param>
internal sealed record Advice(string Guess, string Key, string Value)
{
    /// <summary>The same key for one app; null for the whole framework.</summary>
    public AppStatement? ForApp { get; init; }

    public string Line => ForApp?.Line ?? $"{Key} = {Value}";
}
