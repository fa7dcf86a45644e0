namespace MesosMock.Console.Commands;

/// <summary>The console without a screen: takes keys, snapshots and responses, and returns intents
/// and dialogs. It never blocks and does no I/O.</summary>
internal sealed class ConsoleApp
{
    private const string AltPrefix = "Alt-";

    private readonly Dictionary<Pane, IReadOnlyList<KeyBinding>> _bindings = [];
    private readonly HashSet<Pane> _visitedSinceBoard = [];
    private StatusMessage? _suspendHint;

    public ConsoleApp(
        Func<ConsoleSources, IReadOnlyList<Pane>> createPanes, TimeProvider time)
    {
        Context = new ConsoleContext(time);
        Deck = new PaneDeck(createPanes(Context.Sources));
        Commands = new ConsoleCommands(Context, Deck, Show);
        Context.Goto = Commands.GoInto;
        Context.GotoStory = GoToStory;
        Context.HiddenMarks = () => Pane.HiddenMarks;
        Context.Everywhere = GlobalKeys.Of(this);
        Context.PaneBindings = () => Bindings;
        foreach (var pane in Deck.Panes)
        {
            pane.FindKey = name => Context.KeyOf(name, BindingsOf(pane));
            pane.MayAct = () => !Context.IsReadOnly;
            pane.IsBesideQuestion = () => AnswerKeys.FindNewest(Context) is not null;
            pane.HasFocus = () => Pane == pane;
            pane.FindOwnKey = () => Context.Hints.FindPaneKey(pane.Number);
        }
    }

    public ConsoleContext Context { get; }

    public PaneDeck Deck { get; }

    public Pane Pane => Deck.Focused;

    public ConsoleCommands Commands { get; }

    public Talk Talk => field ??= new(this);

    /// <summary>The key bindings of the focused pane, and then those shared by all panes.</summary>
    public IReadOnlyList<KeyBinding> Bindings => BindingsOf(Pane);

    public bool IsFiltering => Context.IsFiltering;

    /// <summary>Whether a text field has the focus.</summary>
    public bool IsTyping => Context.Dialog is null
        ? IsFiltering
        : Context.Dialog is Chooser or TypedDialog or Page { IsSearching: true };

    /// <summary>Whether the console handles mouse clicks, not the terminal.</summary>
    public bool IsMouseOn { get; private set; } = true;

    /// <summary>Whether rendering costs are shown.</summary>
    public bool ShowsFrameTimes { get; set; }

    /// <summary>A console for a fresh cluster, with the user's settings and the log.</summary>
    public ConsoleApp CreateSuccessor(Func<ConsoleSources, IReadOnlyList<Pane>> createPanes)
    {
        var successor = new ConsoleApp(createPanes, Context.Time) { IsMouseOn = IsMouseOn };
        successor.Context.Facts = Context.Facts;
        successor.Context.IsReadOnly = Context.IsReadOnly;
        successor.Context.Verdicts = Context.Verdicts;
        successor.Context.Tried = Context.Tried;
        successor.Talk.Continue(Talk);
        foreach (var line in Context.LogLines)
        {
            successor.Context.Log(line);
        }

        // A further attempt replaces the cluster by itself, perhaps between q and Enter.
        if (Context.Dialog is Question { IsAboutQuitting: true } question)
        {
            successor.Commands.ConfirmQuit(question.Detail);
        }
        else if (Context.Dialog is not null || IsFiltering)
        {
            // The next letters were meant for a menu or a text, and would break the fresh cluster.
            successor.Context.IgnoreTyping();
        }

        return successor;
    }

    /// <summary>Handles a key press, given by the key's name; false if a text field should handle
    /// it.</summary>
    public bool Press(string key)
    {
        if (MayBeEscAndKey(key))
        {
            // In a text field, the user has meant a shell's key, and the board must not get it.
            if (IsTyping)
            {
                return false;
            }

            Press("Esc");
            key = key[AltPrefix.Length..];
        }

        if (KeyNames.IsCharacter(key) && Context.IgnoresTyping)
        {
            return true;
        }

        Context.OnKey();
        if (Context.Dialog is { } dialog)
        {
            return PressIn(dialog, key);
        }

        if (IsFiltering)
        {
            return PressInFilter(key);
        }

        var binding = Context.Keys.Find(key, Bindings);
        if (binding is not { Name: GlobalKeys.Suggested })
        {
            Context.Suggestion = null;
        }

        if (Context.Keys.FindLine(key) is { } line)
        {
            Commands.Run(Commands.Prepare(line));
        }
        else
        {
            binding?.Run(Context);
        }

        return true;
    }

