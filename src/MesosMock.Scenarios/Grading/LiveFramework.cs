using MesosMock.Protocol.V1;
using MesosMock.Simulation;
using MesosMock.Simulation.Master;
using MesosMock.Simulation.Selectors;

namespace MesosMock.Scenarios.Grading;

/// <summary>
/// A framework on a cluster that <c>grade</c> has not configured. The mock may end tasks by itself
/// there, so only services count, as in stories. Its methods run within a turn.
/// </summary>
/// <param name="id">The framework.</param>
internal sealed class LiveFramework(FrameworkId id)
{
    // With more tasks, only the numbers of services are compared.
    private const int CensusTasksMax = 5_000;

    // A selector names at most so many services.
    private const int NamesMax = 20;

    private RecoveryCheck? _recovery;

    /// <summary>Set by <see cref="Learn"/>, like the other properties.</summary>
    public FrameworkFacts Facts { get; private set; } = FrameworkFacts.Unknown;

    /// <summary>Whether it has had tasks that end by themselves.</summary>
    public bool HasJobs { get; private set; }

    /// <summary>The names of some services, for a selector.</summary>
    public string ServiceNames { get; private set; } = "";

    /// <summary>The ready-made variables of a scenario, which then aim at a service.</summary>
    public Dictionary<string, string> Variables { get; } = [];

    /// <summary>Looks at the framework as it is now.</summary>
    /// <returns>Whether the master knows it.</returns>
    public bool Describe(Simulator simulator)
    {
        if (simulator.FrameworkTable.Known.Find(id) is not { } framework)
        {
            return false;
        }

        ClusterTask[] services = [.. ServicesOf(framework, simulator)];
        HasJobs = framework.Tasks.Concat(framework.CompletedTasks)
            .Any(task => !RecoveryCheck.IsService(task, simulator));
        Facts = new(services.Length > 0 ? FrameworkKind.Service : FrameworkKind.Idle, "")
        {
            Seen = new(framework.Info, services.Length, null)
            {
                HasPods = services.Any(
                    task => task.Executor?.Info.Type == ExecutorInfoType.Default),
                HasVolumes = services.Any(
                    task => task.Info.Resources.Any(part => part.Disk?.Persistence is not null)),
            },

            // It may have reasons of its own to kill a job.
            HasTimeLimit = HasJobs,
        };
        return true;
    }

    /// <summary>A number that changes with its services; null while it is not connected, or one of
    /// them is starting or being killed.</summary>
    public int? TakeFingerprint(Simulator simulator)
    {
        if (simulator.FrameworkTable.Known.Find(id) is not { IsConnected: true } framework)
        {
            return null;
        }

        ClusterTask[] services = [.. ServicesOf(framework, simulator)];
        return services.Any(Steadiness.IsBusy)
            ? null
            : services.Aggregate(0, (sum, task) => sum ^ task.GetHashCode());
    }

    /// <summary>Takes the present state as the steady one.</summary>
    /// <returns>Why it is not steady; null if it is.</returns>
    public string? Learn(Simulator simulator)
    {
        if (!Describe(simulator) || simulator.FrameworkTable.Known.Find(id) is not { } framework)
        {
            return "the master has removed it";
        }

        ClusterTask[] services = [.. ServicesOf(framework, simulator)];
        ServiceNames = string.Join(',', services.Select(task => task.Info.Name).Distinct()
            .Take(NamesMax).Select(SelectorWriter.Quote));
        Variables[Template.Framework] = SelectorWriter.Quote(id.Value);
        if (services is [var first, ..])
        {
            Variables[Template.Task] = SelectorWriter.Quote(first.Id.Value);
            Variables[Template.Agent] = SelectorMatcher.ShortIdOf(
                services.CountBy(task => task.Agent).MaxBy(agent => agent.Value).Key);
        }

        _recovery = new(framework, simulator, services.Length <= CensusTasksMax)
        {
            IgnoresJobs = true,
        };
        return FindProblem(simulator)?.Text;
    }

    /// <summary>Why it is not as it was learned; null if it is.</summary>
    public Problem? FindProblem(Simulator simulator)
    {
        if (_recovery?.CheckSteadiness(_recovery.Level <= CensusTasksMax) is not { } trouble)
        {
            return null;
        }

        var text = trouble.Names.Length > 0 ? $"{trouble.Text} ({trouble.Names})" : trouble.Text;
        var damage = trouble.IsCopy ? Damage.Twice : FindDamage(simulator, trouble.IsFinal);
        return new(damage, text, trouble.IsFinal) { IsPassing = trouble.IsTransient };
    }

    private static IEnumerable<ClusterTask> ServicesOf(Framework framework, Simulator simulator) =>
        framework.Tasks.Where(task => (task.State == TaskState.Running || Steadiness.IsBusy(task))
            && RecoveryCheck.IsService(task, simulator));

    private Damage FindDamage(Simulator simulator, bool isFinal)
    {
        if (simulator.FrameworkTable.Known.Find(id) is not { IsConnected: true } framework)
        {
            var hasLeft =
                simulator.FrameworkTable.Completed.Any(gone => gone.Id == id && gone.HasLeft);
            return isFinal && !hasLeft ? Damage.Lost : Damage.Dead;
        }

        return (ServicesOf(framework, simulator).Count() - Facts.Seen.Level) switch
        {
            < 0 => Damage.Lost,
            > 0 => Damage.Twice,
            _ => Damage.Wrong,
        };
    }
}
