namespace MesosMock.Console.Commands;

/// <summary>A searchable list; Enter runs the selected row.</summary>
internal abstract class Chooser : ListDialog
{
    /// <summary>Whether the rows are choices, and not only text.</summary>
    public virtual bool ShowsCursor => true;

    public abstract string Prompt { get; }

    public string Text { get; private set; } = "";

    /// <summary>Full text of the selected row, which may be cut in the list.</summary>
    public abstract string Detail { get; }

    public virtual int DetailRows => 2;

    /// <summary>The text shown instead of an empty list.</summary>
    public virtual string NoMatchText => string.IsNullOrWhiteSpace(Text)
        ? ""
        : $"nothing matches \"{Text.Trim()}\"; press Ctrl-U to clear the search";

    public virtual void Type(string text)
    {
        Text = text;
        Search();
        Top = 0;
        Select(0);
    }

    public abstract void Enter(ConsoleContext context);

    public override bool Press(string key, ConsoleContext context)
    {
        if (key == "Enter")
        {
            Enter(context);
            return true;
        }

        // Typed characters go into the search text, not to the list; so do Home and End once there
        // is text.
        var isHomeOrEnd = key is "Home" or "End";
        var movesTextCursor = isHomeOrEnd && Text.Length > 0;
        if (KeyNames.IsCharacter(key) || movesTextCursor)
        {
            return false;
        }

        return Move(key);
    }

    protected abstract void Search();
}

internal sealed record PaletteEntry(string Name, string Help, string Keys = "") : Choice
{
    public const string AddFault = "fault add";

    /// <summary>Other search terms for the entry, separated by commas.</summary>
    public string Keywords { get; init; } = "";

    /// <summary>Whether the entry is listed only if its name or its keywords are typed.</summary>
    public bool IsHidden { get; init; }

    /// <summary>The command line that Enter fills in if a keyword search found this palette entry;
    /// null for none.</summary>
    public string? Proposal { get; init; }

    /// <summary>Whether Enter completes the name instead of running it.</summary>
    public bool NeedsMore { get; init; }

    /// <summary>Text that Enter appends when it completes the palette entry's name; may be
    /// empty.</summary>
    public string Tail { get; init; } = "";

    /// <summary>Shows the palette entry's agent, framework or task with its actions; null for a
    /// command.</summary>
    public Action? Open { get; init; }
}

