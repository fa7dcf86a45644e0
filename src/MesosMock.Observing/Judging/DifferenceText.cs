using System.Diagnostics;

namespace MesosMock.Observing.Judging;

/// <summary>The sentences that say how a framework differs from before a failure.</summary>
internal static class DifferenceText
{
    private const int LengthMax = 40;

    /// <param name="problem">The difference.</param>
    /// <param name="tasks">Its tasks in words.</param>
    public static string Of(Problem problem, string tasks)
    {
        var app = problem.App is "" or AppDesign.All ? problem.Framework : problem.App;
        var job = problem.Detail is "" ? "job" : $"job of {problem.Detail}";
        var found = Counts.Of((int)problem.Found, "task");
        var share = $"{app} runs {problem.Found:N0} of {Counts.Of((int)problem.Expected, "task")}";

        return problem.Kind switch
        {
            ProblemKind.DaemonLostAgent => share,
            ProblemKind.FewerAfterKills => $"{share} after its own KILLs",
            ProblemKind.FewerAfterUpgrade => $"{share} after an upgrade",
            ProblemKind.AppGrown when problem.Expected == 0 => $"the new app {app} runs {found}",
            ProblemKind.AppGrown => $"{app} grew from {problem.Expected:N0} to {found}",
            ProblemKind.ReplacedLate => $"{app} lacked a task for {Time(problem.Found)}",
            ProblemKind.WaitedForReturn =>
                $"{app} lacked a task for {Time(problem.Found)}, until its agent came back",
            ProblemKind.DaemonNotReplaced =>
                $"{app} lacked a task for {Time(problem.Found)}, until its agent failed, too",
            ProblemKind.VersionChanged => $"{tasks} {problem.Detail}",
            ProblemKind.KeepsScaling => $"{app} keeps changing its number of tasks",
            ProblemKind.SpreadLost => $"{tasks} share an agent, although another one was offered",
            ProblemKind.DataMoved =>
                $"{tasks} runs without its volume, which is on {problem.Detail}",
            ProblemKind.DataDropped =>
                $"{tasks} runs without its volume, although {problem.Detail} was there",
            ProblemKind.ReservationLeaked => $"{app} leaves {problem.Detail}",
            ProblemKind.JobNeverStarted => $"{tasks} never started, and was not launched again",
            ProblemKind.OtherPace => $"a {job} begins every {Tenths(problem.Found)}; "
                + $"before, every {Tenths(problem.Expected)}",
            ProblemKind.UpgradeUnfinished => $"the upgrade of {app} is unfinished: "
                + $"{problem.Found} of {problem.Expected} tasks are old",
            ProblemKind.TaskUnhealthy when problem.Found == 1 => $"{tasks} is unhealthy",
            ProblemKind.TaskUnhealthy => $"{found} are unhealthy",
            ProblemKind.CopyLasted => $"{tasks} had a duplicate for {problem.Found:0} s",
            ProblemKind.CopyNotKilled =>
                $"{tasks} had a duplicate for {problem.Found:0} s; only a failure ended that",
            ProblemKind.AccountFull =>
                $"{app} has killed or copied over {ServiceAccount.FactsMax:N0} tasks, "
                + "which are too many to judge",
            ProblemKind.JobGivenUp => $"{tasks} did not run again after {problem.Found} tries",
            ProblemKind.JobRetriedLate => JobsText.OfLateRetry(problem),
            ProblemKind.JobAbandoned =>
                $"{problem.Framework} killed {tasks} when it came back, and did not run it again",
            ProblemKind.JobsStopped when problem.Expected == 0 =>
                $"no new {job} has begun for {Time(problem.Found)}",
            ProblemKind.JobsStopped => $"no new {job} has begun for {Time(problem.Found)}; "
                + $"before, {JobsText.OfPace(TimeSpan.FromSeconds(problem.Expected))}",
            ProblemKind.FewerJobs =>
                $"{problem.Framework} runs {Counts.Of((int)problem.Found, "job")} at a time; "
                + $"before, {problem.Expected:N0}",
            var kind => throw new UnreachableException($"The problem {kind} has no words."),
        };
    }

    /// <summary>Commands, variables and labels may have secrets, so a field is only named. Images,
    /// programs and numbers are quoted.</summary>
    /// <param name="path">The field that differs.</param>
    /// <param name="task">The new task.</param>
    /// <param name="old">A task from before; null for none.</param>
    public static string OfChange(string path, ClusterTask task, ClusterTask? old)
    {
        var now = TaskFields.Of(task)[path];
        var earlier = old is null ? FieldValue.Absent : TaskFields.Of(old)[path];
        return path switch
        {
            TaskFields.Name => $"runs in place of {Clip(old?.Info.Name ?? "")}",
            _ when now == FieldValue.Absent => $"has no {path} any more",
            _ when earlier == FieldValue.Absent => $"has {path}, unlike before",
            TaskFields.Command when old is not null =>
                OfProgram(TaskVersion.ProgramOf(task.Info), TaskVersion.ProgramOf(old.Info)),
            _ when TaskFields.IsImage(path) && Clip(now.Plain) != Clip(earlier.Plain) =>
                $"has the image \"{Clip(now.Plain)}\", not \"{Clip(earlier.Plain)}\"",
            _ when now.IsNumber && !(now.Plain + earlier.Plain).Contains('\n') =>
                $"has {path} = {now.Plain}, not {earlier.Plain}",
            _ => $"has another {path} than before",
        };
    }

    public static string OfTakenValue(string path, ClusterTask owner) =>
        $"has the {path} of {owner.Label.Text}";

    /// <summary>Such as <c>cpus:1; mem:64 reserved and unused on S1</c>.</summary>
    public static string Of(LeakedResources leak)
    {
        var others = leak.Agents > 1 ? $" and {leak.Agents - 1} more" : "";
        return $"{Clip(leak.Amounts.ToString())} reserved and unused on "
            + SelectorMatcher.ShortIdOf(leak.Agent) + others;
    }

    /// <summary>Names only programs, since arguments and variables may be secrets.</summary>
    public static string OfProgram(string now, string earlier)
    {
        var program = NameProgram(now);
        var before = NameProgram(earlier);
        return program is null || before is null || program == before
            ? "has another command than before"
            : $"runs \"{program}\", not \"{before}\"";
    }

    /// <returns>Null if the command begins by setting a variable.</returns>
    private static string? NameProgram(string command)
    {
        var word = string.Concat(command.TakeWhile(character => !char.IsWhiteSpace(character)));
        return word.Contains('=') ? null : Clip(word);
    }

    private static string Time(double seconds) => SpanText.Rough(TimeSpan.FromSeconds(seconds));

    private static string Tenths(double seconds) => SpanText.Tenths(TimeSpan.FromSeconds(seconds));

    private static string Clip(string text) => TextLengths.Clip(text, LengthMax);
}
