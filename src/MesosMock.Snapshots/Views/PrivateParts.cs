namespace MesosMock.Snapshots.Views;

/// <summary>The views for a reader who is not the mock's owner. They lack the framework's command
/// and output; <see cref="TaskSecrets"/> masks the rest.</summary>
internal static class PrivateParts
{
    private static readonly HashSet<string> PublicHeaders = new(StringComparer.OrdinalIgnoreCase)
    {
        "Accept", "Accept-Encoding", "Connection", "Content-Encoding", "Content-Length",
        "Content-Type", "Expect", "Host", "Mesos-Stream-Id", "Transfer-Encoding", "User-Agent",
    };

    /// <summary>The line that stands in place of the framework's output.</summary>
    public static string Note { get; } = OnlyOwnerMay("see the framework's command and output");

    /// <param name="wish">What a client wants to do, such as <c>stop the mock</c>.</param>
    public static string OnlyOwnerMay(string wish) =>
        $"only the user who started the mock may {wish}; to let others, give the mock and them a "
        + "token (MESOSMOCK_TOKEN)";

    /// <summary>Lists what stays, so that a new property is private until somebody decides.
    /// </summary>
    public static SchedulerView WithoutPrivateParts(this SchedulerView process) =>
        new(TaskSecrets.Mask)
        {
            State = process.State,
            IsWithheld = true,
            ExitCode = process.ExitCode,
            Output = [new(Number: 1, OutputSource.Mock, Note)],
            IsSuspended = process.IsSuspended,
            Framework = process.Framework,
        };

    /// <summary>The system's reason may quote the path, so it is private, too.</summary>
    public static WriteFailure WithoutPrivateParts(this WriteFailure failure) =>
        new(failure.File, TaskSecrets.Mask, OnlyOwnerMay("see the file and the cause"));

    public static bool HasPrivateParts(this ActionStory story) => story.Steps.Any(IsPrivate);

    /// <summary>The excerpt stays the same object, since snapshots share it by its identity. It
    /// leaves the mock only by <c>StoryCopies.CopyExcerpt</c>, which withholds its output.
    /// </summary>
    public static ActionStory WithoutPrivateParts(this ActionStory story) =>
        story with { Steps = [.. story.Steps.Where(step => !IsPrivate(step))] };

    public static HeldMessageView WithoutPrivateParts(
        this HeldMessageView held, TaskSecrets secrets) => held.Message switch
        {
            TrafficMessage.OfScheduler { Call: var call } =>
                held with { Message = new TrafficMessage.OfScheduler(secrets.MaskIn(call)) },
            TrafficMessage.ToScheduler { Event: var sent } =>
                held with { Message = new TrafficMessage.ToScheduler(secrets.MaskIn(sent)) },
            _ => held,
        };

    /// <summary>Leaves out what a request has beside its call, which is masked where it is
    /// written.</summary>
    public static TrafficRecord WithoutPrivateParts(this TrafficRecord record) => record with
    {
        Body = default,
        Target = record.Target?.Split('?', '#')[0],
        Headers = [.. record.Headers.Select(MaskUnlessPublic)],
    };

    private static KeyValuePair<string, string> MaskUnlessPublic(
        KeyValuePair<string, string> header) =>
        PublicHeaders.Contains(header.Key) ? header : new(header.Key, TaskSecrets.Mask);

    private static bool IsPrivate(StoryStep step) => step.Kind == StoryStepKind.Output;
}
