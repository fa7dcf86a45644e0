namespace MesosMock.Tests.Simulation;

/// <summary>Tests the tree of roles behind fair sharing.</summary>
public sealed class DrfSorterTests
{
    private static readonly ResourceQuantities Some =
        ResourceSetText.Parse("cpus:1").Resources.Quantities;

    [Fact]
    public void The_sorter_forgets_roles_without_frameworks_or_allocations()
    {
        var framework = new TestCluster().Subscribe("n", ["a/b", "a/c"]).Record;
        var ledger = new DrfSorter();
        ledger.Add(framework.Roles[0]);
        ledger.Add(framework.Roles[1]);
        ledger.Charge(framework, "a/b", Some);
        Assert.Equal(3, ledger.RoleCount);

        ledger.Remove(framework.Roles[0]);
        ledger.Remove(framework.Roles[1]);
        Assert.Equal(2, ledger.RoleCount);
        ledger.Refund(framework, "a/b", Some);

        Assert.Equal(0, ledger.RoleCount);
    }
}
