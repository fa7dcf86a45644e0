namespace MesosMock.Console.Commands;

/// <summary>Services of the console for its panes and dialogs.</summary>
internal sealed class ConsoleContext(TimeProvider time)
{
    private const int LogLinesMax = 1_000;

    private readonly List<Intent> _intents = [];
    private readonly List<IDialog> _dialogs = [];
    private readonly List<LogLine> _log = [];
    private ViewLabels? _labels;
    private LastAction? _lastDoneAction;
    private LastAction? _refusedAction;
    private bool _isUndoRefused;
    private long _undoCheckedAt;

    // The last submitted dialog, until the next key press. It reopens if the cluster refuses its
    // action line.
    private TypedDialog? _submitted;
    private long? _ignoresSince;

    // The story whose suggested action the user ran last; a stale snapshot may still suggest it.
    private long _lastFollowedStory;

    public static readonly TimeSpan ToastTime = TimeSpan.FromSeconds(8);

    /// <summary>How long typing is ignored after the console has refused a key press.</summary>
    public static readonly TimeSpan IgnoreTime = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan UndoCheckInterval = TimeSpan.FromSeconds(1);

    /// <summary>Real time, not the simulated time of the cluster.</summary>
    public TimeProvider Time => time;

    public ConsoleFacts Facts { get; set; } = new();

    public KeyMap Keys => new(Facts.Keys, Facts.HasClassicKeys);

    public KeyHints Hints => field ??= new(this);

    /// <summary>Whether key presses go into the search text of the focused pane.</summary>
    public bool IsFiltering { get; set; }

    /// <summary>An action that the console itself suggests, until the next key press; null for
    /// none.</summary>
    public Suggestion? Suggestion { get; set; }

    /// <summary>The story whose suggested action was shown last; 0 for none.</summary>
    public long SuggestingStory { get; set; }

    /// <summary>The held event or call whose dialog was opened last, and therefore does not reopen
    /// automatically.</summary>
    public int? LastShownMessage { get; set; }

    public CheckSession Checks => field ??= new(this);

    public HealKey Heal => field ??= new(this);

    /// <summary>It outlives the cluster, since a replay replaces that.</summary>
    public VerdictList Verdicts { get; set; } = new();

    public ConsoleSources Sources { get; } = new() { Time = time };

    public IReadOnlyList<KeyBinding> Everywhere { get; set; } = [];

    /// <summary>All key bindings that work in the focused pane.</summary>
    public Func<IReadOnlyList<KeyBinding>> PaneBindings { get; set; } = () => [];

    public bool IsReadOnly { get; set; }

    /// <summary>Number of marked rows in the focused list that the filter hides.</summary>
    public Func<int> HiddenMarks { get; set; } = () => 0;

    /// <summary>Runs a command of the console, such as <c>tasks /web</c>.</summary>
    public Action<string> Goto { get; set; } = _ => { };

    /// <summary>Opens the pane with the given name at the start of a story.</summary>
    public Action<string, ActionStory> GotoStory { get; set; } = (_, _) => { };

    /// <summary>The newest snapshot; null before the first one.</summary>
    public ClusterView? View { get; set; }

    /// <summary>The last action, or briefly a refused action; null if there is none.</summary>
    public LastAction? LastAction =>
        _refusedAction ?? (_isUndoRefused ? _lastDoneAction?.WithoutUndo() : _lastDoneAction);

    public bool HasUndo => _lastDoneAction is { Undo.Length: > 0 } && !_isUndoRefused;

    /// <summary>The number of the action that the undo key takes back; null if it would not work.
    /// </summary>
    public long? UndoableAction => HasUndo ? _lastDoneAction?.Undoes : null;

    /// <summary>Time never goes back, so of a step only its pause can be undone.</summary>
    public string UndoLine =>
        _lastDoneAction is { IsOfTime: true } && !HasUndo && View is { Clock.IsPaused: true }
            ? BreakActions.ResumeTime
            : _lastDoneAction?.UndoLine ?? "undo";

    public ChaosRequest? LastRequest { get; set; }

