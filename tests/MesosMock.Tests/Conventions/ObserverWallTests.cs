using System.Reflection;
using System.Runtime.CompilerServices;

namespace MesosMock.Tests.Conventions;

/// <summary>Observers see the master's own records, which the compiler would let them change.
/// </summary>
public sealed class ObserverWallTests
{
    private const int FactsMax = 25;

    private static readonly (Type Caller, MethodBase Called)[] CallsOfSimulation =
    [
        .. CompiledCode.CallsIn(typeof(Observers).Assembly)
            .Where(call => call.Called.Module == typeof(Simulator).Module),
    ];

    private static readonly Type[] CollectionsOfMaster =
    [
        .. from owner in new[] { typeof(FrameworkTable), typeof(Framework), typeof(Agent) }
           from property in owner.GetProperties()
           select property.PropertyType,
    ];

    [Fact]
    public void An_observer_calls_nothing_that_takes_or_returns_the_simulator()
    {
        var offenders = CallsOfSimulation.Where(call => TypesOf(call.Called)
            .Any(type => type == typeof(Simulator) || type == typeof(Cluster)));

        Assert.NotEmpty(CallsOfSimulation);
        AssertNone(offenders);
    }

    [Fact]
    public void An_observer_calls_no_setter_and_no_command_of_the_simulator()
    {
        var changes = CallsOfSimulation.Where(call => IsChange(call.Called))
            .ToLookup(call => IsOwnedByObservers(call.Called.DeclaringType));

        Assert.Contains(changes[true], call => call.Called.DeclaringType == typeof(TaskMarks));
        AssertNone(changes[false]);
    }

    [Fact]
    public void A_notification_gives_nothing_back_to_the_simulator() => Assert.All(
        typeof(IClusterObserver).GetMethods(),
        method => Assert.Equal(typeof(void), method.ReturnType));

    [Fact]
    public void The_view_of_the_observers_stays_narrow() =>
        Assert.InRange(typeof(IClusterFacts).GetMethods().Length, 1, FactsMax);

    /// <summary>A method without a result can only be called for its effect. An <c>init</c>
    /// accessor changes only a new object.</summary>
    private static bool IsChange(MethodBase method) =>
        method is MethodInfo { ReturnParameter: var result, Name: not "Deconstruct" }
        && result.ParameterType == typeof(void)
        && !result.GetRequiredCustomModifiers().Contains(typeof(IsExternalInit));

    /// <summary>Observers have collections and expressions of their own. But the facts also lead
    /// to collections of the master's records.</summary>
    private static bool IsOwnedByObservers(Type? type)
    {
        if (type is { IsGenericType: true })
        {
            return !CollectionsOfMaster.Contains(type);
        }

        return type == typeof(TaskMarks) || type == typeof(Invariant) || type == typeof(NameCounts)
            || type?.Namespace == typeof(ClusterExpression).Namespace;
    }

    private static IEnumerable<Type?> TypesOf(MethodBase method) =>
    [
        method.DeclaringType,
        (method as MethodInfo)?.ReturnType,
        .. method.GetParameters().Select(parameter => parameter.ParameterType),
    ];

    private static void AssertNone(IEnumerable<(Type Caller, MethodBase Called)> calls)
    {
        var lines = calls.Select(call =>
            $"{call.Caller.Name} calls {call.Called.DeclaringType?.Name}.{call.Called.Name}");
        Assert.False(lines.Any(), string.Join('\n', lines.Distinct()));
    }
}
