namespace MesosMock.Snapshots.Transfer;

/// <summary>Serializes a framework's health for a remote console, property by property.</summary>
internal static class HealthCopies
{
    public static FrameworkHealth Of(ViewCodec codec, FrameworkHealth? source) => new(
        new(codec.Name(source?.Id.Value)),
        codec.Name(source?.Name),
        codec.Number(source?.State))
    {
        Running = codec.Number(source?.Running),
        Expected = codec.Number(source?.Expected),
        Problem = codec.PartOrNull(source?.Problem, StoryCopies.CopyProblem),
        Doubt = codec.PartOrNull(source?.Doubt, StoryCopies.CopyDoubt),
        Since = codec.Number(source?.Since),
        TimeLeft = codec.NumberOrNull(source?.TimeLeft),
        RecoveredIn = codec.NumberOrNull(source?.RecoveredIn),
        Copies = codec.List(source?.Copies, CopyTask),
        Jobs = codec.PartOrNull(source?.Jobs, JobCopies.CopyJobs),
        Failures = codec.Number(source?.Failures),
        IsHealthStated = codec.Flag(source?.IsHealthStated),
        SilentFor = codec.NumberOrNull(source?.SilentFor),
        IsProcessStopped = codec.Flag(source?.IsProcessStopped),
        MayTurnLimitsOff = codec.Flag(source?.MayTurnLimitsOff),
        IsRoutine = codec.Flag(source?.IsRoutine),
        Unconfirmed = codec.Number(source?.Unconfirmed),
        DetectedAt = codec.NumberOrNull(source?.DetectedAt),
        Refusal = codec.PartOrNull(source?.Refusal, CopyRefusal),
        HasNeverCalled = codec.Flag(source?.HasNeverCalled),
        Difference = codec.PartOrNull(source?.Difference, StoryCopies.CopyProblem),
        Pace = codec.PartOrNull(source?.Pace, JobCopies.CopyPace),
    };

    public static FrameworkRefusal CopyRefusal(ViewCodec codec, FrameworkRefusal? source) => new(
        new(codec.Name(source?.Framework.Value)),
        codec.Number(source?.At),
        codec.Text(source?.Brief))
    {
        Count = codec.Number(source?.Count),
        IsOfLaunches = codec.Flag(source?.IsOfLaunches),
        Cause = codec.Text(source?.Cause),
        Remedy = codec.Text(source?.Remedy),
        MayAnswerOffers = codec.Flag(source?.MayAnswerOffers),
        MayAcknowledge = codec.Flag(source?.MayAcknowledge),
    };

    private static TaskCopy CopyTask(ViewCodec codec, TaskCopy? source) => new(
        new(codec.Name(source?.Framework.Value)),
        new(codec.Text(source?.Task.Value)),
        new(codec.Name(source?.Agent.Value)),
        codec.Text(source?.Name),
        codec.Number(source?.Work));
}
