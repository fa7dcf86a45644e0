namespace MesosMock.Hosting;

/// <summary>Applies options to a running cluster. Added task rules outlast a reload.</summary>
internal sealed class LiveConfiguration(MasterServer server, LiveOptions configured)
{
    private readonly Lock _lock = new();
    private readonly List<TaskRuleOptions> _added = [];
    private LiveOptions _configured = configured;

    public Task ApplyAsync(LiveOptions options)
    {
        lock (_lock)
        {
            _configured = options;
            return server.ReconfigureAsync(
                options with { TaskRules = [.. options.TaskRules, .. _added] });
        }
    }

    public Task AddAsync(IEnumerable<TaskRuleOptions> rules)
    {
        lock (_lock)
        {
            _added.AddRange(rules);
            return ApplyAsync(_configured);
        }
    }
}
