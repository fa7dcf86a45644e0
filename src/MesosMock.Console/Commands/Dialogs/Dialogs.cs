namespace MesosMock.Console.Commands;

/// <summary>A dialog above the panes that receives key presses. The screen decides how the dialog
/// looks.</summary>
internal interface IDialog
{
    string Title { get; }

    /// <summary>Handles a key press that no text field has consumed; false if the dialog ignores
    /// it.</summary>
    bool Press(string key, ConsoleContext context);
}

/// <summary>A choice that may be disabled because the cluster would refuse it.</summary>
internal abstract record Choice
{
    /// <summary>The action line that is validated to see whether this choice is possible now; empty
    /// if it always is.</summary>
    public string Check { get; init; } = "";

    /// <summary>Why the choice is not possible; empty if it is.</summary>
    public string Reason { get; set; } = "";
}

/// <summary>An entry of a menu: its letter, its title, and its action after the menu has
/// closed.</summary>
internal sealed record MenuEntry(char Letter, string Title, Action Run) : Choice
{
    /// <summary>The default values that the menu entry uses, such as durations; may be
    /// empty.</summary>
    public string Note { get; init; } = "";

    /// <summary>A note that changes while the menu is open; null for none.</summary>
    public Func<string>? LiveNote { get; init; }

    public string CurrentNote => LiveNote?.Invoke() ?? Note;

    /// <summary>The action for Enter; null if Enter does the same as the entry's letter.</summary>
    public Action? Enter { get; init; }

    /// <summary>Help in one sentence, shown while the entry is selected; may be empty.</summary>
    public string Help { get; init; } = "";

    /// <summary>The predicted effect of the menu entry's action; empty until the cluster has
    /// answered.</summary>
    public string Effect { get; set; } = "";

    public Tone Tone { get; init; } = Tone.Text;

    /// <summary>Opens a form for the entry, with Shift and its letter; null for none.</summary>
    public Action? Edit { get; init; }
}

internal sealed class Menu(string title, string note, IReadOnlyList<MenuEntry> entries)
    : ListDialog
{
    public const string ChooseNote = "Press a key to choose.";

    // The letters that move in lists. Once one has moved here, none of them runs an entry.
    private string[] _moveLetters = [];

    public override string Title => title;

    public string Note => entries.Concat(Unlisted).Any(HasLostLetter)
        ? $"{string.Join(" and ", _moveLetters)} move now. Press Enter to choose."
        : note;

    public IReadOnlyList<MenuEntry> Entries => entries;

    public override int Count => entries.Count;

    /// <summary>Entries that are not shown, but whose letters still work.</summary>
    public IReadOnlyList<MenuEntry> Unlisted { get; init; } = [];

    /// <summary>The entry that is selected at first.</summary>
    public int First
    {
        init => Select(value);
    }

    public override void Write(int place, TextLine line)
    {
        var entry = entries[place];
        var isPossible = entry.Reason.Length == 0;
        var letter = HasLostLetter(entry) ? ' ' : entry.Letter;
        line.Add(isPossible ? entry.Tone : Tone.Dim, $"{letter}  {entry.Title}");
        var end = line.Room - 1;
        var text = isPossible ? entry.CurrentNote : entry.Reason;
        const int GapAndEllipsis = 3;
        var room = Math.Max(0, end - line.Columns - GapAndEllipsis);
        text = TextColumns.Clip(text, room);
        line.PadTo(end - TextColumns.Of(text)).Add(text);
    }

    /// <summary>Runs an entry, even one that is not possible: the cluster refuses it with a
    /// reason.</summary>
    public override bool Press(string key, ConsoleContext context)
    {
        var run = _moveLetters.Contains(key) ? null : FindHandler(key);
        if (run is null)
        {
            return MoveByOwnKey(key) || MoveAsInLists(key, context);
        }

        context.Close(this);
        run();

        // A user who moves by letters goes on doing so in the menu that an entry has opened.
        if (context.Dialog is Menu next)
        {
            next._moveLetters = _moveLetters;
        }

        return true;
    }

    private bool HasLostLetter(MenuEntry entry) => _moveLetters.Contains($"{entry.Letter}");

    private bool MoveByOwnKey(string key) => key switch
    {
        "Tab" => Move("Down"),
        "Shift-Tab" => Move("Up"),
        _ => !KeyNames.IsCharacter(key) && Move(key),
    };

    /// <summary>Moves by j and k, or by the keys that <c>[keys]</c> has for them.</summary>
    private bool MoveAsInLists(string key, ConsoleContext context)
    {
        var down = KeysOf("down");
        var up = KeysOf("up");
        if (!down.Contains(key) && !up.Contains(key))
        {
            return false;
        }

        if (KeyNames.IsCharacter(key))
        {
            _moveLetters = [.. down.Concat(up).Where(KeyNames.IsCharacter)];
        }

        return Move(down.Contains(key) ? "Down" : "Up");

        IReadOnlyList<string> KeysOf(string name)
        {
            var bindings = context.PaneBindings();
            return context.Keys.KeysOf(bindings.First(binding => binding.Name == name), bindings);
        }
    }

    private Action? FindHandler(string key)
    {
        var all = entries.Concat(Unlisted);
        var byLetter = all.FirstOrDefault(entry => key == $"{entry.Letter}");
        if (byLetter is not null)
        {
            return byLetter.Run;
        }

        var byShift = all.FirstOrDefault(entry => key == $"{char.ToUpperInvariant(entry.Letter)}");
        if (byShift is not null)
        {
            return byShift.Edit ?? byShift.Run;
        }

        if (key is "Enter" or "Space")
        {
            return entries[Selected].Enter ?? entries[Selected].Run;
        }

        return key == "Right" ? entries[Selected].Edit : null;
    }
}

