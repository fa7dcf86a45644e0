using System.Reflection;
using System.Runtime.CompilerServices;
using PublicApiGenerator;

namespace MesosMock.Tests.Conventions;

/// <summary>
/// All that is public is listed in <c>Goldens/Api</c>, so a new public member shows in the diff.
/// Once it is released, it must stay.
/// </summary>
public sealed class PublicApiTests
{
    private static readonly string[] WithoutPublicTypes =
        ["mesosmock", "MesosMock.Configuration", "MesosMock.Console", "MesosMock.Scenarios"];

    [Theory]
    [InlineData("MesosMock.Client")]
    [InlineData("MesosMock.Demo")]
    [InlineData("MesosMock.Protocol")]
    [InlineData("MesosMock.Server")]
    [InlineData("MesosMock.Simulation")]
    [InlineData("MesosMock.Testing")]
    public void The_public_API_of_each_packaged_assembly_matches_its_golden_file(string name)
    {
        var api = Assembly.Load(name).GeneratePublicApi(new()
        {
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
