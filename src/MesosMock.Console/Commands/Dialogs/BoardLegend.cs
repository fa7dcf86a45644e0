namespace MesosMock.Console.Commands;

/// <summary>The help's legend for the symbols of the board and of the panel below it.</summary>
internal static class BoardLegend
{
    private const int SubjectWidth = 9;

    public static IReadOnlyList<ToneText> Rows { get; } =
    [
        RowOf("tasks", Mark(Tone.Running, "running"), Mark(Tone.Changing, "starting"),
            Mark(Tone.Away, "ended"), Mark(Tone.Failed, "failed"), Mark(Tone.Lost, "lost"),
            (Tone.Lost, "2", "runs twice")),
        RowOf("", Mark(Tone.Unreachable, "unreachable, agent down or away"),
            (Tone.Accent, "$", "real process"), (Tone.Dim, "+3", "more tasks")),
        RowOf("agents", (Tone.Running, "■■·· ▃▅▇", "CPUs in use"), (Tone.Dim, "·", "no task"),
            (Tone.Accent, "◇", "offer"), Mark(Tone.Lost, "a task failed or lost")),
        RowOf("", (Tone.Unreachable, $"{ThemeMarks.Unreachable}░", "partitioned"),
            Mark(Tone.Failed, "killed"), Mark(Tone.Changing, "reregistering"),
            Mark(Tone.Away, "inactive"), (Tone.Lost, AgentLoad.TakenSign, "shortage")),
        RowOf("history", (Tone.Running, "━ ⣿", "running services"), (Tone.Dim, "╌", "expected"),
            (Tone.Failed, "▆", "tasks hit"), (Tone.Accent, "▼", "your action")),
        RowOf("verdicts", (Tone.Running, "✓", "pass"), Mark(Tone.Lost, "weak: passed, with a flaw"),
            Mark(Tone.Failed, "fail"), Mark(Tone.Unreachable, "unclear"),
            Mark(Tone.Changing, "pending")),
        RowOf("effects", (Tone.Dim, "→", "caused by your action"),
            (Tone.Dim, "·", "happened after it"), (Tone.Title, "▸ ▲", "cursor")),
    ];

    private static (Tone, string, string) Mark(Tone tone, string meaning) =>
        (tone, TaskStateText.SignOf(tone), meaning);

    private static ToneText RowOf(
        string subject, params (Tone Tone, string Sign, string Meaning)[] symbols)
    {
        var line = new TextLine().Add(Tone.Title, subject).PadTo(SubjectWidth);
        foreach (var (place, (tone, sign, meaning)) in symbols.Index())
        {
            line.Add(tone, place == 0 ? sign : $"  {sign}").Add(Tone.Text, $" {meaning}");
        }

        return line.Finish();
    }
}
