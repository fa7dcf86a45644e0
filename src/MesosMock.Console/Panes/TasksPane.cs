using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>The pane that lists active, unreachable and recently ended tasks.</summary>
internal sealed class TasksPane : TablePane<TaskView>
{
    private static readonly string[] EndedStates =
        ["FINISHED", "FAILED", "KILLED", "ERROR", "LOST", "DROPPED", "GONE"];

    private readonly TaskRows _rows;
    private readonly TaskFollower _follower = new();
    private readonly ArmedFaults<TaskView> _faults =
        new(TargetKind.Task, (fault, task, view) => fault.IsFor(task, view));

    private TaskFindings _findings = new(LintView.Off);
    private bool _withEnded;
    private int _unlistedCount;
    private (ObservedView? View, string Filter, Placeholder Text) _unmatched = (null, "", new(""));

    public TasksPane(ConsoleSources sources)
        : base('4', "Tasks", TargetKind.Task)
    {
        _rows = new(sources.Time);
        Columns =
        [
            new("NAME", 12, (task, line) => line.Add(task.Info.Name))
            {
                Compare = (left, right) => NameOrder.Compare(left.Info.Name, right.Info.Name),
                HasShortNames = true,
                IsWide = true,
                GrowthMax = 24,
                Priority = 2,
            },
            new("ID", 18, (task, line) => line.Add(task.Id.Value))
            {
                IsId = true,
                HasShortNames = true,
                WidthMin = 14,
            },
            new("STATE", 18, WriteStateAndMarks)
            {
                WriteShown = WriteShownState,
                SearchesShown = true,
                Compare = (left, right) => (int)left.State - (int)right.State, // CompareTo boxes
            },
            new("FRAMEWORK", 16, (task, line) => line.Add(NameOf(task.FrameworkId)))
            {
                Priority = 2,
            },
            new("AGENT", 6, (task, line) => line.Add(ShortId.Of(task.AgentId.Value)))
            {
                Priority = 1,
            },
            NumberColumn("CPU", 6, row => row.Resources.Cpus, "0.0#", priority: 3),
            NumberColumn("MEM", 8, row => row.Resources.Mem, priority: 4),
            new("SINCE", 8, (task, line) => line.AddTime(SinceOf(task)))
            {
                IsRight = true,
                Priority = 1,
                FileTitle = "in_state_ms",
                IsDuration = true,
                Number = task => SinceOf(task).TotalMilliseconds,

                // Compare times, not durations: a new snapshot may arrive during the sorting.
                Compare = (left, right) => ReachedAt(right).CompareTo(ReachedAt(left)),
            },
            new("ATTRIBUTES", 16, (task, line) => line.Add(AgentFacts.TextOf(AttributesOf(task))))
            {
                IsHiddenAtFirst = true,
                IsOfOtherObject = true,
                Priority = 2,
                Attributes = AttributesOf,
            },
        ];
    }

    protected override IReadOnlyList<TableColumn<TaskView>> Columns { get; }

    protected override Comparison<TaskView> UsualOrder => CompareByName;

    protected override Placeholder EmptyText
    {
        get
        {
            var awaited = View?.AwaitedAgents.Count ?? 0;
            if (awaited == 0)
            {
                return new("no tasks", EndedHint);
            }

            return new(
                "no tasks until agents reregister with the new master",
                $"it waits for {Counts.Of(awaited, "agent")}");
        }
    }

    protected override string MissingRows =>
        _unlistedCount > 0 ? $"{_unlistedCount:N0} more {TaskStateText.UnknownToMaster}" : "";

    protected override Placeholder NoMatchText
    {
        get
        {
            if (_unmatched.View != View || _unmatched.Filter != Model.Query.Filter)
            {
                _unmatched = (View, Model.Query.Filter, DescribeEndedMatches());
            }

            return _unmatched.Text;
        }
    }

    private string EndedHint => $"press {FindKey("all")} to see ended tasks";

    public override TaskView? SelectedTask => Model.TrySelected(out var row) ? row : null;

