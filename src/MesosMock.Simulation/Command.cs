using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation;

/// <summary>An input to the simulator. Time is the only other input, so a log of both describes a
/// whole simulation.</summary>
internal abstract record Command
{
    private Command()
    {
    }

    /// <summary>Whether the command has no influence on the cluster, and so is in no journal and no
    /// record file.</summary>
    public bool OnlyReads() =>
        this is Read or View or PrepareView or ViewAgent or ViewMaster or Observe;

    /// <summary>
    /// A framework opened a stream with a valid SUBSCRIBE; the 200 is already sent.
    /// </summary>
    /// <param name="StreamId">
    /// The `Mesos-Stream-Id` of the answer. The caller creates it, because it must never repeat
    /// between runs, not even between runs with the same seed.
    /// </param>
    /// <param name="Call">The SUBSCRIBE call; validated except against the cluster's state.</param>
    public sealed record Subscribe(string StreamId, Call Call) : Command
    {
        /// <summary>The caller's process, for the observers alone; null if it is unknown.</summary>
        internal ClientProcess? Process { get; init; }
    }

    /// <summary>Asks whether a fault interferes with a valid SUBSCRIBE; 202 means that none does.
    /// Only used while <see cref="Effect.AskBeforeSubscribe"/> requires it.</summary>
    public sealed record Knock(Call Call) : Command;

    /// <summary>
    /// Asks what faults do to a request that only reads. Only used while
    /// <see cref="Effect.AskBeforeRead"/> requires it. 202 without content means that they do
    /// nothing.
    /// </summary>
    /// <param name="Endpoint">One of <see cref="ReadEndpoints.All"/>.</param>
    public sealed record Ask(string Endpoint) : Command;

    /// <summary>The same as <see cref="Ask"/>, for a request to an agent.</summary>
    internal sealed record AskAtAgent(string Endpoint, string Agent) : Command;

    /// <summary>Agents report frameworks and tasks of an earlier master, as after its failover. The
    /// frameworks have not subscribed to this master.</summary>
    /// <param name="State">Frameworks, executors and tasks, in one command or several.</param>
    public sealed record Inherit(Protocol.V1.Master.GetStateResponse State) : Command;

    /// <summary>A scheduler made a call other than SUBSCRIBE.</summary>
    /// <param name="StreamId">The request's `Mesos-Stream-Id` header; null if missing.</param>
    /// <param name="Call">The call; validated except against the cluster's state.</param>
    public sealed record Scheduler(string? StreamId, Call Call) : Command
    {
        /// <summary>The authenticated principal; null if there is none.</summary>
        public string? Principal { get; init; }

        /// <summary>What a fault did to the call, once it is applied; null for nothing.</summary>
        internal Interference? Interference { get; set; }
    }

    /// <summary>
    /// An operator made a call. The simulator validates it, so that code that turns other requests
    /// into calls need not know the rules.
    /// </summary>
    public sealed record Operator(Protocol.V1.Master.Call Call) : Command
    {
        /// <summary>The authenticated principal; null if there is none.</summary>
        public string? Principal { get; init; }
    }

    /// <summary>A scheduler made a call to a master that no longer leads and does not know
    /// it.</summary>
    /// <param name="Master">The number of the deposed master.</param>
    /// <param name="StreamId">As in <see cref="Subscribe"/> or <see cref="Scheduler"/>.</param>
    /// <param name="Call">The call, which may be SUBSCRIBE.</param>
    public sealed record AtDeposed(int Master, string? StreamId, Call Call) : Command;

    /// <summary>Requests the state that a non-leading master shows. Changes nothing; answered with
    /// <see cref="ReplyContent.Older"/>.</summary>
    /// <param name="Master">The number of the non-leading master.</param>
    public sealed record ViewMaster(int Master) : Command;

    /// <summary>Reads the master's metrics or the mock's own. Changes nothing.</summary>
    public sealed record Read(Reading Wanted) : Command;

    /// <summary>The client or the server closed a stream.</summary>
    public sealed record StreamClosed(string StreamId) : Command;