    /// <summary>Text to show in front of the next action's result; may be empty.</summary>
    public string Remark { get; set; } = "";

    /// <summary>The console's current notification; null once it has expired.</summary>
    public Toast? Note { get; private set; }

    public IReadOnlyList<LogLine> LogLines => _log;

    public int LogLinesDropped { get; private set; }

    /// <summary>The dialog that has the focus; null if the pane has it.</summary>
    public IDialog? Dialog => _dialogs.Count > 0 ? _dialogs[^1] : null;

    /// <summary>All open dialogs, from bottom to top.</summary>
    public IReadOnlyList<IDialog> Dialogs => _dialogs;

    public void Send(Intent intent) => _intents.Add(intent);

    public IReadOnlyList<Intent> TakeIntents()
    {
        Intent[] taken = [.. _intents];
        _intents.Clear();
        return taken;
    }

    public void Open(IDialog dialog) => _dialogs.Add(dialog);

    /// <summary>Closes the given dialog, or the top one, and every dialog above it.</summary>
    public void Close(IDialog? dialog = null)
    {
        var place = dialog is null ? _dialogs.Count - 1 : _dialogs.IndexOf(dialog);
        if (place >= 0)
        {
            _dialogs.RemoveRange(place, _dialogs.Count - place);
        }
    }

    public void Submit(TypedDialog typed)
    {
        Close(typed);
        _submitted = typed;
        typed.Reason = "";
    }

    public void Notify(string text, Tone tone = Tone.Running)
    {
        _refusedAction = null;
        Note = new Toast(text, tone, time.GetTimestamp());
    }

    /// <summary>Shows the result of an action line. After a refusal, its form reopens, and the next
    /// key press removes the error.</summary>
    public void Show(LastAction echo)
    {
        if (echo.IsRefused)
        {
            _refusedAction = echo;
        }
        else
        {
            _refusedAction = null;
            _lastDoneAction = echo;
            _isUndoRefused = false;
            _undoCheckedAt = time.GetTimestamp();
        }

        var tone = echo.IsRefused ? Tone.Failed : Tone.Running;
        Note = new Toast(echo.Effect, tone, time.GetTimestamp())
        {
            IsEcho = true,
        };
        if (echo.IsRefused && _submitted is { } typed)
        {
            _submitted = null;
            typed.Reason = echo.Effect;
            Open(typed);
        }
    }

    /// <summary>Asks the cluster now and then whether the last action can still be undone, since
    /// a failure may end by itself. A later failure of the same agents does not bring the offer
    /// back.</summary>
    public void CheckUndo()
    {
        if (_lastDoneAction is not { Undo.Length: > 0 } last || _isUndoRefused
            || time.GetElapsedTime(_undoCheckedAt) < UndoCheckInterval)
        {
            return;
        }

        _undoCheckedAt = time.GetTimestamp();
        Send(new Intent.Check([last.UndoLine], TakeReason));

        void TakeReason(IReadOnlyList<string?> reasons)
        {
            if (ReferenceEquals(last, _lastDoneAction))
            {
                _isUndoRefused |= reasons is [not null];
            }
        }
    }

    public void Refuse(string reason)
    {
        Heal.OnRefusal();
        var effect = $"{ThemeMarks.Failed} {ShortId.Words(reason)}";
        Show(new LastAction(effect, Undo: "", IsRefused: true));
    }

    /// <inheritdoc cref="ViewLabels.Of"/>
    public TaskLabel[] LabelsOf(IReadOnlyList<string> tasks) =>
        FindLabels()?.Of(tasks) ?? [.. tasks.Select(id => new TaskLabel(id))];

    public void DropRefusal()
    {
        if (_refusedAction is not null)
        {
            Note = null;
        }

        _refusedAction = null;
        _submitted = null;
        Remark = "";
    }

    /// <summary>The first keyboard key of a binding; for an unbound one, a text with the binding's
    /// name.</summary>
    public string KeyOf(string name, IReadOnlyList<KeyBinding> bindings) =>
        FindKey(name, bindings) ?? $"({name}, which has no key)";

