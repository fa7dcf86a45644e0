namespace MesosMock.Console.Commands;

/// <summary>The console without a screen: takes keys, snapshots and responses, and returns intents
/// and dialogs. It never blocks and does no I/O.</summary>
internal sealed class ConsoleApp
{
    private static readonly TimeSpan SuspendTime = TimeSpan.FromSeconds(2);

    private readonly ConsoleCommands _commands;
    private long? _suspendAsked;

    public ConsoleApp(
        Func<ConsoleSources, IReadOnlyList<Pane>> createPanes, TimeProvider time)
    {
        Context = new ConsoleContext(time);
        Deck = new PaneDeck(createPanes(Context.Sources));
        _commands = new ConsoleCommands(Context, Deck, Show);
        Context.Goto = _commands.GoInto;
        Context.HiddenMarks = () => Pane.HiddenMarks;
    }

    public ConsoleContext Context { get; }

    public PaneDeck Deck { get; }

    public Pane Pane => Deck.Focused;

    public bool IsFiltering { get; private set; }

    /// <summary>Whether the console handles mouse clicks, not the terminal.</summary>
    public bool IsMouseOn { get; private set; } = true;

    /// <summary>Whether rendering costs are shown.</summary>
    public bool ShowsFigures { get; private set; }

    /// <summary>Handles a key by name; false if a text field should handle it.</summary>
    public bool Press(string key)
    {
        Context.DropRefusal();
        if (key.StartsWith("Alt-", StringComparison.Ordinal) && KeyNames.IsLetter(key[4..])
            && !Context.Facts.Keys.ContainsKey(key))
        {
            // The terminal sends Esc and a quick next key as one Alt key.
            _ = Press("Esc");
            key = key[4..];
        }

        if (KeyNames.IsLetter(key) && Context.IgnoresLetters)
        {
            return true;
        }

        if (Context.Dialog is { } dialog)
        {
            return PressIn(dialog, key);
        }

        if (IsFiltering)
        {
            return PressInFilter(key);
        }

        if (Context.Facts.Keys.TryGetValue(key, out var line))
        {
            _commands.Run(_commands.Prepare(line));
        }
        else if (key == "Esc" && Deck.LeavesInside())
        {
            Show(Pane);
        }
        else if (!Pane.Press(key, Context))
        {
            PressAnywhere(key);
        }

        return true;
    }

    public void Show(Pane pane)
    {
        IsFiltering = false;
        Context.DropNote();
        Deck.Show(pane);
        if (Context.View is { } view)
        {
            pane.Update(view);
        }

        pane.Enter();
    }

    public void TypeFilter(string text)
    {
        if (IsFiltering)
        {
            Pane.UseFilter(text);
        }
    }

    public TimeSpan Update(ClusterView view)
    {
        Context.View = view;
        return Deck.Update(view);
    }

    public void Complete(string line, CallReply reply)
    {
        switch (reply.Content)
        {
            case ReplyContent.Action { Result: var result }:
                var undo = result.UndoAction is null ? ""
                    : result.Undo == UndoKind.Exact ? "u undoes" : "u heals";
                var remark = Context.Remark.Length > 0 ? $"{Context.Remark} · " : "";
                var effect = $"✓ {remark}{ShortId.Words(result.Effect)}";
                var done = result.Line.StartsWith("undo ", StringComparison.Ordinal)
                    ? "undo"
                    : ShortId.Shorten(result.Line);
                Context.Show(new(done, effect, undo, false)
                {
                    UndoLine = undo.Length > 0 ? $"undo {result.Sequence} --if-last" : "undo",
                });
                break;
            case ReplyContent.Refusal { Reason: var refusal }:
                Context.Refuse(line, refusal.Message);
                break;
            default:
                Context.Refuse(line, reply.Body);
                break;
        }
    }

    public void CompleteWrite(Intent.Write write, string place) => Context.Show(
        new($"write {write.Path}", $"✓ {write.What} written into {place}", "", false)
        {
            UndoLine = Context.UndoLine,
        });

    public void AskToReplace(Intent.Write write, string place) =>
        Context.Open(new Question(
            "replace the file",
            $"{place} already exists.",
            () => Context.Send(write with { Replaces = true }))
        { IsFinal = true });

