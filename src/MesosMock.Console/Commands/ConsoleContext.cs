namespace MesosMock.Console.Commands;

/// <summary>Services of the console for its panes and dialogs.</summary>
internal sealed class ConsoleContext(TimeProvider time)
{
    private const int LogLinesMax = 1_000;

    private readonly List<Intent> _intents = [];
    private readonly List<IDialog> _dialogs = [];
    private readonly List<LogLine> _log = [];
    private ViewLabels? _labels;

    // The last submitted dialog, until the next key press. It reopens if the cluster refuses its
    // action line.
    private TypedDialog? _submitted;
    private long? _ignoresSince;

    // The story whose suggested action the user ran last; a stale snapshot may still suggest it.
    private long _lastFollowedStory;

    /// <summary>How long typing is ignored after the console has refused a key press.</summary>
    public static readonly TimeSpan IgnoreTime = TimeSpan.FromSeconds(1);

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

    public ExperimentSession Experiments => field ??= new(this);

    /// <summary>It outlives the cluster, since it is about the framework.</summary>
    public TriedExperiments Tried { get; set; } = new();

    public HealKey Heal => field ??= new(this);

    /// <summary>It outlives the cluster, since a replay replaces that.</summary>
    public VerdictList Verdicts { get; set; } = new();

    /// <summary>A talk has its own next step, so no hint may name another.</summary>
    public bool HasTalk => Facts.Script is not null;

    public RehearsalLog Rehearsal => field ??= new(this);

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
    public ObservedView? View { get; set; }

    /// <summary>The files that the mock or this console could not write.</summary>
    public IReadOnlyList<WriteFailure> WriteFailures =>
        [.. View?.WriteFailures ?? [], .. Facts.ListOwnWriteFailures()];

    public ChaosRequest? LastRequest { get; set; }

    /// <summary>Text to show in front of the next action's result; may be empty.</summary>
    public string Remark { get; set; } = "";

    public StatusMessages Status { get; } = new(time);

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

    /// <summary>Answers a key, until the next one.</summary>
    public void Notify(string text, Tone tone = Tone.Running) =>
        Status.Show(new(text, tone) { EndsAtKey = true });

    /// <summary>Shows a message for some seconds, whatever the user presses meanwhile.</summary>
    public void Announce(string text, Tone tone = Tone.Text) => Status.Show(new(text, tone));

    /// <summary>Shows a refusal until the next key, and reopens the form that has caused it.
    /// </summary>
    public void Refuse(string reason)
    {
        Remark = "";
        var text = $"{ThemeMarks.Failed} {ShortId.Words(reason)}";
        Notify(text, Tone.Failed);
        if (_submitted is { } typed)
        {
            _submitted = null;
            typed.Reason = text;
            Open(typed);
        }
    }

    /// <summary>Shows the cluster's refusal, with the key that helps.</summary>
    public void Refuse(ActionRefusal refusal, bool isTyped = false)
    {
        var remedy = refusal.Sentence.Remedy;
        var binding = remedy switch
        {
            Remedy.EndFailure => GlobalKeys.ActiveChanges,
            Remedy.ListActive when View is { ActiveChanges.Count: > 0 } => GlobalKeys.ActiveChanges,
            Remedy.AllowEndedTasks when !isTyped => "chaos",
            Remedy.ResumeTime => "pause",
            _ => null,
        };
        var key = binding is null ? null : FindKey(binding, PaneBindings());
        var help = key is null ? "" : $"; {ActionText.OfRemedy(remedy, key)}";
        Refuse(refusal.MessageFor(isTyped) + help);
    }

    /// <inheritdoc cref="ViewLabels.Of"/>
    public TaskLabel[] LabelsOf(IReadOnlyList<string> tasks) =>
        FindLabels()?.Of(tasks) ?? [.. tasks.Select(id => new TaskLabel(id))];

    /// <summary>A task's label, and its framework if the cluster has several.</summary>
    public string NameOfTask(TargetKey task)
    {
        var label = LabelsOf([task.Id])[0].Text;
        var owner = FindLabels()?.FindOwner(task.Id, task.Framework);
        return owner is null ? label : Owners.After(label, ShortNames.Of(owner));
    }