    /// <returns>Null if the binding has no key.</returns>
    public string? FindKey(string name, IReadOnlyList<KeyBinding> bindings) =>
        bindings.Where(bound => bound.Name == name)
            .SelectMany(bound => Keys.KeysOf(bound, bindings))
            .FirstOrDefault();

    /// <summary>Reports that the action of a pressed key had no target, and suggests another
    /// action.</summary>
    public void Suggest(Suggestion suggestion)
    {
        Suggestion = suggestion;
        var key = KeyOf(GlobalKeys.Suggested, Everywhere);
        Notify($"{suggestion.Reason}; press {key} to {suggestion.Text}", Tone.Changing);
    }

    /// <summary>Runs the suggested action, or else turns the time limits off or on. If the user has
    /// seen the suggestion, only an irreversible one needs confirmation.</summary>
    public void RunSuggestion()
    {
        if (Suggestion is { } ownSuggestion)
        {
            Suggestion = null;
            RunSuggestedLine(ownSuggestion.Line, wasShown: false);
        }
        else if (View?.Stories is [.., { Suggestion: { } suggestion } newest]
            && newest.Sequence != _lastFollowedStory
            && !ExpectationKeys.OffersLimitsOff(this))
        {
            _lastFollowedStory = newest.Sequence;
            RunSuggestedLine(suggestion.Line, wasShown: newest.Sequence == SuggestingStory);
        }
        else
        {
            ExpectationKeys.SwitchLimits(this);
        }
    }

    private void RunSuggestedLine(string line, bool wasShown)
    {
        if (wasShown && !IsFinal(line))
        {
            SendAction(line);
        }
        else
        {
            Act(line);
        }
    }

    public void DropNote() => Note = null;

    public void BeginRun(ulong seed)
    {
        _lastDoneAction = null;
        _lastFollowedStory = 0;
        LastRequest = null;
        LastShownMessage = null;
        Facts = Facts with { Seed = seed };
        Checks.BeginRun();
        Notify("a fresh cluster has started; earlier actions are gone", Tone.Lost);
    }

    /// <summary>Briefly ignores typed characters after a key press was refused.</summary>
    public void IgnoreTyping() => _ignoresSince = time.GetTimestamp();

    public bool IgnoresTyping =>
        _ignoresSince is { } since && time.GetElapsedTime(since) < IgnoreTime;

    public void ExpireNote()
    {
        if (Note is { } note && time.GetElapsedTime(note.Since) >= ToastTime)
        {
            _refusedAction = null;
            Note = null;
        }
    }

    /// <summary>Marks choices that are not possible now, with the reason.</summary>
    public void Check(IEnumerable<Choice> choices)
    {
        Choice[] asked = [.. choices.Where(choice => choice.Check.Length > 0)];
        if (IsReadOnly)
        {
            Array.ForEach(asked, choice => choice.Reason = "the console is read-only");
        }
        else if (asked.Length > 0)
        {
            string[] lines = [.. asked.Select(choice => choice.Check)];
            var check = new Intent.Check(lines, reasons => SetReasons(asked, reasons));
            MenuEntry[] entries = [.. asked.OfType<MenuEntry>()];
            if (entries.Length > 0)
            {
                check = check with { TakeEffects = effects => SetEffects(entries, effects) };
            }

            Send(check);
        }
    }

    public void Log(LogLine line)
    {
        if (_log.Count == LogLinesMax)
        {
            _log.RemoveRange(0, LogLinesMax / 10);
            LogLinesDropped += LogLinesMax / 10;
        }

        _log.Add(line);
    }

    /// <summary>Runs an action line. Asks for confirmation if the action is irreversible, or may
    /// end more than one task.</summary>
    public void Act(string line)
    {
        var action = ActionCatalogue.Read(line, out var hitsMany);
        var harmsMany = action?.Danger == Danger.Lasting && hitsMany;
        var needsQuestion = action?.Danger == Danger.Final || harmsMany;
        if (action is not null && needsQuestion)
        {
            Ask(line, accept => CreateFinalQuestion(
                action, action.Title, ShortNames.Of(line), accept));
        }
        else
        {
            SendAction(line);
        }
    }

