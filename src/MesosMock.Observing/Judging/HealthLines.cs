using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>Keeps a <see cref="HealthLine"/> for each framework. A framework that comes back under
/// a new id keeps its line, and one that is gone keeps it until another subscribes.</summary>
internal sealed class HealthLines(Observers observers, Judges judges)
{
    /// <summary>The most frameworks that have a line.</summary>
    public const int LinesMax = 64;

    // Polling a framework without tasks takes about as long as polling this many tasks.
    private const int CostPerLine = 20;

    // A shorter pause between two polls would only make a line older than the board around it.
    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(20);

    private readonly List<HealthLine> _lines = [];
    private TimeSpan _nextPollAt = TimeSpan.MinValue;

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>The health of each framework, the oldest first.</summary>
    public IReadOnlyList<FrameworkHealth> Read()
    {
        var table = Cluster.FrameworkTable;
        var frameworks = table.Unrecovered.Concat(table.Known).Where(one => !one.IsPhantom);
        foreach (var framework in frameworks.Take(LinesMax))
        {
            Find(framework);
        }

        var now = observers.RealTime.Now;
        var isDue = now >= _nextPollAt || judges.Pauses.Uncapped < PauseMin;
        if (isDue)
        {
            var ofLines = CostPerLine * _lines.Count * PollPauses.PerTask;
            _nextPollAt = now + judges.Pauses.Uncapped + ofLines;
        }

        var tested = judges.Tested is { } first
            ? Find(first)
            : _lines.Find(line => !line.Framework.IsCopied);
        foreach (var line in _lines.Where(line => isDue || line.IsUnjudged))
        {
            line.Poll(isTested: line == tested, judges.IsSmallEnoughForCensus);
        }

        return _lines.ConvertAll(line => line.Describe());
    }

    /// <summary>The stories have polled their judges.</summary>
    /// <param name="polls">Each judge, with the judgement on its framework.</param>
    /// <param name="changedAt">When tasks or streams last changed.</param>
    public void OnStoryPoll(
        IEnumerable<(Judge Judge, Judgement Judgement)> polls, Instant changedAt)
    {
        OnStoriesOver();
        foreach (var (judge, judgement) in polls)
        {
            Find(judge.Framework)?.OnStoryPoll(judge, judgement);
        }

        _lines.ForEach(line => line.Follow(changedAt));
    }

    /// <inheritdoc cref="HealthLine.OwesRecovery"/>
    public bool OwesRecovery(Framework framework) =>
        _lines.Exists(line => line.Framework.Id == framework.Id && line.OwesRecovery);

    /// <summary>A problem that has lasted unusually long while a ratio keeps failing tasks. One for
    /// which a framework is to blame comes first.</summary>
    /// <param name="isMeant">Chooses the frameworks by name.</param>
    public OngoingFailures FindLastingProblem(Predicate<string> isMeant) => _lines
        .Where(line => isMeant(line.Framework.Info.Name))
        .Select(line => line.Lasting)
        .OfType<OngoingFailures>()
        .MinBy(lasting => lasting.Doubt is not null) ?? new(Problem: null, Doubt: null);

    public void OnStoriesOver() => _lines.ForEach(line => line.OnStoriesOver());

    public void OnTaskChanged(ClusterTask task)
    {
        var hasJustFailed = task.State.IsFailure() && !task.Marks.IsFailureCounted;
        task.Marks.IsFailureCounted = task.State.IsFailure();
        if (hasJustFailed)
        {
            task.Marks.DownSince ??= Cluster.Now;
        }
        else if (task.State == TaskState.Running)
        {
            task.Marks.DownSince = null;
        }

        var isWanted = task.IsKillAsked || task.Framework.HasLeft;
        if (hasJustFailed && !isWanted && Find(task.Framework) is { } line)
        {
            line.Failures++;
        }
    }

    /// <returns>Null for a background framework, and if there are too many frameworks.</returns>
    private HealthLine? Find(Framework framework)
    {
        if (framework.IsPhantom)
        {
            return null;
        }

        if (_lines.Find(line => line.Framework.Id == framework.Id) is { } own)
        {
            // A new master has its own record, and a judge may still have the old one.
            own.Framework = Cluster.FrameworkTable.Known.Find(framework.Id) ?? own.Framework;
            return own;
        }

        var namesakes = _lines.FindAll(line => line.Framework.Info.Name == framework.Info.Name);
        if (!framework.IsConnected && namesakes is [var successor, ..])
        {
            return successor;
        }

        if (namesakes.Find(line => !line.Framework.IsConnected) is { } vacant)
        {
            vacant.Framework = framework;
            return vacant;
        }

        _lines.RemoveAll(line => line.IsOver);
        if (_lines.Count == LinesMax)
        {
            return null;
        }

        _lines.Add(new HealthLine(framework, observers));
        return _lines[^1];
    }
}
