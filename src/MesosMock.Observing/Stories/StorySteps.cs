using System.Text.RegularExpressions;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Stories;

/// <summary>The steps of one story. Steps of one kind that come close together share a line, so
/// that an action on 100 agents reads like an action on one.</summary>
internal sealed class StorySteps(Instant start)
{
    // A longer story keeps its beginning and its newest lines.
    private const int LinesMax = 24;
    private const int FirstLinesKept = 8;

    private const int NamesMax = 3;
    private const int CharactersMax = 200;

    // Bounds the memory of a story, since frameworks choose names of any length.
    public const int KeptCharactersMax = 8 * CharactersMax;

    private static readonly TimeSpan SameLineGapMax = TimeSpan.FromSeconds(3);

    // A line of a story whose steps span at least this time shows that duration.
    private static readonly TimeSpan LengthMin = TimeSpan.FromSeconds(1);

    private readonly List<Line> _lines = [];
    private int _dropped;

    public int Count => _lines.Count;

    /// <summary>Truncates text from a user or a framework to fit one line of a story.</summary>
    public static string Clip(string text) =>
        ClipOutput(ShortId.Words(TextLengths.Clip(text, KeptCharactersMax)));

    /// <summary>A title, a step or a verdict with whole names, which each screen fits to its
    /// width.</summary>
    public static string Keep(string text) =>
        ShortNames.Of(TextLengths.Clip(text, KeptCharactersMax));

    /// <summary>Truncates a program's output, whose long words are no ids.</summary>
    public static string ClipOutput(string text) => text.Length <= CharactersMax
        ? text
        : $"{string.Concat(text.EnumerateRunes().Take(CharactersMax - 1))}…";

    public void Add(Instant time, StepText text, bool isCaused)
    {
        // In a line above the newest failure, a retry would seem to come before that failure.
        var first = text.IsStart ? _lines.FindLastIndex(kept => kept.Text.IsFailure) + 1 : 0;
        var line = _lines.Skip(first).LastOrDefault(kept => kept.Text.EqualsExceptForName(text)
            && kept.IsCaused == isCaused
            && time - kept.Last <= SameLineGapMax);
        if (line is null)
        {
            line = new Line(time, text, isCaused);
            var previous = _lines.FindLastIndex(kept => kept.First <= time);
            _lines.Insert(previous + 1, line);
        }

        line.Add(time, text);
        if (_lines.Count > LinesMax)
        {
            _lines.RemoveAt(FirstLinesKept);
            _dropped++;
        }
    }

    public void Remove(StepText text) => _lines.RemoveAll(line => line.Text == text);

    /// <param name="others">Steps that are kept elsewhere, since they change or go away. Each is
    /// put after the steps up to its time.</param>
    public List<StoryStep> ToList(IEnumerable<StoryStep> others)
    {
        var steps = _lines.ConvertAll(line =>
            new StoryStep(line.First - start, line.Text.Kind, line.ToText(), line.IsCaused)
            {
                IsMinor = line.Text.IsMinor,
                IsRoutine = line.Text.IsFinish && line != _lines[0],
                IsKill = line.Text.IsKill,
                Finding = line.Text.Finding is var (title, message)
                    ? new(Keep(title), Keep(message))
                    : null,
            });
        if (_dropped > 0)
        {
            var text = $"… {Counts.Of(_dropped, "more step")}; the Timeline has them";
            var after = steps[FirstLinesKept - 1].After;
            var gap = new StoryStep(after, StoryStepKind.Cluster, text, IsCaused: false);
            steps.Insert(FirstLinesKept, gap);
        }

        foreach (var other in others)
        {
            steps.Insert(steps.FindLastIndex(step => step.After <= other.After) + 1, other);
        }

        return steps;
    }

    private sealed class Line(Instant first, StepText text, bool isCaused)
    {
        // A later step about a further task counts as a new task, even if it is a repetition.
        private const int KnownTasksMax = 256;

        private readonly List<string> _names = [];
        private readonly NameCounts _groups = new();
        private readonly HashSet<int> _knownTasks = [];
        private int _count;
        private int _steps;

        // The agent of all launches; empty if there are several, and for other steps.
        private string _agent = text.Agent;

        public Instant First => first;

        public Instant Last { get; private set; }

        public StepText Text => text;

        public bool IsCaused => isCaused;

        public void Add(Instant time, StepText step)
        {
            Last = time;
            _steps++;
            _agent = step.Agent == _agent ? _agent : "";
            if (step.Task is { } task)
            {
                if (!IsNew(task, step.Agent))
                {
                    return;
                }

                _groups.Add(task);
            }

            _count++;
            if (_names.Count < NamesMax && (step.Task?.Text ?? step.Name) is { Length: > 0 } name)
            {
                _names.Add(Keep(Join(name, On(step.Agent))));
            }
        }

