using MesosMock.Scenarios.Exploring;

namespace MesosMock.Tests.Grading;

/// <summary>Grades a <see cref="FlawedFramework"/>.</summary>
internal sealed class SimulatedGrade(FrameworkTraits traits, GradePlan plan) : IGradeListener
{
    private Func<double> _minutesOfLast = () => 0;
    private double _minutes;
    private bool _hasNeighbours = plan.Jobs > 1;

    /// <summary>What happened during the grade, in order: the name of each mock that started, and
    /// <c>learned</c> when the framework had been observed.</summary>
    public List<string> Events { get; } = [];

    public List<string> Activities { get; } = [];

    /// <summary>The virtual time that all mocks have run so far.</summary>
    public TimeSpan Elapsed => TimeSpan.FromMinutes(_minutes + _minutesOfLast());

    /// <summary>The notes, each with the virtual time at which it came.</summary>
    public List<(TimeSpan At, string Text)> Notes { get; } = [];

    /// <summary>A grade plan with the profile <c>full</c> on the default test cluster.</summary>
    public static GradePlan Full(int seed = 1) =>
        new(GradeCluster.Calm(GradeCluster.Load(null, $"{seed}").Settings!.Server),
            [.. CheckCatalogue.Of(Profile.Full)])
        {
            Profile = Profile.Full,
        };

    /// <summary>A grade plan with those checks of the profile <c>full</c> that inject a single
    /// failure.</summary>
    public static GradePlan Plain() => Full() with
    {
        Checks = [.. CheckCatalogue.All.Where(check => check.Requires is [])],
    };

    public static GradePlan Quick(int seed = 1) => Full(seed) with
    {
        Checks = [.. CheckCatalogue.All.Where(check => check.Profile == Profile.Quick)],
        Profile = Profile.Quick,
    };

    /// <summary>A grade plan with only the given checks.</summary>
    public static GradePlan Only(params string[] ids) =>
        Full() with { Checks = [.. ids.Select(CheckCatalogue.Find)] };

    public static async Task<GradeResult> RunAsync(
        FrameworkTraits traits, GradePlan? plan = null, Action<GradeResult>? onFinding = null)
    {
        plan = (plan ?? Full()) with
        {
            HasWork = traits.Purpose == Purpose.OnDemand,
            IsByHand = traits.IsByHand,
        };
        var listener = new SimulatedGrade(traits, plan);
        var grader =
            new Grader(plan, listener.StartAsync, listener, default) { OnFinding = onFinding };
        return await grader.RunAsync() with
        {
            Again = check => new(["mesosmock", "grade", "--only", check.Id, "--", "./flawed"], []),
        };
    }

    /// <summary>The checks that did not pass, also those that do not apply.</summary>
    public static string NotPassed(GradeResult grade)
    {
        Assert.NotEmpty(grade.Checks);
        return string.Join(", ", grade.Checks
            .Where(check => check.Verdict != Verdict.Pass)
            .Select(check => $"{check.Check.Id} {check.Word}"));
    }

    /// <summary>The applicable checks that did not pass. The result is also empty if no check
    /// applied, so a test that expects no problems counts the passes, too.</summary>
    public static string Problems(GradeResult grade) => string.Join(", ", grade.Checks
        .Where(check => check.Verdict is not (Verdict.Pass or Verdict.NotApplicable))
        .Select(check => $"{check.Check.Id} {check.Word}"));

    /// <summary>Runs <c>explore</c> for a number of simulated minutes, as if the plan's jobs ran in
    /// parallel.</summary>
    public static Task<ExploreResult> ExploreAsync(
        FrameworkTraits traits, int minutes, GradePlan plan, Action<ExploreFinding>? onFound = null)
    {
        var listener = new SimulatedGrade(traits, plan);
        var explorer =
            new Explorer(plan, listener.StartAsync, listener, default) { OnFound = onFound };
        return explorer.RunAsync(() => listener._minutes > minutes * plan.Jobs);
    }

    public void OnNote(string text) => Notes.Add((Elapsed, text));

    public void OnObserving(string activity, TimeSpan jobTime) => Activities.Add(activity);

    public void OnLearned(FrameworkFacts facts) => Events.Add("learned");

    public void OnBegin(Check check)
    {
    }

    public void OnEnd(Check check)
    {
    }

    public void OnResult(CheckResult result)
    {
    }

    public void OnConflict(string why) => _hasNeighbours = false;

    public Task<IScenarioRunner> StartAsync(
        MasterServerOptions options, string name, CancellationToken cancellationToken)
    {
        if (name == traits.ResetFailsAt)
        {
            throw new IOException("the command of --reset exited with code 1");
        }

        var runner = new SimulatedRunner(options, traits)
        {
            HasNeighbours = _hasNeighbours && name != CheckCatalogue.Baseline.Id,
        };
        Events.Add(name);
        _minutes += _minutesOfLast();
        _minutesOfLast = () => runner.Now.TotalMinutes;
        return Task.FromResult<IScenarioRunner>(runner);
    }
}

internal static class GradePlans
{
    /// <summary>The same plan with <c>--kind</c>.</summary>
    public static GradePlan As(this GradePlan plan, FrameworkKind kind) =>
        plan.Stating(plan.Design with { Kind = kind });
}
