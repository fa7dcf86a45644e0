using System.Reflection;
using System.Runtime.CompilerServices;
using PublicApiGenerator;

namespace MesosMock.Tests.Conventions;

/// <summary>The .NET API that the manual shows is listed in <c>Goldens/Api</c>, so that a change to
/// it shows in the diff.</summary>
public sealed class PublicApiTests
{
    private static readonly string[] WithoutPublicTypes =
    [
        "mesosmock", "MesosMock.Configuration", "MesosMock.Console", "MesosMock.Demo",
        "MesosMock.Observing", "MesosMock.Protocol", "MesosMock.Scenarios", "MesosMock.Server",
        "MesosMock.Snapshots",
    ];

    [Theory]
    [InlineData("MesosMock.Client", "MesosMock.Testing")]
    [InlineData("MesosMock.Simulation", "MesosMock.Simulation.Configuration")]
    [InlineData("MesosMock.Testing", "MesosMock.Testing")]
    public void The_public_API_of_an_assembly_matches_its_golden_file(
        string name, string documented)
    {
        var assembly = Assembly.Load(name);

        var api = assembly.GeneratePublicApi(new()
        {
            IncludeAssemblyAttributes = false,
            TreatRecordsAsClasses = false,

            // It names a type of the compiler, whose number changes with each new member.
            ExcludeAttributes = [typeof(AsyncIteratorStateMachineAttribute).FullName!],
        });

        Assert.All(assembly.GetExportedTypes(), type => Assert.Equal(documented, type.Namespace));
        Golden.Verify($"Api/{name}.txt", api.ReplaceLineEndings("\n") + "\n");
    }

    [Fact]
    public void Assemblies_outside_the_public_API_export_no_types() =>
        Assert.Empty(WithoutPublicTypes.SelectMany(name => Assembly.Load(name).GetExportedTypes()));
}
