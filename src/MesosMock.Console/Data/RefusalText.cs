namespace MesosMock.Console.Data;

/// <summary>Rewords an action's refusal for the screen. The cluster's reply keeps its released
/// wording, since the digests in record files cover it.</summary>
internal static class RefusalText
{
    private const string NeedsFile = "saving needs a start with -c FILE, which may be empty";
    private const string AfterUndoOfAll = $": {HealAllAction.Name} cannot be undone";

    public static string Of(string reason) => ShortId.Words(reason)
        .Replace(TaskAction.StateIsSent, "the update was sent", StringComparison.Ordinal)
        .Replace(AgentAction.IsDead, "is killed already", StringComparison.Ordinal)
        .Replace(AgentAction.IsAway, "cannot be reached", StringComparison.Ordinal)
        .Replace(AfterUndoOfAll, ": all failures are undone already", StringComparison.Ordinal)
        .Replace(RatioLines.NoFile, NeedsFile, StringComparison.Ordinal);
}
