using MesosMock.Simulation.Master;

namespace MesosMock.Console.Commands;

/// <summary>The keys that inject failures into the selection. They work the same on the board and
/// in the lists.</summary>
/// <param name="findKind">Finds the kind of the selected rows; null for none.</param>
/// <param name="select">Finds the rows, or says why there are none and returns null.</param>
internal sealed class RowKeys(Func<TargetKind?> findKind, Func<ConsoleContext, Selection?> select)
{
    public const string Describe = "describe";
    public const string ForceWord = "fail task";
    public const string ForceHelp = "forces a task state: then f fails, d drops";
    public const string UnknownTask =
        "nothing was done: the master does not know this task until its agent re-registers";

    /// <summary>Whether the selection is a whole group of agents.</summary>
    public Func<bool> IsOnGroup { get; init; } = () => false;

    public static KeyBinding CreateDescribe(Action<ConsoleContext> run) =>
        new(Describe, "d", "describe", "describes the row, with its cause and findings", run)
        {
            FindRank = () => KeyRank.First,
        };

    public KeyBinding[] Create() =>
    [
        OnAgents("force", "f", ForceWord, ForceHelp, OpenStates) with
        {
            TakesOnlyFreeKeys = true,
            FindRank = RankFor(TargetKind.Task),
        },
        OnRows("cut-off", "c", "cut off agent",
            "partitions the agent for a minute; disconnects a framework", CutOff) with
        {
            FindWord = () => findKind() == TargetKind.Framework
                ? "disconnect framework"
                : FindWordForGroup("cut off"),
            FindRank = RankFor(TargetKind.Agent, TargetKind.Framework),
        },
        OnAgents("kill", "K", "kill agent", "kills the agent, also that of a task; asks first",
            (rows, context) => ActOnAgents("agents kill", rows, context)) with
        {
            FindWord = () => FindWordForGroup("kill"),
        },
        OnRows("rescind", "r", "rescind offers",
            "rescinds the offer, or those of the agent or framework", Rescind) with
        {
            FindRank = RankFor(TargetKind.Offer),
        },
    ];

    /// <summary>Key bindings that force a task state without the menu.</summary>
    public KeyBinding[] CreateShortcuts() =>
    [
        OnAgents("fail", "", "fail task", "fails the task; on an agent, its first running task",
            (rows, context) => Force("FAILED", rows, context)),
        OnAgents("drop", "", "drop task", "drops the task: TASK_DROPPED",
            (rows, context) => Force("DROPPED", rows, context)),
    ];

    public static void SuggestOffer(Selection rows, ConsoleContext context)
    {
        var other = rows.View.Agents.FirstOrDefault(agent => agent.Offers.Count > 0);
        if (other is null)
        {
            context.Suggest(new Suggestion(
                "no offer is outstanding",
                "rescinds the next one",
                "fault add offer.timeout --max 1 timeout=0s"));
            return;
        }

        var id = ShortId.Of(other.Id.Value);
        var owner = rows.Kind == TargetKind.Framework ? "framework" : "agent";
        var subject = rows.Group?.Name ?? $"this {owner}";
        context.Suggest(new Suggestion(
            $"{subject} has no outstanding offer",
            $"rescinds one of {id}",
            $"offers rescind offer(agent={id})"));
    }

    private string? FindWordForGroup(string verb) => IsOnGroup() ? $"{verb} group" : null;

    /// <summary>Ranks a binding for the key bar: one that acts on the selected row itself gets
    /// space first.</summary>
    private Func<KeyRank> RankFor(params TargetKind?[] kinds) =>
        () => kinds.Contains(findKind()) ? KeyRank.Usual : KeyRank.Last;

    private KeyBinding OnAgents(
        string name, string key, string word, string help, Action<Selection, ConsoleContext> run) =>
        OnRows(name, key, word, help, run) with
        {
            Applies = () => findKind() is not (null or TargetKind.Framework),
        };

    private KeyBinding OnRows(
        string name, string key, string word, string help, Action<Selection, ConsoleContext> run)
    {
        return new KeyBinding(name, key, word, help, SelectAndRun)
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
            $"this task has ended; {hints.Moves} move the cursor to another",
        _ => null,
    };

    private static void CutOff(Selection rows, ConsoleContext context)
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
        }
        else
        {
            context.Act(rows.RequestOf("offers rescind", TargetKind.Offer));
        }
    }
}
