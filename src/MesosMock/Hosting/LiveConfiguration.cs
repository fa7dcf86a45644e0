namespace MesosMock.Hosting;

/// <summary>Applies options to a running cluster. Added task rules outlast a reload.</summary>
internal sealed class LiveConfiguration(MasterServer server, LiveOptions configured)
{
    private readonly Lock _lock = new();
    private readonly List<TaskRuleOptions> _added = [];
    private MasterServer _server = server;
    private LiveOptions _configured = configured;

    public Task ApplyAsync(LiveOptions options)
    {
        lock (_lock)
        {
            _configured = options;
            return _server.ReconfigureAsync(
                options with { TaskRules = [.. options.TaskRules, .. _added] });
        }
    }

    /// <summary>Applies the options that were reloaded since the start to a fresh
    /// cluster.</summary>
    public Task MoveToAsync(MasterServer fresh)
    {
        lock (_lock)
        {
            _server = fresh;
            return ApplyAsync(_configured);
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