    /// <summary>Most terminals send a key with Alt as Esc and that key.</summary>
    public bool MayBeEscAndKey(string key) =>
        key.StartsWith(AltPrefix, StringComparison.Ordinal)
        && key[AltPrefix.Length..] is var plain
        && (KeyNames.IsCharacter(plain) || plain is "Space" or "Enter" or "Tab" or "Backspace")
        && !Context.Keys.Has(key);

    public IReadOnlyList<KeyBinding> BindingsOf(Pane pane)
    {
        if (!_bindings.TryGetValue(pane, out var bindings))
        {
            bindings = [.. pane.Bindings, .. Context.Everywhere, .. MainKeys.CreateRefusals(Deck)];
            _bindings[pane] = bindings;
        }

        // The key of a talk comes first, since a step may show a list.
        return Talk.Script is null ? bindings : [Talk.Key, .. bindings];
    }

    /// <summary>Runs a binding by its name, as a click does.</summary>
    public void Run(string name)
    {
        Context.OnKey();
        Bindings.FirstOrDefault(binding => binding.Name == name && binding.Applies())?.Run(Context);
    }

    /// <summary>The first keyboard key of a binding, for use in hints.</summary>
    public string KeyOf(string name) => Context.KeyOf(name, Bindings);

    /// <summary>Opens a pane. On its first visit after the board, a list selects what was selected
    /// on the board.</summary>
    public void Show(Pane pane)
    {
        var isFirstVisit = pane != Deck.Board && !_visitedSinceBoard.Contains(pane);
        Focus(pane);
        if (isFirstVisit && Deck.Board.FindSelection() is { } selection)
        {
            pane.ApplySelection(selection);
        }
    }

    /// <summary>Opens a pane without applying the board's selection, as a click on a row
    /// does.</summary>
    public void Focus(Pane pane)
    {
        if (pane == Deck.Board)
        {
            _visitedSinceBoard.Clear();
        }

        _visitedSinceBoard.Add(pane);
        Context.IsFiltering = false;
        Context.Status.Clear();
        Deck.Show(pane);
        if (Context.View is { } view)
        {
            pane.Update(view);
        }

        pane.ReleaseRow();
    }

    public void TypeFilter(string text)
    {
        if (IsFiltering)
        {
            Pane.UseFilter(text);
        }
    }

    public TimeSpan Update(ObservedView view)
    {
        Context.View = view;
        Context.Checks.Update();
        Context.Verdicts.Update(view, Context.Checks.Runs);
        Context.Experiments.Update(view);
        Context.Status.Update(view);
        BreakKeys.Follow(Context);
        Context.Rehearsal.Follow(Pane);
        Talk.Update(view);
        return Deck.Update(view);
    }

    public void Complete(Intent.Act act, CallReply reply)
    {
        Context.Experiments.OnReply(act, reply);
        switch (reply.Content)
        {
            case ReplyContent.Action { Result: var result }:
                Context.Sources.CheckRunner?.NoteUserAction(result.Sequence);
                ShowResult(act, result);
                break;
            case ReplyContent.Refusal { Reason: var refusal }:
                Context.Heal.OnRefusal(act);
                Context.Refuse(refusal, act.IsTyped);
                break;
            default:
                Context.Heal.OnRefusal(act);
                Context.Refuse(reply.Body);
                break;
        }

        Talk.OnReply(act, reply);
    }

    public void CompleteWrite(Intent.Write write, string place) =>
        Context.Announce($"✓ {write.What} written into {place}");

    public void AskToReplace(Intent.Write write, string place) =>
        Context.Open(new Question(
            "replace the file",
            $"{place} already exists.",
            () => Context.Send(write with { Replaces = true }))
        { IsFinal = true });

    public void OpenHelp() => Context.Open(Help.For(this));

    public void Back()
    {
        if (Deck.TryLeaveDrillDown())
        {
            Show(Pane);
            return;
        }

        var wasHandledByPane = Pane.Back();
        if (!wasHandledByPane)
        {
            Deck.IsZoomed = false;
        }
    }

