using System.Reflection;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace MesosMock.Mutation;

/// <summary>Finds and runs single cases of xunit in this process. A new process would spend more
/// time on compiling the simulator than on the case.</summary>
internal static class TestCases
{
    /// <summary>The tiers with tests of verdicts, in the order in which they run.</summary>
    public static string[] Tiers { get; } = [Tier.Fast, Tier.Verdicts, Tier.Sweeps];

    /// <summary>Lists the first case of each test before the second of any, since different tests
    /// notice more mutants than the cases of one.</summary>
    /// <param name="assembly">The assembly of the tests.</param>
    /// <param name="names">Parts of full names, from any tier; none for whole tiers.</param>
    /// <param name="lastTier">The last of <see cref="Tiers"/> that runs without names.</param>
    public static List<IXunitTestCase> Find(Assembly assembly, string[] names, string lastTier)
    {
        using var listener = new Listener();
        using var framework = new XunitTestFramework(listener);
        var discoverer = framework.GetDiscoverer(Reflector.Wrap(assembly));
        discoverer.Find(includeSourceInformation: false, listener, listener);
        listener.HasFoundAll.Wait();
        var tiers = Tiers[..(Tiers.IndexOf(lastTier) + 1)];
        return
        [
            .. listener.Found
                .Where(test =>
                    names is [] ? tiers.Contains(TierOf(test)) : names.Any(NameOf(test).Contains))
                .Where(test => !NameOf(test).Contains(".Conventions.")) // they run no judge
                .GroupBy(NameOf)
                .SelectMany(cases => cases.Index())
                .OrderBy(one => Tiers.IndexOf(TierOf(one.Item)))
                .ThenBy(one => !NameOf(one.Item).Contains(".Judging."))
                .ThenBy(one => one.Index)
                .Select(one => one.Item),
        ];
    }

    public static string NameOf(IXunitTestCase test) =>
        $"{test.TestMethod.TestClass.Class.Name}.{test.Method.Name}";

    public static string TierOf(IXunitTestCase test) =>
        test.Traits.TryGetValue(Tier.Name, out var tiers) && !tiers.Contains(Tier.Fast)
            ? tiers[0]
            : Tier.Fast;

    public static async Task<bool> PassesAsync(IXunitTestCase test)
    {
        using var listener = new Listener();
        using var bus = new SynchronousMessageBus(listener, stopOnFail: false);
        using var cancellation = new CancellationTokenSource();
        var constructor = test.TestMethod.TestClass.Class.ToRuntimeType().GetConstructors()[0];
        var createOutput = () => new TestOutputHelper();
        object[] arguments = constructor.GetParameters() is [] ? [] : [createOutput];
        var summary = await test.RunAsync(listener, bus, arguments, new(), cancellation);
        return summary.Failed == 0;
    }

    private sealed class Listener
        : LongLivedMarshalByRefObject, IMessageSink, ITestFrameworkDiscoveryOptions, IDisposable
    {
        public List<IXunitTestCase> Found { get; } = [];

        public ManualResetEventSlim HasFoundAll { get; } = new();

        public bool OnMessage(IMessageSinkMessage message)
        {
            if (message is ITestCaseDiscoveryMessage { TestCase: IXunitTestCase test })
            {
                Found.Add(test);
            }
            else if (message is IDiscoveryCompleteMessage)
            {
                HasFoundAll.Set();
            }

            return true;
        }

        public TValue? GetValue<TValue>(string name) => default;

        public void SetValue<TValue>(string name, TValue value) =>
            throw new NotSupportedException();

        public void Dispose() => HasFoundAll.Dispose();
    }
}
