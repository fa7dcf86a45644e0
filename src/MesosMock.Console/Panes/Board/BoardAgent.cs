using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>An agent's place on the board, and what the newest snapshot says about it. The place
/// outlives the agent's id: a host that returns with a new id gets the same place.</summary>
internal sealed class BoardAgent(AgentView first)
{
    // The cursor can reach this many well tasks of an agent; the list of tasks has them all.
    private const int TasksMax = 200;

    private List<TaskView>? _departed;
    private HashSet<TargetKey>? _copies;
    private TaskView[]? _tasks;
    private AgentTrouble? _trouble;
    private TaskSummary? _summary;

    public AgentView View { get; private set; } = first;

    public string Name => NameOf(View);

    /// <summary>The name of the first agent in this place, which keeps the order of ids.</summary>
    public string FirstName { get; } = NameOf(first);

    /// <summary>Why the agent is not offered, and which launch on it was refused; null if unknown.
    /// </summary>
    public AgentOfferNote? OfferNote { get; set; }

    /// <summary>The tasks in launch order, with the unreachable ones and those that have just
    /// failed.</summary>
    public IReadOnlyList<TaskView> Tasks => _tasks ??= ListTasks();

    /// <summary>The number of tasks that <see cref="Tasks"/> leaves out.</summary>
    public int UnlistedTasks
    {
        get
        {
            var beyondLimit = Math.Max(0, View.Tasks.Count - TasksMax);
            var unknown = View.UnknownTaskCount - View.UnknownTasks.Count;
            return beyondLimit - Summary.TroubledBeyondLimit.Length + unknown;
        }
    }

    /// <summary>The share of the CPUs that is in use; above 1 with infinite capacity.</summary>
    public double Use => Summary.Use;

    public AgentTrouble Trouble => _trouble ??= FindTrouble();

    /// <summary>Whether offers have a place beside the agent; an outage takes it.</summary>
    public bool MayHaveOffers =>
        View.Condition < AgentCondition.Restarting || View.Offers.Count > 0;

    // An offer renews the agent's snapshot, but not its list of tasks.
    private TaskSummary Summary => _summary ??= TaskSummary.Of(View);

    /// <summary>Begins a snapshot, and forgets what was added for the one before.</summary>
    public void Update(AgentView agent)
    {
        var hasSameWork = agent.Tasks.Pages == View.Tasks.Pages
            && agent.Executors.Count == View.Executors.Count
            && agent.Info == View.Info;
        if (!hasSameWork)
        {
            _summary = null;
        }

        View = agent;
        OfferNote = null;
        _departed = null;
        _copies = null;
        _tasks = null;
        _trouble = null;
    }

    /// <summary>Adds a task that the agent no longer lists, since it has ended or is unreachable.
    /// </summary>
    public void AddDeparted(TaskView task)
    {
        _departed ??= [];
        _departed.Add(task);
    }

    /// <summary>Marks a task that does the same work as another.</summary>
    public void AddCopy(FrameworkId framework, TaskId id)
    {
        var task = View.Tasks.FirstOrDefault(one => one.Id == id && one.FrameworkId == framework);
        if (task is not null)
        {
            _copies ??= [];
            _copies.Add(TaskRows.KeyOf(task));
        }
    }

    public bool IsCopy(TaskView task) => _copies?.Contains(TaskRows.KeyOf(task)) is true;

    public bool IsTroubled(TaskView task) => TaskLook.IsTroubled(task) || IsCopy(task);

    /// <summary>The tasks, with one that stays on the board because the cursor is on it.</summary>
    public IReadOnlyList<TaskView> TasksWith(TaskView? kept)
    {
        if (kept is null || Tasks.Any(task => TaskRows.KeyOf(task) == TaskRows.KeyOf(kept)))
        {
            return Tasks;
        }

        return InLaunchOrder(Tasks.Append(kept));
    }

    private static string NameOf(AgentView agent) => ShortId.Of(agent.Id.Value).ToString();

    private static TaskView[] InLaunchOrder(IEnumerable<TaskView> tasks) =>
    [
        .. tasks.OrderBy(task => task.LaunchedAt)
            .ThenBy(task => task.Id.Value, StringComparer.Ordinal),
    ];

    private TaskView[] ListTasks()
    {
        var departed = _departed ?? [];
        var all = departed.Where(task => !task.State.IsTerminal())
            .Concat(View.Tasks.Take(TasksMax))
            .Concat(Summary.TroubledBeyondLimit)
            .Concat(View.UnknownTasks)
            .Concat(departed);
        return InLaunchOrder(all.DistinctBy(TaskRows.KeyOf));
    }

    private AgentTrouble FindTrouble()
    {
        var tone = ActiveChangeText.ToneOf(View.Condition);
        if (tone is Tone.Failed or Tone.Unreachable)
        {
            return tone == Tone.Failed ? AgentTrouble.Killed : AgentTrouble.Partitioned;
        }

        // The list decides, since a new task may have taken the id of one that has failed.
        var hasLostTask = _departed is not null && Tasks.Any(TaskLook.IsTroubled);
        var hasTroubledTask = hasLostTask || Summary.HasTrouble || _copies is not null;
        if (hasTroubledTask || OfferNote?.RefusedTask is not null)
        {
            return AgentTrouble.Task;
        }

        return tone == Tone.Running ? AgentTrouble.None : AgentTrouble.OutOfService;
    }

    /// <summary>What it takes a look at each task of the agent to know.</summary>
    private sealed record TaskSummary(double Use, bool HasTrouble, TaskView[] TroubledBeyondLimit)
    {
        public static TaskSummary Of(AgentView agent)
        {
            var use = AgentLoad.OfCpus(agent, view: null).UsedShare;
            if (!agent.Tasks.Any(TaskLook.IsTroubled))
            {
                return new(use, HasTrouble: false, []);
            }

            var beyondLimit = agent.Tasks.Skip(TasksMax).Where(TaskLook.IsTroubled);
            return new(use, HasTrouble: true, [.. beyondLimit]);
        }
    }
}

/// <summary>The worst thing about an agent and its tasks, the worst last.</summary>
internal enum AgentTrouble
{
    None,

    /// <summary>The agent restarts, drains, is removed, or gets no offers for a like reason.
    /// </summary>
    OutOfService,

    /// <summary>A task has failed, is unhealthy or unreachable, runs twice, or its launch was
    /// refused.</summary>
    Task,
    Partitioned,
    Killed,
}
