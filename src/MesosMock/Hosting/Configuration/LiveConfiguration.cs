namespace MesosMock.Hosting;

/// <summary>Applies options to a running cluster. Added task rules outlast a reload.</summary>
internal sealed class LiveConfiguration(MasterServer server, LiveOptions configured)
{
    private readonly Lock _lock = new();
    private readonly List<TaskRuleOptions> _added = [];
    private MasterServer _server = server;
    private LiveOptions _configured = configured;

    /// <summary>The options of the file, as it was last read.</summary>
    public LiveOptions Configured
    {
        get
        {
            lock (_lock)
            {
                return _configured;
            }
        }
    }

    public Task ApplyAsync(LiveOptions options)
    {
        lock (_lock)
        {
            _configured = options;
            return SendAsync(options);
        }
    }

    /// <summary>Gives a fresh cluster its own options, which last until the next reload.</summary>
    public Task MoveToAsync(MasterServer fresh, LiveOptions options)
    {
        lock (_lock)
        {
            _server = fresh;
            return SendAsync(options);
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

    private Task SendAsync(LiveOptions options) =>
        _server.ReconfigureAsync(options with { TaskRules = [.. options.TaskRules, .. _added] });
}
