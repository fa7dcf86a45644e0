namespace MesosMock.Simulation.Master;

/// <summary>The actions that a master asks its authorizer about. Each is named after its key in a
/// file of ACLs (include/mesos/authorizer/acls.proto).</summary>
internal enum AclAction
{
    /// <summary>The ACL action of subscribing a framework with a role.</summary>
    RegisterFrameworks,

    /// <summary>The ACL action of launching a task as a given user.</summary>
    RunTasks,

    /// <summary>The ACL action of an operator tearing down a principal's framework.</summary>
    TeardownFrameworks,

    /// <summary>The ACL action of reserving resources for a role.</summary>
    ReserveResources,

    /// <summary>The ACL action of unreserving resources that a principal reserved.</summary>
    UnreserveResources,

    /// <summary>The ACL action of creating a volume for a role.</summary>
    CreateVolumes,

    /// <summary>The ACL action of destroying a volume that a principal created.</summary>
    DestroyVolumes,

    /// <summary>The ACL action of growing or shrinking a role's volume.</summary>
    ResizeVolumes,

    /// <summary>The ACL action of creating a BLOCK disk for a role.</summary>
    CreateBlockDisks,

    /// <summary>The ACL action of creating a MOUNT disk for a role.</summary>
    CreateMountDisks,

    /// <summary>The ACL action of destroying a role's BLOCK disk.</summary>
    DestroyBlockDisks,

    /// <summary>The ACL action of destroying a role's MOUNT disk.</summary>
    DestroyMountDisks,

    /// <summary>The ACL action of destroying a role's RAW disk.</summary>
    DestroyRawDisks,

    /// <summary>The ACL action of viewing a role's quota.</summary>
    GetQuotas,

    /// <summary>The ACL action of setting or removing a role's quota.</summary>
    UpdateQuotas,

    /// <summary>The ACL action of setting a role's weight.</summary>
    UpdateWeights,

    /// <summary>The ACL action of viewing a role, its weight and its resources.</summary>
    ViewRoles,

    /// <summary>The ACL action of viewing the frameworks that run as a given user.</summary>
    ViewFrameworks,

    /// <summary>The ACL action of viewing the tasks that run as a given user.</summary>
    ViewTasks,

    /// <summary>The ACL action of viewing the executors that run as a given user.</summary>
    ViewExecutors,

    /// <summary>The ACL action of viewing the master's flags.</summary>
    ViewFlags,

    /// <summary>The ACL action of accessing one of the few HTTP endpoints that are authorized by
    /// path.</summary>
    GetEndpoints,

    /// <summary>The ACL action of reading the master's log.</summary>
    AccessMesosLogs,

    /// <summary>The ACL action of calling SET_LOGGING_LEVEL.</summary>
    SetLogLevel,

    /// <summary>The ACL action of registering as an agent.</summary>
    RegisterAgents,

    /// <summary>The ACL action of draining an agent.</summary>
    DrainAgents,

    /// <summary>The ACL action of deactivating an agent.</summary>
    DeactivateAgents,

    /// <summary>The ACL action of reactivating an agent.</summary>
    ReactivateAgents,

    /// <summary>The ACL action of marking an agent as gone.</summary>
    MarkAgentsGone,

    /// <summary>The ACL action of viewing the maintenance schedule.</summary>
    GetMaintenanceSchedules,

    /// <summary>The ACL action of viewing which machines are draining or down.</summary>
    GetMaintenanceStatuses,

    /// <summary>The ACL action of scheduling machines for maintenance.</summary>
    UpdateMaintenanceSchedules,

    /// <summary>The ACL action of starting maintenance, which takes machines down.</summary>
    StartMaintenances,

    /// <summary>The ACL action of stopping maintenance, which brings machines up.</summary>
    StopMaintenances,
}
