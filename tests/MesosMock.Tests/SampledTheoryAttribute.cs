using Xunit.Abstractions;
using Xunit.Sdk;

namespace MesosMock.Tests;

/// <summary>A theory whose cases take too long together. A plain <c>dotnet test</c> runs a few of
/// them, and the tier <see cref="Tier.Verdicts"/> the others, or a second sample. Each sample is
/// spread evenly from the first case on, and has a case with a bug if there is one.</summary>
/// <param name="fastCases">How many cases stay in the tier <see cref="Tier.Fast"/>.</param>
[XunitTestCaseDiscoverer("MesosMock.Tests.SampledTheoryDiscoverer", "MesosMock.Tests")]
internal sealed class SampledTheoryAttribute(int fastCases) : TheoryAttribute
{
    public int FastCases => fastCases;

    /// <summary>How many further cases are in the tier <see cref="Tier.Verdicts"/>; the rest is in
    /// <see cref="Tier.Sweeps"/>.</summary>
    /// <value>Default 0, which stands for all.</value>
    public int VerdictCases { get; set; }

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
        var mark = Argument<string?>(nameof(SampledTheoryAttribute.WithBug));
        var fast = Sample(cases, Argument<int>(nameof(SampledTheoryAttribute.FastCases)), mark);
        var slow = cases.Except(fast).ToList();
        var count = Argument<int>(nameof(SampledTheoryAttribute.VerdictCases));
        var usual = count == 0 ? slow : Sample(slow, count, mark);
        foreach (var row in slow)
        {
            row.Traits[Tier.Name] = [usual.Contains(row) ? Tier.Verdicts : Tier.Sweeps];
        }

        return cases;

        T Argument<T>(string name) => theoryAttribute.GetNamedArgument<T>(name);
    }

    private static List<IXunitTestCase> Sample(List<IXunitTestCase> cases, int count, string? mark)
    {
        var sample = Enumerable.Range(0, count)
            .Select(i => cases[i * cases.Count / count])
            .ToList();

        // Otherwise the sample would pass with a judge that passes everything.
        var withBug = cases.FindAll(row => mark is null ? HasBug(row) : HasArgument(row, mark));
        if (sample is not [] && withBug is [var first, ..] && !sample.Exists(withBug.Contains))
        {
            sample[^1] = first;
        }

        return sample;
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
