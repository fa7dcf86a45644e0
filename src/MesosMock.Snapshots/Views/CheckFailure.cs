namespace MesosMock.Snapshots.Views;

/// <summary>A failure of a check of <c>grade</c> that is one action. The console makes its
/// experiments from these.</summary>
/// <param name="Check">The check's id.</param>
/// <param name="Title">What the action does; <c>{task}</c> stands for words such as "a task".
/// </param>
/// <param name="Line">The action, with <c>{task}</c>, <c>{agent}</c> and <c>{framework}</c>.
/// </param>
/// <param name="Kind">What an action of the user must be to count as this failure.</param>
internal sealed record CheckFailure(string Check, string Title, string Line, FailureKind Kind)
{
    /// <summary>Whether the action hits a task, or the agent of one.</summary>
    public bool NeedsTask { get; init; }

    /// <summary>Whether a framework may handle it with other code for each app.</summary>
    public bool HitsEachApp { get; init; }
}