        public string ToText()
        {
            var length = Last - first >= LengthMin ? $"within {SpanText.Rough(Last - first)}" : "";
            var times = $"({_steps:N0} times)";
            if (_names.Count == 0)
            {
                return Keep(Join(text.Before, text.After, _steps > 1 ? times : "", length));
            }

            var repeats = _steps > _count ? times : "";
            if (_count == 1 && !text.NamesTaskState)
            {
                var noun = text.NeedsNoun ? text.Noun : "";
                return Keep(Join(text.Before, noun, _names[0], text.After, repeats, length));
            }

            if (_count > NamesMax && text is { Task: not null, NeedsNoun: false })
            {
                var after = Join(text.PluralAfter, On(_agent), repeats, length);
                return Keep(Join(text.Before, _groups.Text, after));
            }

            // Ids come last, since they may be longer than the screen is wide.
            var counted = Counts.Of(_count, text.Noun);
            var news = Join(text.Before, counted, text.PluralAfter, repeats, length);
            var more = _count > _names.Count ? ", …" : "";
            return Keep($"{news}: {string.Join(", ", _names)}{more}");
        }

        /// <summary>Keeps only a hash, since an id may have any length.</summary>
        private bool IsNew(TaskLabel task, string agent)
        {
            var hash = StableHash.Add(StableHash.Add(StableHash.Seed, task.Id), agent);
            return _knownTasks.Count < KnownTasksMax
                ? _knownTasks.Add(hash)
                : !_knownTasks.Contains(hash);
        }

        private static string On(string agent) => agent is "" ? "" : $"on {agent}";

        private static string Join(params string[] parts) =>
            string.Join(' ', parts.Where(part => part.Length > 0));
    }
}

