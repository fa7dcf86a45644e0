using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MesosMock.Tests.Conventions;

/// <summary>A few files decide, and all others only gather facts or choose words.</summary>
public sealed class VerdictOwnerTests
{
    // It reads the verdicts of another mock from a snapshot.
    private const string Reader = "StoryCopies";

    private static readonly string[] Owners =
    [
        nameof(Recovery), nameof(Verdicts), nameof(StoryVerdict), nameof(StepVerdict),
        nameof(CheckVerdict),
    ];

    private static readonly string[] Assemblies =
    [
        "MesosMock.Observing", "MesosMock.Snapshots", "MesosMock.Server", "MesosMock.Configuration",
        "MesosMock.Scenarios", "MesosMock.Console", "MesosMock.Testing", "mesosmock",
    ];

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void Only_the_listed_files_create_or_change_a_verdict()
    {
        var creators =
            from call in Assemblies.Select(Assembly.Load).SelectMany(CompiledCode.CallsIn)
            where call.Caller != typeof(Judgement) && SetsVerdict(call.Called)
            select call.Caller.Name;

        Assert.Equal(Owners.Append(Reader).Order(), creators.Distinct().Order());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void No_file_that_creates_a_verdict_has_a_sentence()
    {
        var sentences =
            from owner in Owners
            let file = SourceTree.Files.Single(file => file.Name == owner && !file.IsTest)
            from token in file.Syntax.DescendantTokens()
            where token.IsKind(SyntaxKind.InterpolatedStringTextToken)
                || (token.Value is string text && text.Contains(' '))
            select $"{file.Path}: {token.Text}";

        Assert.Empty(sentences);
    }

    [Theory]
    [InlineData(typeof(ActionStory))]
    [InlineData(typeof(StepResult))]
    [InlineData(typeof(ScenarioResult))]
    [InlineData(typeof(CheckResult))]
    [InlineData(typeof(PlayOutcome))]
    public void A_result_takes_its_verdict_from_its_judgement(Type result)
    {
        Assert.NotNull(result.GetProperty(nameof(Judgement)));
        Assert.False(result.GetProperty(nameof(Verdict))?.CanWrite);
    }

    private static bool SetsVerdict(MethodBase method) => method.DeclaringType == typeof(Judgement)
        && method.GetParameters().Any(parameter => parameter.ParameterType == typeof(Verdict));
}