    public override void Update(ObservedView view)
    {
        var selected = SelectedTask;
        base.Update(view);
        var isPaused = View != view;
        if (!isPaused && _follower.Follow(selected, view) is { } replacement)
        {
            Model.SelectKey(KeyOf(replacement));
        }
    }

    public override Selection? FindSelection() =>
        View is { } view ? Selection.Of(LiveTargets(), view) : null;

    public override void ApplySelection(Selection selection)
    {
        if (selection.Tasks is [var task, ..])
        {
            Model.SelectKey(KeyOf(task));
        }
    }

    protected override IReadOnlyList<TaskView> RowsOf(ObservedView view)
    {
        _faults.Update(view);
        _unlistedCount =
            view.AllAgents.Sum(agent => agent.UnknownTaskCount - agent.UnknownTasks.Count);
        if (!ReferenceEquals(_findings.Lint, view.Lint))
        {
            _findings = new TaskFindings(view.Lint);
        }

        return _rows.Of(view, _withEnded || AsksForEnded(Model.Query.Filter));
    }

    public override void UseFilter(string filter)
    {
        base.UseFilter(filter);
        if (View is { } view)
        {
            Show(RowsOf(view));
            ReleaseRow();
        }
    }

    protected override void Explain(TaskView row, ObservedView view, ConsoleContext context) =>
        TaskDescription.Open(row, view, context);

    protected override TaskView FindNewest(TaskView row) =>
        View is { } view ? TaskRows.FindNewest(row, view) : row;

    protected override string? FindEnd(TaskView row) => row.State.IsTerminal()
        ? $"{row.Label.Text} is over: {EnumNames<TaskState>.ShortName(row.State)}"
        : null;

    /// <summary>An ended task can get an illegal update, or a fault for its next launch. But if a
    /// new task has its ID, the action would hit that one.</summary>
    protected override IReadOnlyList<TaskView> MenuTargets()
    {
        var rows = Model.Targets();
        if (View is not { } view || !rows.Any(row => row.State.IsTerminal()))
        {
            return rows;
        }

        var live = TaskRows.AllOf(view).Where(task => !task.State.IsTerminal());
        var liveKeys = live.Select(KeyOf).ToHashSet();
        return [.. rows.Where(row => !row.State.IsTerminal() || !liveKeys.Contains(KeyOf(row)))];
    }

    protected override Tone ProblemToneOf(TaskView row)
    {
        if (FindUnconfirmedTone(row) is { } tone)
        {
            return tone;
        }

        if (IsUnknown(row))
        {
            return Tone.Dim;
        }

        if (TaskStateText.IsUnhealthy(row))
        {
            return Tone.Failed;
        }

        if (TaskStateText.IsProblem(row.State))
        {
            return TaskStateText.ToneOf(row.State);
        }

        return Tone.Text;
    }

    protected override string CountRows() => Model.Query.SortColumn < 0 && Model.Total > 1
        ? $"{base.CountRows()} by name, finished ones last"
        : base.CountRows();

    /// <summary>A failed task stays beside its replacement, and finished jobs make room.</summary>
    private static int CompareByName(TaskView left, TaskView right)
    {
        var order = IsFinished(left).CompareTo(IsFinished(right));
        if (order == 0)
        {
            order = NameOrder.Compare(left.Info.Name, right.Info.Name);
        }

        return order == 0 ? left.LaunchedAt.CompareTo(right.LaunchedAt) : order;

        static bool IsFinished(TaskView task) => task.State == TaskState.Finished;
    }

    private static bool AsksForEnded(string filter) => filter.Split(' ').Any(NamesEndedState);

    private static bool NamesEndedState(string word) =>
        word.StartsWith("state:", StringComparison.OrdinalIgnoreCase)
        && EndedStates.Any(state => word.Contains(state, StringComparison.OrdinalIgnoreCase));

    private Placeholder DescribeEndedMatches()
    {
        if (_withEnded || View is null)
        {
            return base.NoMatchText;
        }

        var filter = new TableFilter<TaskView>(Columns, Model.Query.Filter);
        var count = View.Frameworks.Sum(
            framework => framework.CompletedTasks.Count(filter.Matches));
        return count switch
        {
            0 => base.NoMatchText,
            1 => new("1 ended task matches", EndedHint),
            _ => new($"{count:N0} ended tasks match", EndedHint),
        };
    }

