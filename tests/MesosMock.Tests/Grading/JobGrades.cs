using System.Text;
using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Grading;

/// <summary>Grades a job framework that a few words describe.</summary>
internal static class JobGrades
{
    public const string Unstated = "";
    public const string Queue = "kind = 'queue'\n";
    public const string Batch = "kind = 'batch'\n";
    public const string Retries = "retries_jobs = true\n";
    public const string Once = "repeats_jobs = false\n";
    public const string Stated = Queue + Retries + "healthy = 'event(UPDATE, state=FINISHED)'\n";

    /// <param name="statement">The lines of the table <c>[framework]</c>.</param>
    /// <param name="checks">Ids of checks, or a profile.</param>
    public static GradePlan PlanOf(string statement, string checks)
    {
        var text = Encoding.UTF8.GetBytes($"[framework]\ntimeout = '30s'\n{statement}");
        var loaded = GradeCluster.Load("-", seed: null, readInput: () => text);
        Assert.Empty(loaded.Problems);
        var chosen = Enum.TryParse<Profile>(checks, out var profile)
            ? CheckCatalogue.Of(profile)
            : checks.Split(' ').Select(CheckCatalogue.Find);
        return new(GradeCluster.ServerOf(loaded), [.. chosen]);
    }

    /// <summary>A correct, endless queue, changed by each word.</summary>
    public static FrameworkTraits TraitsOf(string words)
    {
        var queue = new FrameworkTraits(Bug.None, Purpose.Queue) { CommandOf = job => $"do {job}" };
        return words.Split(' ', StringSplitOptions.RemoveEmptyEntries).Aggregate(queue, Change);
    }

    public static Task<GradeResult> GradeAsync(string statement, string checks, string words) =>
        SimulatedGrade.RunAsync(TraitsOf(words), PlanOf(statement, checks));

    /// <summary>The title, the fix and the evidence of a cause.</summary>
    public static string Describe(Cause cause)
    {
        var text = new CauseText(cause);
        var evidence = cause.Checks[0].Evidence.Select(entry => entry.Text);
        return string.Join('\n', [text.Title, text.Remedy, .. evidence]);
    }

    private static FrameworkTraits Change(FrameworkTraits traits, string word)
    {
        var names = 0;
        return word switch
        {
            "finite" => traits with { Purpose = Purpose.Batch },
            "cron" => traits with { Purpose = Purpose.Periodic },
            "on-demand" => traits with { Purpose = Purpose.OnDemand },
            "time-limit" => traits with { TimeLimit = 15 },
            "patient" => traits with { Patience = 25 },
            "counter" => traits with
            {
                NameOf = _ => $"task {++names}",
                IdOf = (_, launch) => $"{launch}",
            },
            "one-name" => traits with { TaskName = "job", IdOf = (_, launch) => $"{launch}" },
            "one-command" => traits with { CommandOf = null },
            "limit" => With(new() { TriesMax = 3 }),
            "stops" => With(new() { JobsMax = 3 }),
            "one-retry" => With(new() { TriesMax = 2 }),
            "speculates" => With(new() { SpeculatesAfter = 12 }),
            "drops-failed" => With(new() { DropsAt = TaskState.Failed }),
            "drops-lost" => With(new() { DropsAt = TaskState.Lost }),
            "drops-killed" => With(new() { DropsAt = TaskState.Killed }),
            "doubles" => With(new() { DoublesNewJobs = true }),
            "forgets-launches" => With(new() { ForgetsLaunches = true }),
            "forgets-progress" => With(new() { ForgetsProgress = true }),
            "reruns" => With(new() { Runs = 2 }),
            "reruns-forever" => With(new() { Runs = int.MaxValue }),
            _ => traits with { Bug = Enum.Parse<Bug>(word) },
        };

        FrameworkTraits With(JobHabits habits) => traits with { Habits = habits };
    }
}
