using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Common;

/// <summary>Counts tasks by name, such as <c>4 web, 1 api</c>. Names that differ only in numbers,
/// such as <c>web-37</c> and <c>web-81</c>, are one group.</summary>
internal sealed partial class NameCounts
{
    // Tasks of further groups are only counted.
    private const int GroupsMax = 64;
    private const int NameLengthMax = 200;

    // A long list keeps its smallest groups too, since they show what differs from the rest.
    private const int LargestShown = 3;
    private const int SmallestShown = 2;

    private static readonly char[] Digits = [.. "0123456789"];

    private readonly List<Group> _groups = [];
    private int _count;

    public string Text
    {
        get
        {
            var shown = _groups.OrderByDescending(group => group.Count).ToList();
            if (shown.Count > LargestShown + SmallestShown)
            {
                // The same tasks must get the same text in whatever order they come.
                shown = [.. shown.OrderByDescending(group => group.Count)
                    .ThenBy(group => group.Stem, StringComparer.Ordinal)];
                shown = [.. shown[..LargestShown], .. shown[^SmallestShown..]];
            }

            var listed = string.Join(", ", shown.Select(group => group.Text));
            var others = _count - shown.Sum(group => group.Count);
            return others > 0 ? $"{listed} and {others:N0} more" : listed;
        }
    }

    public void Add(TaskLabel task)
    {
        _count++;
        var whole = string.IsNullOrEmpty(task.Name) ? task.Id : task.Name;
        var name = TextLengths.Clip(whole, NameLengthMax);
        var group = _groups.Find(known => known.SharedName == name);
        if (group is null)
        {
            var stem = StemOf(name);
            group = _groups.Find(known => known.Stem == stem);
            group?.SharedName = null;
            if (group is null && _groups.Count < GroupsMax)
            {
                group = new(stem) { SharedName = name };
                _groups.Add(group);
            }
        }

        group?.Count += 1;
    }

    private static string StemOf(string name) =>
        Number().Replace(TaskLabel.RandomPart().Replace(name, "0"), "").Trim('-', '_', '.', ' ');

    /// <summary>Matches a number that stands alone or ends a word, but not that of <c>v2</c>.
    /// </summary>
    [GeneratedRegex(@"(^|[-_.:/# ]|(?<=\p{L}\p{L}))[0-9]+(?![\p{L}0-9])")]
    private static partial Regex Number();

    private sealed class Group(string stem)
    {
        public string Stem => stem;

        /// <summary>The name of all its tasks; null if they have several.</summary>
        public string? SharedName { get; set; }

        public int Count { get; set; }

        public string Text => Name is { Length: > 0 } name
            ? $"{Count:N0} {ShortNames.Of(name)}"
            : $"{Count:N0} tasks";

        /// <summary>Beside <c>3 auth</c>, <c>1 db-7</c> would read as another kind of count. The
        /// number of <c>ec2</c> is a part of its word.</summary>
        private string Name => SharedName switch
        {
            null => stem,
            var name when Count > 1 || stem is "" => name,
            var name => name.TrimEnd(Digits) == stem ? name : stem,
        };
    }
}
