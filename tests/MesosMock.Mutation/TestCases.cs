using System.Reflection;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace MesosMock.Mutation;

/// <summary>Finds and runs single cases of xunit in this process. A new process would spend more
/// time on compiling the simulator than on the case.</summary>
internal static class TestCases
{
    /// <summary>Lists the first case of each test before the second of any, since different tests
    /// notice more mutants than the cases of one.</summary>
    /// <param name="assembly">The assembly of the tests.</param>
    /// <param name="names">Parts of full names, from any tier; none for the quick tests.</param>
    public static List<IXunitTestCase> Find(Assembly assembly, string[] names)
    {
        using var listener = new Listener();
        using var framework = new XunitTestFramework(listener);
        var discoverer = framework.GetDiscoverer(Reflector.Wrap(assembly));
        discoverer.Find(includeSourceInformation: false, listener, listener);
        listener.HasFoundAll.Wait();
        return
        [
            .. listener.Found
                .Where(test => names is [] ? IsQuick(test) : names.Any(NameOf(test).Contains))
                .Where(test => !NameOf(test).Contains(".Conventions.")) // they run no judge
                .GroupBy(NameOf)
                .SelectMany(cases => cases.Index())
                .OrderBy(one => !NameOf(one.Item).Contains(".Judging."))
                .ThenBy(one => one.Index)
                .Select(one => one.Item),
        ];
    }

    public static string NameOf(IXunitTestCase test) =>
        $"{test.TestMethod.TestClass.Class.Name}.{test.Method.Name}";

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

    private static bool IsQuick(IXunitTestCase test) =>
        !test.Traits.TryGetValue(Tier.Name, out var tiers) || tiers.Contains(Tier.Fast);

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