/// <summary>The words of a story's step. Steps that differ only in the name of their subject share
/// a line.</summary>
/// <param name="Kind">Who acted.</param>
/// <param name="Before">The words before the name.</param>
/// <param name="Name">An agent, an executor or an offer; may be empty.</param>
/// <param name="After">The words after the name.</param>
internal sealed partial record StepText(
    StoryStepKind Kind, string Before, string Name = "", string After = "")
{
    // In a story, the masters' log lines say more than the failover fault's own journal entries.
    private const string Failover = "master.failover";

    /// <summary>Whether the story step is less important than task states and framework
    /// calls.</summary>
    public bool IsMinor => Kind switch
    {
        StoryStepKind.Cluster => !IsRepair,
        StoryStepKind.Told => !NamesTaskState,
        _ => IsReconciliation,
    };

    /// <summary>The words that follow the names in a story's line if there are several.</summary>
    public string PluralAfter { get; private init; } = After;

    /// <summary>The noun that a story line uses when it counts the step's subjects.</summary>
    public string Noun { get; private init; } = "task";

    /// <summary>Whether the noun also stands before a single name.</summary>
    public bool NeedsNoun { get; private init; }

    /// <summary>The task that stands in place of the name; null for other steps.</summary>
    public TaskLabel? Task { get; private init; }

    /// <summary>The short id of a launch's agent; empty for other steps.</summary>
    public string Agent { get; private init; } = "";

    public bool NamesTaskState { get; private init; }

    /// <summary>Whether the step tells of TASK_FINISHED.</summary>
    public bool IsFinish { get; private init; }

    /// <summary>Whether the step tells of a task that has failed or is lost.</summary>
    public bool IsFailure { get; private init; }

    /// <summary>Whether the step tells of a launch, or of TASK_RUNNING.</summary>
    public bool IsStart { get; private init; }

    /// <inheritdoc cref="StoryStep.IsKill"/>
    public bool IsKill { get; private init; }

    /// <summary>Null unless the step tells of a lint finding.</summary>
    public StepFinding? Finding { get; private init; }

    private bool IsRepair { get; init; }

    private bool IsReconciliation { get; init; }

    /// <summary>The story step for an entry of the journal; null for a routine entry.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="arrives">Whether events reach the entry's framework now.</param>
    public static StepText? Of(in JournalEntry entry, bool arrives)
    {
        var who = entry.Framework ?? "a framework";
        return entry switch
        {
            { Kind: JournalKind.Event } => OfEvent(entry, arrives ? $"told {who}:" : "not told:"),
            { KillsUnknownTask: true } => OfCall($"{who} sent KILL for", entry.Label) with
            {
                Noun = "unknown task",
                NeedsNoun = true,
            },
            { CallType: CallType.Kill } =>
                OfCall($"{who} sent KILL for", entry.Label) with { IsKill = true },
            { CallType: CallType.Reconcile } =>
                OfCall($"{who} sent RECONCILE") with { IsReconciliation = true },
            { CallType: CallType.Teardown or CallType.Shutdown or CallType.Subscribe } =>
                OfCall($"{who} sent {entry.Type}"),
            { Kind: JournalKind.Refusal } =>
                OfCall($"{who} sent {entry.Type}, and got {entry.Detail}"),
            { StreamChange: StreamChange.ClosedByClient, Framework: not null } =>
                OfCall($"{who} closed its stream"),
            { Kind: JournalKind.End } => new(StoryStepKind.Told, $"the stream of {who} ended"),
            { FaultMoment: FaultMoment.Fired, Type: not Failover } =>
                new(StoryStepKind.Cluster, $"fault {entry.Type} fired"),
            { FaultMoment: FaultMoment.Expired, Type: not Failover } =>
                new(StoryStepKind.Cluster, $"fault {entry.Type} is over"),
            { Kind: JournalKind.Draw, Agent: { } hit } =>
                new(StoryStepKind.Cluster, SettingText.DescribeHit(entry.Type), hit)
                {
                    Noun = "agent",
                },
            { Agent: { } agent, Content: AgentChange change } => OfAgent(agent, change),
            { Kind: JournalKind.Note, Type: JournalEntry.OfMaster, Detail: { } text } =>
                new(StoryStepKind.Cluster, ShortenMasterIds(text)),
            _ => null,
        };
    }

    public static StepText OfLaunch(ClusterTask task) =>
        OfCall($"{task.Framework.Info.Name} launched", task.Label) with
        {
            Agent = SelectorMatcher.ShortIdOf(task.Agent),
            IsStart = true,
        };

    public static StepText OfIgnoredWindow(ClusterTask task) =>
        OfCall($"{task.Framework.Info.Name} had launched", task.Label) with
        {
            After = "on an offer that announced the window",
            PluralAfter = "on offers that announced the window",
        };

    public static StepText OfRepair(string title) =>
        new(StoryStepKind.Cluster, title) { IsRepair = true };

    public static StepText OfFinding(string title, string message) =>
        new(StoryStepKind.Finding, $"{title}: {message}") { Finding = new(title, message) };

    public bool EqualsExceptForName(StepText other) =>
        Equals(other with { Name = Name, Task = Task, Agent = Agent });

    private static StepText OfCall(string words, TaskLabel? task = null) =>
        new(StoryStepKind.Did, words) { Task = task };

    private static StepText? OfEvent(in JournalEntry entry, string prefix) => entry switch
    {
        { Label: { } task, State: { } state } =>
            new(StoryStepKind.Told, prefix, After: state["TASK_".Length..] + HealthOf(entry))
            {
                Task = task,
                NamesTaskState = true,
                IsFinish = entry.TaskState == Protocol.V1.TaskState.Finished,
                IsFailure = entry.TaskState?.IsFailure() is true,
                IsStart = entry.TaskState == Protocol.V1.TaskState.Running,
            },
        { EventType: EventType.Rescind } =>
            new(StoryStepKind.Told, $"{prefix} RESCIND of", entry.Detail ?? "") { Noun = "offer" },
        { EventType: EventType.Failure } =>
            new(StoryStepKind.Told, $"{prefix} FAILURE of", entry.Detail ?? entry.Agent ?? "")
            {
                Noun = entry.Detail is null ? "agent" : "executor",
            },
        { EventType: EventType.Error } => new(StoryStepKind.Told, $"{prefix} ERROR {entry.Detail}"),
        { EventType: EventType.Message or EventType.InverseOffers } =>
            new(StoryStepKind.Told, $"{prefix} {entry.Type}"),
        _ => null,
    };

    private static string HealthOf(in JournalEntry update) => update.Healthy switch
    {
        true => ", healthy",
        false => ", unhealthy",
        null => "",
    };

    private static StepText OfAgent(string agent, AgentChange change) =>
        new(StoryStepKind.Cluster, Before: "", agent, change.Summary)
        {
            Noun = "agent",
            PluralAfter = change.PluralSummary,
        };

    private static string ShortenMasterIds(string text) => MasterId().Replace(text, "$1");

    // A UUID, whose first part is kept as the master's short id.
    [GeneratedRegex("([0-9a-f]{8})(-[0-9a-f]{4}){3}-[0-9a-f]{12}")]
    private static partial Regex MasterId();
}
