namespace MesosMock.Simulation.Common;

/// <summary>Finds the valid name closest to a misspelled one, for "did you mean" hints.</summary>
internal static class NearestName
{
    // Limits the length of compared names, since edit distance needs time and memory proportional
    // to the product of both lengths.
    private const int LengthMax = 256;

    /// <summary>Finds the valid name closest to a misspelled one.</summary>
    /// <param name="given">The name as written.</param>
    /// <param name="known">The valid names.</param>
    /// <returns>The nearest name, or null if none is similar.</returns>
    public static string? Find(string given, IEnumerable<string> known)
    {
        string? nearest = null;
        var least = TooFar(given);
        foreach (var name in known)
        {
            var distance = Distance(given, name, tooFar: least);
            if (distance < least)
            {
                nearest = name;
                least = distance;
            }
        }

        return nearest;
    }

    /// <summary>Finds similar names, the nearest first.</summary>
    /// <param name="given">The name as written.</param>
    /// <param name="known">The valid names.</param>
    /// <param name="countMax">The maximum number of names to return.</param>
    /// <returns>Names that are similar or begin with the given text; may be empty.</returns>
    public static IReadOnlyList<string> FindAll(
        string given, IEnumerable<string> known, int countMax = 3)
    {
        var tooFar = TooFar(given);
        return
        [
            .. known.Distinct(StringComparer.Ordinal)
                .Select(name => (Name: name, Distance: DistanceOrPrefix(given, name, tooFar)))
                .Where(candidate => candidate.Distance < tooFar)
                .OrderBy(candidate => candidate.Distance)
                .Take(countMax)
                .Select(candidate => candidate.Name),
        ];
    }

    /// <summary>The end of an error message, which suggests a similar name.</summary>
    /// <param name="given">The name as written.</param>
    /// <param name="known">The valid names.</param>
    /// <returns><c>; did you mean "X"?</c>, or empty if no name is similar.</returns>
    public static string Suggest(string given, IEnumerable<string> known) =>
        FindAll(given, known, countMax: 1) is [var name] ? $"; did you mean \"{name}\"?" : "";

    /// <summary>The least edit distance at which a name is no longer similar.</summary>
    private static int TooFar(string given)
    {
        // Suggest no name for a single character, since it is one edit away from any other.
        if (given.TrimStart('-').Length < 2)
        {
            return 1;
        }

        var editsMax = Math.Max(1, given.Length / 3);
        return editsMax + 1;
    }

    private static int DistanceOrPrefix(string given, string name, int tooFar) =>
        given.Length > 0 && name.StartsWith(given, StringComparison.OrdinalIgnoreCase)
            ? 0
            : Distance(given, name, tooFar);

    /// <summary>
    /// Edit distance: characters to insert, remove, replace, or swap with their neighbour. Ignores
    /// case.
    /// </summary>
    private static int Distance(string given, string name, int tooFar)
    {
        if (given.Length > LengthMax || Math.Abs(given.Length - name.Length) >= tooFar)
        {
            return tooFar;
        }

        var first = given.ToLowerInvariant();
        var second = name.ToLowerInvariant();

        // Cell [i, j] is the distance between first[..i] and second[..j].
        var distances = new int[first.Length + 1, second.Length + 1];
        for (var i = 0; i <= first.Length; i++)
        {
            for (var j = 0; j <= second.Length; j++)
            {
                distances[i, j] = ComputeCell(distances, first, second, i, j);
            }
        }

        return distances[first.Length, second.Length];
    }

    private static int ComputeCell(int[,] distances, string first, string second, int i, int j)
    {
        if (i == 0 || j == 0)
        {
            return Math.Max(i, j);
        }

        var lastOfFirst = first[i - 1];
        var lastOfSecond = second[j - 1];
        var replaceCost = lastOfFirst == lastOfSecond ? 0 : 1;
        var byReplacing = distances[i - 1, j - 1] + replaceCost;
        var byRemoving = distances[i - 1, j] + 1;
        var byInserting = distances[i, j - 1] + 1;
        var least = Math.Min(byReplacing, Math.Min(byRemoving, byInserting));
        if (EndInSwappedPair(first.AsSpan(0, i), second.AsSpan(0, j)))
        {
            var bySwapping = distances[i - 2, j - 2] + 1;
            return Math.Min(least, bySwapping);
        }

        return least;
    }

    /// <summary>Whether one text ends like "ab" and the other like "ba".</summary>
    private static bool EndInSwappedPair(ReadOnlySpan<char> first, ReadOnlySpan<char> second)
    {
        if (first.Length < 2 || second.Length < 2)
        {
            return false;
        }

        return first[^1] == second[^2] && first[^2] == second[^1];
    }
}
