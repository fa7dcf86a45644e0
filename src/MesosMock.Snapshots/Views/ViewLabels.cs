namespace MesosMock.Snapshots.Views;

/// <summary>Finds the labels of tasks of which a console has only the ids.</summary>
internal sealed class ViewLabels(ObservedView view)
{
    // A menu asks for the same task once for each entry, and a search reads all tasks.
    private readonly Dictionary<string, TaskLabel> _found = [];
    private readonly Dictionary<string, string?> _owners = [];

    public ObservedView View => view;

    /// <summary>The name of a task's framework, if the cluster has several; else null.</summary>
    /// <param name="task">The task's id.</param>
    /// <param name="framework">The framework's id; empty if the task's id is unique.</param>
    public string? FindOwner(string task, string framework)
    {
        var present = view.Frameworks.Where(one => !one.IsPhantom);
        if (!Owners.AreSeveral(present.Select(one => one.Info.Name)))
        {
            return null;
        }

        if (framework is not "")
        {
            return view.Frameworks.FirstOrDefault(one => one.Id.Value == framework)?.Info.Name;
        }

        if (!_owners.TryGetValue(task, out var owner))
        {
            owner = FindAll(new HashSet<string> { task })[task].FirstOrDefault().Framework;
            _owners[task] = owner;
        }

        return owner;
    }

    /// <summary>The listed tasks with these ids, each with the name of its framework. Those that
    /// have not ended come first.</summary>
    public ILookup<string, (string Framework, TaskLabel Label)> FindAll(IReadOnlySet<string> ids)
    {
        var frameworks = ids.Count == 0
            ? []
            : view.Frameworks.Concat(view.UnrecoveredFrameworks).Concat(view.CompletedFrameworks);
        var found =
            from framework in frameworks
            from task in framework.Tasks.Concat(framework.UnreachableTasks)
                .Concat(framework.CompletedTasks)
            where ids.Contains(task.Id.Value)
            select (Framework: framework.Info.Name, task.Label);
        return found.ToLookup(task => task.Label.Id);
    }

    /// <summary>The labels in the order of the ids. One has no name if no task has its id, or if
    /// tasks with different names do.</summary>
    public TaskLabel[] Of(IReadOnlyList<string> ids)
    {
        var wanted = ids.Where(id => !_found.ContainsKey(id)).ToHashSet();
        var tasks = FindAll(wanted);
        foreach (var id in wanted)
        {
            var labels = tasks[id].Select(task => task.Label).DistinctBy(label => label.Name);
            _found[id] = labels.ToArray() is [var only] ? only : new(id);
        }

        return [.. ids.Select(id => _found[id])];
    }
}
