namespace MesosMock.Simulation.Views;

/// <summary>What the console needs of actions beyond <see cref="IClusterConsole"/>, whose answers
/// have only the released words.</summary>
internal interface IScreenActions
{
    /// <summary>Like <see cref="IClusterConsole.Act"/>, for a line that the user has not typed.
    /// </summary>
    void ActForKey(string line, Action<CallReply> take);

    /// <inheritdoc cref="IClusterConsole.Check"/>
    void FindRefusals(
        IReadOnlyList<string> lines, Action<IReadOnlyList<ActionRefusal?>> take);

    /// <inheritdoc cref="IClusterConsole.Foretell"/>
    void Forecast(
        IReadOnlyList<string> lines, Action<IReadOnlyList<ActionSentence?>> take);
}
