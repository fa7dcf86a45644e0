namespace MesosMock.Hosting;

/// <summary>Applies options to a running cluster. The demo's additions outlast a reload.
/// </summary>
internal sealed class LiveConfiguration(MasterServer server, LiveOptions configured)
{
    private readonly Lock _lock = new();
    private MasterServer _server = server;
    private LiveOptions _configured = configured;
    private LiveOptions _sent = configured;
    private IEnumerable<TaskRuleOptions> _added = [];
    private FrameworkDesign? _design;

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

    /// <summary>Sets the demo's additions, in place of its earlier ones.</summary>
    public Task AddAsync(IEnumerable<TaskRuleOptions> rules, FrameworkDesign design)
    {
        lock (_lock)
        {
            _added = rules;
            _design = design;
            return SendAsync(_sent);
        }
    }

    /// <summary>Leaves the demo's additions out of the next cluster.</summary>
    public void ForgetAdditions()
    {
        lock (_lock)
        {
            _added = [];
            _design = null;
        }
    }

    private Task SendAsync(LiveOptions options)
    {
        _sent = options;
        return _server.ReconfigureAsync(
            options with { TaskRules = RunTimes.Add(options.TaskRules, _added), Design = _design });
    }
}