    /// <summary>Runs an action on its targets. Asks for confirmation if the action is irreversible
    /// or has several targets.</summary>
    public void Act(ChaosRequest request)
    {
        var title = request.Title;
        var subject = request.SubjectIn(this);
        var hidden = HiddenMarks();
        if (hidden > 0)
        {
            subject += $"\n{hidden:N0} of them hidden by the filter";
        }

        if (request.IsFinal)
        {
            Ask(
                request.Line,
                accept => CreateFinalQuestion(request.Action, title, subject, accept),
                request);
        }
        else if (request.Targets.Count > 1)
        {
            Ask(request.Line, accept => new Question(title, subject, accept), request);
        }
        else
        {
            SendAction(request.Line, request);
        }
    }

    /// <summary>Repeats the last action on other targets. Asks first unless it is harmless, because
    /// the key is easily pressed by mistake.</summary>
    public void Repeat(ChaosRequest request)
    {
        if (request.IsFinal || request.Targets.Count > 1 || request.Action.Danger == Danger.None)
        {
            Act(request);
            return;
        }

        Ask(
            request.Line,
            accept => new Question($"again: {request.Title}", request.SubjectIn(this), accept),
            request);
    }

    /// <summary>Whether the console is read-only; if so, notifies the user.</summary>
    public bool RefusesChanges()
    {
        if (IsReadOnly)
        {
            var command = Hints.OfCommand("readonly off");
            var way = Facts.IsReadOnly ? "" : $"; type {command} to enable actions";
            Notify($"the console is read-only{way}", Tone.Lost);
        }

        return IsReadOnly;
    }

    /// <summary>Asks for confirmation before an action line runs, unless the cluster would refuse
    /// it.</summary>
    public void Ask(
        string line, Func<Action, Question> createQuestion, ChaosRequest? request = null)
    {
        if (RefusesChanges())
        {
            return;
        }

        var question = createQuestion(Accept);
        Open(question);
        Send(new Intent.Check([line], WithdrawIfRefused, ShowEffect));

        void Accept() => SendAction(line, request);

        void WithdrawIfRefused(IReadOnlyList<string?> reasons)
        {
            if (reasons is [{ } reason, ..] && _dialogs.Contains(question))
            {
                _dialogs.Remove(question);
                Refuse(reason);
            }
        }

        void ShowEffect(IReadOnlyList<string?> effects) =>
            question.Effect = ShortId.Words(effects[0] ?? "");
    }

    private Question CreateFinalQuestion(
        ActionInfo action, string title, string subject, Action accept)
    {
        var key = KeyOf(GlobalKeys.Undo, Everywhere);
        var warning = action switch
        {
            { Undo: UndoKind.None } => "This cannot be undone.",
            { UndoWarning: { } describe } => describe(key),
            _ => $"You can undo this with {key}, but tasks that have ended do not return.",
        };
        return new Question(title, $"{subject}\n{warning}", accept) { IsFinal = true };
    }

    private void SendAction(string line, ChaosRequest? request = null)
    {
        if (RefusesChanges())
        {
            return;
        }

        LastRequest = request ?? LastRequest;
        (request?.Targets as MarkedTargets)?.Unmark();
        Send(new Intent.Act(line));
    }

    private ViewLabels? FindLabels()
    {
        if (View is { } view && _labels?.View != view)
        {
            _labels = new(view);
        }

        return _labels;
    }

    private static bool IsFinal(string line) =>
        ActionCatalogue.Read(line, out _) is { Danger: Danger.Final };

    private static void SetReasons(Choice[] choices, IReadOnlyList<string?> reasons)
    {
        foreach (var (choice, reason) in choices.Zip(reasons))
        {
            choice.Reason = ShortNames.Of(reason ?? "");
        }
    }

    private static void SetEffects(MenuEntry[] entries, IReadOnlyList<string?> effects)
    {
        foreach (var (entry, effect) in entries.Zip(effects))
        {
            entry.Effect = ShortId.Words(effect ?? "");
        }
    }
}
