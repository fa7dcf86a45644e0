using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

// How snapshots are sent to another process: see ViewCodec. A new property of a type is a new line
// in its constructor here. Each constructor does both directions: with a source it writes that
// snapshot, and with null it reads one.

internal sealed partial class ClusterView
{
    internal ClusterView(ViewCodec codec, ClusterView? source)
    {
        Master = codec.Part(source?.Master, RecordCopies.Of);
        HasLeader = codec.Flag(source?.HasLeader);
        Options = codec.Shared(Shapes.Options, source?.Options);
        Now = codec.Number(source?.Now);
        Ratios = codec.Shared(Shapes.TaskState, source?.Ratios);
        AgentRatios = codec.Shared(Shapes.AgentEmulation, source?.AgentRatios);
        AllAgents = codec.Views(Shapes.Agents, source?.AllAgents);
        Frameworks = codec.Views(Shapes.Frameworks, source?.Frameworks);
        CompletedFrameworks = codec.Views(Shapes.Frameworks, source?.CompletedFrameworks);
        UsedCpus = codec.Real(source?.UsedCpus);
        UsedMem = codec.Real(source?.UsedMem);
        OperatorStreams = codec.Number(source?.OperatorStreams);
        Clock = codec.Part(source?.Clock ?? default, RecordCopies.Of);
        RatioValues = codec.List(source?.RatioValues, RecordCopies.Of);
        TemporaryRatios = codec.List(source?.TemporaryRatios, RecordCopies.Of);
        TaskEnds = codec.List(source?.TaskEnds, RecordCopies.Of);
        DrawnEnds = codec.List(source?.DrawnEnds, RecordCopies.Of);
        Faults = codec.List(source?.Faults, (part, fault) => new FaultView(part, fault));
        Settings = codec.Shared(Shapes.Settings, source?.Settings);
        Unacknowledged = codec.Views(Shapes.Waits, source?.Unacknowledged);
        HeldMessages = codec.Views(Shapes.HeldMessages, source?.HeldMessages);
        Lint = codec.Shared(Shapes.Lint, source?.Lint);
        Stories = codec.List(source?.Stories, (part, story) => part.Shared(Shapes.Story, story));
        ActionLog = codec.Shared(Shapes.ActionLog, source?.ActionLog);
        StartedAt = codec.Number(source?.StartedAt);
        Scheduler = codec.SharedOrNull(Shapes.Scheduler, source?.Scheduler);
        ServiceRatios = codec.List(source?.ServiceRatios, CopyServiceRatio);
        UnknownFrameworks = codec.List(source?.UnknownFrameworks, (part, name) => part.Text(name));
        Breaks = codec.Shared(Shapes.Breaks, source?.Breaks);
        FrameworkFlags = codec.PartOrNull(
            codec.Private(source?.FrameworkFlags), SchedulerCopies.CopyFlags);
        OfferReport = codec.PartOrNull(source?.OfferReport, OfferCopies.CopyReport);
        UnrecoveredFrameworks = codec.Views(Shapes.Frameworks, source?.UnrecoveredFrameworks);
        Shortage = codec.PartOrNull(source?.Shortage, RecordCopies.CopyShortage);
        Timeline = codec.PartOrNull(source?.Timeline, TimelineCopies.Of);
        Tested = codec.PartOrNull(source?.Tested, ExpectationCopies.CopyTested);
        Health = codec.List(source?.Health, HealthCopies.Of);
        ActiveChanges = codec.List(source?.ActiveChanges, RecordCopies.Of);
        Origin = codec.Part(source?.Origin, SchedulerCopies.CopyOrigin);
        Played = codec.PartOrNull(source?.Played, SchedulerCopies.CopyPlayed);
        DebuggerStops = codec.List(source?.DebuggerStops, StoryCopies.CopyDebuggerStop);
        NextUndo = codec.PartOrNull(source?.NextUndo, CopyNextUndo);
        RequestNotes = codec.List(source?.RequestNotes, TrafficCopies.CopyRequestNote);
        WriteFailures = codec.List(source?.WriteFailures, TrafficCopies.CopyWriteFailure);
        GivesUpAt = codec.NumberOrNull(source?.GivesUpAt);
        Refusals = codec.List(source?.Refusals, HealthCopies.CopyRefusal);
        Reconnects = codec.List(source?.Reconnects, StoryCopies.CopyReconnect);
    }

    private static NextUndo CopyNextUndo(ViewCodec codec, NextUndo? source) => new(
        codec.Number(source?.Sequence),
        codec.Text(source?.Label),
        codec.Text(source?.BriefLabel));