/// <summary>The command palette. A complete command runs as typed; other text searches commands,
/// agents, frameworks and tasks.</summary>
internal sealed class Palette(
    IReadOnlyList<PaletteEntry> entries,
    Func<string, IEnumerable<PaletteEntry>> findTargets,
    Func<StatusSearch, PaletteEntry> entryOfStatus,
    List<string> history,
    Action<string> run) : Chooser
{
    private const int HistoryMax = 200;

    private readonly IReadOnlyList<PaletteEntry> _all = entries;
    private IReadOnlyList<PaletteEntry> _found = [.. entries.Where(entry => !entry.IsHidden)];
    private PaletteEntry? _proposed;
    private PaletteEntry? _ofStatus;
    private int _historyIndex = history.Count;
    private (string Words, PaletteEntry[] Entries) _targets = ("", []);

    public override string Title => "command";

    public override string Prompt => ":";

    public override string Detail
    {
        get
        {
            if (_proposed is { } proposed)
            {
                var text = proposed.Reason.Length > 0 ? proposed.Reason : proposed.Help;
                return $"Press Enter to run this line. {text}";
            }

            if (Selected >= Count)
            {
                return "";
            }

            if (_found[Selected] is { Reason.Length: > 0 } chosen)
            {
                return chosen.Reason;
            }

            return _found[Selected].Help;
        }
    }

    public override int Count => _found.Count;

    public override void Write(int place, TextLine line)
    {
        var entry = _found[place];
        var isPossible = entry.Reason.Length == 0;
        line.Add(isPossible ? Tone.Text : Tone.Dim, entry.Name).Add("  ");
        var keysColumn = line.Room - TextColumns.Of(entry.Keys);
        var text = isPossible ? entry.Help : entry.Reason;
        var room = Math.Max(0, keysColumn - line.Columns - "… ".Length);
        if (entry.Keys.Length > 0)
        {
            text = TextColumns.Clip(text, room);
        }

        line.Add(isPossible ? Tone.Dim : Tone.Lost, text);
        if (entry.Keys.Length > 0)
        {
            line.PadTo(keysColumn).Add(Tone.Key, entry.Keys);
        }
    }

    public override bool Press(string key, ConsoleContext context)
    {
        if (key == "Tab")
        {
            if (Selected < Count)
            {
                Type(_found[Selected].Name + " ");
            }

            return true;
        }

        var browsesHistory = Text.Length == 0 || _historyIndex < history.Count;
        if (key == "Up" && history.Count > 0 && browsesHistory)
        {
            var previous = Math.Max(0, _historyIndex - 1);
            Type(history[previous]);
            _historyIndex = previous;
            return true;
        }

        return base.Press(key, context);
    }

    public override void Type(string text)
    {
        _historyIndex = history.Count;
        _proposed = null;
        base.Type(text);
    }

    public override void Enter(ConsoleContext context)
    {
        var line = Text.Trim();
        if (_all.FirstOrDefault(entry => entry.Name == line) is { Tail.Length: > 0 } exact)
        {
            Type($"{exact.Name} {exact.Tail}");
            return;
        }

        if (_found.ElementAtOrDefault(Selected) is { } chosen && !RunsAsTyped(line, chosen))
        {
            if (chosen.Proposal is { } proposal && IsFoundByWords(line, chosen))
            {
                Type(proposal);
                _proposed = chosen;
                return;
            }

            if (chosen.NeedsMore)
            {
                Type($"{chosen.Name} {chosen.Tail}");
                return;
            }

            if (chosen.Open is { } open)
            {
                context.Close(this);
                open();
                return;
            }

            line = chosen.Name;
        }

        context.Close(this);
        if (line.Length > 0)
        {
            AddToHistory(line);
            run(line);
        }
    }

    /// <summary>Matches the first two typed words against entry names, and all typed words against
    /// keywords. Without a match, the most similar names are shown.</summary>
    protected override void Search()
    {
        var typed = string.Join(' ', Text.Split(' ').Take(2)).TrimEnd();
        var names = _all
            .Select(entry => (Entry: entry, Score: ScoreOf(typed, entry)))
            .Concat(FindStatus())
            .Where(match => match.Score > 0)
            .OrderByDescending(match => match.Score)
            .Select(match => match.Entry);

        // A search of 50,000 tasks takes 45 ms, so typing a command's arguments does not repeat it.
        if (typed != _targets.Words)
        {
            _targets = (typed, typed.Length > 1 ? [.. findTargets(typed)] : []);
        }

        _found = [.. _targets.Entries, .. names];
        if (_found.Count == 0)
        {
            // The second word may be an argument of a command of one word.
            _found = [.. _all.Where(entry => Begins(typed, entry.Name))];
        }

        if (_found.Count == 0)
        {
            var near = NearestName.FindAll(
                typed, _all.Select(entry => entry.Name));
            _found = [.. _all.Where(entry => near.Contains(entry.Name))];
        }
    }

    /// <summary>The entry for a state or a reason in the text, unless that is a command's argument.
    /// </summary>
    private (PaletteEntry Entry, int Score)[] FindStatus()
    {
        _ofStatus = null;
        var line = Text.Trim();
        if (_all.Any(entry => Begins(line, entry.Name)) || StatusSearch.Read(line) is not { } found)
        {
            return [];
        }

        _ofStatus = entryOfStatus(found);
        return [(_ofStatus, Fuzzy.Score(found))];
    }

    /// <summary>
    /// Whether Enter runs the typed text instead of the selected palette entry. A search such as
    /// "agents down" or "fault add conn" may begin like a command, but a valid line wins over an
    /// entry for another action.
    /// </summary>
    private bool RunsAsTyped(string line, PaletteEntry chosen)
    {
        var hasSelector = line.Contains('(') && _ofStatus is null;
        if (hasSelector || line == chosen.Name || _proposed is not null)
        {
            return true;
        }

        var commands = _all.Where(entry => Begins(line, entry.Name)).ToArray();
        if (commands.Length == 0)
        {
            return false;
        }

        var isName = commands.Any(entry => entry.Name == line && !entry.NeedsMore);
        var choosesFault = line.StartsWith(PaletteEntry.AddFault, StringComparison.Ordinal)
            && chosen.IsHidden;
        var isAction = ActionCatalogue.Read(line, out _) is not null && !choosesFault;
        return isName || isAction || !IsFoundByWords(line, chosen);
    }

    private static bool Begins(string line, string name) =>
        line == name || line.StartsWith(name + " ", StringComparison.Ordinal);

    /// <summary>Whether a palette entry was found by keywords. The start of a listed name does not
    /// count: the user then wants only the name completed.</summary>
    private bool IsFoundByWords(string line, PaletteEntry entry)
    {
        if (entry == _ofStatus)
        {
            return true;
        }

        var isStartOfName = entry.Name.StartsWith(line, StringComparison.OrdinalIgnoreCase);
        return (entry.IsHidden || !isStartOfName)
            && Fuzzy.ScoreWords(line, entry.Name, entry.Keywords) > 0;
    }

    private void AddToHistory(string line)
    {
        history.Remove(line);
        history.Add(line);
        if (history.Count > HistoryMax)
        {
            history.RemoveRange(0, history.Count - HistoryMax);
        }
    }

    private int ScoreOf(string firstWords, PaletteEntry entry)
    {
        var line = Text.Trim();
        var byWords = Fuzzy.ScoreWords(line, entry.Name, entry.Keywords);
        if (entry.IsHidden)
        {
            return Begins(line, entry.Name) ? int.MaxValue : byWords;
        }

        // Text typed after "fault add" searches the faults, so rank the "fault add" entry itself
        // below them.
        var searchesFaults = entry.Name == PaletteEntry.AddFault
            && firstWords == entry.Name && line != entry.Name;
        return searchesFaults ? 1 : Math.Max(byWords, Fuzzy.Score(firstWords, entry.Name));
    }
}
