namespace MesosMock.Console.Commands;

/// <summary>The keys that inject failures into the selection. They work the same on the board and
/// in the lists.</summary>
/// <param name="findKind">Finds the kind of the selected rows; null for none.</param>
/// <param name="select">Finds the rows, or says why there are none and returns null.</param>
internal sealed class RowKeys(Func<TargetKind?> findKind, Func<ConsoleContext, Selection?> select)
{
    public const string Describe = "describe";
    public const string PartitionName = "cut-off";
    public const string ForceHelp = "fails or drops the task, or gives it another state";
    public const string UnknownTask =
        "nothing was done: the master does not know this task until its agent reregisters";

    /// <summary>Whether the key bar keeps its keys wherever the cursor is.</summary>
    public bool IsOnBoard { get; init; }

    private bool HasAgents => findKind() is not (null or TargetKind.Framework);

    private bool IsInOffers => !IsOnBoard && findKind() == TargetKind.Offer;

    public static KeyBinding CreateDescribe(Action<ConsoleContext> run) =>
        new(Describe, "d", "describes what is selected, with the cause of its state", run);

    public KeyBinding[] Create() =>
    [
        OnAgents("force", "f", ForceHelp, OpenStates) with
        {
            TakesOnlyFreeKeys = true,
            Applies = () => HasAgents && !IsInOffers,
        },
        OnRows(PartitionName, "c",
            "partitions the agent for a minute, or disconnects the framework", Partition) with
        {
            // The label would not be true of a framework.
            FindRank = () => findKind() == TargetKind.Framework ? KeyRank.Hidden : KeyRank.Usual,
        },
        OnAgents("kill", "K", "kills the agent, or the task's agent; asks first",
            (rows, context) => ActOnAgents("agents kill", rows, context)),
        OnRows("rescind", "r",
            "rescinds the offer, or those of the agent or framework", Rescind) with
        {
            FindRank = () => IsInOffers ? KeyRank.First : KeyRank.Last,
        },
    ];

    /// <summary>Key bindings that force a task state without the menu.</summary>
    public KeyBinding[] CreateShortcuts() =>
    [
        OnAgents("fail", "", "fails the task; on an agent, its first running task",
            (rows, context) => Force("FAILED", rows, context)),
        OnAgents("drop", "", "drops the task: TASK_DROPPED",
            (rows, context) => Force("DROPPED", rows, context)),
    ];

    /// <summary>The letter in the menu of states that does what a shortcut does; null for other
    /// bindings.</summary>
    public static char? FindStateLetter(string binding) => binding switch
    {
        "fail" => 'f',
        "drop" => 'd',
        _ => null,
    };

    public static void SuggestOffer(Selection rows, ConsoleContext context)
    {
        var other = rows.View.Agents.FirstOrDefault(agent => agent.Offers.Count > 0);
        if (other is null)
        {
            SuggestNextOffer("no offer is outstanding", context);
            return;
        }

        var id = ShortId.Of(other.Id.Value);
        var owner = rows.Kind == TargetKind.Framework ? "framework" : "agent";
        var subject = rows.Group?.Name ?? $"this {owner}";
        context.Suggest(new Suggestion(
            $"{subject} has no outstanding offer",
            $"rescind one of {id}",
            $"offers rescind offer(agent={id})"));
    }

    public static void SuggestNextOffer(string reason, ConsoleContext context) => context.Suggest(
        new(reason, "rescind the next one", "fault add offer.timeout --max 1 timeout=0s"));

    private KeyBinding OnAgents(
        string name, string key, string help, Action<Selection, ConsoleContext> run) =>
        OnRows(name, key, help, run) with { Applies = () => HasAgents };

    private KeyBinding OnRows(
        string name, string key, string help, Action<Selection, ConsoleContext> run)
    {
        return new KeyBinding(name, key, help, SelectAndRun)
        {
            Applies = () => findKind() is not null,
        };

        void SelectAndRun(ConsoleContext context)
        {
            if (select(context) is { } rows)
            {
                run(rows, context);
            }
        }
    }

    private static void OpenStates(Selection rows, ConsoleContext context)
    {
        if (FindForceProblem(rows, context.Hints) is { } problem)
        {
            context.Notify(problem, Tone.Lost);

            // Ignore the next typed letter, which was meant for the menu that did not open.
            context.IgnoreTyping();
            return;
        }

        context.Open(ChaosMenus.ForStates(rows.KeysOf(TargetKind.Task), context));
    }

    private static void Force(string state, Selection rows, ConsoleContext context)
    {
        if (FindForceProblem(rows, context.Hints) is { } problem)
        {
            context.Notify(problem, Tone.Lost);
            return;
        }

        context.Act(rows.RequestOf("tasks force", TargetKind.Task, state));
    }

    private static string? FindForceProblem(Selection rows, KeyHints hints) => rows.Tasks switch
    {
        [] => "nothing was done: no task was running on this agent",
        [var task] when rows.View.IsUnknown(task) => UnknownTask,

        // The ended task's ID may already belong to a new task on another agent.
        [var task] when task.State.IsTerminal() =>
            $"this task has ended; select another with {hints.Moves}",
        _ => null,
    };

    private static void Partition(Selection rows, ConsoleContext context)
    {
        if (rows.Kind == TargetKind.Framework)
        {
            context.Act(rows.RequestOf("frameworks disconnect", TargetKind.Framework));
            return;
        }

        ActOnAgents("agents partition", rows, context);
    }

    private static void ActOnAgents(string action, Selection rows, ConsoleContext context)
    {
        if (rows.Agents.Count == 0)
        {
            context.Notify("nothing was done: the master no longer knows the agent", Tone.Lost);
            return;
        }

        context.Act(rows.RequestOf(action, TargetKind.Agent));
    }

    private static void Rescind(Selection rows, ConsoleContext context)
    {
        if (rows.Offers.Count == 0)
        {
            SuggestOffer(rows, context);
        }
        else if (rows is { Kind: not TargetKind.Offer, Agents: [var agent] })
        {
            // The rescind action selects the offer by its agent, since the offer on the screen may
            // just have been replaced.
            context.Act($"offers rescind offer(agent={ShortId.Of(agent.Id.Value)})");
            if (!context.IsReadOnly)
            {
                rows.Unmark?.Invoke();
            }
        }
        else
        {
            context.Act(rows.RequestOf("offers rescind", TargetKind.Offer));
        }
    }
}
