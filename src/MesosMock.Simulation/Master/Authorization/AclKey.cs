namespace MesosMock.Simulation.Master;

/// <summary>A list of rules in a file of ACLs (include/mesos/authorizer/acls.proto).</summary>
/// <param name="Name">The key of the list.</param>
/// <param name="Objects">The key of the objects in the list's rules.</param>
/// <param name="Action">The action that the list authorizes; null if no master asks about
/// it.</param>
internal sealed record AclKey(string Name, string Objects, AclAction? Action = null)
{
    public const string Roles = "roles";

    private const string Users = "users";
    private const string Agents = "agents";
    private const string Machines = "machines";
    private const string Providers = "resource_providers";

    public static readonly IReadOnlyList<AclKey> All =
    [
        new("register_frameworks", Roles, AclAction.RegisterFrameworks),
        new("reserve_resources", Roles, AclAction.ReserveResources),
        new("create_volumes", Roles, AclAction.CreateVolumes),
        new("resize_volumes", Roles, AclAction.ResizeVolumes),
        new("create_block_disks", Roles, AclAction.CreateBlockDisks),
        new("create_mount_disks", Roles, AclAction.CreateMountDisks),
        new("destroy_block_disks", Roles, AclAction.DestroyBlockDisks),
        new("destroy_mount_disks", Roles, AclAction.DestroyMountDisks),
        new("destroy_raw_disks", Roles, AclAction.DestroyRawDisks),
        new("get_quotas", Roles, AclAction.GetQuotas),
        new("update_quotas", Roles, AclAction.UpdateQuotas),
        new("update_weights", Roles, AclAction.UpdateWeights),
        new("view_roles", Roles, AclAction.ViewRoles),
        new("run_tasks", Users, AclAction.RunTasks),
        new("view_frameworks", Users, AclAction.ViewFrameworks),
        new("view_tasks", Users, AclAction.ViewTasks),
        new("view_executors", Users, AclAction.ViewExecutors),
        new("teardown_frameworks", "framework_principals", AclAction.TeardownFrameworks),
        new("unreserve_resources", "reserver_principals", AclAction.UnreserveResources),
        new("destroy_volumes", "creator_principals", AclAction.DestroyVolumes),
        new("get_endpoints", "paths", AclAction.GetEndpoints),
        new("mark_agents_gone", Agents, AclAction.MarkAgentsGone),
        AnyOrNone("view_flags", "flags", AclAction.ViewFlags),
        AnyOrNone("access_mesos_logs", "logs", AclAction.AccessMesosLogs),
        AnyOrNone("set_log_level", "level", AclAction.SetLogLevel),
        AnyOrNone("register_agents", Agents, AclAction.RegisterAgents),
        AnyOrNone("drain_agents", Agents, AclAction.DrainAgents),
        AnyOrNone("deactivate_agents", Agents, AclAction.DeactivateAgents),
        AnyOrNone("reactivate_agents", Agents, AclAction.ReactivateAgents),
        AnyOrNone("get_maintenance_schedules", Machines, AclAction.GetMaintenanceSchedules),
        AnyOrNone("get_maintenance_statuses", Machines, AclAction.GetMaintenanceStatuses),
        AnyOrNone("update_maintenance_schedules", Machines, AclAction.UpdateMaintenanceSchedules),
        AnyOrNone("start_maintenances", Machines, AclAction.StartMaintenances),
        AnyOrNone("stop_maintenances", Machines, AclAction.StopMaintenances),

        // Only agents use these ACLs. A master still validates their form.
        new("access_sandboxes", Users),
        new("attach_containers_input", Users),
        new("attach_containers_output", Users),
        new("kill_nested_containers", Users),
        new("launch_nested_containers_as_user", Users),
        new("launch_nested_containers_under_parent_with_user", Users),
        new("launch_nested_container_sessions_as_user", Users),
        new("launch_nested_container_sessions_under_parent_with_user", Users),
        new("remove_nested_containers", Users),
        new("view_containers", Users),
        new("wait_nested_containers", Users),
        AnyOrNone("kill_standalone_containers", Users),
        AnyOrNone("launch_standalone_containers", Users),
        AnyOrNone("remove_standalone_containers", Users),
        AnyOrNone("view_standalone_containers", Users),
        AnyOrNone("wait_standalone_containers", Users),
        AnyOrNone("mark_resource_providers_gone", Providers),
        AnyOrNone("modify_resource_provider_configs", Providers),
        AnyOrNone("view_resource_providers", Providers),
        AnyOrNone("prune_images", "images"),
    ];

    /// <summary>Whether the ACL's rules may name specific objects; if not, a master starts only
    /// with ANY or NONE (src/authorizer/local/authorizer.cpp, LocalAuthorizer::validate).</summary>
    public bool TakesValues { get; private init; } = true;

    public static AclKey Of(AclAction action) => All.First(key => key.Action == action);

    private static AclKey AnyOrNone(string name, string objects, AclAction? action = null) =>
        new(name, objects, action) { TakesValues = false };
}
