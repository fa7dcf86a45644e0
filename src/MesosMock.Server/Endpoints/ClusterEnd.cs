namespace MesosMock.Server.Endpoints;

/// <summary>Ends the requests that wait for something in a cluster that is being replaced. The end
/// of its streams and processes might otherwise satisfy them.</summary>
internal sealed class ClusterEnd : IDisposable
{
    private readonly CancellationTokenSource _source = new();
    private volatile string? _reason;
    private bool _isSuccessorClaimed;

    public ClusterEnd() => Token = _source.Token;

    public CancellationToken Token { get; }

    /// <summary>What the clients are told; null until <see cref="BeginAsync"/>.</summary>
    public string? Reason => _reason;

    /// <param name="action">The action that replaces the cluster.</param>
    public Task BeginAsync(string action)
    {
        _reason = $"{action} has replaced the cluster before this request was answered; "
            + SharedCluster.OneAtATime;
        return _source.CancelAsync();
    }

    /// <summary>Whether the caller is the first to claim the next cluster.</summary>
    public bool TryClaimSuccessor() => !Interlocked.Exchange(ref _isSuccessorClaimed, true);

    public void Dispose() => _source.Dispose();
}
