namespace MesosMock.Snapshots.Views;

/// <summary>Names the other actions that a story overlaps with, for people.</summary>
internal static class StoryOverlaps
{
    private const int TitlesMax = 3;

    /// <summary>Such as <c>"kill agent S1" and 2 more</c>.</summary>
    /// <returns>Null if the story overlaps with none.</returns>
    public static string? Describe(ActionStory story, ObservedView view)
    {
        var count = story.Overlaps.Count;

        // The mock may have dropped a story, and a replay may have given its number to another.
        var known = view.Stories.Any(one => one.Id == story.Id) ? view.Stories : [];
        var titles = known.Where(other => story.Overlaps.Contains(other.Sequence))
            .Take(TitlesMax)
            .Select(other => $"\"{other.Title}\"")
            .ToList();
        if (titles is [])
        {
            return count == 0 ? null : Counts.Of(count, "other action");
        }

        var rest = count > titles.Count ? $" and {count - titles.Count:N0} more" : "";
        return string.Join(", ", titles) + rest;
    }
}
