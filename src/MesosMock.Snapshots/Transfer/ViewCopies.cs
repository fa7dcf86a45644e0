using MesosMock.Protocol.V1;

namespace MesosMock.Snapshots.Transfer;

/// <summary>How snapshots are sent to another process: see <see cref="ViewCodec"/>. A new property
/// of a view is a new line here. Each function does both directions: with a source it writes that
/// snapshot, and with null it reads one.</summary>
internal static class ViewCopies
{
    public static ObservedView CopyObserved(ViewCodec codec, ObservedView? source) =>
        new(CopyCluster(codec, source))
        {
            Lint = codec.Shared(Shapes.Lint, source?.Lint),
            Stories = codec.List(
                source?.Stories, (part, story) => part.Shared(Shapes.Story, story)),
            ActionLog = codec.Shared(Shapes.ActionLog, source?.ActionLog),
            Scheduler = codec.SharedOrNull(Shapes.Scheduler, source?.Scheduler),
            FrameworkFlags = codec.PartOrNull(
                codec.Private(source?.FrameworkFlags), SchedulerCopies.CopyFlags),
            OfferReport = codec.PartOrNull(source?.OfferReport, OfferCopies.CopyReport),
            Timeline = codec.PartOrNull(source?.Timeline, TimelineCopies.Of),
            Tested = codec.PartOrNull(source?.Tested, ExpectationCopies.CopyTested),
            Health = codec.List(source?.Health, HealthCopies.Of),
            ActiveChanges = codec.List(source?.ActiveChanges, RecordCopies.Of),
            Origin = codec.Part(source?.Origin, SchedulerCopies.CopyOrigin),
            Played = codec.PartOrNull(source?.Played, SchedulerCopies.CopyPlayed),
            DebuggerStops = codec.List(source?.DebuggerStops, StoryCopies.CopyDebuggerStop),
            NextUndo = codec.PartOrNull(source?.NextUndo, CopyNextUndo),
            RequestNotes = codec.List(source?.RequestNotes, TrafficCopies.CopyRequestNote),
            WriteFailures = codec.List(source?.WriteFailures, TrafficCopies.CopyWriteFailure),
            Refusals = codec.List(source?.Refusals, HealthCopies.CopyRefusal),
            Reconnects = codec.List(source?.Reconnects, StoryCopies.CopyReconnect),
        };

    public static ClusterView CopyCluster(ViewCodec codec, ClusterView? source) => new()
    {
        Master = codec.Part(source?.Master, RecordCopies.Of),
        HasLeader = codec.Flag(source?.HasLeader),
        Options = codec.Shared(Shapes.Options, source?.Options),
        Now = codec.Number(source?.Now),
        Ratios = codec.Shared(Shapes.TaskState, source?.Ratios),
        AgentRatios = codec.Shared(Shapes.AgentEmulation, source?.AgentRatios),
        AllAgents = codec.Views(Shapes.Agents, source?.AllAgents),
        Frameworks = codec.Views(Shapes.Frameworks, source?.Frameworks),
        CompletedFrameworks = codec.Views(Shapes.Frameworks, source?.CompletedFrameworks),
        UsedCpus = codec.Real(source?.UsedCpus),
        UsedMem = codec.Real(source?.UsedMem),
        OperatorStreams = codec.Number(source?.OperatorStreams),
        Clock = codec.Part(source?.Clock ?? default, RecordCopies.Of),
        RatioValues = codec.List(source?.RatioValues, RecordCopies.Of),
        TemporaryRatios = codec.List(source?.TemporaryRatios, RecordCopies.Of),
        TaskEnds = codec.List(source?.TaskEnds, RecordCopies.Of),
        DrawnEnds = codec.List(source?.DrawnEnds, RecordCopies.Of),
        Faults = codec.List(source?.Faults, CopyFault),
        Settings = codec.Shared(Shapes.Settings, source?.Settings),
        Unacknowledged = codec.Views(Shapes.Waits, source?.Unacknowledged),
        HeldMessages = codec.Views(Shapes.HeldMessages, source?.HeldMessages),
        StartedAt = codec.Number(source?.StartedAt),
        ServiceRatios = codec.List(source?.ServiceRatios, CopyServiceRatio),
        UnknownFrameworks = codec.List(source?.UnknownFrameworks, (part, name) => part.Text(name)),
        Breaks = codec.Shared(Shapes.Breaks, source?.Breaks),
        UnrecoveredFrameworks = codec.Views(Shapes.Frameworks, source?.UnrecoveredFrameworks),
        Shortage = codec.PartOrNull(source?.Shortage, RecordCopies.CopyShortage),
        GivesUpAt = codec.NumberOrNull(source?.GivesUpAt),
    };

