namespace MesosMock.Console.Panes;

/// <summary>Active, unreachable and recently ended tasks.</summary>
internal sealed class TasksPane : TablePane<TaskView>
{
    private static readonly string[] EndedStates =
        ["FINISHED", "FAILED", "KILLED", "ERROR", "LOST", "DROPPED", "GONE"];

    private readonly TaskRows _rows;
    private readonly ArmedFaults<TaskView> _faults =
        new(TargetKind.Task, (fault, task, view) => fault.IsFor(task, view));

    private TaskFindings _findings = new(LintView.Off);
    private bool _withEnded;
    private (ClusterView? View, string Filter, string Text) _unmatched = (null, "", "");

    public TasksPane(ConsoleSources sources)
        : base('4', "Tasks", TargetKind.Task)
    {
        _rows = new(sources.Time);
        Columns =
        [
            new("NAME", 16, (task, line) => line.Add(task.Info.Name))
            {
                IsWide = true,
                GrowthMax = 24,
            },
            new("ID", 14, (task, line) => line.Add(task.Id.Value)) { IsId = true, Priority = 1 },
            new("STATE", 18, (task, line) =>
            {
                TaskStateText.WriteAligned(task.State, line, TaskStateText.IsUnhealthy(task));
                _findings.WriteMark(task, View, line);
                _faults.WriteMark(task, line);
            })
            {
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
            OfNumber("CPU", 6, row => row.Resources.Cpus, "0.0#", priority: 3),
            OfNumber("MEM", 8, row => row.Resources.Mem, priority: 4),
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
        ];
    }

    protected override IReadOnlyList<TableColumn<TaskView>> Columns { get; }

    protected override string EmptyText => View is { AwaitedAgents.Count: > 0 and var count }
        ? $"no tasks until agents re-register with the new master; {count:N0} are missing"
        : "no tasks; a framework has to launch some. a shows ended ones";

    protected override string NoMatchText
    {
        get
        {
            if (_unmatched.View != View || _unmatched.Filter != Model.Query.Filter)
            {
                _unmatched = (View, Model.Query.Filter, CountEnded());
            }

            return _unmatched.Text;
        }
    }

    protected override IReadOnlyList<TaskView> RowsOf(ClusterView view)
    {
        _faults.Update(view);
        _findings = ReferenceEquals(_findings.Lint, view.Lint) ? _findings : new(view.Lint);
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

    protected override void Explain(TaskView row, ClusterView view, ConsoleContext context) =>
        Explanations.OfTask(row, view, context);

    protected override TaskView FindNewest(TaskView row) =>
        View is { } view ? TaskRows.FindNewest(row, view) : row;

    protected override Tone TroubleOf(TaskView row) => TaskStateText.IsUnhealthy(row) ? Tone.Failed
        : TaskStateText.IsTrouble(row.State) ? TaskStateText.ToneOf(row.State)
        : Tone.Text;

    protected override IEnumerable<Finding> FindingsOf(TaskView row, ClusterView view) =>
        FindingText.About(row, view);

    private static bool AsksForEnded(string filter) => filter.Split(' ').Any(word =>
        word.StartsWith("state:", StringComparison.OrdinalIgnoreCase)
        && EndedStates.Any(state => word.Contains(state, StringComparison.OrdinalIgnoreCase)));

    private string CountEnded()
    {
        var filter = new TableFilter<TaskView>(Columns, Model.Query.Filter);
        var count = _withEnded || View is null ? 0
            : View.Frameworks.Sum(framework => framework.CompletedTasks.Count(filter.Matches));
        return count switch
        {
            0 => base.NoMatchText,
            1 => "1 ended task matches; a shows ended ones",
            _ => $"{count:N0} ended tasks match; a shows ended ones",
        };
    }

    protected override string IdOf(TaskView row) => row.Id.Value;

    protected override TargetKey KeyOf(TaskView row) => TaskRows.KeyOf(row);

    protected override IReadOnlyList<TargetKey> Name(IReadOnlyList<TaskView> rows) =>
        TaskRows.NamesOf(rows, View is { } view ? RowsOf(view) : []);

    // A list with a row has a snapshot.
    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
    [
        new("force", "f", "force", "opens a menu to force any task state",
            OnTargets((keys, context) => context.Open(ChaosMenus.ForStates(keys, context)))),
        new("open", "Enter", "why", "explains the state and shows the whole history",
            OnRow((row, context) => Explain(row, View!, context))),
        OutputPage.KeyFor(() => Model.TrySelected(out var row) ? row : null),
        new("all", "a", "ended", "shows or hides ended tasks", ToggleEnded),
        new("findings", "l", "", "shows the linter's findings about the object",
            OnRow((row, context) => ShowFindings(row, View!, context))),
    ];

    private void ToggleEnded(ConsoleContext context)
    {
        _withEnded = !_withEnded;
        Show(View is { } view ? RowsOf(view) : []);
        ReleaseRow();
        context.Say(_withEnded ? "ended tasks are shown, too" : "ended tasks are hidden");
    }

    private void ShowFindings(TaskView row, ClusterView view, ConsoleContext context)
    {
        if (FindingsOf(row, view).ToArray() is [_, ..] findings)
        {
            Explanations.ShowFindings(findings, view, context);
            return;
        }

        var others = view.FindFramework(row.FrameworkId) is { } framework
            ? FindingText.About(framework, view).Count()
            : 0;
        context.Say(!view.Lint.IsEnabled ? "the linter is off; [lint] enabled = true turns it on"
            : others == 0 ? "the linter has found nothing about this task"
            : $"no finding about this task; 9 shows {others:N0} about its framework");
    }

    protected override bool WriteDetail(TaskView row, int index, TextLine line)
    {
        // A mistake of the framework is the likely reason for all that follows.
        if (index > 0 && _findings.Of(row, View) is [_, ..] findings)
        {
            if (index <= 2)
            {
                WriteFinding(findings, isRemedy: index == 2, line);
                return true;
            }

            index -= 2;
        }

        // The overdue action that blocks the task matters most.
        if (View is { } view && TaskExplanation.FindWait(row, view) is { } wait)
        {
            if (index == 1)
            {
                _ = line.Add(Tone.Changing, WaitWords.Tell(wait, view.Now));
                return true;
            }

            index -= index > 0 ? 1 : 0;
        }

        switch (index)
        {
            case 0:
                TaskStateText.WriteState(row.State, line);
                _ = TaskStateText.IsUnhealthy(row) ? line.Add(Tone.Failed, " unhealthy") : line;
                _ = line.Add(Tone.Dim, "  for ").In(Tone.Text).AddTime(SinceOf(row))
                    .Add(Tone.Dim, "  agent ").Add(Tone.Text, ShortId.Of(row.AgentId.Value))
                    .Add(' ').Add(View?.FindAgent(row.AgentId)?.Hostname ?? "")
                    .Add(Tone.Dim, "  role ").Add(Tone.Text, row.Role);
                _ = row.ExecutorId is { } executor
                    ? line.Add(Tone.Dim, "  executor ").Add(Tone.Text, executor.Value)
                    : line;
                _faults.WriteNames(row, line);
                return true;
            case 1:
                TaskHistory.WriteLine(row, View?.Now ?? default, line);
                return true;
        }

        var facts = TaskFacts.RowsOf(row, View);
        return index - 2 < facts.Count
            ? WriteFacts(facts[index - 2], line)
            : TaskHistory.WriteState(row, index - 2 - facts.Count, line);
    }

    private static void WriteFinding(Finding[] findings, bool isRemedy, TextLine line)
    {
        var worst = findings[0];
        var more = findings.Length > 1 ? $" and {findings.Length - 1:N0} more" : "";
        _ = isRemedy
            ? line.Add(Tone.Key, "l").Add(Tone.Dim, " evidence  remedy ")
                .Add(Tone.Text, worst.Remedy)
            : line.Add(FindingText.ToneOf(worst), $"{FindingText.TitleOf(worst)}{more}: ")
                .Add(FindingText.MessageOf(worst));
    }

    private static bool WriteFacts((string Label, string Value)[] facts, TextLine line)
    {
        for (var i = 0; i < facts.Length; i++)
        {
            _ = line.Add(Tone.Dim, i > 0 ? "  " : "").Add(facts[i].Label).Add(' ')
                .Add(Tone.Text, facts[i].Value);
        }

        return true;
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
