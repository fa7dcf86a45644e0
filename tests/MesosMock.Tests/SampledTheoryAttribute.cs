using Xunit.Abstractions;
using Xunit.Sdk;

namespace MesosMock.Tests;

/// <summary>A theory whose cases take too long together. A plain <c>dotnet test</c> runs a few of
/// them, spread evenly. The others are in the tier <see cref="Tier.Verdicts"/>.</summary>
/// <param name="fastCases">How many cases stay in the tier <see cref="Tier.Fast"/>.</param>
[XunitTestCaseDiscoverer("MesosMock.Tests.SampledTheoryDiscoverer", "MesosMock.Tests")]
internal sealed class SampledTheoryAttribute(int fastCases) : TheoryAttribute
{
    public int FastCases => fastCases;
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
        var fast = Enumerable.Range(0, count).Select(i => cases[i * cases.Count / count]);
        foreach (var slow in cases.Except(fast))
        {
            slow.Traits[Tier.Name] = [Tier.Verdicts];
        }

        return cases;
    }
}