    protected override string IdOf(TaskView row) => row.Id.Value;

    protected override void WriteTitle(TaskView row, TextLine line) => line.Add(row.Label.Text);

    protected override TargetKey KeyOf(TaskView row) => TaskRows.KeyOf(row);

    protected override IReadOnlyList<TargetKey> SelectorKeysOf(IReadOnlyList<TaskView> rows) =>
        TaskRows.NamesOf(rows, View is { } view ? RowsOf(view) : []);

    // View is not null in OnRow, because rows come with a snapshot.
    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
    [
        new("force", "f", RowKeys.ForceHelp, OnTargets(OpenStates)),
        new("open", "Enter", "explains the state and shows the whole history",
            OnRow((row, context) => Explain(row, View!, context))),
        OutputPage.KeyFor(() => SelectedTask),
        new("all", "a", "shows or hides ended tasks", ToggleEnded),
        new("findings", "l", "shows the linter's findings about the object",
            OnRow((row, context) => ShowFindings(row, View!, context))),
    ];

    private void OpenStates(IReadOnlyList<TargetKey> keys, ConsoleContext context)
    {
        if (Model.Targets().All(IsUnknown))
        {
            context.Notify(RowKeys.UnknownTask, Tone.Lost);
            context.IgnoreTyping();
            return;
        }

        context.Open(ChaosMenus.ForStates(keys, context));
    }

    private KeyValuePair<string, string>[] AttributesOf(TaskView task) =>
        View?.FindAgent(task.AgentId) is { } agent ? AgentFacts.PairsOf(agent) : [];

    private bool IsUnknown(TaskView task) => View is { } view && view.IsUnknown(task);

    /// <returns>Null unless the task is unconfirmed.</returns>
    private Tone? FindUnconfirmedTone(TaskView task) =>
        View?.FindAgent(task.AgentId) is { } agent && UnconfirmedTasks.Has(task, agent)
            ? TaskStateText.ToneOfUnconfirmed(agent)
            : null;

    /// <summary>The screen says unconfirmed; a saved list keeps the master's state.</summary>
    private void WriteShownState(TaskView task, TextLine line)
    {
        if (FindUnconfirmedTone(task) is not { } tone)
        {
            WriteStateAndMarks(task, line);
            return;
        }

        var cause = UnconfirmedTasks.CauseOf(View?.FindAgent(task.AgentId));
        line.Add(tone, $"{ThemeMarks.Unreachable} {cause}");
        _findings.WriteMark(task, View, line);
        _faults.WriteMark(task, line);
    }

    private void WriteStateAndMarks(TaskView task, TextLine line)
    {
        if (IsUnknown(task))
        {
            line.Add(Tone.Dim, TaskStateText.UnknownToMaster);
            return;
        }

        TaskStateText.WriteAligned(task.State, line, TaskStateText.IsUnhealthy(task));
        _findings.WriteMark(task, View, line);
        _faults.WriteMark(task, line);
    }

    private void ToggleEnded(ConsoleContext context)
    {
        _withEnded = !_withEnded;
        Show(View is { } view ? RowsOf(view) : []);
        ReleaseRow();
        context.Notify(_withEnded ? "ended tasks are shown, too" : "ended tasks are hidden");
    }

    private static void ShowFindings(TaskView row, ObservedView view, ConsoleContext context)
    {
        if (FindingText.About(row, view).ToArray() is { Length: > 0 } findings)
        {
            Explanations.ShowFindings(findings, view, context);
            return;
        }

        if (!view.Lint.IsEnabled)
        {
            context.Notify("the linter is off; set [lint] enabled = true to turn it on");
            return;
        }

        var others = view.FindFramework(row.FrameworkId) is { } framework
            ? FindingText.About(framework, view).Count()
            : 0;
        var key = context.KeyOf(GlobalKeys.NameOf('9'), context.Everywhere);
        context.Notify(others == 0
            ? "the linter has found nothing about this task"
            : $"no finding about this task; press {key} for {others:N0} about its framework");
    }

