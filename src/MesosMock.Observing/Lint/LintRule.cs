using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

/// <summary>Describes a rule of the linter.</summary>
internal sealed record LintRuleInfo
{
    /// <summary>The lint rule's id, such as <c>ACK-MISSING</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The severity of the rule's findings, unless <see cref="Fires"/> names
    /// another.</summary>
    public required Severity Severity { get; init; }

    /// <summary>Describes the behaviour that the lint rule reports.</summary>
    public required string Fires { get; init; }

    /// <summary>Similar behaviour that the rule does not report.</summary>
    public required string Spares { get; init; }

    /// <summary>What a framework should do instead.</summary>
    public required string Remedy { get; init; }

    /// <summary>Where Mesos requires the correct behaviour, or where the mistake has caused
    /// harm.</summary>
    public required string Source { get; init; }

    /// <summary>Whether a stop in a debugger can break the rule, so that it reports nothing while
    /// the time limits are off.</summary>
    internal bool DependsOnTime { get; init; }
}

/// <summary>A rule of the linter. It reports only what it can prove from what it saw.</summary>
internal abstract class LintRule
{
    /// <summary>The subject of a finding that is about the framework itself.</summary>
    protected const string NoSubject = "";

    protected const string HttpApi = "Apache Mesos, docs/scheduler-http-api.md";
    protected const string Reconciliation = "Apache Mesos, docs/reconciliation.md";
    protected const string HighAvailability =
        "Apache Mesos, docs/high-availability-framework-guide.md";
    protected const string FrameworkGuide = "Apache Mesos, docs/app-framework-development-guide.md";
    protected const string MasterValidation = "Apache Mesos, src/master/validation.cpp";

    public abstract LintRuleInfo Info { get; }

    protected static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);

    protected static string Text(TimeSpan span) => SpanText.Rough(span);

    protected static string Short(string id) => $"{ShortId.Of(id)}";

    /// <summary>A task as the subject of a finding; an empty subject means the framework.</summary>
    protected static string SubjectOf(TaskId id) => id.Value.Length > 0 ? id.Value : "(empty id)";
}

/// <summary>A lint rule with one instance per framework id. It sees a call or an event after the
/// master has acted on it, and before the linter updates its own state.</summary>
internal abstract class FrameworkRule : LintRule
{
    public WatchedFramework Framework { get; set; } = null!; // set before anything is seen

    /// <summary>The kinds of traffic that <see cref="OnCall"/> and <see cref="OnEvent"/> are called
    /// for.</summary>
    public virtual Traffic Watches => Traffic.None;

    /// <summary>Whether a finding about an ACCEPT says why the master refuses its tasks.</summary>
    protected virtual bool ExplainsRefusedLaunch => false;

    /// <summary>The linter's current time, which is real, not simulated.</summary>
    protected TimeSpan Now => Framework.Now;

    protected string Name => Framework.Name;

    protected Observers Observers => Framework.Observers;

    protected IClusterFacts Cluster => Framework.Cluster;

    protected bool AreLimitsOff => Observers.TimeLimits.AreOff;

    public virtual void OnSubscribed(SeenStream stream)
    {
    }

    public virtual void OnCall(in SeenCall seen)
    {
    }

    public virtual void OnEvent(in SeenEvent seen)
    {
    }

    public virtual void OnRequest(SeenRequest request)
    {
    }

    public virtual void OnEnded(SeenStream stream)
    {
    }

    /// <summary>Called about once a second while the framework is subscribed.</summary>
    public virtual void OnTick(SeenStream stream)
    {
    }

    /// <summary>The call that the lint rule waits for, and reports if it is late; null for
    /// none.</summary>
    public virtual Owed? FindOwed(SeenStream stream) => null;

    /// <summary>Whether a time limit of the rule runs, so that a finding may come if the framework
    /// does nothing. In doubt it is true: a test that stops waiting too early misses the bug.
    /// </summary>
    public virtual bool IsWaiting(SeenStream stream) => false;

    /// <summary>The real time until the rule reports an error, unless the framework acts; null if
    /// no such time runs.</summary>
    public virtual TimeSpan? FindTimeToError(SeenStream stream) => null;

    /// <summary>How a message names a task. The finding's subject has its id.</summary>
    protected string LabelOf(string id) =>
        Cluster.Journal.TaskNames.Find(id, Framework.Record) is { IsNameInId: false } task
            ? task.Text
            : id;

    /// <summary>How much of a time limit has passed, such as <c>40 s of 2 min</c>.</summary>
    protected string Progress(TimeSpan passed, TimeSpan limit) => AreLimitsOff
        ? ExpectationText.NoTimeLimit
        : $"{passed.TotalSeconds:0} s of {SpanText.Exact(limit)}";

    protected void Report(Claim claim)
    {
        Framework.Findings.Add(Info, Framework.Id.Value, Name, claim);
        if (ExplainsRefusedLaunch)
        {
            Framework.Refusals.OnLaunchBlamed(claim.Remedy ?? Info.Remedy);
        }
    }

    protected void Report(string subject, string message, params long[] evidence) =>
        Report(new Claim(subject, message, evidence));

    /// <summary>Drops the entries of agents that the cluster has forgotten, once they are most of
    /// a table. Call it before adding to the table.</summary>
    protected void DropForgotten<T>(Dictionary<AgentId, T> byAgent)
    {
        var agents = Cluster.AgentTable;
        if (byAgent.Count <= 2 * agents.All.Count)
        {
            return;
        }

        foreach (var id in byAgent.Keys.Where(id => !agents.TryFind(id, out _)))
        {
            byAgent.Remove(id);
        }
    }
}

/// <summary>A call that the linter expects from a framework, and that is not overdue yet.</summary>
/// <param name="Entry">The journal entry at which the obligation began.</param>
/// <param name="Text">The obligation in words, with the time so far and the limit.</param>
internal sealed record Owed(long Entry, string Text)
{
    /// <summary>Whether the finding will be an error, which fails a test.</summary>
    public bool IsError { get; init; }
}

/// <summary>A lint rule about attempts to subscribe. These may have no framework id, so each
/// framework name has an instance.</summary>
internal abstract class AttemptRule : LintRule
{
    public WatchedName Caller { get; set; } = null!; // set before anything is seen

    protected string Name => Caller.Name;

    public abstract void OnAttempt(Attempt attempt);

    /// <summary>Called about once a second for each subscribed framework with the name that this
    /// lint rule watches.</summary>
    public virtual void OnTick()
    {
    }

    protected void Report(Claim claim) => Caller.Findings.Add(Info, Name, Name, claim);
}
