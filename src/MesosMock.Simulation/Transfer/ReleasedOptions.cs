namespace MesosMock.Simulation.Transfer;

/// <summary>Serializes the cluster's options in the order that released consoles expect. Add none
/// here: <see cref="OptionsJson"/> sends all options afterwards.</summary>
internal static class ReleasedOptions
{
    public static ClusterOptions Of(ViewCodec codec, ClusterOptions? source) => new()
    {
        Seed = codec.Number(source?.Seed),
        Speed = codec.Real(source?.Speed),
        HasFile = codec.Flag(source?.HasFile),
        Hostname = codec.Text(source?.Hostname),
        Ip = codec.Text(source?.Ip),
        Port = codec.Number(source?.Port),
        FollowerPorts = codec.List(
            source?.FollowerPorts, (part, item) => part.Number<int>(item, "port")),
        HostFlags = codec.List(source?.HostFlags, RecordCopies.Of),
        HasTls = codec.Flag(source?.HasTls),
        Acls = codec.TextOrNull(source?.Acls),
        Roles = codec.List(source?.Roles, (part, item) => part.Text(item, "role")),
        AllowRootSubmissions = codec.Flag(source?.AllowRootSubmissions),
        AgentPort = codec.NumberOrNull(source?.AgentPort),
        AgentIp = codec.Text(source?.AgentIp),
        AgentAdvertiseIp = codec.TextOrNull(source?.AgentAdvertiseIp),
        Version = codec.Text(source?.Version),
        Region = codec.TextOrNull(source?.Region),
        Zone = codec.TextOrNull(source?.Zone),
        HeartbeatInterval = codec.Number(source?.HeartbeatInterval),
        AllocationInterval = codec.Number(source?.AllocationInterval),
        OfferTimeout = codec.NumberOrNull(source?.OfferTimeout),
        FilterGpuResources = codec.Flag(source?.FilterGpuResources),
        Capacity = codec.Number(source?.Capacity),
        Agents = codec.List(source?.Agents, CopyAgentGroup),
        RequireAcknowledgement = codec.Flag(source?.RequireAcknowledgement),
        TaskState = codec.Shared(Shapes.TaskState, source?.TaskState),
        Agent = codec.Shared(Shapes.AgentEmulation, source?.Agent),
        Resources = codec.Part(source?.Resources, CopyResourceEmulation),
        Faults = codec.List(source?.Faults, CopyFault),
        TaskRules = codec.List(source?.TaskRules, CopyTaskRule),
        ExecutorRules = codec.List(source?.ExecutorRules, CopyExecutorRule),
        AllowTaskDirectives = codec.Flag(source?.AllowTaskDirectives),
        OperatorStreamsMax = codec.Number(source?.OperatorStreamsMax),
        CompletedFrameworksMax = codec.Number(source?.CompletedFrameworksMax),
        CompletedTasksPerFrameworkMax = codec.Number(source?.CompletedTasksPerFrameworkMax),
        UnreachableTasksPerFrameworkMax = codec.Number(source?.UnreachableTasksPerFrameworkMax),
        Name = codec.TextOrNull(source?.Name),
        Weights = codec.List(source?.Weights, RecordCopies.Of),
        Whitelist = codec.TextOrNull(source?.Whitelist),
        MinAllocatableResources = codec.Text(source?.MinAllocatableResources),
        FairSharingExcludedResourceNames = codec.List(
            source?.FairSharingExcludedResourceNames, (part, item) => part.Text(item, "name")),
        AgentReregisterTimeout = codec.Number(source?.AgentReregisterTimeout),
        AllocatorAgentRecoveryFactor = codec.Real(source?.AllocatorAgentRecoveryFactor),
        AllocatorRecoveryTimeout = codec.Number(source?.AllocatorRecoveryTimeout),
        RegexProgramSizeMax = codec.Number(source?.RegexProgramSizeMax),
        PublishPerFrameworkMetrics = codec.Flag(source?.PublishPerFrameworkMetrics),
    };

