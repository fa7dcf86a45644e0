namespace MesosMock.Snapshots.Transfer;

/// <summary>Serializes the state of the framework's process for a remote console, property by
/// property.</summary>
internal static class SchedulerCopies
{
    public static SchedulerView Of(ViewCodec codec, SchedulerView? source) =>
        CopyProcess(codec, codec.HidesPrivateParts ? source?.WithoutPrivateParts() : source);

    public static FrameworkFlags CopyFlags(ViewCodec codec, FrameworkFlags? source) => new(
        codec.TextOrNull(source?.Work),
        codec.TextOrNull(source?.Reset),
        codec.TextOrNull(source?.Probe),
        codec.Flag(source?.IsSupervised))
    {
        Folder = codec.TextOrNull(source?.Folder),
        Variables = codec.List(source?.Variables, (part, word) => part.Text(word)),
    };

    public static PlayedScenario CopyPlayed(ViewCodec codec, PlayedScenario? source) =>
        new(codec.Text(source?.Title), codec.Text(source?.Body))
        {
            FirstEntry = codec.Number(source?.FirstEntry),
            LastEntry = codec.Number(source?.LastEntry),
            HasSeenExit = codec.Flag(source?.HasSeenExit),
            IsAboutWeakness = codec.Flag(source?.IsAboutWeakness),
            Repeats = codec.List(source?.Repeats, StoryCopies.CopyId),
            LacksMessageChange = codec.Flag(source?.LacksMessageChange),
            Misses = codec.List(source?.Misses, CopyMiss),
            Duration = codec.Number(source?.Duration),
            Framework = codec.TextOrNull(source?.Framework),
        };

    public static ClusterOrigin CopyOrigin(ViewCodec codec, ClusterOrigin? source) => new(
        codec.Number(source?.Resets),
        codec.List(source?.EarlierFrameworks, (part, id) => new(part.Name(id.Value))));

    public static OutputLine CopyLine(ViewCodec codec, OutputLine? source) => new(
        codec.Number(source?.Number),
        codec.Number(source?.Source),
        codec.Text(source?.Text))
    {
        At = new(codec.Number(source?.At.Time), codec.Number(source?.At.LastEntry)),
    };

    private static SchedulerView CopyProcess(ViewCodec codec, SchedulerView? source) =>
        new(codec.Text(source?.Command))
        {
            State = codec.Number(source?.State),
            ExitCode = codec.NumberOrNull(source?.ExitCode),
            Output = codec.List(source?.Output, CopyLine),
            LastLines = codec.List(source?.LastLines, (part, line) => part.Text(line)),
            Prompt = codec.TextOrNull(source?.Prompt),
            LikelyCause = codec.TextOrNull(source?.LikelyCause),
            IsSuspended = codec.Flag(source?.IsSuspended),
            IsCauseRefusal = codec.Flag(source?.IsCauseRefusal),
            Framework = codec.TextOrNull(source?.Framework),
            IsWithheld = codec.Flag(source?.IsWithheld),
        };

    private static MissedAttempt CopyMiss(ViewCodec codec, MissedAttempt? source) => new(
        codec.Text(source?.Difference),
        codec.Flag(source?.LacksPair),
        codec.Flag(source?.HasHitMore));
}
