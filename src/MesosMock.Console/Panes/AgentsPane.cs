namespace MesosMock.Console.Panes;

internal sealed class AgentsPane : TablePane<AgentView>
{
    private const int BarColumns = 4;

    // Width of the longest state with its symbol.
    private const int StateColumns = 15;

    private const int WatchedTasksMax = 20_000;

    private readonly AgentHistory _history = new();

    // Columns of the Agents pane's map: a cell for each task, and the history of each agent.
    private readonly TableColumn<AgentView>[] _map;

    private readonly ArmedFaults<AgentView> _faults =
        new(TargetKind.Agent, (fault, agent, view) => fault.Selector!.IsFor(agent, view));

    public AgentsPane()
        : base('3', "Agents", TargetKind.Agent)
    {
        Columns =
        [
            new("ID", 6, (agent, line) => line.Add(ShortId.Of(agent.Id.Value))) { IsId = true },
            new("HOST", 15, (agent, line) => line.Add(agent.Hostname))
            {
                IsWide = true,
                GrowthMax = 15,
                WidthMin = 15,
            },
            new("STATE", 20, WriteSelectorState)
            {
                WriteShown = WriteStateAndMark,
                SearchesShown = true,
                WidthMin = StateColumns,
            },
            new("CPU", 12, (agent, line) => WriteShare(AgentLoad.OfCpus(agent, View), line))
            {
                WriteShown = (agent, line) => WriteUse(AgentLoad.OfCpus(agent, View), "", line),
                SearchesShown = true,
                Number = row => row.Used.Cpus,
                WidthMin = 10,
            },
            new("MEM", 15, (agent, line) => WriteShare(AgentLoad.OfMemory(agent, View), line))
            {
                WriteShown =
                    (agent, line) => WriteUse(AgentLoad.OfMemory(agent, View), " GB", line),
                SearchesShown = true,
                Number = row => row.Used.Mem,
                WidthMin = 10,
            },
            NumberColumn("TASKS", 5, row => CountTasks(row)),
            NumberColumn("OFFERS", 6, row => row.Offers.Count),
            new("ATTRIBUTES", 10, (agent, line) => line.Add(AgentFacts.AttributesOf(agent)))
            {
                IsWide = true,
                Priority = 2,
                Attributes = AgentFacts.PairsOf,
            },
        ];
        _map =
        [
            Columns[0],
            new("HOST", 14, (agent, line) => line.Add(agent.Hostname)) { Priority = 3 },
            new("STATE", StateColumns, WriteState) { Priority = 1 },
            new("TASKS", 16, AgentHistory.WriteTasks) { Priority = 2 },
            new("THE LAST SECONDS → NOW", 16, _history.Write) { IsWide = true, IsRight = true },
        ];
    }

    private bool IsMap => Model.OtherColumns is not null;

    protected override IReadOnlyList<TableColumn<AgentView>> Columns { get; }

    public override bool Back()
    {
        if (IsMap)
        {
            Model.OtherColumns = null;
            return true;
        }

        return base.Back();
    }

    public override void WriteNote(TextLine line)
    {
        base.WriteNote(line);
        if (IsMap)
        {
            line.Add($" · █ runs {ThemeMarks.Changing} changes ")
                .Add($"{ThemeMarks.Failed} failed {ThemeMarks.Unreachable} unreachable");
        }
    }

    public override void Watch(ObservedView view)
    {
        // In large clusters the agents' history is recorded only while the Agents pane shows its
        // map.
        if (IsMap || view.Frameworks.Sum(framework => framework.LivingTasks) <= WatchedTasksMax)
        {
            _history.Watch(view);
        }
    }

    protected override Placeholder EmptyText => new("no agents");

    public override Selection? FindSelection() =>
        View is { } view ? Selection.Of(LiveTargets(), view) : null;

    public override void ApplySelection(Selection selection)
    {
        if (selection.Agents is [var agent, ..])
        {
            Model.SelectKey(KeyOf(agent));
        }
    }