    public static FrameworkView CopyFramework(ViewCodec codec, FrameworkView? source) => new()
    {
        Id = new(codec.Name(source?.Id.Value)),
        Info = codec.Shared(Shapes.FrameworkInfo, source?.Info),
        StreamId = codec.TextOrNull(source?.StreamId),
        IsRecovered = codec.Flag(source?.IsRecovered),
        RegisteredAt = codec.Number(source?.RegisteredAt),
        ReregisteredAt = codec.Number(source?.ReregisteredAt),
        UnregisteredAt = codec.NumberOrNull(source?.UnregisteredAt),
        IsStarved = codec.Flag(source?.IsStarved),
        OfferConstraints = codec.MessageOrNull(source?.OfferConstraints),
        Roles = codec.List(source?.Roles, RecordCopies.Of),
        Tasks = codec.Views(Shapes.Tasks, source?.Tasks),
        UnreachableTasks = codec.Views(Shapes.Tasks, source?.UnreachableTasks),
        CompletedTasks = codec.Views(Shapes.Tasks, source?.CompletedTasks),
        Executors = codec.Views(Shapes.Executors, source?.Executors),
        Operations = codec.Views(Shapes.Operations, source?.Operations),
        Offers = codec.Views(Shapes.Offers, source?.Offers),
        InverseOffers = codec.Views(Shapes.InverseOffers, source?.InverseOffers),
        DisconnectedAt = codec.NumberOrNull(source?.DisconnectedAt),
        ExpiresAt = codec.NumberOrNull(source?.ExpiresAt),
        IsPhantom = codec.Flag(source?.IsPhantom),
        LivingTasks = codec.Number(source?.LivingTasks),
        RunningTasks = codec.Number(source?.RunningTasks),
        IsCopied = codec.Flag(source?.IsCopied),
    };

    public static AgentView CopyAgent(ViewCodec codec, AgentView? source) => new()
    {
        Info = codec.Shared(Shapes.AgentInfo, source?.Info),
        Id = new(codec.Name(source?.Id.Value)),
        Ip = codec.Text(source?.Ip),
        ProcessId = codec.Text(source?.ProcessId),
        Status = codec.Number(source?.Status),
        IsDeactivated = codec.Flag(source?.IsDeactivated),
        IsPartitioned = codec.Flag(source?.IsPartitioned),
        IsWithheld = codec.Flag(source?.IsWithheld),
        Drain = codec.PartOrNull(source?.Drain, RecordCopies.Of),
        RegisteredAt = codec.Number(source?.RegisteredAt),
        ReregisteredAt = codec.NumberOrNull(source?.ReregisteredAt),
        UnreachableAt = codec.NumberOrNull(source?.UnreachableAt),
        ReturnsAt = codec.NumberOrNull(source?.ReturnsAt),
        Unavailability = codec.MessageOrNull(source?.Unavailability),
        Total = codec.Resources(source?.Total),
        Unallocated = codec.Resources(source?.Unallocated),
        Tasks = codec.Views(Shapes.Tasks, source?.Tasks),
        Executors = codec.Views(Shapes.Executors, source?.Executors),
        Operations = codec.Views(Shapes.Operations, source?.Operations),
        Offers = codec.Views(Shapes.Offers, source?.Offers),
        InverseOffers = codec.Views(Shapes.InverseOffers, source?.InverseOffers),
        OutageKind = codec.NumberOrNull(source?.OutageKind),
        UnknownTaskCount = codec.Number(source?.UnknownTaskCount),
        UnknownTasks = codec.Views(Shapes.Tasks, source?.UnknownTasks),
        Loss = codec.PartOrNull(source?.Loss, RecordCopies.CopyLoss),
        IsReplaced = codec.Flag(source?.IsReplaced),
        IsOutOfContact = codec.Flag(source?.IsOutOfContact),
        TimesOutAt = codec.NumberOrNull(source?.TimesOutAt),
    };

