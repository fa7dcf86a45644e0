using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Actions;

/// <summary>An action's reason for a refusal, its forecast, or a remark after its effect.</summary>
/// <param name="Text">The released words. Programs and the digests of records depend on them.
/// </param>
/// <param name="Facts">What screens word instead; null if the text suits them, too.</param>
internal sealed record ActionSentence(string Text, SentenceFacts? Facts = null)
{
    public Remedy Remedy { get; init; }

    [return: NotNullIfNotNull(nameof(text))]
    public static implicit operator ActionSentence?(string? text) =>
        text is null ? null : new(text);

    /// <summary>A sentence with a task's id, in place of which screens have its label.</summary>
    public static ActionSentence Around(string before, TaskLabel task, string after) =>
        new($"{before}{task.Id}{after}", new SentenceFacts.OfTask(before, task, after));

    /// <summary>Such as <c>task web-1 has no check</c>.</summary>
    public static ActionSentence Of(TaskLabel task, string state) =>
        Around("task ", task, $" {state}");

    /// <summary>A sentence that begins with the name of a parameter or of a setting, in place of
    /// which screens have the label of its field.</summary>
    public static ActionSentence OfField(string name, string after) =>
        new($"{name}{after}", new SentenceFacts.OfField(name, after));

    /// <summary>The same sentence, about a failure that the user can end.</summary>
    public ActionSentence OfActiveFailure() => this with { Remedy = Remedy.EndFailure };
}

/// <summary>What helps after a refusal. The console names the key for it.</summary>
internal enum Remedy
{
    None,
    EndFailure,
    ListActive,
    AllowEndedTasks,
    ResumeTime,
}

/// <summary>The facts of a sentence whose released words do not suit a screen.</summary>
internal abstract record SentenceFacts
{
    private SentenceFacts()
    {
    }

    /// <summary>The words that a mock in another process has sent.</summary>
    public sealed record Received(string Text) : SentenceFacts;

    public sealed record OfTask(string Before, TaskLabel Task, string After) : SentenceFacts;

    public sealed record TaskEnded(TaskLabel Task, TaskState State) : SentenceFacts;

    public sealed record AgentOfTaskAway(TaskLabel Task) : SentenceFacts;

    /// <param name="Agent">The agent's short id.</param>
    /// <param name="State">The word for its condition.</param>
    /// <param name="IsAsAsked">Whether the action would only repeat that condition.</param>
    public sealed record OfAgent(string Agent, string State, bool IsAsAsked) : SentenceFacts;

    /// <summary>An undo has found no failure of its target.</summary>
    public sealed record NoFailure(TargetKind Kind, string Name) : SentenceFacts;

    public sealed record OffersWithheld(string Framework) : SentenceFacts;

    /// <param name="Kind">The kind of target that the action needs.</param>
    /// <param name="Selector">The line's first selector.</param>
    public sealed record NoTarget(TargetKind Kind, Selector Selector) : SentenceFacts;

    /// <summary>A framework that has not subscribed since a failover.</summary>
    public sealed record UnknownFramework(string Name) : SentenceFacts;

    public sealed record OfField(string Name, string After) : SentenceFacts;

    public sealed record OfExpectation(string Key, string After) : SentenceFacts;

    public sealed record EmptyField(string Name) : SentenceFacts;

    public sealed record NoFile : SentenceFacts;

    /// <param name="Fault">The name of the rule's fault.</param>
    /// <param name="State">The word for the rule's state; null if the rule is over.</param>
    public sealed record OfRule(string Fault, string? State) : SentenceFacts;

    /// <param name="Sum">The sum of ratios that exclude each other.</param>
    /// <param name="IsOfAgents">Whether they are those of agents, and not of tasks.</param>
    /// <param name="IsLater">Whether it is the sum after the temporary values.</param>
    public sealed record SumTooHigh(double Sum, bool IsOfAgents, bool IsLater) : SentenceFacts;

    /// <summary>A setting that has no effect while all of the others are 0. No others stand for
    /// all ratios of agents, which are too many to name.</summary>
    public sealed record IdleSetting(string Name, IReadOnlyList<string> Others) : SentenceFacts;

    /// <param name="Detection">How long the master takes to notice a partition.</param>
    /// <param name="Field">The parameter or setting with the partition's length.</param>
    public sealed record Unnoticed(string Detection, string Field) : SentenceFacts;

    /// <summary>An action's own duration ends its fault before the fault has its effect.</summary>
    public sealed record EndsTooEarly : SentenceFacts;

    /// <summary>A part of a fault that needs finite capacity.</summary>
    public sealed record InfiniteCapacity(string Part) : SentenceFacts;

    /// <summary>A key would add a fault that is active already.</summary>
    public sealed record ActiveAlready(string Fault) : SentenceFacts;

    /// <param name="Action">An action that nothing undoes.</param>
    /// <param name="Title">Its title.</param>
    public sealed record NoUndo(ActionInfo Action, string Title) : SentenceFacts;

    /// <param name="Title">The title of an action that has ended by itself.</param>
    public sealed record Over(string Title) : SentenceFacts;

    /// <param name="Title">The title of an action whose undo is refused for now.</param>
    /// <param name="Reason">That refusal.</param>
    public sealed record UndoRefused(string Title, ActionSentence Reason) : SentenceFacts;

    /// <param name="Reason">Why the last action is not undone.</param>
    /// <param name="Next">The title of the action that the next undo takes back.</param>
    public sealed record UndoSkips(ActionSentence Reason, string Next) : SentenceFacts;

    /// <param name="Reason">Why the last action is not undone; null if that needs no words.</param>
    public sealed record NothingToUndo(ActionSentence? Reason) : SentenceFacts;
}