    protected override IReadOnlyList<AgentView> RowsOf(ObservedView view)
    {
        _faults.Update(view);
        return view.ListedAgents;
    }

    protected override string IdOf(AgentView row) => row.Id.Value;

    protected override void Explain(AgentView row, ObservedView view, ConsoleContext context) =>
        Explanations.OfAgent(row, view, context);

    protected override bool WriteDetail(AgentView row, int index, TextLine line)
    {
        switch (index)
        {
            case 0:
                line.Add(row.Hostname).Add(" at ").Add(row.Ip).Add(':').Add(row.Port);
                line.Add("  ");
                WriteState(row, line);
                if (row.Status is AgentStatus.Unreachable or AgentStatus.Disconnected)
                {
                    line.Add(", ").Add(TextTypes.WordOf(row.Status));
                }

                WriteOutlook(row, line);
                _faults.WriteNames(row, line);
                return true;
            case 1:
                line.Add(Tone.Dim, "total ").Add(Tone.Text, row.Total.Text);
                return true;
            case 2:
                line.Add(Tone.Dim, "used  ").Add(Tone.Text, ResourceWords.Of(row.Used));
                if (AgentLoad.TakenOf(row, View) is { IsEmpty: false } taken)
                {
                    line.Add(Tone.Dim, "  ▒ taken ").Add(Tone.Lost, ResourceWords.Of(taken));
                }

                var attributes = AgentFacts.AttributesOf(row);
                if (attributes.Length > 0)
                {
                    line.Add(Tone.Dim, "  attributes ").Add(Tone.Text, attributes);
                }

                return true;
            case 3:
                WriteCounts(row, line);
                return true;
            default:
                return WriteTask(row, index - 4, line);
        }
    }

    protected override Tone ProblemToneOf(AgentView row)
    {
        var tone = ActiveChangeText.ToneOf(row.Condition);
        return tone is Tone.Failed or Tone.Unreachable ? tone : Tone.Text;
    }

    protected override string? FindEnd(AgentView row) => View?.FindAgent(row.Id)?.Status switch
    {
        AgentStatus.Gone => $"{ShortId.Of(row.Id.Value)} is over: gone",
        AgentStatus.Removed or null => $"{ShortId.Of(row.Id.Value)} is over: removed",
        _ => null,
    };

    protected override AgentView FindNewest(AgentView row) => View?.FindAgent(row.Id) ?? row;

    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
    [
        new("open", "Enter", "lists the row's tasks",
            OnRow((row, context) => context.Goto($"tasks /agent:={ShortId.Of(row.Id.Value)}"))),
        KeyBinding.InMenu("map", "M", 'm',
            "switches between the list and a map of tasks and history",
            _ => Model.OtherColumns = IsMap ? null : _map),
        KeyBinding.InMenu("add", "+", '+', "adds agents",
            context => context.Open(ChaosMenus.FormOf("agents add", context))),
    ];

    private void WriteStateAndMark(AgentView agent, TextLine line)
    {
        WriteState(agent, line);
        _faults.WriteMark(agent, line);
    }

    private void WriteOutlook(AgentView agent, TextLine line)
    {
        if (View is { } view && UnconfirmedTasks.OutlookOf(agent, view) is [var outlook, ..])
        {
            line.Add(Tone.Text, $"  {outlook}");
        }
    }

    private static int CountTasks(AgentView agent) => agent.Tasks.Count + agent.UnknownTaskCount;

    private void WriteCounts(AgentView agent, TextLine line)
    {
        var label = agent.UnreachableAt is null ? "  registered for " : "  unreachable for ";
        var since = agent.UnreachableAt ?? agent.RegisteredAt;
        var duration = View is null ? TimeSpan.Zero : View.Now - since;
        line.Add(Tone.Dim, "tasks ").In(Tone.Text).AddCount(CountTasks(agent));
        line.Add(Tone.Dim, "  executors ").In(Tone.Text).AddCount(agent.Executors.Count);
        line.Add(Tone.Dim, "  offers ").In(Tone.Text).AddCount(agent.Offers.Count);
        line.Add(Tone.Dim, label).In(Tone.Text).AddTime(duration);
    }

