using System.Reflection;
using System.Runtime.CompilerServices;
using PublicApiGenerator;

namespace MesosMock.Tests.Conventions;

/// <summary>The .NET API that the manual shows is listed in <c>Goldens/Api</c>, so that a change to
/// it shows in the diff.</summary>
public sealed class PublicApiTests
{
    private static readonly string[] WithoutPublicTypes =
        ["mesosmock", "MesosMock.Configuration", "MesosMock.Console", "MesosMock.Scenarios"];

    [Theory]
    [InlineData("MesosMock.Client", "MesosMock")]
    [InlineData("MesosMock.Simulation", "MesosMock.Simulation.Configuration")]
    [InlineData("MesosMock.Testing", "MesosMock")]
    public void The_documented_API_of_an_assembly_matches_its_golden_file(
        string name, string documented)
    {
        var assembly = Assembly.Load(name);
        var types = assembly.GetExportedTypes().Where(type => !type.IsNested
            && type.Namespace?.StartsWith(documented, StringComparison.Ordinal) == true);

        var api = assembly.GeneratePublicApi(new()
        {
            IncludeTypes = [.. types],
            IncludeAssemblyAttributes = false,
            TreatRecordsAsClasses = false,

            // It names a type of the compiler, whose number changes with each new member.
            ExcludeAttributes = [typeof(AsyncIteratorStateMachineAttribute).FullName!],
        });

        Golden.Verify($"Api/{name}.txt", api.ReplaceLineEndings("\n") + "\n");
    }

    [Fact]
    public void Assemblies_outside_the_public_API_export_no_types() =>
        Assert.Empty(WithoutPublicTypes.SelectMany(name => Assembly.Load(name).GetExportedTypes()));
}
