namespace MesosMock.Snapshots.Transfer;

/// <summary>Serializes the account of jobs for a remote console, property by property.</summary>
internal static class JobCopies
{
    public static JobsView CopyJobs(ViewCodec codec, JobsView? source) => new(
        codec.Number(source?.Finished),
        codec.Number(source?.Retried),
        codec.Number(source?.Lost),
        codec.Number(source?.Twice))
    {
        AreAlike = codec.Flag(source?.AreAlike),
        RunningTasks = codec.Number(source?.RunningTasks),
        FinishedTasks = codec.Number(source?.FinishedTasks),
        FailedTasks = codec.Number(source?.FailedTasks),
        KilledTasks = codec.Number(source?.KilledTasks),
        Listed = codec.List(source?.Listed, CopyJob),
        Waiting = codec.Number(source?.Waiting),
    };

    public static PaceView CopyPace(ViewCodec codec, PaceView? source) => new(
        codec.Number(source?.Usual))
    {
        StoppedFor = codec.NumberOrNull(source?.StoppedFor),
        IsWarning = codec.Flag(source?.IsWarning),
    };

    private static JobView CopyJob(ViewCodec codec, JobView? source) => new(
        codec.Text(source?.Name),
        codec.Number(source?.Fate),
        codec.List(source?.Launches, CopyLaunch))
    {
        Failures = codec.Number(source?.Failures),
        IsWaiting = codec.Flag(source?.IsWaiting),
    };

    private static JobLaunchView CopyLaunch(ViewCodec codec, JobLaunchView? source) => new(
        codec.Text(source?.Task),
        codec.Text(source?.Agent),
        codec.Number(source?.At),
        codec.NumberOrNull(source?.State),
        codec.NumberOrNull(source?.EndedAt))
    {
        TaskName = codec.Text(source?.TaskName),
        TaskHasTwin = codec.Flag(source?.TaskHasTwin),
    };
}
