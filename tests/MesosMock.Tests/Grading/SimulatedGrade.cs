
namespace MesosMock.Tests.Grading;

/// <summary>Grades a <see cref="FlawedFramework"/>.</summary>
internal sealed class SimulatedGrade : IGradeListener
{
    /// <summary>The profile <c>full</c> on the usual cluster.</summary>
    public static GradePlan Full(int seed = 1) =>
        new(GradeCluster.Calm(GradeCluster.Load(null, $"{seed}").Settings!.Server),
            CheckCatalogue.All)
        {
            Profile = Profile.Full,
        };

    /// <summary>A plan with some checks.</summary>
    public static GradePlan Only(params string[] ids) =>
        Full() with { Checks = [.. ids.Select(id => CheckCatalogue.All.Single(Has(id)))] };

    public static async Task<GradeResult> RunAsync(FrameworkTraits traits, GradePlan? plan = null)
    {
        plan = (plan ?? Full()) with
        {
            HasWork = traits.Purpose == Purpose.OnDemand,
            IsByHand = traits.IsByHand,
        };
        await using var bed = new TestBed(
            plan,
            options => Task.FromResult<IScenarioRunner>(new SimulatedRunner(options, traits)),
            CancellationToken.None);
        return await new Grader(plan, bed, new SimulatedGrade()).RunAsync() with
        {
            Again = check => ["mesosmock", "grade", "--only", check.Id, "--", "./flawed"],
        };
    }

    /// <summary>The checks that did not pass, but for those that do not apply.</summary>
    public static string Trouble(GradeResult grade) => string.Join(", ", grade.Checks
        .Where(one => one.Verdict is not (Verdict.Pass or Verdict.NotApplicable))
        .Select(one => $"{one.Check.Id} {one.Word}"));

    public void OnBegin(Check check)
    {
    }

    public void OnDelay(string why)
    {
    }

    public void OnProbed(FrameworkFacts facts)
    {
    }

    public void OnResult(CheckResult result)
    {
    }

    private static Func<Check, bool> Has(string id) => check => check.Id == id;
}
