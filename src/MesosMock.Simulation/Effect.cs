using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation;

/// <summary>All output of the simulator. The caller carries out effects in this order.</summary>
internal abstract record Effect
{
    private Effect()
    {
    }

    /// <summary>Sends an event to a scheduler.</summary>
    public sealed record Send(string StreamId, Event Event) : Effect;

    /// <summary>Sends an event with corrupt bytes to a scheduler.</summary>
    public sealed record SendDamaged(string StreamId, Event Event, RecordDamage Damage) : Effect;

    /// <summary>Changes how faults delay, split or drop an open event stream's records from now
    /// on.</summary>
    public sealed record Shape(string StreamId, StreamShape Form) : Effect
    {
        /// <summary>The fault rule that most changes how the stream is written; null if none
        /// does.</summary>
        internal FaultName? Rule { get; init; }
    }

    /// <summary>Aborts an event stream's connection. The simulator already treats the stream's
    /// framework as disconnected.</summary>
    public sealed record Cut(string StreamId, StreamCut How) : Effect;

    /// <summary>Whether the server must ask the simulator for faults (<see cref="Command.Knock"/>)
    /// before it answers a SUBSCRIBE.</summary>
    public sealed record AskBeforeSubscribe(bool IsWanted) : Effect;

    /// <summary>Whether the server must ask the simulator for faults (<see cref="Command.Ask"/>)
    /// before it answers a read-only request.</summary>
    public sealed record AskBeforeRead(bool IsWanted) : Effect;

    /// <summary>Reports an event in a fault rule's life, such as being armed, firing or
    /// healing.</summary>
    /// <param name="Rule">The number of the rule.</param>
    /// <param name="FaultId">The id of the rule's fault.</param>
    /// <param name="Moment">What happened.</param>
    /// <param name="Subject">The affected subject; empty for the rule itself.</param>
    public sealed record Fault(
        int Rule, string FaultId, FaultMoment Moment, string Subject) : Effect;

    /// <summary>Ends a stream cleanly, after everything that was sent before.</summary>
    public sealed record EndStream(string StreamId) : Effect;

    /// <summary>
    /// Starts an operator's stream with a snapshot of the cluster. Later events build on it.
    /// </summary>
    public sealed record Snapshot(string StreamId, ClusterView Cluster) : Effect;

    /// <summary>Sends an event to all operators' streams.</summary>
    public sealed record Publish(Protocol.V1.Master.Event Event) : Effect;

    /// <summary>Changes how simulated time runs.</summary>
    public sealed record SetClock(ClockState State) : Effect;

    /// <summary>Skips simulated time forward.</summary>
    public sealed record SkipTime(TimeSpan Span) : Effect;

    /// <summary>
    /// An agent's process starts or stops to listen. Only with <see
    /// cref="ClusterOptions.AgentPort"/>.
    /// </summary>
    /// <param name="AgentId">The agent.</param>
    /// <param name="EndPoint">Where the agent listens.</param>
    /// <param name="IsOpen">Whether the agent listens from now on.</param>
    public sealed record Listen(string AgentId, AgentEndPoint EndPoint, bool IsOpen) : Effect;

    /// <summary>Sends an event to a real executor.</summary>
    internal sealed record SendToExecutor(string StreamId, Protocol.V1.Executor.Event Event)
        : Effect;

    /// <summary>Ends the stream of a real executor, after everything that was sent before.
    /// </summary>
    internal sealed record EndExecutorStream(string StreamId) : Effect;

    /// <summary>Effects that the server carries out for real tasks. The replay of a record file
    /// carries out none of them.</summary>
    internal abstract record OfProcesses : Effect;

    /// <summary>Makes a sandbox, fetches files into it, and starts a program there.</summary>
    /// <param name="Process">Names the process in later commands and effects.</param>
    /// <param name="Program">The program.</param>
    /// <param name="Fetches">The files.</param>
    /// <param name="OutputBytesMax">Bytes that are kept of stdout, and of stderr.</param>
    internal sealed record StartProcess(
        long Process, ProgramLaunch Program, IReadOnlyList<FileFetch> Fetches, int OutputBytesMax)
        : OfProcesses
    {
        public IReadOnlyList<VolumeTarget> Volumes { get; init; } = [];

        /// <summary>Real time for which a process's descendants may outlive it.</summary>
        public TimeSpan Linger { get; init; }
    }

    /// <summary>Sends a signal; a process that has ended meanwhile gets none.</summary>
    internal sealed record SignalProcess(long Process, ProcessSignal Signal) : OfProcesses;

    /// <summary>Runs a check of a task once; <see cref="Command.CheckDone"/> follows.</summary>
    internal sealed record RunCheck(long Check, CheckTarget Target) : OfProcesses;

    /// <summary>Creates a symbolic link in a sandbox, and the link's target directory if that is
    /// missing.</summary>
    internal sealed record LinkDirectory(string Path, string Target) : OfProcesses;

    /// <summary>Deletes the data of a persistent volume.</summary>
    internal sealed record DeleteDirectory(string Path) : OfProcesses;

    /// <summary>Stops or starts the framework's process.</summary>
    internal sealed record ChangeScheduler(SchedulerChange Change) : Effect;

    /// <summary>Repeats a story (an injected failure and its outcome) on a fresh cluster; null
    /// selects the story that failed.</summary>
    internal sealed record ReplayStory(long? Story) : Effect;

    /// <summary>Puts a fresh cluster in this one's place.</summary>
    /// <param name="Keeps">Whether the expectation and the breakpoints stay.</param>
    internal sealed record ResetCluster(bool Keeps) : Effect;

    /// <summary>Writes settings to the configuration file.</summary>
    public sealed record SaveRatios(IReadOnlyList<SavedRatio> Values) : Effect;

    /// <summary>Writes the user's changes of the expectation to the configuration file.</summary>
    internal sealed record SaveExpectation(ExpectationChanges Changes) : Effect;

    /// <summary>Copies the journal to a separate file from now on; null stops that.</summary>
    public sealed record RecordJournal(string? FileName) : Effect;

    /// <summary>Writes a line to the master's log.</summary>
    public sealed record Note(NoteLevel Level, string Text) : Effect
    {
        /// <summary>The framework's name if the line is about one; null otherwise.</summary>
        public string? Framework { get; init; }

        /// <summary>The agent's id if the line is about one; null otherwise.</summary>
        public string? Agent { get; init; }

        /// <summary>Whether the log line reports which master leads.</summary>
        public bool IsOfMaster { get; init; }

        /// <summary>The content of a log line about an action or an agent; null for other
        /// lines.</summary>
        internal NoteContent? Content { get; init; }

        /// <inheritdoc cref="JournalEntry.PublicDetail"/>
        internal string? PublicText { get; init; }
    }
}
