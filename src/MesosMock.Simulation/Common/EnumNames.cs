using System.Text.Json;
using MesosMock.Protocol.V1;

#pragma warning disable CA1000 // One table for each enum is what is wanted.

namespace MesosMock.Simulation.Common;

/// <summary>The wire names of an enum's values, for writing and for lenient parsing.</summary>
/// <typeparam name="T">The enum.</typeparam>
internal static class EnumNames<T>
    where T : struct, Enum
{
    private const int NearestMax = 3;

    private static readonly string Prefix = PrefixOf();

    private static readonly T[] Values = Enum.GetValues<T>();

    private static readonly Dictionary<T, string> Short =
        Values.Distinct().ToDictionary(value => value, Upper);

    private static readonly Dictionary<T, string> Long =
        Short.ToDictionary(pair => pair.Key, pair => Prefix + pair.Value);

    private static readonly Dictionary<string, T> ByName =
        Long.ToDictionary(pair => pair.Value, pair => pair.Key, StringComparer.Ordinal);

    /// <summary>The enum's wire names without their common prefix, in numeric order.</summary>
    public static IReadOnlyList<string> All { get; } = [.. Values.Distinct().Select(Upper)];

    /// <summary>The enum's wire names without their common prefix, and then with it.</summary>
    internal static IReadOnlyList<string> Spellings { get; } = [.. Short.Values, .. Long.Values];

    /// <summary>The name as it is on the wire, such as <c>TASK_RUNNING</c>.</summary>
    public static string Name(T value) => Long.TryGetValue(value, out var name) ? name : $"{value}";

    /// <summary>The name without its prefix, such as <c>RUNNING</c>.</summary>
    public static string ShortName(T value) =>
        Short.TryGetValue(value, out var name) ? name : $"{value}";

    /// <summary>Parses a name with or without its prefix. Ignores case.</summary>
    /// <param name="text">For example <c>task_lost</c> or <c>LOST</c>.</param>
    /// <param name="value">The value.</param>
    /// <returns>Whether the name is known.</returns>
    public static bool TryParse(string text, out T value)
    {
        foreach (var (known, name) in Long)
        {
            if (name.Equals(text, StringComparison.OrdinalIgnoreCase)
                || Short[known].Equals(text, StringComparison.OrdinalIgnoreCase))
            {
                value = known;
                return true;
            }
        }

        value = default;
        return false;
    }

    /// <summary>
    /// Suggestions for an unknown name, with the prefix if it has one: names with a similar
    /// spelling, else names that share a word with it.
    /// </summary>
    public static IReadOnlyList<string> NearestTo(string text)
    {
        var hasPrefix = text.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase);
        var word = hasPrefix ? text[Prefix.Length..] : text;
        var near = NearestName.FindAll(word, All);
        if (near.Count == 0)
        {
            near = NamesSharingWordsWith(word);
        }

        return hasPrefix ? [.. near.Select(name => Prefix + name)] : near;
    }

    /// <summary>The value with exactly this wire name; null if there is none.</summary>
    internal static T? Find(string? name) =>
        name is not null && ByName.TryGetValue(name, out var value) ? value : null;

    private static IReadOnlyList<string> NamesSharingWordsWith(string text)
    {
        string[] words = text.ToUpperInvariant().Split('_', '-', ' ');
        var candidates = All.Where(name => CountSharedWords(name) > 0);
        return [.. candidates.OrderByDescending(CountSharedWords).Take(NearestMax)];

        int CountSharedWords(string name) => name.Split('_').Count(words.Contains);
    }

    // Types are compared by name, because the testing library has its own TaskState.
    private static string PrefixOf() => typeof(T).Name switch
    {
        nameof(TaskState) => "TASK_",
        nameof(TaskStatusReason) => "REASON_",
        nameof(TaskStatusSource) => "SOURCE_",
        nameof(OperationState) => "OPERATION_",
        _ => "",
    };

    private static string Upper(T value) =>
        JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{value}");
}
