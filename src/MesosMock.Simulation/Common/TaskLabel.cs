using System.Buffers;
using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Common;

/// <summary>How every screen and report names a task: by its name, with as much of its id as tells
/// it apart. Filters and selectors accept what is shown.</summary>
/// <param name="Id">The task's id.</param>
/// <param name="Name">Its name; null if that is not known.</param>
/// <param name="HasTwin">Whether an earlier task has this name, and an id that begins alike.
/// </param>
internal readonly partial record struct TaskLabel(
    string Id, string? Name = null, bool HasTwin = false)
{
    /// <summary>How many digits of a random id are shown, unless the task has a twin.</summary>
    public const int Digits = 4;

    private const int DigitsOfTwin = 8;

    // Chronos puts this before the name of each job.
    private const string OfChronos = "ChronosTask:";

    // Frameworks choose ids and names of any length.
    private const int LengthMax = 2_000;
    private const int KeptNameLengthMax = 255;

    private static readonly SearchValues<char> OfRandomId =
        SearchValues.Create("0123456789abcdefABCDEF-");

    /// <summary>Such as <c>api afe8</c>, or <c>web-1.3</c> if the id says the name.</summary>
    public string Text
    {
        get
        {
            var id = TextLengths.Clip(Id, LengthMax);
            if (IsNameInId)
            {
                return ShortNames.Of(id);
            }

            var name = TextLengths.Clip(Name!, LengthMax); // an id says a name that is unknown
            var shortName = ShortNames.Of(name);
            var endsWithId = name.EndsWith(id, StringComparison.Ordinal)
                && (id is "" || id == name || !char.IsLetterOrDigit(name[^(id.Length + 1)]));
            if (endsWithId)
            {
                return shortName;
            }

            var digits = HasTwin ? DigitsOfTwin : Digits;
            return $"{shortName} {(HasRandomId ? id[..digits] : ShortNames.Of(id))}";
        }
    }

    /// <summary>Whether the name says nothing that the id does not.</summary>
    public bool IsNameInId
    {
        get
        {
            // The board asks for each task in each frame, so the usual forms need no words.
            if (string.IsNullOrEmpty(Name) || BeginsWithName(Name))
            {
                return true;
            }

            if (HasRandomId && !ShortNames.MayShorten(Name))
            {
                return false;
            }

            var own = Name.StartsWith(OfChronos, StringComparison.Ordinal)
                ? Name[OfChronos.Length..]
                : Name;
            return WordsOf(Id).IsSupersetOf(WordsOf(own));
        }
    }

    /// <summary>Whether the id is only a UUID, with or without dashes, whose first digits differ
    /// from those of most others.</summary>
    public bool HasRandomId => Id.Length is 32 or 36
        && !Id.AsSpan().ContainsAnyExcept(OfRandomId)
        && !ShortNames.BeginsLikeOthers(Id);

    /// <summary>Names a few tasks one by one, and counts more of them by name.</summary>
    /// <param name="tasks">The tasks.</param>
    /// <param name="countMax">The most tasks that are named one by one.</param>
    public static string List(IReadOnlyList<TaskLabel> tasks, int countMax)
    {
        if (tasks.Count <= countMax)
        {
            return string.Join(", ", tasks.Select(task => task.Text));
        }

        var groups = new NameCounts();
        foreach (var task in tasks)
        {
            groups.Add(task);
        }

        return groups.Text;
    }

    /// <summary>A copy that is small enough to keep after the task is forgotten.</summary>
    public TaskLabel ToKept() =>
        Name is null ? this : this with { Name = TextLengths.Clip(Name, KeptNameLengthMax) };

    /// <summary>Whether a typed text is the task's name with the start of its id.</summary>
    public bool IsCalled(string text)
    {
        // Selectors ask every task, so most must be ruled out without building a text.
        var mayBeLabel = Name is not null && text.Contains(' ') && text != Name
            && (text.StartsWith(Name, StringComparison.Ordinal) || ShortNames.MayShorten(Name));
        return mayBeLabel && (text == Text || text == (this with { HasTwin = true }).Text);
    }

    private bool BeginsWithName(string name) => Id.StartsWith(name, StringComparison.Ordinal)
        && (Id.Length == name.Length || !char.IsLetterOrDigit(Id[name.Length]));

    /// <summary>The runs of letters and of digits, without the random parts, in which any short
    /// word may occur by chance.</summary>
    private static HashSet<string> WordsOf(string text)
    {
        var plain = RandomPart().Replace(TextLengths.Clip(text, LengthMax), " ");
        var words = Word().Matches(plain).Select(word => word.Value);
        return words.ToHashSet(StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>Matches a UUID, or a hash of letters and digits.</summary>
    [GeneratedRegex("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"
        + "|(?<![0-9a-z])(?=[a-f]{0,31}[0-9])(?=[0-9]{0,31}[a-f])[0-9a-f]{6,}(?![0-9a-z])",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    public static partial Regex RandomPart();

    [GeneratedRegex(@"\p{L}+|[0-9]+")]
    private static partial Regex Word();
}
