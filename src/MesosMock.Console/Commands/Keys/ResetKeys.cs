namespace MesosMock.Console.Commands;

/// <summary>The key for a fresh cluster.</summary>
internal static class ResetKeys
{
    public const string Name = "reset-cluster";

    private const int ListedMax = 3;

    public static readonly (string Name, string Text) Hint = (Name, "for a fresh cluster");

    // Not a letter: it may discard the cluster without a question, and Caps Lock turns c into C.
    public static KeyBinding Create() => new(
        Name,
        "Ctrl-R",
        "starts a fresh cluster; the expectation and the breakpoints stay",
        Reset);

    private static void Reset(ConsoleContext context)
    {
        var unsaved = context.Verdicts.Unexported;
        if (unsaved is [])
        {
            context.Act(ClusterActions.ResetAndKeep);
            return;
        }

        var listed = unsaved.TakeLast(ListedMax)
            .Select(entry => $"{CheckText.WordOf(entry.State)}: {entry.Title}");
        var export = context.KeyOf(GlobalKeys.Export, context.Everywhere);
        List<string> lines =
        [
            $"This discards {Counts.Of(unsaved.Count, "failure")} that you have not exported:",
            .. listed.Select(line => $"  {line}"),
        ];

        // A failure of an earlier cluster can be exported only as its replay.
        if (unsaved.Intersect(context.Verdicts.Current).Any())
        {
            lines.Add($"To export a test first, press Esc and then {export}.");
        }

        context.Ask(new Intent.Act(ClusterActions.ResetAndKeep), accept =>
            new Question("start a fresh cluster", string.Join('\n', lines), accept)
            {
                IsFinal = true,
            });
    }
}
