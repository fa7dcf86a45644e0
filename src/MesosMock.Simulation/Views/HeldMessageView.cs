using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>A scheduler call or event that the mock holds in transit. Immutable.</summary>
/// <param name="Number">The number used to forward or drop the message.</param>
/// <param name="FrameworkId">The framework that receives or sent the message.</param>
/// <param name="FrameworkName">The framework's name.</param>
/// <param name="Rule">The number of the rule that holds the message; 0 at a breakpoint.</param>
/// <param name="Since">When the message was first held.</param>
/// <param name="Message">The original message.</param>
internal sealed record HeldMessageView(
    int Number,
    FrameworkId FrameworkId,
    string FrameworkName,
    int Rule,
    Instant Since,
    TrafficMessage Message)
{
    /// <summary>The most calls and events that are held in transit; further ones are delivered
    /// without being held.</summary>
    public const int CountMax = 1000;

    internal const int NoRule = 0;

    internal bool IsAtBreakpoint => Rule == NoRule;

    /// <summary>The name of the message's task; null without one, or if it is not known.</summary>
    internal string? TaskName { get; init; }

    /// <inheritdoc cref="TaskLabel.HasTwin"/>
    internal bool TaskHasTwin { get; init; }

    /// <summary>The message and its direction for a reader, with the label of its task.</summary>
    internal string Title
    {
        get
        {
            var entry = Message.Describe() with { TaskName = TaskName, TaskHasTwin = TaskHasTwin };
            return $"{TextOf(entry with { Task = entry.Label?.Text })} {Way}";
        }
    }

    /// <summary>Whether the message is a call; else it is an event.</summary>
    public bool IsCall => Message is TrafficMessage.OfScheduler;

    /// <summary>The message in short, such as <c>UPDATE web-1 TASK_RUNNING</c>.</summary>
    public string Text => TextOf(Message.Describe());

    /// <summary>The message's direction in words: <c>to demo</c> or <c>of demo</c>.</summary>
    public string Way => IsCall ? $"of {FrameworkName}" : $"to {FrameworkName}";

    /// <summary>The message as JSON on one line.</summary>
    public string ToJson() =>
        System.Text.Encoding.UTF8.GetString(Message.Encode(WireFormat.Json));

    private static string TextOf(in JournalEntry entry) =>
        string.Join(' ', new[] { entry.Type, entry.Task, entry.State }.OfType<string>());
}
