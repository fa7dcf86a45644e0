namespace MesosMock.Console.Data;

/// <summary>A history of each agent's tasks: each cell shows the worst task state in one second of
/// simulated time.</summary>
internal sealed class AgentHistory
{
    public const int SecondsMax = 240;

    // For more agents the history map of the Agents pane would be unreadable and expensive.
    private const int AgentsMax = 1_000;
    private const int TasksMax = 200;

    // The tone of a second for which no task state was recorded, which is drawn blank.
    private const Tone Unrecorded = Tone.Text;

    private readonly Dictionary<string, Tone[]> _cells = new(StringComparer.Ordinal);
    private readonly HashSet<string> _agentsWithFailure = new(StringComparer.Ordinal);
    private Instant _lastRecordedAt;
    private int _recordedSeconds;

    /// <summary>Records each agent's worst task state, at most once per second.</summary>
    public void Watch(ObservedView view)
    {
        var elapsed = view.Now - _lastRecordedAt;
        var isSameSecond = elapsed >= TimeSpan.Zero && elapsed < TimeSpan.FromSeconds(1);
        if (_recordedSeconds > 0 && isSameSecond)
        {
            return;
        }

        if (_cells.Count > 2 * AgentsMax)
        {
            // Clear the history, since most of its entries now belong to removed agents.
            _cells.Clear();
        }

        UpdateFailedAgents(view);
        foreach (var agent in InOrderOfInterest(view).Take(AgentsMax))
        {
            if (!_cells.TryGetValue(agent.Id.Value, out var cells))
            {
                cells = new Tone[SecondsMax];
                _cells[agent.Id.Value] = cells;
                Array.Fill(cells, Unrecorded);
            }

            cells[_recordedSeconds % SecondsMax] = ToneOf(agent);
        }

        _recordedSeconds++;
        _lastRecordedAt = view.Now;
    }

    public void Write(AgentView agent, TextLine line)
    {
        if (!_cells.TryGetValue(agent.Id.Value, out var cells))
        {
            line.Add(Tone.Dim, $"the first {AgentsMax:N0} agents have a history");
            return;
        }

        var room = Math.Min(line.Room, SecondsMax);
        var firstSecond = _recordedSeconds - room;
        for (var second = firstSecond; second < _recordedSeconds; second++)
        {
            var tone = second < 0 ? Unrecorded : cells[second % SecondsMax];
            WriteCell(tone, line);
        }
    }

    public static void WriteTasks(AgentView agent, TextLine line)
    {
        const int OverflowWidth = 5;
        var tasks = agent.IsOutOfContact && agent.Tasks.Count == 0
            ? agent.UnknownTasks
            : agent.Tasks;
        var count = tasks.Count;
        var room = count > line.Room ? line.Room - OverflowWidth : count;
        foreach (var task in tasks.Take(room))
        {
            // The tone gives the symbol here, and the master has not seen such a task fail.
            var isUnconfirmed = UnconfirmedTasks.Has(task, agent);
            WriteCell(isUnconfirmed ? Tone.Unreachable : TaskStateText.ToneOf(task.State), line);
        }

        if (count > room)
        {
            line.Add(Tone.Dim, " +").AddCount(count - room);
        }
    }

    /// <summary>In a small cluster whose agents keep changing, the former ones must not take the
    /// place of those that run.</summary>
    private static IEnumerable<AgentView> InOrderOfInterest(ObservedView view) =>
        view.Agents.Count >= AgentsMax
            ? view.AllAgents
            : view.Agents.Concat(view.AllAgents.Where(agent => !agent.IsRegistered).Reverse());

    /// <summary>Writes a cell of an agent's history, which keeps its colour even in the selected
    /// row.</summary>
    private static void WriteCell(Tone tone, TextLine line) =>
        line.In(tone, RowLook.Normal).Add(tone switch
        {
            Unrecorded => " ",
            Tone.Dim => "·",
            Tone.Failed or Tone.Lost => ThemeMarks.Failed,
            Tone.Unreachable => ThemeMarks.Unreachable,
            Tone.Changing => ThemeMarks.Changing,
            Tone.Away => ThemeMarks.Away,
            _ => "█",
        });

    private Tone ToneOf(AgentView agent)
    {
        if (agent.Status != AgentStatus.Registered || agent.IsPartitioned)
        {
            return Tone.Unreachable;
        }

        if (_agentsWithFailure.Contains(agent.Id.Value))
        {
            return Tone.Failed;
        }

        var tones = agent.Tasks.Take(TasksMax).Select(task => TaskStateText.ToneOf(task.State));
        return tones.DefaultIfEmpty(Tone.Dim).MaxBy(SeverityOf);
    }

    /// <summary>Ranks a display tone by severity. That is the enum's order, except that the tone
    /// for success ranks like plain text.</summary>
    private static Tone SeverityOf(Tone tone) => tone == Tone.Away ? Tone.Text : tone;

    /// <summary>Records the agents on which a task failed since the last second.</summary>
    private void UpdateFailedAgents(ObservedView view)
    {
        _agentsWithFailure.Clear();
        foreach (var framework in view.Frameworks)
        {
            var ended = framework.CompletedTasks;
            for (var i = ended.Count - 1; i >= 0; i--)
            {
                var task = ended[i];
                var hasJustEnded = !task.Statuses.IsEmpty
                    && task.ReachedAt(task.Statuses.Count - 1) >= _lastRecordedAt;
                if (!hasJustEnded)
                {
                    break;
                }

                if (TaskStateText.ToneOf(task.State) is Tone.Failed or Tone.Lost)
                {
                    _agentsWithFailure.Add(task.AgentId.Value);
                }
            }
        }
    }
}