    public void Step(int count)
    {
        Deck.Step(count);
        Show(Pane);
    }

    public void ShowLastPane()
    {
        if (Deck.GoBack())
        {
            Show(Pane);
        }
        else
        {
            Context.Notify("no previous pane", Tone.Lost);
        }
    }

    public void ToggleMouse()
    {
        IsMouseOn = !IsMouseOn;
        Context.Send(new Intent.UseMouse(IsMouseOn));
        Context.Notify(IsMouseOn
            ? "mouse clicks go to the console"
            : $"the mouse selects text in the terminal; press {KeyOf("mouse")} to switch back");
    }

    public void ExplainSelecting() => Context.Notify(
        $"to select text, hold Shift, or give the mouse to the terminal with {KeyOf("mouse")}",
        Tone.Text);

    public void AskToSuspend()
    {
        if (!Context.Facts.CanSuspend)
        {
            Context.Notify(
                "not suspended, because no shell could resume the mock; press "
                    + $"{KeyOf(GlobalKeys.Undo)} to undo an action",
                Tone.Lost);
        }
        else if (Context.Facts.IsRemote || WasSuspendJustAsked())
        {
            Context.Send(new Intent.Suspend());
        }
        else
        {
            Context.Notify(
                $"this also stops the mock master; press {KeyOf("suspend")} again to confirm",
                Tone.Lost);
            _suspendHint = Context.Status.Current;
        }
    }

    private void GoToStory(string pane, ActionStory story)
    {
        Commands.GoInto(pane);
        Pane.SelectStory(story, Context);
    }

    /// <summary>A second press confirms for as long as the screen says so.</summary>
    private bool WasSuspendJustAsked() =>
        _suspendHint is not null && ReferenceEquals(_suspendHint, Context.Status.BeforeKey);

    private void ShowResult(Intent.Act act, ActionResult result)
    {
        // A user who types lines may want to type the number of the rule next.
        var rule = act.IsTyped && result.Facts.RuleAdded is { } number ? $" (fault {number})" : "";
        var answer = Context.Heal.OnResult(act, result.Sequence) ?? result.Effect + rule;
        var remark = Context.Remark.Length > 0 ? $"{Context.Remark} · " : "";
        var text = result.Warning is { } warning
            ? $"{ThemeMarks.Changing} {ShortId.Words(warning)}"
            : $"✓ {remark}{ShortId.Words(answer)}";
        Context.Status.Show(new(text, Tone.Text) { Action = result.Sequence });
    }

    private bool PressIn(IDialog dialog, string key)
    {
        if (dialog is Page { IsSearching: true } page)
        {
            return page.PressInSearch(key);
        }

        if (dialog is Page && Context.Keys.Find(key, Context.Everywhere)?.Name == GlobalKeys.Help)
        {
            OpenHelp();
            return true;
        }

        var isCancelKey = key is "Esc" or "Ctrl-C";
        var isConfirmKey = dialog is Question question && question.ConfirmKeys.Contains(key);
        if (isCancelKey && !isConfirmKey)
        {
            Context.Close(dialog);
            return true;
        }

        return dialog.Press(key, Context) || (dialog is Page && TryLeaveForPane(key));
    }

    private bool TryLeaveForPane(string key)
    {
        var name = Context.Keys.Find(key, Context.Everywhere)?.Name;
        var pane = Deck.Panes.FirstOrDefault(one => GlobalKeys.NameOf(one.Number) == name);
        if (pane is null || Context.Keys.FindLine(key) is not null)
        {
            return false;
        }

        Context.Close(Context.Dialogs[0]);
        Show(pane);
        return true;
    }

    private bool PressInFilter(string key)
    {
        switch (key)
        {
            case "Enter":
                Context.IsFiltering = false;
                return true;
            case "Esc" or "Ctrl-C":
                Pane.UseFilter("");
                Context.IsFiltering = false;
                return true;
            case "Tab":
                Pane.UseFilter(Pane.CompleteFilter());
                return true;
            case "Up" or "Down" or "PgUp" or "PgDn":
                Context.Keys.Find(key, Pane.Bindings)?.Run(Context);
                return true;
            default:
                return false;
        }
    }
}
