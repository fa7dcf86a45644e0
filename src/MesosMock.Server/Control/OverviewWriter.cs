using System.Globalization;
using System.Text.Json;
using MesosMock.Observing.Stories;
using MesosMock.Observing.Timelines;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Server.Control;

/// <summary>The web page's query for the <c>overview</c> part of the state.</summary>
/// <param name="Match">Text in the agents and tasks that are listed; empty for all.</param>
/// <param name="After">The last entry of the journal that the page knows.</param>
/// <param name="Story">The story whose time the picture is to show; 0 for the present.</param>
internal sealed record OverviewQuery(string Match, long After, long Story)
{
    /// <summary>How many of the newest stories are wanted.</summary>
    public int Stories { get; init; }

    /// <summary>The ids of what the page has selected; null for nothing of that kind.</summary>
    public string? Task { get; init; }

    /// <summary>The id of the framework of <see cref="Task"/>.</summary>
    public string? TaskFramework { get; init; }

    /// <inheritdoc cref="Task"/>
    public string? Agent { get; init; }

    /// <inheritdoc cref="Task"/>
    public string? Framework { get; init; }
}

/// <summary>
/// Writes all that the web page shows: counts of everything, and short lists. Its size does not
/// grow with the cluster.
/// </summary>
internal sealed class OverviewWriter(
    ObservedView view, Utf8JsonWriter json, OverviewQuery query, TestedWork? tested)
{
    private const int AgentsMax = 48;
    private const int CellsMax = 30;
    private const int RowsMax = 50;
    private const int WaitsMax = 5;
    private const int FindingsMax = 5;
    private const int StoriesMin = 4;
    private const int EventsMax = 50;
    private const int CharactersMax = 300;

    // The maximum number of journal entries that one request examines. The journal is locked
    // meanwhile.
    private const int EntriesMax = 4000;

    public required IReadOnlyList<FrameworkHealth> Health { get; init; }

    /// <inheritdoc cref="StateWriter.IsForOwner"/>
    public required Func<bool> IsForOwner { get; init; }

    private HashSet<(FrameworkId Framework, TaskId Task)> Copies => field ??=
        [.. Health.SelectMany(one => one.Copies).Select(copy => (copy.Framework, copy.Task))];

    /// <param name="run">Differs after a restart, when the journal's numbers begin anew.</param>
    /// <param name="notes">Why frameworks get no new offer.</param>
    /// <param name="timeline">The cluster's timeline; null for none.</param>
    /// <param name="services">Provides the options and the journal.</param>
    public void Write(
        string run, IReadOnlyList<OfferNote> notes, Timeline? timeline, EndpointServices services)
    {
        json.WriteStartObject("overview"u8);
        json.WriteString("run"u8, run);

        // The seed is written as text, since JavaScript numbers have only 53 bits.
        json.WriteString("seed"u8, view.Options.Seed.ToString(CultureInfo.InvariantCulture));
        json.WriteBoolean("read_only"u8, services.Options.IsControlReadOnly);
        json.WriteBoolean("has_leader"u8, view.HasLeader);
        json.WriteObjects("write_failures", services.WriteFailures.All, Write);
        var state = new StateWriter(view, json, offset: 0, limit: WaitsMax)
        {
            IsForOwner = IsForOwner,
        };
        state.Write("clock");
        state.Write("waits");
        json.WriteObjects(StateWriter.NoOffers, notes, Write);
        WriteCounts();
        JobsJson.Write(tested?.Jobs, json);
        json.WriteObjects(
            HealthJson.Member, Health, one => HealthJson.Write(one, view, json));
        WriteAgents();
        WriteTasks();
        WriteEndedSelection();
        WriteRatios();
        WriteHeal();
        WriteList("frameworks", view.Frameworks.Take(RowsMax), view.Frameworks.Count, Write);
        WriteList("active", view.ActiveChanges.Take(RowsMax), view.ActiveChanges.Count, Write);
        var findings = view.Lint.Findings;
        WriteList("findings", findings.Take(FindingsMax), findings.Count, Write);
        WriteList(
            "stories",
            view.StoriesByLastAction.TakeLast(Math.Clamp(query.Stories, StoriesMin, RowsMax))
                .Reverse(),
            view.StoriesByLastAction.Count,
            Write);
        WriteTimeline(timeline);
        WriteEvents(services.Journal);
        json.WriteEndObject();
    }

    private static bool IsReachable(AgentView agent) => agent.IsConnected && !agent.IsPartitioned;

    private static bool IsRemoved(AgentView agent) =>
        agent.Status == AgentStatus.Gone || agent.HasLeft;

    private static string StateOf(AgentView agent) => agent switch
    {
        { IsConnected: false } => JournalJson.NameOf(agent.Status),
        { IsPartitioned: true } => "partitioned",
        { Drain: not null } => "draining",
        { IsDeactivated: true } => "deactivated",
        { IsWithheld: true } => "withheld",
        _ => "registered",
    };

    /// <summary>Leaves out the routine entries of a healthy cluster, which would hide the
    /// rest.</summary>
    private static bool IsRelevant(JournalEntry entry) => entry.Kind switch
    {
        JournalKind.Call =>
            entry.CallType is CallType.Kill or CallType.Teardown or CallType.Shutdown,
        JournalKind.Event =>
            entry.EventType is EventType.Failure or EventType.Error || IsRelevantUpdate(entry),
        JournalKind.Note => entry.Type != ProcessEntries.Type,
        JournalKind.Refusal or JournalKind.Fault or JournalKind.End or JournalKind.Lint => true,
        _ => false,
    };

    private static bool IsRelevantUpdate(JournalEntry entry) =>
        entry.EventType is EventType.Update
        && !entry.IsReconciliation
        && entry.TaskState is not (TaskState.Staging or TaskState.Starting);

    /// <summary>Leaves out the word UPDATE, since the task's state shows that it is one.
    /// </summary>
    private static string TextOf(in JournalEntry entry) => entry switch
    {
        { EventType: EventType.Update } => JournalTexts.OfUpdate(entry),
        { Content: ActionSummary action } =>
            action.IsRefusal ? $"refused: {action.Text}" : action.Text,
        _ => entry.Text,
    };

    /// <summary>Shortens a text, since frameworks choose names of any length.</summary>
    private static string Clip(string text) => TextLengths.Clip(text, CharactersMax);

    private void Write(WriteFailure failure)
    {
        var shown = IsForOwner() ? failure : failure.WithoutPrivateParts();
        json.WriteString("text"u8, shown.Text);
    }

    /// <summary>Without PARTITION_AWARE, unreachable tasks are TASK_LOST, and count as
    /// ended.</summary>
    private static int CountUnreachable(FrameworkView framework) =>
        framework.UnreachableTasks.Count(task => task.State == TaskState.Unreachable);

    /// <summary>Sorts unreachable agents first, and gone or removed ones last.</summary>
    private static int SortRank(AgentView agent)
    {
        if (IsRemoved(agent))
        {
            return 2;
        }

        return IsReachable(agent) ? 1 : 0;
    }

    private void WriteCounts()
    {
        json.WriteStartObject("counts"u8);
        json.WriteNumber("agents"u8, view.AllAgents.Count(agent => !IsRemoved(agent)));
        json.WriteNumber("agents_well"u8, view.AllAgents.Count(IsReachable));
        json.WriteNumber("connected"u8, view.Frameworks.Count(framework => framework.IsConnected));
        json.WriteNumber("offers"u8, view.Frameworks.Sum(framework => framework.Offers.Count));
        json.WriteNumber("living"u8, view.Frameworks.Sum(framework => framework.LivingTasks));
        json.WriteNumber("unreachable"u8, view.Frameworks.Sum(CountUnreachable));
        json.WriteNumber("unknown"u8, view.UnknownTaskCount);
        var (confirmed, unconfirmed) = UnconfirmedTasks.Count(view);
        json.WriteNumber("confirmed"u8, confirmed);
        json.WriteNumber("unconfirmed"u8, unconfirmed);
        json.WriteNumber("waits"u8, view.WaitCount);
        json.WriteNumber("faults_fired"u8, view.Faults.Sum(fault => fault.Fired));
        json.WriteStartObject("ends"u8);
        foreach (var (state, count) in view.TaskEnds)
        {
            if (state != TaskState.Unreachable)
            {
                json.WriteNumber(EnumNames<TaskState>.Name(state), count);
            }
        }

        json.WriteEndObject();
        json.WriteEndObject();
    }

    /// <summary>Lists agents in order. If there are too many, unreachable agents come
    /// first.</summary>
    private void WriteAgents()
    {
        var agents = view.AllAgents.Where(Matches).ToArray();
        var shown = agents.Length <= AgentsMax
            ? agents
            : agents.OrderBy(SortRank).Take(AgentsMax);
        WriteList("agents", shown, agents.Length, Write);
    }

    /// <summary>Lists unreachable tasks first, then other active tasks, then the most recently
    /// ended ones.</summary>
    private void WriteTasks()
    {
        var tasks = FindListedTasks()
            .Concat(view.Frameworks.SelectMany(framework => framework.CompletedTasks.Reverse()))
            .Where(Matches);
        var shown = new List<TaskView>(RowsMax);
        var total = 0;
        foreach (var task in tasks)
        {
            total++;
            if (shown.Count < RowsMax)
            {
                shown.Add(task);
            }
        }

        WriteList("tasks", shown, total, task =>
        {
            Write(task);
            json.WriteString("agent_id"u8, task.AgentId.Value);
            json.WriteString("framework"u8, Clip(view.FindFrameworkName(task.FrameworkId) ?? ""));
            json.WriteBoolean("unknown"u8, view.IsUnknown(task));
            json.WriteString("launched"u8, JournalJson.TimeOf(task.LaunchedAt));
        });
    }

    private IEnumerable<TaskView> FindListedTasks() => view.Frameworks
        .SelectMany(framework => framework.UnreachableTasks)
        .Concat(view.Frameworks.SelectMany(framework => framework.Tasks))
        .Concat(view.UnknownTasks);

    /// <summary>The page cannot tell this from its lists, which are short and filtered.</summary>
    private void WriteEndedSelection()
    {
        bool IsSelected(TaskView task) =>
            task.Id.Value == query.Task && task.FrameworkId.Value == query.TaskFramework;

        var hasTaskEnded = query.Task is not null
            && !FindListedTasks().Any(task => IsSelected(task) && !task.State.IsTerminal());
        var isAgentGone = query.Agent is { } agent
            && (view.FindAgent(new(agent)) is not { } found || IsRemoved(found));
        json.WriteStartObject("ended"u8);
        json.WriteBoolean("task"u8, hasTaskEnded);
        json.WriteBoolean("agent"u8, isAgentGone);
        json.WriteBoolean(
            "framework"u8, view.CompletedFrameworks.Any(one => one.Id.Value == query.Framework));
        json.WriteEndObject();
    }

    /// <summary>What the button that undoes all failures runs, and what it says then.</summary>
    private void WriteHeal()
    {
        var plan = HealPlan.Of(view.ActiveChanges, endsConfigured: false);
        json.WriteStartObject("heal"u8);
        json.WriteStrings("lines", plan.Lines);
        json.WriteString("effect"u8, UndoText.OfAll(plan, key: null));
        json.WriteEndObject();
    }

    private void WriteRatios()
    {
        var ratios = view.RatioValues.Where(pair => pair.Value is RatioValue.Share);
        json.WriteObjects("ratios", ratios, ratio =>
        {
            json.WriteString("name"u8, ratio.Key);
            json.WriteString("label"u8, SettingText.LabelOf(ratio.Key));
            json.WriteNumber("value"u8, ((RatioValue.Share)ratio.Value).Value);
        });
    }

    private void Write(ActiveChange change)
    {
        json.WriteString("text"u8, Clip(change.Text));
        json.WriteString("note"u8, change.Note);
        json.WriteString(
            "left"u8, change.Until is { } end ? SpanText.Countdown(end - view.Now) : null);
        json.WriteString("end_action"u8, change.KeyLine);

        // The text is no key, since it may have a count or a value that changes.
        json.WriteString("key"u8, $"{change.Kind} {change.Condition} {change.KeyLine}");
    }

    private void WriteTimeline(Timeline? timeline)
    {
        var story = view.Stories.FirstOrDefault(known => known.Sequence == query.Story);
        json.WriteNumber("timeline_story"u8, story?.Sequence ?? 0);
        json.WriteString("timeline_title"u8, story?.Title);
        if (timeline is not null)
        {
            var window = story is null ? TimeWindows.Recent(view) : TimeWindows.Of(story, view);
            var shown = story?.ChoosePicture(timeline, window) ?? timeline;
            new TimelineWriter(view, json, window).Write(shown);
        }
    }

    private void WriteEvents(JournalStore journal)
    {
        var lastTooOld = journal.Last - EntriesMax;
        var lastSkipped = Math.Max(query.After, lastTooOld);
        var entries = journal.Read(after: lastSkipped, EntriesMax, JournalQuery.All);
        var lastExamined = entries.Count > 0 ? entries[^1].Sequence : lastSkipped;
        json.WriteNumber("last_event"u8, lastExamined);
        json.WriteObjects("events", entries.Where(IsRelevant).TakeLast(EventsMax), entry =>
        {
            json.WriteNumber("seq"u8, entry.Sequence);
            json.WriteString("time"u8, JournalJson.TimeOf(entry.Time));
            json.WriteString("kind"u8, JournalJson.NameOf(entry.Kind));
            json.WriteString("type"u8, entry.Type);
            json.WriteString("state"u8, entry.State);
            var isWhole = entry.PublicDetail is null || IsForOwner();
            var shown = isWhole ? entry : entry.WithoutPrivateParts();
            json.WriteString("text"u8, Clip(TextOf(shown.WithLabel())));
        });
    }

    private Func<string, bool> MatchesTaskId => field ??= ShortNames.CreateSearch(query.Match);

    private bool Matches(AgentView agent) =>
        MatchesText(agent.Hostname)
        || MatchesId(agent.Id)
        || MatchesText(AgentConditions.WordOf(StateOf(agent)))
        || MatchesText(AgentConditions.WordOf(agent.Condition))
        || agent.Info.Attributes.SelectMany(SelectorMatcher.ValuesOf).Any(MatchesText)
        || TasksOf(agent).Any(Matches);

    private IEnumerable<TaskView> TasksOf(AgentView agent) =>
        view.FindUnreachableTasks(agent.Id).Concat(agent.Tasks).Concat(agent.UnknownTasks);

    private bool Matches(TaskView task) =>
        MatchesTaskId(task.Id.Value)
        || MatchesText(task.Info.Name)
        || (query.Match.Contains(' ') && MatchesLabel(task.Label))
        || MatchesId(task.AgentId)
        || MatchesText(EnumNames<TaskState>.Name(task.State));

    /// <summary>A label is only built if the search begins with the task's name.</summary>
    private bool MatchesLabel(TaskLabel task) => task.IsCalled(query.Match)
        || (query.Match.StartsWith($"{task.Name} ", StringComparison.OrdinalIgnoreCase)
            && MatchesText(task.Text));

    private bool MatchesText(string text) =>
        text.Contains(query.Match, StringComparison.OrdinalIgnoreCase);

    /// <summary>A search matches only the end of an agent id: all agents share its
    /// beginning.</summary>
    private bool MatchesId(AgentId id) =>
        id.Value.EndsWith(query.Match, StringComparison.OrdinalIgnoreCase);

    private void WriteList<T>(string name, IEnumerable<T> items, int total, Action<T> write)
    {
        json.WriteStartObject(name);
        json.WriteNumber("total"u8, total);
        json.WriteObjects("items", items, write);
        json.WriteEndObject();
    }

    private void Write(AgentView agent)
    {
        json.WriteString("id"u8, agent.Id.Value);
        json.WriteString("hostname"u8, Clip(agent.Hostname));
        var state = StateOf(agent);
        json.WriteString("state"u8, state);

        // A new master lists a dead agent like one that is about to reregister.
        var isLost = agent is { Status: AgentStatus.Awaited, IsOutOfContact: true };
        var word = isLost ? AgentConditions.WordOf(agent.Condition) : AgentConditions.WordOf(state);
        json.WriteString("state_word"u8, word);
        json.WriteString("outlook"u8, UnconfirmedTasks.OutlookOf(agent, view).FirstOrDefault());
        json.WriteNumber("cpus"u8, agent.Total.Cpus);
        json.WriteNumber("used_cpus"u8, agent.Used.Cpus);
        var unreachable = view.FindUnreachableTasks(agent.Id);
        var shown = TasksOf(agent).Take(CellsMax);
        var total = unreachable.Count + agent.Tasks.Count + agent.UnknownTaskCount;
        WriteList("tasks", shown, total, task =>
        {
            Write(task);
            var isUnknown = UnconfirmedTasks.RunsUnknown(task, agent);
            json.WriteBoolean("unknown"u8, isUnknown);
        });
    }

    private void Write(TaskView task)
    {
        json.WriteString("id"u8, task.Id.Value);
        json.WriteString("label"u8, Clip(task.Label.Text));
        json.WriteString("framework_id"u8, task.FrameworkId.Value);
        json.WriteString("state"u8, EnumNames<TaskState>.Name(task.State));
        json.WriteBoolean("ended"u8, task.State.IsTerminal());
        json.WriteBoolean("twice"u8, Copies.Contains((task.FrameworkId, task.Id)));
        json.WriteBoolean("unconfirmed"u8, UnconfirmedTasks.Has(task, view));
    }

    private void Write(ActionStory story)
    {
        StoryHandlers.Write(story, IsForOwner, json);
        json.WriteString("verdict_word"u8, VerdictWords.Of(story.ShownVerdict));
        json.WriteString("overlaps_text"u8, StoryOverlaps.Describe(story, view));
    }

    private void Write(OfferNote note)
    {
        json.WriteString("text"u8, note.Text);
        json.WriteString("advice"u8, note.Advice);
    }

    private void Write(Finding finding)
    {
        json.WriteNumber("number"u8, finding.Number);
        json.WriteString("rule"u8, finding.Rule);
        json.WriteString("severity"u8, Severities.NameOf(finding.Severity));
        json.WriteBoolean("ignored"u8, finding.IsIgnored);
        json.WriteString("framework"u8, Clip(finding.Framework));
        json.WriteString("message"u8, finding.Message);
        json.WriteString("remedy"u8, finding.Remedy);
        json.WriteNumber("count"u8, finding.Count);
    }

    private void Write(FrameworkView framework)
    {
        json.WriteString("id"u8, framework.Id.Value);
        json.WriteString("name"u8, Clip(framework.Info.Name));
        json.WriteString("state"u8, StateWriter.StateOf(framework));
        json.WriteNumber("tasks"u8, framework.LivingTasks);
        json.WriteNumber("offers"u8, framework.Offers.Count);
        if (tested is not null && tested.Framework == framework.Id)
        {
            var expectation = Expectation.Of(view.Options.Design, tested.Work);
            json.WriteString("expects"u8, ExpectationText.Of(expectation));
        }
    }
}
