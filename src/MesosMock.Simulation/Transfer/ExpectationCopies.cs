using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Transfer;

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
    };

    public static ExpectationChanges CopyChanges(ViewCodec codec, ExpectationChanges? source)
    {
        IReadOnlyList<KeyValuePair<string, string>>? values = source?.Values;
        return new([.. codec.List(values, RecordCopies.Of)])
        {
            EarlierTimeout = codec.NumberOrNull(source?.EarlierTimeout),
        };
    }
}
