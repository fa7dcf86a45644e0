namespace MesosMock.Simulation.Selectors;

/// <summary>Evaluates the selector fields that count one framework's replicas, whatever their
/// state.</summary>
internal sealed class ReplicaChoice(Framework framework)
{
    // Each action and wait brings a new selector.
    private const int ChoicesMax = 16;

    private const string Any = "*";

    // A fault asks at each launch and update, so a choice is kept until a task can change it.
    private readonly Dictionary<Selector, Choice> _choices = [];

    /// <summary>The newest task of each replica, in the order of their first launches. A replica
    /// keeps its place while it awaits a replacement.</summary>
    public static List<ClusterTask> ReplicasOf(Framework framework)
    {
        var tasks = framework.Tasks.Concat(framework.UnreachableTasks)
            .Concat(framework.AwaitedTasks);
        var live = tasks.Where(task => !task.IsReplaced && !task.State.IsTerminal());
        var all = live.Concat(framework.Succession.Unreplaced);
        return [.. all.DistinctBy(task => task.Replica).OrderBy(task => task.Replica)];
    }

    /// <summary>Whether a task is one of the chosen replicas. It need not be launched yet.
    /// </summary>
    public bool Contains(Selector selector, ClusterTask task)
    {
        var isBeingLaunched = task is { Stage: TaskStage.Launched, PageSlot.IsTaken: false };
        var choice = Find(selector);
        if (isBeingLaunched && choice.DependsOn(task))
        {
            choice = Choose(selector, launch: task);
        }

        return choice.Contains(task);
    }

    /// <summary>Whether no replica has one of the selector's names, so that <c>else_replica</c>
    /// has decided.</summary>
    public bool IsByOrderAlone(Selector selector) => Find(selector).IsByOrderAlone;

    /// <summary>A task begins, ends or returns.</summary>
    public void OnChange(ClusterTask task)
    {
        foreach (var (selector, choice) in _choices)
        {
            if (choice.DependsOn(task))
            {
                _choices.Remove(selector);
            }
        }
    }

    private static bool HasFields(ClusterTask task, Selector selector) => selector.Fields.All(
        field => TargetFields.IsStatus(field.Field) || SelectorMatcher.Matches(task, field));

    private Choice Find(Selector selector)
    {
        if (_choices.TryGetValue(selector, out var choice))
        {
            return choice;
        }

        if (_choices.Count == ChoicesMax)
        {
            _choices.Clear();
        }

        choice = Choose(selector, launch: null);
        _choices[selector] = choice;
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

        var like = replicas.FindAll(task => HasFields(task, selector));
        var named = like.FindAll(selector.IsNamed);
        if (selector.Find(TargetField.ElseJob) is { } job && (named is [] || selector.Names is []))
        {
            var numbers = job.Globs.Select(glob => int.TryParse(glob.Text, out var n) ? n : 0);
            var jobs = numbers.Select(number => FindJob(number, like, selector));
            return new(selector, IsByOrderAlone: true, [.. jobs], Last: int.MaxValue);
        }

        // A simulated competitor never has the name, and is not the framework that is meant.
        var fallback = framework.IsPhantom ? null : selector.Find(TargetField.ElseReplica);
        var isByOrderAlone = named is [] && fallback is not null;
        var field = isByOrderAlone ? fallback : selector.Find(TargetField.Replica);
        var places = field?.Globs.Select(glob => glob.Text).ToHashSet() ?? [Any];
        if (places.Contains(Any))
        {
            var first = named.FirstOrDefault()?.Replica ?? int.MaxValue;
            return new(selector, isByOrderAlone, Replicas: null, Last: first);
        }

        var counted = isByOrderAlone ? like : named;
        var chosen = counted.Where((_, index) => places.Contains($"{index + 1}")).ToList();
        var last = chosen.Count == places.Count ? chosen[^1].Replica : int.MaxValue;
        return new(selector, isByOrderAlone, [.. chosen.Select(task => task.Replica)], last);
    }

    /// <summary>The replica with a number. If that is over, the next one that is like it.</summary>
    private int FindJob(int number, List<ClusterTask> replicas, Selector selector)
    {
        var later = replicas.FindAll(task => task.Replica >= number);
        if (later is [] || later[0].Replica == number)
        {
            return number;
        }

        var original = framework.ListedTasks
            .FirstOrDefault(task => task.Replica == number && HasFields(task, selector));
        var pattern = original is null ? null : NamePattern.Of(original.Info.Name);
        var next = later.Find(task => !task.State.IsTerminal()
            && (pattern is null || NamePattern.Of(task.Info.Name) == pattern));
        return next?.Replica ?? number;
    }

    /// <param name="Selector">The selector.</param>
    /// <param name="IsByOrderAlone">Whether <c>else_replica</c> has decided.</param>
    /// <param name="Replicas">The numbers of the chosen replicas; null for all that count.</param>
    /// <param name="Last">No replica after this one has a part in the choice.</param>
    private sealed record Choice(
        Selector Selector, bool IsByOrderAlone, HashSet<int>? Replicas, int Last)
    {
        public bool Contains(ClusterTask task) =>
            Replicas?.Contains(task.Replica) ?? (IsByOrderAlone || Selector.IsNamed(task));

        /// <summary>Whether the choice may change when the task begins or ends.</summary>
        public bool DependsOn(ClusterTask task)
        {
            var isNamed = Selector.IsNamed(task);
            var isCounted = IsByOrderAlone ? Replicas is not null : isNamed;
            var matters = (IsByOrderAlone && isNamed) || (isCounted && task.Replica <= Last);
            return matters && HasFields(task, Selector);
        }
    }
}
