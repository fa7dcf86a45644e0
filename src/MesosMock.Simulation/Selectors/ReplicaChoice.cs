using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Selectors;

/// <summary>Evaluates the selector fields <c>replica</c> and <c>else_replica</c> for one framework.
/// They count the replicas that the rest of a selector matches, whatever their state.</summary>
internal sealed class ReplicaChoice(Framework framework)
{
    private readonly Dictionary<Selector, Choice> _choices = [];
    private long _version;

    /// <summary>The newest task of each replica, in the order of their first launches. A replica
    /// keeps its place while it awaits a replacement.</summary>
    public static List<ClusterTask> ReplicasOf(Framework framework)
    {
        var listed = framework.Tasks.Concat(framework.UnreachableTasks);
        var live = listed.Where(task => !task.IsReplaced && !task.State.IsTerminal());
        var all = live.Concat(framework.Succession.Unreplaced);
        return [.. all.DistinctBy(task => task.Replica).OrderBy(task => task.Replica)];
    }

    /// <summary>Whether a task is one of the chosen replicas. It need not be launched yet.
    /// </summary>
    public bool Contains(Selector selector, ClusterTask task)
    {
        var isBeingLaunched = task is { Stage: TaskStage.Launched, PageSlot.IsTaken: false };
        var choice = isBeingLaunched ? Choose(selector, launch: task) : Find(selector);
        return choice.Replicas.Contains(task.Replica);
    }

    /// <summary>Whether no replica has one of the selector's names, so that <c>else_replica</c>
    /// has decided.</summary>
    public bool IsByOrderAlone(Selector selector) => Find(selector).IsByOrderAlone;

    private static HashSet<int> Take(List<ClusterTask> replicas, FieldCondition? places)
    {
        var chosen = replicas.Where((_, index) => IsWanted($"{index + 1}"));
        return [.. chosen.Select(task => task.Replica)];

        bool IsWanted(string place) => places?.Globs.Any(glob => glob.Matches(place)) ?? true;
    }

    private Choice Find(Selector selector)
    {
        // Each poll of a wait may bring a new selector, also while no task changes.
        const int ChoicesMax = 64;
        if (_version != framework.Succession.Version || _choices.Count > ChoicesMax)
        {
            _version = framework.Succession.Version;
            _choices.Clear();
        }

        if (!_choices.TryGetValue(selector, out var choice))
        {
            choice = Choose(selector, launch: null);
            _choices[selector] = choice;
        }

        return choice;
    }

    private Choice Choose(Selector selector, ClusterTask? launch)
    {
        var replicas = ReplicasOf(framework);
        if (launch is not null)
        {
            var others = replicas.Where(task => task.Replica != launch.Replica);
            replicas = [.. others.Append(launch).OrderBy(task => task.Replica)];
        }

        var fields = selector.Fields.Where(field => field.Field != TargetField.State).ToList();
        var like = replicas.FindAll(
            task => fields.TrueForAll(field => SelectorMatcher.Matches(task, field)));
        var named = like.FindAll(selector.IsNamed);

        // A simulated competitor never has the name, and is not the framework that is meant.
        var fallback = framework.IsPhantom ? null : selector.Find(TargetField.ElseReplica);
        return named is [] && fallback is not null
            ? new(Take(like, fallback), IsByOrderAlone: true)
            : new(Take(named, selector.Find(TargetField.Replica)), IsByOrderAlone: false);
    }

    private sealed record Choice(HashSet<int> Replicas, bool IsByOrderAlone);
}
