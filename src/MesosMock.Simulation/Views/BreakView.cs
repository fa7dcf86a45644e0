namespace MesosMock.Simulation.Views;

/// <summary>The breakpoints, and where the cluster is stopped. Immutable.</summary>
/// <param name="Breakpoints">The oldest first.</param>
/// <param name="Current">The breakpoint at which the cluster is stopped; null for none.</param>
/// <param name="IsAtMessage">Whether the next waiting message has hit a breakpoint.</param>
internal sealed record BreakView(
    IReadOnlyList<BreakpointView> Breakpoints, int? Current, bool IsAtMessage);

/// <param name="Number">The number used to remove the breakpoint.</param>
/// <param name="Expression">The breakpoint's expression, as the user wrote it.</param>
/// <param name="Hits">How often the expression has become true.</param>
/// <param name="LostUpdates">The number of updates whose retries the breakpoint drops.</param>
internal sealed record BreakpointView(int Number, string Expression, int Hits, int LostUpdates)
{
    /// <summary>What screens say of the breakpoint.</summary>
    public required string Title { get; init; }

    public string ClearLine => $"{BreakActions.Clear} {Number}";
}
