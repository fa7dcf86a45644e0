using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>The agents of the board in the order of their places. No failure changes that order:
/// a removed agent keeps its place until its host returns, or until agents are added.</summary>
internal sealed class BoardAgents
{
    // At most this many ended tasks of each framework are examined.
    private const int EndedMax = 2_000;

    // A place also has the earlier ids of its host, since their lost tasks still name them.
    private Dictionary<AgentId, BoardAgent> _byId = [];

    /// <summary>The places; another list whenever they or their attributes have changed.</summary>
    public IReadOnlyList<BoardAgent> All { get; private set; } = [];

    public IReadOnlyList<BoardAgent> Troubled { get; private set; } = [];

    /// <summary>The number of places whose agent is not removed.</summary>
    public int PresentCount { get; private set; }

    public BoardAgent? Find(AgentId id) => _byId.GetValueOrDefault(id);

    public void Update(ObservedView view)
    {
        List<AgentView> newcomers = [];
        var known = 0;
        foreach (var agent in view.AllAgents)
        {
            if (Find(agent.Id) is { } place)
            {
                known++;
                if (place.View.Id == agent.Id)
                {
                    Renew(place, agent);
                }
            }
            else if (!agent.HasLeft)
            {
                newcomers.Add(agent);
            }
        }

        if (newcomers.Count > 0 || known < _byId.Count)
        {
            Admit(newcomers, view);
        }

        AddDepartedTasks(view);
        foreach (var copy in view.Health.SelectMany(health => health.Copies))
        {
            Find(copy.Agent)?.AddCopy(copy.Framework, copy.Task);
        }

        foreach (var note in view.OfferReport?.Agents ?? [])
        {
            Find(note.Agent)?.OfferNote = note;
        }

        Troubled = [.. All.Where(agent => agent.Trouble != AgentTrouble.None)];
        PresentCount = All.Count - Troubled.Count(one => one.View.HasLeft);
    }

    private static bool IsVacant(BoardAgent place, ObservedView view) =>
        view.FindAgent(place.View.Id) is not { IsRegistered: true };

    private static IEnumerable<TaskView> FindJustEnded(FrameworkView framework, ObservedView view)
    {
        var ended = framework.CompletedTasks;
        var newestFirst = Enumerable.Range(1, Math.Min(ended.Count, EndedMax))
            .Select(fromEnd => ended[^fromEnd]);
        return newestFirst.TakeWhile(task => HasJustEnded(task, view))
            .Where(task => task.State != TaskState.Finished);
    }

    private static bool HasJustEnded(TaskView task, ObservedView view)
    {
        if (task.Statuses.Count == 0)
        {
            return false;
        }

        var age = view.Now - task.ReachedAt(task.Statuses.Count - 1);
        return age < FrameworkTasks.StayTime * view.Clock.Speed;
    }

    private void Renew(BoardAgent place, AgentView agent)
    {
        var hasOtherAttributes = !ReferenceEquals(agent.Info, place.View.Info)
            && !AgentFacts.PairsOf(agent).SequenceEqual(AgentFacts.PairsOf(place.View));
        if (hasOtherAttributes)
        {
            All = [.. All];
        }

        place.Update(agent);
    }

    /// <summary>Gives new agents their places, and drops those that the cluster has forgotten.
    /// </summary>
    private void Admit(List<AgentView> newcomers, ObservedView view)
    {
        Dictionary<string, BoardAgent> vacantByAddress = [];
        foreach (var place in All.Where(place => IsVacant(place, view)))
        {
            vacantByAddress[place.View.ProcessId] = place;
        }

        List<BoardAgent> added = [];
        foreach (var agent in newcomers)
        {
            if (vacantByAddress.Remove(agent.ProcessId, out var place))
            {
                Renew(place, agent);
            }
            else
            {
                place = new BoardAgent(agent);
                added.Add(place);
            }

            _byId[agent.Id] = place;
            if (IsVacant(place, view))
            {
                vacantByAddress[agent.ProcessId] = place;
            }
        }

        BoardAgent[] kept = [.. All.Where(Stays)];
        if (added.Count > 0 || kept.Length < All.Count)
        {
            All = [.. kept, .. added];
        }

        _byId = _byId.Where(pair => Stays(pair.Value) && view.FindAgent(pair.Key) is not null)
            .ToDictionary();

        bool Stays(BoardAgent place) => view.FindAgent(place.View.Id) is { } agent
            && (added.Count == 0 || !agent.HasLeft);
    }

    private void AddDepartedTasks(ObservedView view)
    {
        foreach (var framework in view.Frameworks)
        {
            foreach (var task in framework.UnreachableTasks.Concat(FindJustEnded(framework, view)))
            {
                Find(task.AgentId)?.AddDeparted(task);
            }
        }
    }
}
