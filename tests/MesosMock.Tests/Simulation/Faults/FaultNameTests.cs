namespace MesosMock.Tests.Simulation.Faults;

public sealed class FaultNameTests
{
    [Fact]
    public void An_unknown_fault_id_with_no_near_match_lists_all_ids()
    {
        var problem = Assert.Single(FaultCatalogue.Check(new() { Fault = "x" }));

        Assert.Equal(
            "\"x\" is not the id of a fault; allowed: "
            + string.Join(", ", FaultCatalogue.All.Select(fault => fault.Id)),
            problem.Message);
    }
}
