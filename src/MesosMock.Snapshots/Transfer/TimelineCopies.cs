namespace MesosMock.Snapshots.Transfer;

/// <summary>Serializes a cluster's timeline for a remote console, property by property.</summary>
internal static class TimelineCopies
{
    public static Timeline Of(ViewCodec codec, Timeline? source) => new(
        codec.Real(source?.Seconds),
        codec.List(source?.Lanes, (part, lane) => part.Shared(Shapes.Lane, lane)),
        codec.List(source?.Marks, CopyMark),
        Messages: [],
        codec.Flag(source?.IsIncomplete))
    {
        QuietTasks = codec.Number(source?.QuietTasks),
        IncompleteUntil = codec.RealsOrNull(source?.IncompleteUntil is { } at ? [at] : null)?[0],
        HasMessages = false,
        LostLaunches = codec.List(source?.LostLaunches, (part, at) => part.Real(at)),
    };

    public static Lane CopyLane(ViewCodec codec, Lane? source) => new(
        codec.Number(source?.Kind),
        codec.Text(source?.Name),
        codec.Text(source?.Work))
    {
        Agent = codec.Text(source?.Agent),
        TaskName = codec.Text(source?.TaskName),
        Stretches = [.. codec.List(source?.Stretches, CopyStretch)],
        WasKilled = codec.Flag(source?.WasKilled),
        IsService = codec.Flag(source?.IsService),
        LaunchedAt = codec.Real(source?.LaunchedAt),
        TaskHasTwin = codec.Flag(source?.TaskHasTwin),
        Owner = codec.Text(source?.Owner),
    };

    private static Stretch CopyStretch(ViewCodec codec, Stretch? source) => new(
        codec.Real(source?.From),
        codec.Number(source?.Phase),
        codec.Text(source?.State));

    private static Moment CopyMark(ViewCodec codec, Moment? source) =>
        new(codec.Real(source?.At), codec.Text(source?.Text))
        {
            IsRepeated = codec.Flag(source?.IsRepeated),
        };
}
