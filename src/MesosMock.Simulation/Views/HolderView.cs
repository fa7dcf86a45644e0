namespace MesosMock.Simulation.Views;

/// <summary>What agents and frameworks have: tasks, executors, operations and offers.</summary>
internal abstract class HolderView
{
    private protected HolderView()
    {
    }

    /// <summary>
    /// The tasks that the master tracks on registered agents, terminal but unacknowledged ones
    /// included.
    /// </summary>
    public ViewList<TaskView> Tasks { get; init; }

    /// <summary>The custom and default executors that the master lists.</summary>
    public ViewList<ExecutorView> Executors { get; init; }

    /// <summary>The operations that are not acknowledged yet; the master lists those of registered
    /// agents.</summary>
    public ViewList<OperationView> Operations { get; init; }

    /// <summary>The outstanding offers to a framework, or of an agent's resources.</summary>
    public ViewList<OfferView> Offers { get; init; }

    /// <summary>The outstanding inverse offers to a framework, or for an agent.</summary>
    public ViewList<InverseOfferView> InverseOffers { get; init; }

    /// <summary>
    /// Resources that tasks and executors use, by role; roles that use none are missing. Computed
    /// on first use.
    /// </summary>
    public IReadOnlyList<RoleResourcesView> UsedByRole =>
        field ??= RoleSums.Used(Tasks, Executors);

    /// <summary>Offered resources, by role. Computed on first use.</summary>
    public IReadOnlyList<RoleResourcesView> OfferedByRole =>
        field ??= RoleSums.Offered(Offers);

    /// <summary>Resources that tasks and executors use. Computed on first use.</summary>
    public ResourcesView Used => field ??= RoleSums.Total(UsedByRole);

    /// <summary>Offered resources. Computed on first use.</summary>
    public ResourcesView Offered => field ??= RoleSums.Total(OfferedByRole);
}
