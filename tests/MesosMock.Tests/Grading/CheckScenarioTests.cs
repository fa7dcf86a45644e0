using System.Text.Json;
using MesosMock.Scenarios.Exploring;

namespace MesosMock.Tests.Grading;

public sealed class CheckScenarioTests
{
    [Fact]
    public void Every_step_of_a_built_in_check_is_valid_and_matches_its_scenario_file()
    {
        var plan = SimulatedGrade.Full();
        var bursts = ExploreFault.All
            .Select(fault => new FaultSequence([(TimeSpan.Zero, fault)]).ToCheck(fault.Name));
        var overrides = ScenarioOverrides.None with { IsLearned = true };

        Assert.All(CheckCatalogue.All.Concat(bursts), check =>
        {
            var file = new CheckFile(check, FrameworkFacts.Typical, plan);
            var scenario = file.ScenarioOf([.. check.Steps, CheckStep.Recovery, .. file.Liveness]);

            var played = scenario.ToScenario(plan.Server, new());
            var written = ScenarioReader.Read(check.Id, scenario.ToToml(), overrides);

            Assert.Empty(written.Problems);
            Assert.Equal(Describe(written.Scenario!), Describe(played));
        });
    }

    private static string Describe(Scenario scenario) =>
        JsonSerializer.Serialize(scenario.Steps.Select(step => step with { Line = 0 }));
}
