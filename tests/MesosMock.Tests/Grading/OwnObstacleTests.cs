using MesosMock.Protocol.V1;
using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>The grade report says so if a framework itself is the reason why it gets no
/// offers.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class OwnObstacleTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task Grade_reports_offers_that_are_never_declined_as_one_cause_of_two_failures()
    {
        var plan = Only("crash-loop", "offer-share");

        var grade = await RunAsync(new() { ForgottenOffers = int.MaxValue }, plan);

        Assert.Equal("crash-loop lost, offer-share wrong", NotPassed(grade));
        Assert.StartsWith("DECLINE each offer", TextOf(grade).Remedy);
    }

    [Theory]
    [InlineData(0, "")]
    [InlineData(1, "offer-share weak")]
    public async Task Holding_a_single_offer_back_from_a_competing_framework_is_graded_weak(
        int offers, string expected)
    {
        var grade = await RunAsync(new() { ForgottenOffers = offers }, Only("offer-share"));

        Assert.Equal(expected, NotPassed(grade));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task Grade_names_an_ignored_task_state_as_the_cause_even_if_offers_are_held()
    {
        var traits = new FrameworkTraits(Bug.HoldsOffers) { Gap = new(TaskState.Lost) };

        var grade = await RunAsync(traits, Only("task-lost"));

        Assert.EndsWith("but not after TASK_LOST", TextOf(grade).Title);
    }

    [Theory]
    [InlineData(NoOfferCause.Filtered, "but then its own refuse_seconds")]
    [InlineData(NoOfferCause.Suppressed, "but then its own SUPPRESS")]
    [InlineData(NoOfferCause.Constraint, "its offer constraints")]
    [InlineData(NoOfferCause.LacksGpuResources, "GPU_RESOURCES")]
    [InlineData(NoOfferCause.LacksRegionAware, "REGION_AWARE")]
    [InlineData(null, "but not here")]
    internal async Task What_made_its_revive_useless_is_named(NoOfferCause? cause, string expected)
    {
        var grade = await RunAsync(new() { ForgottenOffers = int.MaxValue }, Only("crash-loop"));
        var check = grade.Checks[0];
        var played = check.Played! with { Wire = check.Wire with { OwnObstacle = cause } };

        grade = grade with { Checks = [check with { Played = played }] };

        Assert.Contains(expected, TextOf(grade).Title);
    }

    private static CauseText TextOf(GradeResult grade) => new(Assert.Single(grade.Causes));
}