    protected override bool WriteDetail(TaskView row, int index, TextLine line)
    {
        const int FindingLines = 2;
        if (index == 0)
        {
            WriteSummary(row, line);
            return true;
        }

        // Each section of the task's detail either writes the requested line, or subtracts its line
        // count from the index.
        var remaining = index - 1;

        // Lint findings come first in a task's detail, since they probably explain the rest.
        var findings = _findings.Of(row, View);
        if (findings.Length > 0)
        {
            if (remaining < FindingLines)
            {
                WriteFinding(findings, isRemedy: remaining == 1, line);
                return true;
            }

            remaining -= FindingLines;
        }

        // The framework's overdue call that blocks the task matters most.
        if (View is { } view && TaskFacts.FindWait(row, view) is { } wait)
        {
            if (remaining == 0)
            {
                line.Add(Tone.Changing, ShortNames.Of(WaitWords.Tell(wait, view.Now)));
                return true;
            }

            remaining--;
        }

        if (remaining == 0)
        {
            TaskHistory.WriteLine(row, View?.Now ?? default, line);
            return true;
        }

        remaining--;
        var facts = TaskFacts.RowsOf(row, View);
        if (remaining < facts.Count)
        {
            WriteFacts(facts[remaining], line);
            return true;
        }

        return TaskHistory.WriteState(row, remaining - facts.Count, line);
    }

    private void WriteSummary(TaskView task, TextLine line)
    {
        TaskStateText.WriteState(task, View, line);
        if (TaskStateText.IsUnhealthy(task))
        {
            line.Add(Tone.Failed, " unhealthy");
        }

        // The age of the last state would read like that of the outage.
        if (FindUnconfirmedTone(task) is null)
        {
            if (IsUnknown(task))
            {
                line.Add(Tone.Dim, $", {TaskStateText.UnknownToMaster}");
            }

            line.Add(Tone.Dim, "  for ").In(Tone.Text).AddTime(SinceOf(task));
        }

        line.Add(Tone.Dim, "  agent ").Add(Tone.Text, ShortId.Of(task.AgentId.Value));
        line.Add(' ').Add(View?.FindAgent(task.AgentId)?.Hostname ?? "");
        line.Add(Tone.Dim, "  role ").Add(Tone.Text, task.Role);
        if (task.ExecutorId is { } executor)
        {
            line.Add(Tone.Dim, "  executor ").Add(Tone.Text, ShortNames.Of(executor.Value));
        }

        _faults.WriteNames(task, line);
    }

    private void WriteFinding(Finding[] findings, bool isRemedy, TextLine line)
    {
        var worst = findings[0];
        var more = findings.Length > 1 ? $" and {findings.Length - 1:N0} more" : "";
        if (isRemedy)
        {
            line.Add(Tone.Dim, "press ").Add(Tone.Key, FindKey("findings"))
                .Add(Tone.Dim, " for the evidence; remedy: ").Add(Tone.Text, worst.Remedy);
        }
        else
        {
            line.Add(FindingText.ToneOf(worst), $"{FindingText.TitleOf(worst)}{more}: ")
                .Add(FindingText.MessageOf(worst));
        }
    }

    private static void WriteFacts((string Label, string Value)[] facts, TextLine line)
    {
        for (var i = 0; i < facts.Length; i++)
        {
            line.Add(Tone.Dim, i > 0 ? "  " : "").Add(facts[i].Label).Add(' ')
                .Add(Tone.Text, facts[i].Value);
        }
    }

    private TimeSpan SinceOf(TaskView task)
    {
        var since = (View?.Now ?? default) - ReachedAt(task);
        return since > TimeSpan.Zero ? since : TimeSpan.Zero;
    }

    private static Instant ReachedAt(TaskView task) => task.Statuses.IsEmpty
        ? task.LaunchedAt
        : task.ReachedAt(task.Statuses.Count - 1);
}
