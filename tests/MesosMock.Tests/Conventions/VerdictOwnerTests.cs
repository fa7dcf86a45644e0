using System.Reflection;
using System.Reflection.Emit;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MesosMock.Tests.Conventions;

/// <summary>A few files decide, and all others only gather facts or choose words.</summary>
public sealed class VerdictOwnerTests
{
    private const BindingFlags Declared = BindingFlags.DeclaredOnly | BindingFlags.Public
        | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    // It reads the verdicts of another mock from a snapshot.
    private const string Reader = "StoryCopies";

    private static readonly string[] Owners =
    [
        nameof(Recovery), nameof(Verdicts), nameof(StoryVerdict), nameof(StepVerdict),
        nameof(CheckVerdict),
    ];

    private static readonly string[] Assemblies =
    [
        "MesosMock.Simulation", "MesosMock.Server", "MesosMock.Configuration",
        "MesosMock.Scenarios", "MesosMock.Console", "MesosMock.Testing", "mesosmock",
    ];

    /// <summary>Reads the compiled code, since <c>new(…)</c> and <c>with</c> name no type in the
    /// source.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void Only_the_listed_files_create_or_change_a_verdict()
    {
        var creators =
            from type in Assemblies.SelectMany(name => Assembly.Load(name).GetTypes())
            where type != typeof(Judgement)
            from method in type.GetMembers(Declared).OfType<MethodBase>()
            where CallsOf(method).Any(SetsVerdict)
            select OutermostOf(type).Name;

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

    private static Type OutermostOf(Type type) =>
        type.DeclaringType is { } outer ? OutermostOf(outer) : type;

    private static IEnumerable<MethodBase> CallsOf(MethodBase method)
    {
        const byte MethodTable = 0x06;
        const byte ReferenceTable = 0x0A;
        short[] calls = [OpCodes.Newobj.Value, OpCodes.Call.Value, OpCodes.Callvirt.Value];
        var code = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        for (var i = 0; i + sizeof(int) < code.Length; i++)
        {
            var isCall = code[i + sizeof(int)] is MethodTable or ReferenceTable
                && calls.Contains(code[i]);
            if (isCall && Resolve(method, BitConverter.ToInt32(code, i + 1)) is { } called)
            {
                yield return called;
            }
        }
    }

    private static MethodBase? Resolve(MethodBase caller, int token)
    {
        try
        {
            var ofMethod = caller.IsGenericMethod ? caller.GetGenericArguments() : null;
            return caller.Module.ResolveMethod(
                token, caller.DeclaringType?.GetGenericArguments(), ofMethod);
        }
        catch (Exception error) when (error is ArgumentException or BadImageFormatException)
        {
            // The bytes belong to other instructions, and only look like a call.
            return null;
        }
    }
}
