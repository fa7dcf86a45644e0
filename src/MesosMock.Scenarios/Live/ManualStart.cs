using MesosMock.Protocol.V1;

namespace MesosMock.Scenarios.Live;

/// <summary>
/// Holds a replay back until the user has started the framework, so that no limit and no fault of
/// the replay runs out meanwhile. The earlier process, or one with its saved state, subscribes with
/// an id that the fresh cluster does not know. It is kept out, since it would test the old code, or
/// leave its tasks behind.
/// </summary>
/// <param name="earlier">The frameworks of the earlier clusters.</param>
/// <param name="tested">The name of the framework under test; null for any.</param>
internal sealed class ManualStart(IEnumerable<FrameworkId> earlier, string? tested = null)
{
    // More ids than this are still refused before the start, but not after it.
    private const int RefusedMax = ClusterOrigin.EarlierFrameworksMax + 64;

    private readonly Lock _lock = new();
    private readonly HashSet<FrameworkId> _refused = [.. earlier];
    private readonly TaskCompletionSource _arrived =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly TaskCompletionSource _ready =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    // Has the name of the first framework that was refused.
    private readonly TaskCompletionSource<string> _refusal =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private bool _isOver;

    /// <inheritdoc cref="SubscribeGate"/>
    public async Task<bool> AdmitAsync(FrameworkInfo info, bool isKnown)
    {
        if (!isKnown && info.Id is { } id && IsRefused(id, info.Name))
        {
            return false;
        }

        if (IsTested(info.Name))
        {
            _arrived.TrySetResult();
        }

        await _ready.Task;
        return true;
    }

    /// <summary>Waits for a fresh framework, whose SUBSCRIBE then waits for <see cref="Admit"/>.
    /// </summary>
    /// <param name="address">Where the masters listen.</param>
    /// <param name="advise">Receives what the user has to do, whenever that changes.</param>
    /// <param name="cancellationToken">Ends the wait without an exception.</param>
    public async Task WaitAsync(
        string address, Action<string> advise, CancellationToken cancellationToken)
    {
        var start = ScenarioProgress.AskForStart(tested, address);
        advise(start);
        if (await WaitForAsync(Task.WhenAny(_arrived.Task, _refusal.Task))
            && !_arrived.Task.IsCompleted)
        {
            advise($"{await _refusal.Task} has come back with its id of an earlier cluster; stop "
                + $"it first, delete the id if it saves one, and {start}");
            await WaitForAsync(_arrived.Task);
        }

        async Task<bool> WaitForAsync(Task task)
        {
            await task.WaitAsync(cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return !cancellationToken.IsCancellationRequested;
        }
    }

    /// <summary>Lets fresh frameworks subscribe, since the cluster is prepared for them.</summary>
    public void Admit() => _ready.TrySetResult();

    /// <summary>Lets any framework subscribe, since the replay is over.</summary>
    public void End()
    {
        lock (_lock)
        {
            _isOver = true;
        }

        Admit();
    }

    private bool IsTested(string name) => tested is null || name == tested;

    private bool IsRefused(FrameworkId id, string name)
    {
        lock (_lock)
        {
            if (_isOver || !IdGenerator.IsFromMaster(id))
            {
                return false;
            }

            // After a failover, the new master may not know the fresh framework's id either.
            if (_arrived.Task.IsCompleted)
            {
                return _refused.Contains(id);
            }

            if (_refused.Count < RefusedMax)
            {
                _refused.Add(id);
            }

            if (IsTested(name))
            {
                _refusal.TrySetResult(SafeText.Of(name));
            }

            return true;
        }
    }
}
