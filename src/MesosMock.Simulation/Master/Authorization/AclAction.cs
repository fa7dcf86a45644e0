namespace MesosMock.Simulation.Master;

/// <summary>The actions that a master asks its authorizer about. Each is named after its key in a
/// file of ACLs (include/mesos/authorizer/acls.proto).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum AclAction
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

    /// <summary>To create a volume for a role.</summary>
    CreateVolumes,

    /// <summary>To destroy the volume of a principal.</summary>
    DestroyVolumes,

    /// <summary>To grow or shrink a volume of a role.</summary>
    ResizeVolumes,

    /// <summary>To create a BLOCK disk for a role.</summary>
    CreateBlockDisks,

    /// <summary>To create a MOUNT disk for a role.</summary>
    CreateMountDisks,

    /// <summary>To destroy a BLOCK disk of a role.</summary>
    DestroyBlockDisks,

    /// <summary>To destroy a MOUNT disk of a role.</summary>
    DestroyMountDisks,

    /// <summary>To destroy a RAW disk of a role.</summary>
    DestroyRawDisks,

    /// <summary>To see the quota of a role.</summary>
    GetQuotas,

    /// <summary>To set or remove the quota of a role.</summary>
    UpdateQuotas,

    /// <summary>To set the weight of a role.</summary>
    UpdateWeights,

    /// <summary>To see a role, its weight and its resources.</summary>
    ViewRoles,

    /// <summary>To see the frameworks of a user.</summary>
    ViewFrameworks,

    /// <summary>To see the tasks of a user.</summary>
    ViewTasks,

    /// <summary>To see the executors of a user.</summary>
    ViewExecutors,

    /// <summary>To see the master's flags.</summary>
    ViewFlags,

    /// <summary>The ACL action of accessing one of the few HTTP endpoints that are authorized by
    /// path.</summary>
    GetEndpoints,

    /// <summary>To read the master's log.</summary>
    AccessMesosLogs,

    /// <summary>To call SET_LOGGING_LEVEL.</summary>
    SetLogLevel,

    /// <summary>To register as an agent.</summary>
    RegisterAgents,

    /// <summary>To drain an agent.</summary>
    DrainAgents,

    /// <summary>To deactivate an agent.</summary>
    DeactivateAgents,

    /// <summary>To reactivate an agent.</summary>
    ReactivateAgents,

    /// <summary>To mark an agent as gone.</summary>
    MarkAgentsGone,

    /// <summary>To see the schedule of maintenance.</summary>
    GetMaintenanceSchedules,

    /// <summary>To see which machines drain or are down.</summary>
    GetMaintenanceStatuses,

    /// <summary>To schedule machines for maintenance.</summary>
    UpdateMaintenanceSchedules,

    /// <summary>The ACL action of starting maintenance, which takes machines down.</summary>
    StartMaintenances,

    /// <summary>The ACL action of stopping maintenance, which brings machines up.</summary>
    StopMaintenances,
}