    /// <summary>Ends what was only about the key before.</summary>
    public void OnKey()
    {
        Status.OnKey();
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
            SendAction(new Intent.Act(line));
        }
        else
        {
            Act(line);
        }
    }

    public void BeginRun(ulong seed)
    {
        _lastFollowedStory = 0;
        LastRequest = null;
        LastShownMessage = null;
        Facts = Facts with { Seed = seed };
        Checks.BeginRun();
        Announce("a fresh cluster has started; earlier actions are gone", Tone.Lost);
    }

    /// <summary>Briefly ignores typed characters after a key press was refused.</summary>
    public void IgnoreTyping() => _ignoresSince = time.GetTimestamp();

    public bool IgnoresTyping =>
        _ignoresSince is { } since && time.GetElapsedTime(since) < IgnoreTime;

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
            var check = new Intent.Check(lines, refusals => SetReasons(asked, refusals));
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
    public void Act(string line, bool isTyped = false)
    {
        var action = ActionCatalogue.Read(line, out var hitsMany);
        var harmsMany = action?.Danger == Danger.Lasting && hitsMany;
        var needsQuestion = action?.Danger == Danger.Final || harmsMany;
        var act = new Intent.Act(line) { IsTyped = isTyped };
        if (action is not null && needsQuestion && ChaosRequest.FindTitle(line) is { } title)
        {
            var detail = isTyped ? ShortNames.Of(line) : "";
            Ask(act, accept => CreateFinalQuestion(action, title, detail, accept));
        }
        else
        {
            SendAction(act);
        }
    }

    /// <summary>Runs an action on its targets. Asks for confirmation if the action is irreversible
    /// or has several targets.</summary>
    public void Act(ChaosRequest request)
    {
        var act = new Intent.Act(request.Line);
        var needsQuestion = request.IsFinal || request.Targets.Count > 1;

        // An invalid line has no title, and its refusal reopens the form.
        if (!needsQuestion || request.FindTitle(this) is not { } title)
        {
            SendAction(act, request);
            return;
        }

        var detail = request.ListTargets(this);
        if (HiddenMarks() is > 0 and var hidden)
        {
            detail = $"{detail}\n{hidden:N0} of them hidden by the filter".TrimStart();
        }

        Ask(act, CreateQuestion, request);

        Question CreateQuestion(Action accept) => request.IsFinal
            ? CreateFinalQuestion(request.Action, title, detail, accept)
            : new Question(title, detail, accept);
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
            new Intent.Act(request.Line),
            accept => new Question($"again: {request.FindTitle(this)}", detail: "", accept),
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
        Intent.Act act, Func<Action, Question> createQuestion, ChaosRequest? request = null)
    {
        if (RefusesChanges())
        {
            return;
        }

        var question = createQuestion(Accept);
        Open(question);
        Send(new Intent.Check([act.Line], WithdrawIfRefused, ShowEffect));

        void Accept() => SendAction(act, request);

        void WithdrawIfRefused(IReadOnlyList<ActionRefusal?> refusals)
        {
            if (refusals is [{ } refusal, ..] && _dialogs.Contains(question))
            {
                _dialogs.Remove(question);
                Refuse(refusal, act.IsTyped);
            }
        }

        void ShowEffect(IReadOnlyList<string?> effects) =>
            question.Effect = ShortId.Words(effects[0] ?? "");
    }

    private Question CreateFinalQuestion(
        ActionInfo action, string title, string detail, Action accept)
    {
        var warning = ActionText.WarnOf(action, KeyOf(GlobalKeys.Undo, Everywhere));
        return new Question(title, $"{detail}\n{warning}".TrimStart(), accept) { IsFinal = true };
    }

    private void SendAction(Intent.Act act, ChaosRequest? request = null)
    {
        if (RefusesChanges())
        {
            return;
        }

        LastRequest = request ?? LastRequest;
        (request?.Targets as MarkedTargets)?.Unmark();
        Send(act);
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

    private static void SetReasons(Choice[] choices, IReadOnlyList<ActionRefusal?> refusals)
    {
        foreach (var (choice, refusal) in choices.Zip(refusals))
        {
            choice.Reason = ShortNames.Of(refusal?.MessageFor(isTyped: false) ?? "");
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