    private static ServiceRatio CopyServiceRatio(ViewCodec codec, ServiceRatio? source) => new(
        codec.Text(source?.Name),
        codec.NumberOrNull(source?.Every),
        codec.NumberOrNull(source?.Kept),
        codec.NumberOrNull(source?.Usual));
}

internal sealed partial class FrameworkView
{
    internal FrameworkView(ViewCodec codec, FrameworkView? source)
    {
        Id = new(codec.Name(source?.Id.Value));
        Info = codec.Shared(Shapes.FrameworkInfo, source?.Info);
        StreamId = codec.TextOrNull(source?.StreamId);
        IsRecovered = codec.Flag(source?.IsRecovered);
        RegisteredAt = codec.Number(source?.RegisteredAt);
        ReregisteredAt = codec.Number(source?.ReregisteredAt);
        UnregisteredAt = codec.NumberOrNull(source?.UnregisteredAt);
        IsStarved = codec.Flag(source?.IsStarved);
        OfferConstraints = codec.MessageOrNull(source?.OfferConstraints);
        Roles = codec.List(source?.Roles, RecordCopies.Of);
        Tasks = codec.Views(Shapes.Tasks, source?.Tasks);
        UnreachableTasks = codec.Views(Shapes.Tasks, source?.UnreachableTasks);
        CompletedTasks = codec.Views(Shapes.Tasks, source?.CompletedTasks);
        Executors = codec.Views(Shapes.Executors, source?.Executors);
        Operations = codec.Views(Shapes.Operations, source?.Operations);
        Offers = codec.Views(Shapes.Offers, source?.Offers);
        InverseOffers = codec.Views(Shapes.InverseOffers, source?.InverseOffers);
        DisconnectedAt = codec.NumberOrNull(source?.DisconnectedAt);
        ExpiresAt = codec.NumberOrNull(source?.ExpiresAt);
        IsPhantom = codec.Flag(source?.IsPhantom);
        LivingTasks = codec.Number(source?.LivingTasks);
        RunningTasks = codec.Number(source?.RunningTasks);
        IsCopied = codec.Flag(source?.IsCopied);
    }
}

internal sealed partial class AgentView
{
    internal AgentView(ViewCodec codec, AgentView? source)
    {
        Info = codec.Shared(Shapes.AgentInfo, source?.Info);
        Id = new(codec.Name(source?.Id.Value));
        Ip = codec.Text(source?.Ip);
        ProcessId = codec.Text(source?.ProcessId);
        Status = codec.Number(source?.Status);
        IsDeactivated = codec.Flag(source?.IsDeactivated);
        IsPartitioned = codec.Flag(source?.IsPartitioned);
        IsWithheld = codec.Flag(source?.IsWithheld);
        Drain = codec.PartOrNull(source?.Drain, RecordCopies.Of);
        RegisteredAt = codec.Number(source?.RegisteredAt);
        ReregisteredAt = codec.NumberOrNull(source?.ReregisteredAt);
        UnreachableAt = codec.NumberOrNull(source?.UnreachableAt);
        ReturnsAt = codec.NumberOrNull(source?.ReturnsAt);
        Unavailability = codec.MessageOrNull(source?.Unavailability);
        Total = codec.Resources(source?.Total);
        Unallocated = codec.Resources(source?.Unallocated);
        Tasks = codec.Views(Shapes.Tasks, source?.Tasks);
        Executors = codec.Views(Shapes.Executors, source?.Executors);
        Operations = codec.Views(Shapes.Operations, source?.Operations);
        Offers = codec.Views(Shapes.Offers, source?.Offers);
        InverseOffers = codec.Views(Shapes.InverseOffers, source?.InverseOffers);
        _outage = codec.NumberOrNull(source?._outage);
        UnknownTaskCount = codec.Number(source?.UnknownTaskCount);
        UnknownTasks = codec.Views(Shapes.Tasks, source?.UnknownTasks);
        Loss = codec.PartOrNull(source?.Loss, RecordCopies.CopyLoss);
        IsReplaced = codec.Flag(source?.IsReplaced);
        IsOutOfContact = codec.Flag(source?.IsOutOfContact);
        TimesOutAt = codec.NumberOrNull(source?.TimesOutAt);
    }
}

