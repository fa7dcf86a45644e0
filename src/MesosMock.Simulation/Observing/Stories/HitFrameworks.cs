using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Stories;

/// <summary>A framework that a story's failure has hit.</summary>
/// <param name="Id">Its newest id that the story has seen.</param>
/// <param name="Name">Its name.</param>
/// <param name="IsBlamed">Whether the story fails, is weak, or still waits because of it.</param>
internal sealed record StoryFramework(FrameworkId Id, string Name, bool IsBlamed);

/// <summary>The frameworks that one story's failure has hit. They are known by name, as in the
/// journal, so a framework that comes back under a new id is still one of them.</summary>
internal sealed class HitFrameworks(Simulator simulator)
{
    // A failure that hits more frameworks is about all of them.
    private const int CountMax = HealthLines.LinesMax;

    private readonly OrderedDictionary<string, Framework> _hit = [];

    /// <summary>Whether the failure is one of the whole cluster, such as a master's.</summary>
    public bool IsOfCluster { get; private set; }

    public void Add(Framework framework)
    {
        if (!framework.IsPhantom && _hit.Count < CountMax)
        {
            _hit[framework.Info.Name] = framework;
        }
    }

    /// <summary>Adds the frameworks of a target that is about to be hit.</summary>
    public void Add(in FaultSubject target)
    {
        if (target.Framework is { } framework)
        {
            Add(framework);
        }
        else if (target.Agent is { } agent)
        {
            AddOwners(agent.Tasks);
        }
        else
        {
            AddCluster();
        }
    }

    public void Add(FailureHit hit)
    {
        AddOwners(hit.Tasks);
        if (hit is { Tasks: [], Agents: [], Fault: null })
        {
            AddCluster();
        }
    }

    public void Add(HitFrameworks others)
    {
        IsOfCluster |= others.IsOfCluster;
        foreach (var framework in others._hit.Values)
        {
            Add(framework);
        }
    }

    /// <summary>Adds all frameworks that are subscribed.</summary>
    public void AddCluster()
    {
        IsOfCluster = true;
        foreach (var framework in simulator.FrameworkTable.Known.Where(known => known.CanAnswer))
        {
            Add(framework);
        }
    }

    /// <param name="entry">A journal entry that the story's failure has caused.</param>
    public void OnEffect(in JournalEntry entry)
    {
        var isMessage = entry.Kind is JournalKind.Event or JournalKind.End or JournalKind.Refusal;
        if (!isMessage || entry.Framework is not { } name || _hit.ContainsKey(name)
            || IsNewsForAll(entry))
        {
            return;
        }

        if (simulator.FrameworkTable.Known.LastOrDefault(one => one.Info.Name == name) is { } hit)
        {
            Add(hit);
        }
    }

    /// <param name="blamed">The names of the frameworks that the verdict is about.</param>
    public StoryFramework[] Describe(params string?[] blamed) =>
    [
        .. _hit.Select(pair => new StoryFramework(
            pair.Value.Id, StorySteps.Keep(pair.Key), blamed.Contains(pair.Key))),
    ];

    /// <summary>Every framework hears that an agent is lost, and gets the offers of one that is
    /// back.</summary>
    private static bool IsNewsForAll(in JournalEntry entry) =>
        entry is { EventType: EventType.Failure, Detail: null } or { EventType: EventType.Offers };

    private void AddOwners(IEnumerable<ClusterTask> tasks)
    {
        foreach (var owner in tasks.Select(task => task.Framework).Distinct())
        {
            Add(owner);
        }
    }
}
