using MesosMock.Protocol.V1;

namespace MesosMock.Snapshots.Transfer;

/// <summary>Serializes what is stated and seen of the tested framework for a remote console,
/// property by property.</summary>
internal static class ExpectationCopies
{
    public static TestedWork CopyTested(ViewCodec codec, TestedWork? source)
    {
        var id = codec.TextOrNull(source?.Framework?.Value);
        return new(
            id is null ? null : new FrameworkId(id),
            codec.Part(source?.Work, StoryCopies.CopyWork))
        {
            Jobs = codec.PartOrNull(source?.Jobs, JobCopies.CopyJobs),
        };
    }

    public static FrameworkDesign CopyDesign(ViewCodec codec, FrameworkDesign? source) => new()
    {
        Healthy = codec.TextOrNull(source?.Healthy),
        Kind = codec.NumberOrNull(source?.Kind),
        Replicas = codec.NumberOrNull(source?.Replicas),
        GangSize = codec.NumberOrNull(source?.GangSize),
        ReplacesHealthyTasks = codec.FlagOrNull(source?.ReplacesHealthyTasks),
        RetriesJobs = codec.FlagOrNull(source?.RetriesJobs),
        UnreachableWait = codec.NumberOrNull(source?.UnreachableWait),
        CalmTime = codec.Number(source?.CalmTime),
        Timeout = codec.NumberOrNull(source?.Timeout),
        RepeatsJobs = codec.FlagOrNull(source?.RepeatsJobs),
        HasNoTimeLimit = codec.Flag(source?.HasNoTimeLimit),
        Apps = [.. codec.List<AppStatement>(source?.Apps, CopyStatement)],
    };

    public static Question CopyQuestion(ViewCodec codec, Question? source) => new(
        codec.Text(source?.Text),
        codec.Part(source?.Yes, CopyStatement),
        codec.Part(source?.No, CopyStatement))
    {
        WantsNumber = codec.PartOrNull(source?.WantsNumber, CopyStatement),
    };

    public static ExpectationChanges CopyChanges(ViewCodec codec, ExpectationChanges? source)
    {
        IReadOnlyList<KeyValuePair<string, string>>? values = source?.Values;
        return new([.. codec.List(values, RecordCopies.Of)])
        {
            EarlierTimeout = codec.NumberOrNull(source?.EarlierTimeout),
        };
    }

    private static AppStatement CopyStatement(ViewCodec codec, AppStatement? source) =>
        new(codec.Text(source?.App), codec.Part(source?.Keys, CopyApp));

    private static AppDesign CopyApp(ViewCodec codec, AppDesign? source) => new()
    {
        Replicas = CopyReplicas(codec, source?.Replicas),
        Versions = codec.NumberOrNull(source?.Versions),
        KeepsUnhealthyTasks = codec.FlagOrNull(source?.KeepsUnhealthyTasks),
        GangSize = codec.NumberOrNull(source?.GangSize),
        ReplacesHealthyTasks = codec.FlagOrNull(source?.ReplacesHealthyTasks),
        UnreachableWait = codec.NumberOrNull(source?.UnreachableWait),
        RetriesJobs = codec.FlagOrNull(source?.RetriesJobs),
        RepeatsJobs = codec.FlagOrNull(source?.RepeatsJobs),
        MaxAttempts = codec.NumberOrNull(source?.MaxAttempts),
        ConstantFlow = codec.FlagOrNull(source?.ConstantFlow),
        MovesData = codec.FlagOrNull(source?.MovesData),
    };

    private static AppReplicas? CopyReplicas(ViewCodec codec, AppReplicas? source) =>
        codec.FlagOrNull(source?.IsPerAgent) is { } isPerAgent
            ? new AppReplicas(
                codec.NumberOrNull(source?.Count), isPerAgent, codec.Flag(source?.IsFixed))
            : null;
}
