using MesosMock.SystemTests;
using Xunit.Abstractions;

[assembly: TestCollectionOrderer(LongTestsFirst.TypeName, LongTestsFirst.AssemblyName)]

namespace MesosMock.SystemTests;

/// <summary>Starts the classes that take minutes first, so that none runs alone at the end.
/// </summary>
public sealed class LongTestsFirst : ITestCollectionOrderer
{
    public const string AssemblyName = "MesosMock.SystemTests";
    public const string TypeName = $"{AssemblyName}.{nameof(LongTestsFirst)}";

    private static readonly string[] LongTests =
    [
        nameof(GradeTests), nameof(SampleTests), nameof(Page.BrowserTests), nameof(ManualTests),
        nameof(RecipeTests), nameof(ReadmeScriptTests), nameof(Terminal.ReplayTerminalTests),
        nameof(Bindings.BindingTests), nameof(TutorialTests), nameof(Pictures.PictureTests),
    ];

    public IEnumerable<ITestCollection> OrderTestCollections(
        IEnumerable<ITestCollection> testCollections) => testCollections.OrderByDescending(
            collection => LongTests.Contains(collection.DisplayName.Split('.')[^1]));
}
