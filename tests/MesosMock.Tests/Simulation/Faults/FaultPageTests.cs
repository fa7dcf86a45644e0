namespace MesosMock.Tests.Simulation.Faults;

/// <summary>docs/reference/catalogues/FAULTS.md matches the catalogue of faults.</summary>
public sealed class FaultPageTests
{
    [Fact]
    public void The_manual_page_about_faults_is_generated_from_the_fault_catalogue() =>
        Golden.Verify(
            Path.Combine("..", "..", "..", "docs/reference/catalogues/FAULTS.md"),
            FaultPage.Write());
}
