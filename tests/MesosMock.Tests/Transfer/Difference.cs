using System.Collections;
using System.Reflection;

namespace MesosMock.Tests.Transfer;

/// <summary>Compares the public and internal properties of two objects, however deep.</summary>
internal sealed class Difference
{
    private readonly HashSet<(object, object)> _same = [];

    /// <summary>Where two objects differ first, and how; null if nowhere.</summary>
    public static string? Find(object? expected, object? actual) =>
        new Difference().Find(expected, actual, "");

    private string? Find(object? expected, object? actual, string path)
    {
        if (expected is null || actual is null)
        {
            return expected is null && actual is null ? null : Describe(expected, actual, path);
        }

        if (!expected.GetType().IsValueType && !_same.Add((new Same(expected), new Same(actual))))
        {
            return null;
        }

        return (expected, actual) switch
        {
            (ResourcesView one, ResourcesView other) => one.Set.Equals(other.Set)
                && one.ToWire() == other.ToWire() ? null : Describe(one, other, path),
            (Selector one, Selector other) =>
                one.ToString() == other.ToString() ? null : Describe(one, other, path),
            (string or ReadOnlyMemory<byte>, _) => Compare(expected, actual, path),
            (IEnumerable one, IEnumerable other) => FindInItems(one, other, path),
            (TaskView one, TaskView other) => FindInProperties(one, other, path)
                ?? FindInItems(Moments(one), Moments(other), $"{path}.ReachedAt"),
            _ when IsOwn(expected.GetType()) => FindInProperties(expected, actual, path),
            _ => Compare(expected, actual, path),
        };
    }

    private string? FindInItems(IEnumerable expected, IEnumerable actual, string path)
    {
        object?[] one = [.. expected.Cast<object?>()];
        object?[] other = [.. actual.Cast<object?>()];
        return one.Length != other.Length
            ? Describe(one.Length, other.Length, $"{path}.Count")
            : one.Zip(other).Select((pair, index) =>
                Find(pair.First, pair.Second, $"{path}[{index}]"))
                .FirstOrDefault(found => found is not null);
    }

    private string? FindInProperties(object expected, object actual, string path) =>
        expected.GetType()
            .GetProperties(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance)
            .Where(property => property.GetMethod is { IsPublic: true } or { IsAssembly: true })
            .Where(property => property.GetIndexParameters().Length == 0)
            .Select(property => Find(
                property.GetValue(expected), property.GetValue(actual), $"{path}.{property.Name}"))
            .FirstOrDefault(found => found is not null);

    private static IEnumerable<object> Moments(TaskView task) =>
        Enumerable.Range(0, task.Statuses.Count).Select(index => (object)task.ReachedAt(index));

    /// <summary>Whether a type must be compared property by property, since its own equality is too
    /// shallow; wire messages already compare deeply.</summary>
    private static bool IsOwn(Type type) =>
        type.Namespace?.Split('.') is ["MesosMock", "Simulation" or "Observing" or "Snapshots", ..]
            || type.Name.StartsWith("KeyValuePair", StringComparison.Ordinal)
            ? !type.IsEnum
            : false;

    private static string? Compare(object expected, object actual, string path) =>
        expected is ReadOnlyMemory<byte> one && actual is ReadOnlyMemory<byte> other
            ? one.Span.SequenceEqual(other.Span) ? null : $"{path} has other bytes"
            : expected.Equals(actual) ? null : Describe(expected, actual, path);

    private static string Describe(object? expected, object? actual, string path) =>
        $"{path} was {expected ?? "null"} and is {actual ?? "null"}";

    private sealed class Same(object value)
    {
        public override bool Equals(object? obj) =>
            obj is Same other && ReferenceEquals(other.Value, Value);

        public override int GetHashCode() =>
            System.Runtime.CompilerServices.RuntimeHelpers.GetHashCode(Value);

        private object Value => value;
    }
}
