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

    /// <summary>Commands, variables and labels may have secrets, so only the part is named, or the
    /// program if that is another one.</summary>
    public static Problem Describe(Problem problem, ServiceDifference changed)
    {
        if (changed is not { Tasks: [var task, ..], Part: { } part })
        {
            return problem;
        }

        var before = changed.App.Before.Tasks;
        var old = before.Find(one => one.Replica == task.Replica)
            ?? changed.App.Lost.Concat(before).FirstOrDefault();
        var now = BeginningOf(task, part);
        var earlier = BeginningOf(old, part);
        var detail = part switch
        {
            VersionPart.Name => $"runs in place of {earlier}",
            VersionPart.Image when now != earlier => $"has the image \"{now}\", not \"{earlier}\"",
            VersionPart.Command => OfProgram(now, earlier),
            VersionPart.Uris => "has other URIs than before",
            VersionPart.Labels => "has other labels than before",
            VersionPart.Volumes => "has other volumes than before",
            VersionPart.HealthCheck when now is "" => "has no health check any more",
            VersionPart.HealthCheck => "has another health check than before",
            _ => $"has another {TextTypes.WordOf(part)} than before",
        };

        return problem.About(task.Label) with { Detail = detail };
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
        return word.Contains('=') ? null : TextLengths.Clip(word, LengthMax);
    }

    private static string Time(double seconds) => SpanText.Rough(TimeSpan.FromSeconds(seconds));

    private static string BeginningOf(ClusterTask? task, VersionPart part)
    {
        var text = task switch
        {
            null => "",
            _ when part == VersionPart.Command => TaskVersion.ProgramOf(task.Info),
            _ => TaskVersion.TextOf(task, part),
        };

        return TextLengths.Clip(text, LengthMax);
    }
}
