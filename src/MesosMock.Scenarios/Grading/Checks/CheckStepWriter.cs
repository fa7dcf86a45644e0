namespace MesosMock.Scenarios.Grading;

/// <summary>Writes a step of a check as the keys of an inline table in a scenario file.</summary>
internal static class CheckStepWriter
{
    // A scenario file has no step verb that only lets time pass.
    public static string Write(CheckStep source)
    {
        var values = ValuesOf(source).Where(pair => pair.Value is not null).ToList();
        var keys = values.ConvertAll(pair => pair.Key);
        string[] leading = source.KeyOrder.Contains("after") ? [] : ["after"];
        var order = leading.Union(source.KeyOrder).Union(keys).ToList();
        var pairs = values.OrderBy(pair => order.IndexOf(pair.Key))
            .Select(pair => $"{pair.Key} = {pair.Value}");
        return string.Join(", ", pairs);
    }

    public static string? Quote(string? text) => text switch
    {
        null => null,
        _ when text.Contains('\'', StringComparison.Ordinal) => TomlText.Quote(text),
        _ => $"'{text}'",
    };

    /// <returns>Each key with its value in TOML; null where the step has the default.</returns>
    private static (string Key, string? Value)[] ValuesOf(CheckStep source)
    {
        var step = source.Step;
        var condition = step.Verb switch
        {
            Verb.Do => ("when", Quote(step.Expression)),
            Verb.Sleep => ("need", Quote(WaitExpression.AlwaysTrue)),
            Verb.Let => ("let", WriteCounts(step)),
            _ => (TextTypes.WordOf(step.Verb), Quote(step.Expression)),
        };
        return
        [
            ("after", WriteTime(step.After)),
            condition,
            (source.IsCrash ? "trigger" : "do", WriteLines(step.Lines)),
            ("following", Quote(step.Following)),
            ("within", WriteLimit(source.Within)),
            ("late", WriteLimit(source.Late)),
            ("hold", step.Hold > TimeSpan.Zero ? WriteTime(step.Hold) : null),
            ("down", step.Down > TimeSpan.Zero ? WriteTime(step.Down) : null),
            ("id", Quote(step.Id)),
            ("since", Quote(step.Since)),
            ("optional", step.IsOptional ? "true" : null),
            ("otherwise", step.Otherwise == Verdict.Weak ? "'weak'" : null),
            ("because", Quote(step.Because)),
        ];
    }

    private static string WriteCounts(Step step)
    {
        var counts = step.Counts.Select(pair => $"{pair.Key} = {Quote($"count({pair.Value})")}");
        return $"{{ {string.Join(", ", counts)} }}";
    }

    private static string? WriteLines(IReadOnlyList<string> lines)
    {
        if (lines.Count <= 1)
        {
            return Quote(lines.SingleOrDefault());
        }

        var items = lines.Select(line => $"    {Quote(line)},\n");
        return $"[\n{string.Concat(items)}  ]";
    }

    private static string? WriteLimit(TimeLimit? limit) => limit switch
    {
        { Variable: { } name } => $"'{{{name}}}'",
        { Time.TotalSeconds: 60 } => "'60s'", // as the manual writes it
        _ => WriteTime(limit?.Time),
    };

    private static string? WriteTime(TimeSpan? time) =>
        time is { } given ? Quote(DurationText.Format(given)) : null;
}