    private bool PressIn(IDialog dialog, string key)
    {
        if (dialog is Page { IsSearching: true } page)
        {
            return page.PressInSearch(key);
        }

        if (key == "?" && dialog is Page)
        {
            OpenHelp();
            return true;
        }

        if (key is not ("Esc" or "Ctrl-C")
            || (dialog is Question question && question.Insists.Contains(key)))
        {
            return dialog.Press(key, Context);
        }

        Context.Close(dialog);
        return true;
    }

    private void OpenHelp() => Context.Open(Help.For(Pane, Context, one => _ = Press(one)));

    private bool PressInFilter(string key)
    {
        switch (key)
        {
            case "Enter":
                IsFiltering = false;
                return true;
            case "Esc" or "Ctrl-C":
                Pane.UseFilter("");
                IsFiltering = false;
                return true;
            case "Tab":
                Pane.UseFilter(Pane.CompleteFilter());
                return true;
            case "Up" or "Down" or "PgUp" or "PgDn":
                return Pane.Press(key, Context);
            default:
                return false;
        }
    }

    private void PressAnywhere(string key)
    {
        switch (key)
        {
            case "/" when Pane.Filter is not null:
                IsFiltering = true;
                break;
            case ":" or "Ctrl-K" or "Ctrl-P":
                _commands.OpenPalette();
                break;
            case "?":
                OpenHelp();
                break;
            case "u":
                Context.Act(Context.UndoLine);
                break;
            case "!":
                Context.Act("panic");
                break;
            case "D" when Context.View?.Frameworks.Count > 0:
                // A slip of the finger must not disturb the framework under test.
                Context.Say("there is a framework already; :demo starts the demo beside it");
                break;
            case "D":
                _commands.Run("demo");
                break;
            case "F":
                FaultMenus.Open(Context);
                break;
            case "m":
                Context.Open(ChaosMenus.ForNoun("master", "master", Context));
                break;
            case "T":
                Context.Open(ChaosMenus.ForNoun("time", "time", Context));
                break;
            case "q" or "Ctrl-C":
                _commands.AskToQuit();
                break;
            default:
                PressForScreen(key);
                break;
        }
    }

    private void PressForScreen(string key)
    {
        switch (key)
        {
            case "Tab" or "Shift-Tab":
                Deck.Step(key == "Tab" ? 1 : -1);
                Show(Pane);
                break;
            case "Backspace":
                GoBack();
                break;
            case "Esc":
                Deck.IsZoomed = false;
                break;
            case "z":
                Zoom();
                break;
            case "F12":
                ShowsFigures = !ShowsFigures;
                break;
            case "Ctrl-L":
                Context.Send(new Intent.Repaint());
                break;
            case "Ctrl-Z":
                AskToSuspend();
                break;
            case "%":
                IsMouseOn = !IsMouseOn;
                Context.Send(new Intent.UseMouse(IsMouseOn));
                Context.Say(IsMouseOn
                    ? "mouse clicks go to the console"
                    : "mouse clicks go to the terminal, to select text; % switches back");
                break;
            default:
                if (Deck.Panes.FirstOrDefault(pane => key == $"{pane.Number}") is { } pane)
                {
                    Show(pane);
                }

                break;
        }
    }

    private void Zoom()
    {
        if (Deck.HasRoom)
        {
            Deck.IsZoomed = !Deck.IsZoomed;
        }
        else
        {
            Context.Say("this pane already fills the terminal");
        }
    }

    private void GoBack()
    {
        if (Deck.GoBack())
        {
            Show(Pane);
        }
        else
        {
            Context.Say("no previous pane", Tone.Lost);
        }
    }

    private void AskToSuspend()
    {
        if (Context.Facts.IsRemote)
        {
            Context.Send(new Intent.Suspend());
            return;
        }

        var time = Context.Time;
        if (_suspendAsked is { } asked && time.GetElapsedTime(asked) <= SuspendTime)
        {
            _suspendAsked = null;
            Context.Send(new Intent.Suspend());
            return;
        }

        _suspendAsked = time.GetTimestamp();
        Context.Say("this also stops the mock master; press Ctrl-Z again to confirm", Tone.Lost);
    }
}