    private TaskView? FindTask(AgentView agent, int index)
    {
        if (agent.Tasks.Count > 0)
        {
            return index < agent.Tasks.Count ? agent.Tasks[index] : null;
        }

        // Tasks of an unreachable agent return with it, so they are listed as well.
        return View?.FindUnreachableTasks(agent.Id).Concat(agent.UnknownTasks)
            .ElementAtOrDefault(index);
    }

    private bool WriteTask(AgentView agent, int index, TextLine line)
    {
        if (FindTask(agent, index) is not { } task)
        {
            return false;
        }

        line.Add(Tone.Dim, "task  ").Add(Tone.Text, task.Label.Text).Add(' ');
        TaskStateText.WriteState(task, View, line);
        if (UnconfirmedTasks.RunsUnknown(task, agent))
        {
            line.Add(Tone.Dim, $", {TaskStateText.UnknownToMaster}");
        }

        return true;
    }

    /// <summary>Writes an agent's state with the board's words.</summary>
    private static void WriteState(AgentView agent, TextLine line)
    {
        var condition = agent.Condition;
        var word = condition == AgentCondition.Well
            ? "registered"
            : AgentConditions.WordOf(condition);
        line.In(ActiveChangeText.ToneOf(condition))
            .Add(ActiveChangeText.SignOf(condition)).Add(' ').Add(word);
    }

    /// <summary>Writes an agent's state for files and filters, with the words that selectors use.
    /// </summary>
    private void WriteSelectorState(AgentView agent, TextLine line)
    {
        var (tone, word) = agent switch
        {
            { Status: AgentStatus.Unreachable } => (Tone.Unreachable, "unreachable"),
            { Status: AgentStatus.Awaited } => (Tone.Changing, "awaited"),
            { Status: AgentStatus.Gone } => (Tone.Failed, "gone"),
            { Status: AgentStatus.Removed } => (Tone.Away, "removed"),
            { Status: AgentStatus.Disconnected } => (Tone.Changing, "disconnected"),
            { IsPartitioned: true } => (Tone.Changing, "partitioned"),
            { Drain.IsComplete: true } => (Tone.Away, "drained"),
            { Drain: not null } => (Tone.Changing, "draining"),
            { IsDeactivated: true } => (Tone.Away, "deactivated"),
            { IsWithheld: true } => (Tone.Changing, "registered · withheld"),
            _ => (Tone.Running, "registered"),
        };
        var mark = $"{TaskStateText.SignOf(tone)} ";
        if (agent.Condition == AgentCondition.Killed)
        {
            tone = Tone.Failed;
            mark = $"{ThemeMarks.Failed} killed · ";
        }

        line.In(tone).Add(mark).Add(word);
        if (agent is { Status: AgentStatus.Unreachable, Condition: AgentCondition.Partitioned })
        {
            line.Add(" · partitioned");
        }

        _faults.WriteMark(agent, line);
    }

    /// <summary>Files have a percentage.</summary>
    private static void WriteShare(AgentLoad load, TextLine line) =>
        line.Add(load.Total > 0 ? (load.Used + load.Taken) / load.Total : 0, "0%");

    /// <summary>The amounts, after a bar if there is room for both.</summary>
    private static void WriteUse(AgentLoad load, string unit, TextLine line)
    {
        var text = load.Taken > 0
            ? $"{AgentLoad.TextOf(load.Free)}{unit} free"
            : load.UseText + unit;

        // The widest amount decides, so that the bar does not come and go.
        var widest = $"{load.Total:00.0}/{load.Total:0.#}{unit}";
        if (BarColumns + 1 + Math.Max(text.Length, widest.Length) <= line.Room)
        {
            load.WriteUse(line, BarColumns);
            line.Add(Tone.Text, " ");
        }

        line.Add(load.Taken > 0 ? Tone.Lost : Tone.Text, text);
    }
}
