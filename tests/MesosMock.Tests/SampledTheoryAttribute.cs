using Xunit.Abstractions;
using Xunit.Sdk;

namespace MesosMock.Tests;

/// <summary>A theory whose cases take too long together. A plain <c>dotnet test</c> runs a few of
/// them, spread evenly, and one with a bug if there is one. The others are in the tier
/// <see cref="Tier.Verdicts"/>.</summary>
/// <param name="fastCases">How many cases stay in the tier <see cref="Tier.Fast"/>.</param>
[XunitTestCaseDiscoverer("MesosMock.Tests.SampledTheoryDiscoverer", "MesosMock.Tests")]
internal sealed class SampledTheoryAttribute(int fastCases) : TheoryAttribute
{
    public int FastCases => fastCases;

    /// <summary>An argument of a case with a bug, as text. Only a theory needs it whose arguments
    /// have no bug and no expected verdict.</summary>
    public string? WithBug { get; set; }
}

internal sealed class SampledTheoryDiscoverer(IMessageSink sink) : TheoryDiscoverer(sink)
{
    public override IEnumerable<IXunitTestCase> Discover(
        ITestFrameworkDiscoveryOptions discoveryOptions,
        ITestMethod testMethod,
        IAttributeInfo theoryAttribute)
    {
        var cases = base.Discover(discoveryOptions, testMethod, theoryAttribute).ToList();
        var count = theoryAttribute.GetNamedArgument<int>(nameof(SampledTheoryAttribute.FastCases));
        var fast = Enumerable.Range(0, count).Select(i => cases[i * cases.Count / count]).ToList();

        // Otherwise the sample would pass with a judge that passes everything.
        var mark =
            theoryAttribute.GetNamedArgument<string?>(nameof(SampledTheoryAttribute.WithBug));
        var withBug = cases.FindAll(row => mark is null ? HasBug(row) : HasArgument(row, mark));
        if (fast is not [] && withBug is [var first, ..] && !fast.Exists(withBug.Contains))
        {
            fast[^1] = first;
        }

        foreach (var slow in cases.Except(fast))
        {
            slow.Traits[Tier.Name] = [Tier.Verdicts];
        }

        return cases;
    }

    private static bool HasArgument(IXunitTestCase row, string text) =>
        (row.TestMethodArguments ?? []).Any(argument => $"{argument}" == text);

    private static bool HasBug(IXunitTestCase row)
    {
        var names = row.Method.GetParameters().Select(parameter => parameter.Name);
        return names.Zip(row.TestMethodArguments ?? []).Any(argument => argument switch
        {
            (_, Verdict verdict) => verdict is Verdict.Fail or Verdict.Weak,
            (_, Enum value) => NamesBug(value.GetType().Name) && $"{value}" != "None",
            (var name, true) => NamesBug(name),
            (_, string text) => text.Split(' ', ',')[0] is "Fail" or "Weak",
            _ => false,
        });
    }

    private static bool NamesBug(string name) =>
        name.Contains("Bug", StringComparison.Ordinal)
        || name.Contains("Flaw", StringComparison.Ordinal);
}