internal sealed partial class TaskView
{
    internal TaskView(ViewCodec codec, TaskView? source)
    {
        Info = codec.Shared(Shapes.TaskInfo, source?.Info);
        FrameworkId = new(codec.Name(source?.FrameworkId.Value));
        AgentId = new(codec.Name(source?.AgentId.Value));
        var executorId = codec.NameOrNull(source?.ExecutorId?.Value);
        ExecutorId = executorId is null ? null : new(executorId);
        LaunchedAt = codec.Number(source?.LaunchedAt);
        Role = codec.Name(source?.Role);
        Resources = codec.Resources(source?.Resources);
        User = codec.NameOrNull(source?.User);
        State = codec.Number(source?.State);
        Statuses = codec.Messages(source?.Statuses);
        _firstTimes = codec.RealsOrNull(source?._firstTimes);
        StatusUpdateState = codec.NumberOrNull(source?.StatusUpdateState);
        StatusUpdateUuid = codec.BytesOrNull(source?.StatusUpdateUuid);
        HoldsResources = codec.Flag(source?.HoldsResources);
        _earlier = codec.List(source?._earlier, RecordCopies.Of);
        Process = codec.PartOrNull(source?.Process, CopyProcess);
        Replica = codec.Number(source?.Replica);
        HasTwin = codec.Flag(source?.HasTwin);
    }

    private static ProcessView CopyProcess(ViewCodec codec, ProcessView? process) => new(
        codec.TextOrNull(process?.Sandbox),
        codec.NumberOrNull(process?.Id),
        codec.Flag(process?.IsPaused));
}

internal sealed partial class OfferView
{
    internal OfferView(ViewCodec codec, OfferView? source)
    {
        _agent = codec.Shared(Shapes.AgentInfo, source?._agent);
        _url = codec.Message(source?._url);
        Id = new(codec.Text(source?.Id.Value));
        FrameworkId = new(codec.Name(source?.FrameworkId.Value));
        AgentId = new(codec.Name(source?.AgentId.Value));
        Role = codec.Name(source?.Role);
        Resources = codec.Resources(source?.Resources);
        ExecutorIds = codec.Messages(source?.ExecutorIds);
        Unavailability = codec.MessageOrNull(source?.Unavailability);
        MadeAt = codec.Number(source?.MadeAt);
    }
}

internal sealed partial class InverseOfferView
{
    internal InverseOfferView(ViewCodec codec, InverseOfferView? source)
    {
        Record = codec.Message(source?.Record);
        MadeAt = codec.Number(source?.MadeAt);
    }
}

internal sealed partial class ExecutorView
{
    internal ExecutorView(ViewCodec codec, ExecutorView? source)
    {
        Info = codec.Shared(Shapes.ExecutorInfo, source?.Info);
        FrameworkId = new(codec.Name(source?.FrameworkId.Value));
        AgentId = new(codec.Name(source?.AgentId.Value));
        Role = codec.Name(source?.Role);
        Resources = codec.Resources(source?.Resources);
    }
}

internal sealed partial class OperationView
{
    internal OperationView(ViewCodec codec, OperationView? source)
    {
        Key = codec.Text(source?.Key);
        var frameworkId = codec.NameOrNull(source?.FrameworkId?.Value);
        FrameworkId = frameworkId is null ? null : new(frameworkId);
        AgentId = new(codec.Name(source?.AgentId.Value));
        Info = codec.Message(source?.Info);
        LatestStatus = codec.Message(source?.LatestStatus);
        Uuid = new(codec.BytesOrNull(source?.Uuid.Value) ?? default);
    }
}

internal sealed partial class FaultView
{
    internal FaultView(ViewCodec codec, FaultView? source)
    {
        _successors = codec.Shared(Shapes.ReplacementTasks, source?._successors);
        Number = codec.Number(source?.Number);
        FaultId = codec.Text(source?.FaultId);
        Selector = codec.SharedOrNull(Shapes.Selector, source?.Selector);
        Target = Selector?.ToString();
        State = codec.Number(source?.State);
        Probability = codec.Real(source?.Probability);
        Opportunities = codec.Number(source?.Opportunities);
        Fired = codec.Number(source?.Fired);
        HealsAt = codec.NumberOrNull(source?.HealsAt);
        Parameters = codec.List(source?.Parameters, RecordCopies.Of);
        HasRunOut = codec.Flag(source?.HasRunOut);
        _replicas = [.. codec.List<(FrameworkId, int)>(source?._replicas.ToArray(), CopyReplica)];
        Name = codec.Text(source?.Name);
    }

    private static (FrameworkId, int) CopyReplica(
        ViewCodec codec, (FrameworkId Framework, int Replica) source)
    {
        var framework = new FrameworkId(codec.Name(source.Framework.Value));
        return (framework, codec.Number<int>(source.Replica));
    }
}