    public static TaskStateOptions Of(ViewCodec codec, TaskStateOptions? source) => new()
    {
        DelayTaskStaging = codec.Distribution(source?.DelayTaskStaging),
        DelayTaskStarting = codec.Distribution(source?.DelayTaskStarting),
        DelayTaskNextState = codec.Distribution(source?.DelayTaskNextState),
        DelayTaskLostRecovered = codec.Distribution(source?.DelayTaskLostRecovered),
        RatioTaskFailed = codec.Real(source?.RatioTaskFailed),
        RatioTaskError = codec.Real(source?.RatioTaskError),
        RatioTaskDropped = codec.Real(source?.RatioTaskDropped),
        RatioTaskGone = codec.Real(source?.RatioTaskGone),
        RatioTaskGoneByOperator = codec.Real(source?.RatioTaskGoneByOperator),
        RatioTaskUnreachable = codec.Real(source?.RatioTaskUnreachable),
        RatioTaskLost = codec.Real(source?.RatioTaskLost),
        RatioTaskLostRecovered = codec.Real(source?.RatioTaskLostRecovered),
        SendTaskStaging = codec.Flag(source?.SendTaskStaging),
        FollowCapabilities = codec.Flag(source?.FollowCapabilities),
    };

    public static AgentEmulationOptions Of(ViewCodec codec, AgentEmulationOptions? source) => new()
    {
        Interval = codec.Number(source?.Interval),
        RatioAgentKilled = codec.Real(source?.RatioAgentKilled),
        RatioAgentPartitioned = codec.Real(source?.RatioAgentPartitioned),
        RatioAgentRestarted = codec.Real(source?.RatioAgentRestarted),
        RatioAgentNewId = codec.Real(source?.RatioAgentNewId),
        RatioAgentGone = codec.Real(source?.RatioAgentGone),
        DelayAgentDetected = codec.Distribution(source?.DelayAgentDetected),
        DelayAgentReturn = codec.Distribution(source?.DelayAgentReturn),
        DelayAgentRegistration = codec.Distribution(source?.DelayAgentRegistration),
    };

    private static AgentGroupOptions CopyAgentGroup(ViewCodec codec, AgentGroupOptions? source) =>
        new()
        {
            Count = codec.Number(source?.Count),
            Hostname = codec.Text(source?.Hostname),
            Ip = codec.TextOrNull(source?.Ip),
            Port = codec.NumberOrNull(source?.Port),
            AdvertiseIp = codec.TextOrNull(source?.AdvertiseIp),
            AdvertisePort = codec.NumberOrNull(source?.AdvertisePort),
            Ids = codec.Text(source?.Ids),
            Attributes = codec.Text(source?.Attributes),
            Resources = codec.Text(source?.Resources),
            DefaultRole = codec.Text(source?.DefaultRole),
            Revocable = codec.Text(source?.Revocable),
            Region = codec.TextOrNull(source?.Region),
            Zone = codec.TextOrNull(source?.Zone),
        };

    private static ResourceEmulationOptions CopyResourceEmulation(
        ViewCodec codec, ResourceEmulationOptions? source) => new()
        {
            RatioLost = codec.Real(source?.RatioLost),
            Interval = codec.Number(source?.Interval),
            DelayReturn = codec.Distribution(source?.DelayReturn),
            Competitors = codec.Number(source?.Competitors),
            CompetitorCpus = codec.Real(source?.CompetitorCpus),
            CompetitorMem = codec.Real(source?.CompetitorMem),
        };

    private static FaultOptions CopyFault(ViewCodec codec, FaultOptions? source) => new()
    {
        Fault = codec.Text(source?.Fault),
        Target = codec.TextOrNull(source?.Target),
        Mode = codec.Text(source?.Mode),
        Probability = codec.Real(source?.Probability),
        At = codec.NumberOrNull(source?.At),
        Every = codec.DistributionOrNull(source?.Every),
        Skip = codec.Number(source?.Skip),
        Max = codec.NumberOrNull(source?.Max),
        Cooldown = codec.Number(source?.Cooldown),
        For = codec.NumberOrNull(source?.For),
        DryRun = codec.Flag(source?.DryRun),
        IsArmed = codec.Flag(source?.IsArmed),
        Parameters = codec.List(source?.Parameters, RecordCopies.Of),
    };

    private static TaskRuleOptions CopyTaskRule(ViewCodec codec, TaskRuleOptions? source) => new()
    {
        Match = codec.Text(source?.Match),
        RunFor = codec.DistributionOrNull(source?.RunFor),
        End = codec.List(source?.End, RecordCopies.Of),
        Reason = codec.List(source?.Reason, RecordCopies.Of),
    };

    private static ExecutorRuleOptions CopyExecutorRule(
        ViewCodec codec, ExecutorRuleOptions? source) => new()
        {
            Match = codec.Text(source?.Match),
            IdleTimeout = codec.NumberOrNull(source?.IdleTimeout),
            RegisterAfter = codec.DistributionOrNull(source?.RegisterAfter),
            RunFor = codec.DistributionOrNull(source?.RunFor),
            CrashAfter = codec.DistributionOrNull(source?.CrashAfter),
            Echo = codec.Flag(source?.Echo),
        };
}