    /// <summary>
    /// An operator's stream opened. It gets the current state (<see cref="Effect.Snapshot"/>), then
    /// every published event.
    /// </summary>
    public sealed record Watch(string StreamId) : Command;

    /// <summary>
    /// Requests a snapshot of the cluster. Changes nothing; answered with
    /// <see cref="ReplyContent.View"/>.
    /// </summary>
    public sealed record View : Command;

    /// <summary>
    /// Makes a small part of the next snapshot, so that no command waits long behind it. Changes
    /// nothing. The same object is applied again until it is answered with
    /// <see cref="CallReply.Done"/>.
    /// </summary>
    public sealed record PrepareView : Command
    {
        internal ViewPreparation? Progress { get; set; }
    }

    /// <summary>Requests a snapshot of one agent's own state. Changes nothing; answered with
    /// <see cref="ReplyContent.Agent"/>.</summary>
    public sealed record ViewAgent(AgentId AgentId) : Command;

    /// <summary>Runs a line of the action language.</summary>
    public sealed record Act(string Line) : Command;

    /// <summary>The configuration changed while the cluster runs.</summary>
    /// <param name="Options">The new configuration, validated as at a start.</param>
    public sealed record Reconfigure(LiveOptions Options) : Command;

    /// <summary>Passes the linter details of a request that only the web server knows. Changes
    /// nothing.</summary>
    public sealed record Observe(SeenRequest Request) : Command;

    /// <summary>
    /// Writes a lint finding into the journal. It is a command, and so part of a record file,
    /// because it takes a journal number, and later action lines such as <c>undo 12</c> depend on
    /// these numbers.
    /// </summary>
    /// <param name="Rule">The id of the finding's rule.</param>
    /// <param name="Severity">The finding's severity.</param>
    /// <param name="Framework">The framework's name.</param>
    /// <param name="Message">What happened.</param>
    /// <param name="Cause">The last entry of the finding's evidence; 0 for none.</param>
    public sealed record Report(
        string Rule, Severity Severity, string Framework, string Message, long Cause) : Command
    {
        internal string SeverityName => Severities.NameOf(Severity);
    }

    /// <summary>A real executor made a call to its agent.</summary>
    /// <param name="AgentId">The agent.</param>
    /// <param name="StreamId">Names the stream that a SUBSCRIBE opened; null for other calls.
    /// </param>
    /// <param name="Call">The call; validated except against the cluster's state.</param>
    internal sealed record Executor(
        AgentId AgentId, string? StreamId, Protocol.V1.Executor.Call Call) : Command;

    /// <summary>A real executor or the server closed the executor's stream.</summary>
    internal sealed record ExecutorStreamClosed(string StreamId) : Command;

    /// <summary>The server has started the real process that an <see cref="Effect.StartProcess"/>
    /// asked for.</summary>
    /// <param name="Process">The process number from the StartProcess effect.</param>
    /// <param name="Id">The process id; 0 for a program that could not be executed.</param>
    internal sealed record ProcessStarted(long Process, int Id) : Command;

    /// <summary>A process has ended with all its descendants, or it never started.</summary>
    /// <param name="Process">The process number from <see cref="Effect.StartProcess"/>.</param>
    /// <param name="Status">The raw wait status.</param>
    /// <param name="Failure">Why the process was not started; null if it was.</param>
    /// <param name="IsOfFetch">Whether the failure occurred while fetching a URI.</param>
    /// <param name="LastError">The last line of the process's stderr; empty unless it exited with
    /// an error.</param>
    internal sealed record ProcessEnded(
        long Process,
        int Status,
        string? Failure = null,
        bool IsOfFetch = false,
        string LastError = "") : Command
    {
        /// <summary>Describes how a process ended, such as <c>exited with status 127: sh: x: not
        /// found</c>.</summary>
        internal string Describe()
        {
            var status = DescribeWithoutOutput();
            return Failure is null && LastError.Length > 0 ? $"{status}: {LastError}" : status;
        }

        internal string DescribeWithoutOutput() =>
            Failure is null ? WaitStatus.Describe(Status) : "did not start";
    }

