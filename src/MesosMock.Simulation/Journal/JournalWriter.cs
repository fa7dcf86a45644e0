using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Journal;

/// <summary>Numbers the simulator's inputs and outputs, and links each entry to its cause. Without
/// a journal it only counts actions.</summary>
internal sealed class JournalWriter(Simulator simulator, IJournal? journal) : IJournalFacts
{
    private const long NoCause = 0;

    // The native program makes a new string for each Type.Name, and the journal would keep them.
    private readonly Dictionary<Type, string> _timerNames = [];

    // The timer that fires now, until its first effect puts it into the journal.
    private Timer? _unrecordedTimer;

    private long Cause
    {
        get => simulator.Timers.Cause;
        set => simulator.Timers.Cause = value;
    }

    public bool IsKept => journal is not null;

    /// <summary>The sequence number of the newest journal entry.</summary>
    public long Last { get; private set; }

    public long CurrentCause => simulator.Timers.Cause;

    public TaskNames TaskNames { get; } = new();

    /// <inheritdoc cref="IJournal.Find"/>
    public JournalEntry? Find(long sequence) => journal?.Find(sequence);

    public JournalEntry Describe(Command command) => CommandEntries.Of(command, simulator);

    /// <summary>A timer fires; it is journalled as soon as it has an effect.</summary>
    public void BeginTimer(Timer timer)
    {
        Cause = timer.Cause;
        _unrecordedTimer = timer;
    }

    /// <summary>Writes a simulator command to the journal, as the cause of the entries that
    /// follow.</summary>
    public void OnCommand(Command command)
    {
        _unrecordedTimer = null;
        Cause = CauseOf(command);
        if (journal is not null && command is not Command.Act && !command.OnlyReads())
        {
            var entry = CommandEntries.Of(command, simulator);
            Cause = Add(command is Command.Scheduler call ? WithNames(entry, call.Call) : entry);
        }
    }

    public void Refuse(Call call, CallReply reply)
    {
        if (journal is not null)
        {
            Add(CommandEntries.OfRefusal(call, reply, simulator));
        }
    }

    /// <summary>A line of the action language is run; returns the number of its entry.</summary>
    public long Act(string line)
    {
        // The action's own entry has no cause, and is the cause of what follows.
        Cause = NoCause;
        Cause = Add(new JournalEntry { Kind = JournalKind.Action, Type = "action", Detail = line });
        return Cause;
    }

    /// <summary>Writes a random draw that decided a task's outcome to the journal.</summary>
    public void Draw(string rule, ClusterTask task, double value, TaskState state)
    {
        if (journal is not null)
        {
            Cause = Add(new JournalEntry
            {
                Kind = JournalKind.Draw,
                Type = rule,
                Task = task.Id.Value,
                TaskName = task.Info.Name,
                TaskHasTwin = task.HasTwin,
                Framework = task.Framework.Info.Name,
                State = EnumNames<TaskState>.Name(state),
                Value = value,
            });
        }
    }

    public void Draw(string rule, Agent agent, double value) => Cause = Add(new JournalEntry
    {
        Kind = JournalKind.Draw,
        Type = rule,
        Agent = agent.Id.Value,
        Value = value,
    });

    /// <summary>Writes a note that is no line of the master's log.</summary>
    /// <returns>The number of its entry.</returns>
    public long Note(string text) =>
        Add(new JournalEntry { Kind = JournalKind.Note, Type = "note", Detail = text });

    /// <summary>Writes to the journal what an agent does to a real process.</summary>
    public void NoteProcess(RealProcess process, string text)
    {
        if (journal is not null)
        {
            Add(ProcessEntries.Of(process, text));
        }
    }

    public void OnEffect(Effect effect)
    {
        if (journal is null)
        {
            return;
        }

        switch (effect)
        {
            case Effect.Send send:
                AddEvent(send.Event, send.StreamId);
                break;
            case Effect.SendDamaged sent:
                AddEvent(sent.Event, sent.StreamId);
                break;
            case Effect.Fault fault:
                // The journal gives the fault's new entry as the cause of the effects that follow.
                Cause = Add(new JournalEntry
                {
                    Kind = JournalKind.Fault,
                    Type = fault.FaultId,
                    Count = fault.Rule,
                    State = EnumNames<FaultMoment>.Name(fault.Moment),
                    Detail = fault.Subject,
                });
                break;
            case Effect.Publish publish:
                var owner = FindFramework(publish.Event.TaskUpdated?.FrameworkId);
                Add(TaskNames.AddTo(EventEntries.Of(publish.Event), owner));
                break;
            case Effect.EndStream { StreamId: var id }:
                Add(EndOf(id, "end of stream"));
                break;
            case Effect.Cut { StreamId: var id }:
                Add(EndOf(id, "cut"));
                break;
            case Effect.Note note:
                Add(new JournalEntry
                {
                    Kind = JournalKind.Note,
                    Type = TypeOf(note),
                    Framework = note.Framework,
                    Agent = note.Agent,
                    Detail = note.Text,
                    PublicDetail = note.PublicText,
                    Content = note.Content,
                });
                break;
        }
    }

    private static string TypeOf(Effect.Note note) => note switch
    {
        { IsOfMaster: true } => JournalEntry.OfMaster,
        { Level: NoteLevel.Warning } => "warning",
        _ => "note",
    };

    /// <summary>The journal entry that has led to a simulator command; 0 for none.</summary>
    private long CauseOf(Command command)
    {
        if (command is Command.Report report)
        {
            return report.Cause;
        }

        return simulator.RealTasks is { } real ? ProcessEntries.CauseOf(command, real) : NoCause;
    }

    private void AddEvent(Event message, string streamId)
    {
        var framework = simulator.FrameworkTable.FindByStream(streamId);
        Add(TaskNames.AddTo(EventEntries.Of(message, framework), framework));
    }

    private JournalEntry WithNames(in JournalEntry entry, Call call)
    {
        // A launch that the master refuses never becomes a task, but it has an update.
        foreach (var task in call.Accept is { } accept ? TaskNames.LaunchedBy(accept) : [])
        {
            TaskNames.Remember(task);
        }

        var framework = entry.Task is null ? null : FindFramework(call.FrameworkId);
        var named = TaskNames.AddTo(entry, framework);
        var isUnknown = framework is not null && named.TaskName is null;
        return named with { KillsUnknownTask = isUnknown && call.Type == CallType.Kill };
    }

    private Framework? FindFramework(FrameworkId? id) =>
        id is { Value: not null } known ? simulator.FrameworkTable.Known.Find(known) : null;

    private JournalEntry EndOf(string streamId, string type) => new()
    {
        Kind = JournalKind.End,
        Type = type,
        Framework = simulator.FrameworkTable.FindByStream(streamId)?.Info.Name,
    };

    private long Add(in JournalEntry entry)
    {
        if (_unrecordedTimer is { } timer)
        {
            _unrecordedTimer = null;
            Cause = Append(new JournalEntry
            {
                Kind = JournalKind.Timer,
                Type = NameOf(timer),
            });
        }

        return Append(entry);
    }

    private string NameOf(Timer timer)
    {
        var type = timer.GetType();
        return _timerNames.TryGetValue(type, out var name) ? name : _timerNames[type] = type.Name;
    }

    private long Append(in JournalEntry entry)
    {
        var sequence = ++Last;
        var numbered = entry with { Sequence = sequence, Time = simulator.Now, Cause = Cause };
        journal?.Add(numbered);
        simulator.Breakpoints.OnJournalEntry(numbered);
        simulator.Observers.OnJournalEntry(numbered);
        return sequence;
    }
}
