namespace MesosMock.Hosting;

/// <summary>Applies options to a running cluster. Added task rules outlast a reload.</summary>
internal sealed class LiveConfiguration(MasterServer server, LiveOptions configured)
{
    private readonly Lock _lock = new();
    private readonly List<TaskRuleOptions> _added = [];

    public Task ApplyAsync(LiveOptions options)
    {
        lock (_lock)
        {
            configured = options;
            return server.ReconfigureAsync(
                options with { TaskRules = [.. options.TaskRules, .. _added] });
        }
    }

    public Task AddAsync(IEnumerable<TaskRuleOptions> rules)
    {
        lock (_lock)
        {
            _added.AddRange(rules);
            return ApplyAsync(configured);
        }
    }
}