    /// <summary>The server has run the real task's check that an <see cref="Effect.RunCheck"/>
    /// asked for.</summary>
    /// <param name="Number">The check number from the RunCheck effect.</param>
    /// <param name="Result">
    /// The exit code of a command, the status of an HTTP response, or for TCP 0 if it connected and
    /// 1 if not. Null if the check gave no result in time.
    /// </param>
    internal sealed record CheckDone(long Number, int? Result) : Command;

    /// <summary>A stand-in for <c>mesos-agent</c> has started.</summary>
    /// <param name="Listener">Where the agent listens, which also tells agents apart.</param>
    /// <param name="Settings">The settings from the stand-in's flags.</param>
    /// <param name="Saved">The state in the agent's work directory from an earlier start.</param>
    internal sealed record StartAgent(
        AgentEndPoint Listener, StandInSettings Settings, SavedAgentState Saved) : Command;

    /// <summary>The process of a stand-in for <c>mesos-agent</c> has exited, shut down, paused or
    /// resumed.</summary>
    internal sealed record SignalAgent(AgentEndPoint Listener, AgentSignal Signal) : Command;

    /// <summary>A test skips idle waiting by making agents' outage timers fire earlier; see
    /// <see cref="OutageTimers"/>.</summary>
    internal sealed record ShortenOutages(TimeSpan By) : Command;

    /// <summary>A scenario limits the offers; see <see cref="SteeredOffers"/>.</summary>
    /// <param name="Agents">The indexes of the agents that are offered; null for all.</param>
    internal sealed record SteerOffers(IReadOnlyList<int>? Agents) : Command;

    // The commands below change agents without an action or an operator call. They are for drivers
    // of the simulator, such as a fuzzer.

    /// <summary>The connection between agent and master broke; the agent keeps running.</summary>
    public sealed record BreakAgent(AgentId AgentId) : Command;

    /// <summary>
    /// The master marks an agent unreachable: it did not answer pings or did not re-register in
    /// time.
    /// </summary>
    /// <param name="AgentId">The agent.</param>
    /// <param name="Message">The reason, as Mesos words it.</param>
    public sealed record LoseAgent(AgentId AgentId, string Message) : Command;

    /// <summary>A disconnected or unreachable agent re-registers under its own id.</summary>
    public sealed record ReturnAgent(AgentId AgentId) : Command;

    /// <summary>An agent shuts down cleanly and unregisters.</summary>
    public sealed record UnregisterAgent(AgentId AgentId) : Command;

    /// <summary>An operator marks an agent as gone, which is permanent.</summary>
    public sealed record MarkAgentGone(AgentId AgentId) : Command;

    /// <summary>An operator drains an agent.</summary>
    /// <param name="AgentId">The agent.</param>
    /// <param name="MaxGracePeriod">Upper limit for the kill grace period of the agent's tasks;
    /// null for no limit.</param>
    /// <param name="MarkGone">Whether the agent is marked gone once it is drained.</param>
    public sealed record DrainAgent(AgentId AgentId, TimeSpan? MaxGracePeriod, bool MarkGone)
        : Command;

    /// <summary>An operator deactivates or reactivates an agent.</summary>
    public sealed record SetAgentActive(AgentId AgentId, bool IsActive) : Command;

    /// <summary>An executor process exits by itself.</summary>
    /// <param name="FrameworkId">The executor's framework.</param>
    /// <param name="AgentId">The executor's agent.</param>
    /// <param name="ExecutorId">The executor's id; for a command task, the task's id.</param>
    /// <param name="Status">The raw wait status: exit code times 256, or the signal.</param>
    public sealed record EndExecutor(
        FrameworkId FrameworkId, AgentId AgentId, ExecutorId ExecutorId, int Status) : Command;

    /// <summary>An executor sends a message to its scheduler.</summary>
    public sealed record ExecutorMessage(
        FrameworkId FrameworkId, AgentId AgentId, ExecutorId ExecutorId, Protocol.Bytes Data)
        : Command;
}
