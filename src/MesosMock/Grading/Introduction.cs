using MesosMock.Simulation.Journal;

namespace MesosMock.Grading;

/// <summary>Gets to know a framework: its kind, its level, and the rules that it always breaks.
/// </summary>
internal sealed class Introduction(GradePlan plan, Bench bench, IGradeOnlooker onlooker)
{
    private const string Given = "as --kind says";

    private static readonly CheckStep Steady = new("wait = 'steady', within = '{patience}'");

    private readonly List<ScenarioResult> _seen = [];
    private bool _needsWork;

    /// <summary>The last scenario, with the findings and the time of all.</summary>
    public ScenarioResult Result => _seen[^1] with
    {
        Duration = _seen.Aggregate(TimeSpan.Zero, (sum, one) => sum + one.Duration),
        Findings =
        [
            .. _seen.SelectMany(one => one.Findings).Reverse()
                .DistinctBy(one => (one.Finding.Rule, one.Finding.Framework, one.Finding.Subject))
                .Reverse().Select(one => one with { IsOld = false }),
        ],
    };

    private ScenarioResult Last => _seen[^1];

    /// <summary>Starts a framework that is known as a service or as idle, and lets it get steady.
    /// </summary>
    /// <returns>The last scenario that was needed for it.</returns>
    public static async Task<ScenarioResult> StartAsync(
        Bench bench, Portrait portrait, GradePlan plan)
    {
        await bench.StartAsync(portrait.Kind);
        var premise = new Premise { Kind = portrait.Kind, LearnsAnew = true };
        var result = await bench.PlayAsync(
            premise with { Level = portrait.Seen.Level },
            portrait.NeedsWork ? [CheckFile.Work, Steady] : [Steady]);

        // One that keeps a queue on disk may have less work now.
        return result is { Verdict: Verdict.Broken, IsDeserted: false } && plan.Level is null
            ? await bench.PlayAsync(premise, new CheckStep("wait = 'steady', within = '15s'"))
            : result;
    }

    /// <summary>Leaves a service or an idle framework steady.</summary>
    public async Task<Portrait> RunAsync()
    {
        _needsWork = plan is { Kind: FrameworkKind.Batch, HasWork: true };
        var portrait = plan.Kind == FrameworkKind.Batch
            ? await RunJobAsync(Given) ?? Troubled("its work was not over after 2 min")
            : await MeetAsync();
        if (portrait is { Trouble: null, Kind: not FrameworkKind.Batch }
            && !await HoldsAsync(LearningOf(portrait.Kind), CheckCatalogue.Peace.Steps))
        {
            portrait = Troubled();
        }

        return portrait with
        {
            Seen = Last.Framework,
            NeedsWork = _needsWork,
            Habits = CheckJudge.FindingsOf(Result).GroupBy(one => one.Finding.Rule)
                .ToDictionary(rule => rule.Key, rule => rule.Max(one => one.Finding.Severity)),
        };
    }

    private async Task<Portrait> MeetAsync()
    {
        await bench.StartAsync(FrameworkKind.Service);
        if (plan.Kind == FrameworkKind.Idle)
        {
            return new(FrameworkKind.Idle, Given);
        }

        var hasTasks = await RunsWithinAsync(plan.HasWork ? "15s" : "60s");
        if (!hasTasks && plan.HasWork && Last.Verdict == Verdict.NotApplicable)
        {
            _needsWork = true;
            hasTasks = await HoldsAsync(new(), CheckFile.Work) && await RunsWithinAsync("60s");
        }

        if (!hasTasks)
        {
            return Last.Verdict == Verdict.NotApplicable && plan is { Kind: null, Level: null }
                && !Last.Framework.HasExited
                ? new(FrameworkKind.Idle, "no task ran in 60 s")
                : Troubled();
        }

        return !await HoldsAsync(LearningOf(FrameworkKind.Service), Steady) ? Troubled()
            : plan.Kind is not null ? new(FrameworkKind.Service, Given)
            : await ProbeAsync();
    }

    /// <summary>Lets one task finish, and sees what comes after it.</summary>
    private async Task<Portrait> ProbeAsync()
    {
        var isAsBefore = await HoldsAsync(
            new(),
            new("do = 'tasks force task({task}) FINISHED'"),
            new("need = 'steady', within = '35s'"));
        var finished = Last.Timeline.Lanes.FirstOrDefault(
            lane => lane.Kind == LaneKind.Task && lane.HasEnded)?.Work;
        if (isAsBefore && Last.Framework.Naming != WorkCensus.NumbersOnly
            && Last.Timeline.Launches.Any(lane => lane.Work == finished))
        {
            return new(FrameworkKind.Service, $"{finished} ran again after it had finished");
        }

        if (isAsBefore && plan.IsByHand)
        {
            return new(FrameworkKind.Service, "as many tasks ran after one had finished");
        }

        onlooker.OnDelay("it may be a batch job: waiting up to 2 min for its work to end; "
            + "--kind spares that");
        if (await RunJobAsync("its work came to an end when tasks took 3 s") is { } job)
        {
            return job;
        }

        var queue = new Portrait(
            FrameworkKind.Service, "its work did not end in 2 min when tasks took 3 s")
        {
            NeedsWork = _needsWork,
        };
        _seen.Add(await StartAsync(bench, queue, plan));
        return Last.Verdict == Verdict.Pass ? queue : Troubled();
    }

    /// <returns>Null if its work does not end.</returns>
    private async Task<Portrait?> RunJobAsync(string how)
    {
        await bench.StartAsync(FrameworkKind.Batch);
        var isOver = await HoldsAsync(
            new() { Kind = FrameworkKind.Batch },
            [.. CheckFile.OpeningOfJob(_needsWork), new("need = 'steady', within = '2m'")]);
        return Last.Verdict == Verdict.NotApplicable ? null
            : !isOver ? Troubled()
            : Last.Framework.Job.Finished.Count == 0 ? Troubled("it exited before a task finished")
            : new(FrameworkKind.Batch, how) { JobTime = Last.Steps[^1].Duration };
    }

    private Premise LearningOf(FrameworkKind kind) =>
        new() { Kind = kind, LearnsAnew = true, Level = plan.Level };

    private Task<bool> RunsWithinAsync(string limit) => HoldsAsync(
        new(),
        new CheckStep($"need = '{CheckFile.Runs}', within = '{limit}', because = 'no task ran'"));

    private async Task<bool> HoldsAsync(Premise premise, params IReadOnlyList<CheckStep> steps)
    {
        _seen.Add(await bench.PlayAsync(premise, steps));
        return Last.Verdict == Verdict.Pass;
    }

    private Portrait Troubled(string? why = null) =>
        new(FrameworkKind.Service, "") { Trouble = why ?? CheckJudge.WhyStopped(Last) };
}