/// <summary>A confirmation prompt: Enter or y accepts, but for an irreversible action only y
/// does.</summary>
internal sealed class Question(string title, string detail, Action accept) : IDialog
{
    public string Title => title;

    public string Detail => detail;

    /// <summary>The predicted effect; empty until the cluster has answered.</summary>
    public string Effect { get; set; } = "";

    /// <summary>Whether only y confirms the prompt, because Enter is easily pressed by
    /// mistake.</summary>
    public bool IsFinal { get; init; }

    /// <summary>Whether the question is about the whole run, and not about one cluster.</summary>
    public bool IsAboutQuitting { get; init; }

    /// <summary>The keyboard keys that opened the confirmation prompt; pressing one again
    /// confirms.</summary>
    public string[] ConfirmKeys { get; init; } = [];

    /// <summary>Whether the user has pressed Enter, although only y confirms.</summary>
    public bool HasRefusedEnter { get; private set; }

    public bool Press(string key, ConsoleContext context)
    {
        var isAcceptedEnter = key == "Enter" && !IsFinal;
        if (key is "y" or "Y" || isAcceptedEnter || ConfirmKeys.Contains(key))
        {
            context.Close(this);
            accept();
            return true;
        }

        HasRefusedEnter |= key == "Enter";
        if (key is "n" or "q")
        {
            context.Close(this);
        }

        return true;
    }
}

/// <summary>A dialog with text to send. It reopens if the cluster refuses the text.</summary>
internal abstract class TypedDialog(string title, string sendKey) : IDialog
{
    public string Title => title;

    public string Reason { get; set; } = "";

    public bool Press(string key, ConsoleContext context)
    {
        if (key != sendKey)
        {
            return false;
        }

        context.Submit(this);
        Send();
        return true;
    }

    protected abstract void Send();
}

/// <summary>A field of a form. Typing replaces the preset.</summary>
internal sealed record FormField(string Name, string Help, string Preset)
{
    /// <summary>Whether leading and trailing spaces are part of the text, as in a
    /// message.</summary>
    public bool KeepsBlanks { get; init; }
}

/// <summary>A form with several fields; Enter sends their texts.</summary>
internal sealed class Form(
    string title, IReadOnlyList<FormField> fields, Action<IReadOnlyList<string>> send)
    : TypedDialog(title, "Enter")
{
    public IReadOnlyList<FormField> Fields => fields;

    /// <summary>Current texts of the fields, kept after sending.</summary>
    public string[] Texts { get; } = [.. fields.Select(field => field.Preset)];

    /// <summary>The focused field, kept when the form reopens.</summary>
    public int First { get; set; }

    protected override void Send() =>
        send([.. fields.Zip(Texts, (field, text) => field.KeepsBlanks ? text : text.Trim())]);
}

/// <summary>A dialog for editing multi-line text; Ctrl-S submits it.</summary>
internal sealed class Draft(string title, string text, Action<string> send)
    : TypedDialog(title, "Ctrl-S")
{
    /// <summary>Current text, kept after sending.</summary>
    public string Text { get; set; } = text;

    /// <summary>Position of the cursor, from 0, kept when the dialog reopens.</summary>
    public (int Line, int Column) Place { get; set; }

    protected override void Send() => send(Text.Trim());
}