    public static TaskView CopyTask(ViewCodec codec, TaskView? source) => new()
    {
        Info = codec.Shared(Shapes.TaskInfo, source?.Info),
        FrameworkId = new(codec.Name(source?.FrameworkId.Value)),
        AgentId = new(codec.Name(source?.AgentId.Value)),
        ExecutorId = codec.NameOrNull(source?.ExecutorId?.Value) is { } id ? new(id) : null,
        LaunchedAt = codec.Number(source?.LaunchedAt),
        Role = codec.Name(source?.Role),
        Resources = codec.Resources(source?.Resources),
        User = codec.NameOrNull(source?.User),
        State = codec.Number(source?.State),
        Statuses = codec.Messages(source?.Statuses),
        FirstTimes = codec.RealsOrNull(source?.FirstTimes),
        StatusUpdateState = codec.NumberOrNull(source?.StatusUpdateState),
        StatusUpdateUuid = codec.BytesOrNull(source?.StatusUpdateUuid),
        HoldsResources = codec.Flag(source?.HoldsResources),
        Earlier = codec.List(source?.Earlier, RecordCopies.Of),
        Process = codec.PartOrNull(source?.Process, CopyProcess),
        Replica = codec.Number(source?.Replica),
        HasTwin = codec.Flag(source?.HasTwin),
    };

    public static OfferView CopyOffer(ViewCodec codec, OfferView? source) => new()
    {
        AgentInfo = codec.Shared(Shapes.AgentInfo, source?.AgentInfo),
        Url = codec.Message(source?.Url),
        Id = new(codec.Text(source?.Id.Value)),
        FrameworkId = new(codec.Name(source?.FrameworkId.Value)),
        AgentId = new(codec.Name(source?.AgentId.Value)),
        Role = codec.Name(source?.Role),
        Resources = codec.Resources(source?.Resources),
        ExecutorIds = codec.Messages(source?.ExecutorIds),
        Unavailability = codec.MessageOrNull(source?.Unavailability),
        MadeAt = codec.Number(source?.MadeAt),
    };

    public static InverseOfferView CopyInverseOffer(
        ViewCodec codec, InverseOfferView? source) => new()
        {
            Record = codec.Message(source?.Record),
            MadeAt = codec.Number(source?.MadeAt),
        };

    public static ExecutorView CopyExecutor(ViewCodec codec, ExecutorView? source) => new()
    {
        Info = codec.Shared(Shapes.ExecutorInfo, source?.Info),
        FrameworkId = new(codec.Name(source?.FrameworkId.Value)),
        AgentId = new(codec.Name(source?.AgentId.Value)),
        Role = codec.Name(source?.Role),
        Resources = codec.Resources(source?.Resources),
    };

    public static OperationView CopyOperation(ViewCodec codec, OperationView? source) => new()
    {
        Key = codec.Text(source?.Key),
        FrameworkId = codec.NameOrNull(source?.FrameworkId?.Value) is { } id ? new(id) : null,
        AgentId = new(codec.Name(source?.AgentId.Value)),
        Info = codec.Message(source?.Info),
        LatestStatus = codec.Message(source?.LatestStatus),
        Uuid = new(codec.BytesOrNull(source?.Uuid.Value) ?? default),
    };

    public static FaultView CopyFault(ViewCodec codec, FaultView? source) => new()
    {
        Successors = codec.Shared(Shapes.ReplacementTasks, source?.Successors),
        Number = codec.Number(source?.Number),
        FaultId = codec.Text(source?.FaultId),
        Selector = codec.SharedOrNull(Shapes.Selector, source?.Selector),
        State = codec.Number(source?.State),
        Probability = codec.Real(source?.Probability),
        Opportunities = codec.Number(source?.Opportunities),
        Fired = codec.Number(source?.Fired),
        HealsAt = codec.NumberOrNull(source?.HealsAt),
        Parameters = codec.List(source?.Parameters, RecordCopies.Of),
        HasRunOut = codec.Flag(source?.HasRunOut),
        Replicas = [.. codec.List<(FrameworkId, int)>(source?.Replicas.ToArray(), CopyReplica)],
        Name = codec.Text(source?.Name),
    };

    private static NextUndo CopyNextUndo(ViewCodec codec, NextUndo? source) => new(
        codec.Number(source?.Sequence),
        codec.Text(source?.Label),
        codec.Text(source?.BriefLabel));

    private static ServiceRatio CopyServiceRatio(ViewCodec codec, ServiceRatio? source) => new(
        codec.Text(source?.Name),
        codec.NumberOrNull(source?.Every),
        codec.NumberOrNull(source?.Kept),
        codec.NumberOrNull(source?.Usual));

    private static ProcessView CopyProcess(ViewCodec codec, ProcessView? process) => new(
        codec.TextOrNull(process?.Sandbox),
        codec.NumberOrNull(process?.Id),
        codec.Flag(process?.IsPaused));

    private static (FrameworkId, int) CopyReplica(
        ViewCodec codec, (FrameworkId Framework, int Replica) source)
    {
        var framework = new FrameworkId(codec.Name(source.Framework.Value));
        return (framework, codec.Number<int>(source.Replica));
    }
}
