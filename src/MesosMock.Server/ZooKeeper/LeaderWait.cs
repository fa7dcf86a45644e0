namespace MesosMock.Server.ZooKeeper;

/// <summary>A wait until the mock's leader has the lowest node in ZooKeeper. Thread-safe.</summary>
/// <param name="isRequired">Whether the wait goes on after an obstacle.</param>
internal sealed class LeaderWait(bool isRequired)
{
    private const string AdviceIfAway = "start it, or correct --zk";

    private readonly TaskCompletionSource _ended =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private volatile string _obstacle = $"does not answer; {AdviceIfAway}";

    public Task Ended => _ended.Task;

    public bool HasEnded => Ended.IsCompleted;

    /// <summary>The newest obstacle and its remedy, as the end of a sentence about ZooKeeper.
    /// </summary>
    public string Obstacle => _obstacle;

    public void OnRegistered(MasterNodes nodes)
    {
        if (nodes.ForeignLeader is { } name)
        {
            Note($"names another leader ({name}); stop the other mock, or give --zk another path");
        }
        else
        {
            _ended.TrySetResult();
        }
    }

    public void End() => _ended.TrySetResult();

    public void OnFailure(Exception error) => Note(error is ZooKeeperRefusalException
        ? $"refuses the master ({error.Message}); correct the path or the password of --zk"
        : $"does not answer ({error.Message}); {AdviceIfAway}");

    private void Note(string obstacle)
    {
        _obstacle = obstacle;
        if (!isRequired)
        {
            _ended.TrySetResult();
        }
    }
}
