using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Loop;

/// <summary>
/// Gives the linter what the simulator must not read: real time, and the state of sockets. Logs its
/// findings. Only the loop's current runner may call it.
/// </summary>
internal sealed class LintDriver(Linter linter, StreamHub hub, TimeProvider time, ILogger logger)
    : IDisposable
{
    private readonly long _start = time.GetTimestamp();
    private ITimer? _timer;
    private TimeSpan _lastTick;
    private TimeSpan _paused;
    private bool _isArmed;

    /// <summary>Whether time counts towards no limit, because the framework is suspended.</summary>
    public bool IsPaused { get; set; }

    public void BeginTurn()
    {
        var now = time.GetElapsedTime(_start);
        _paused = IsPaused ? now - linter.Now : _paused;
        linter.Now = now - _paused;
        linter.IsClosedByClient ??= hub.IsClosedByClient;
    }

    /// <param name="wake">Makes the loop take a turn.</param>
    /// <returns>The commands that write new findings into the journal.</returns>
    public IReadOnlyList<Command.Report> EndTurn(Action wake)
    {
        // A timer may fire a little early.
        var isDue = linter.Now - _lastTick >= Linter.TickInterval * 0.9;
        if (isDue)
        {
            _lastTick = linter.Now;
            linter.Tick(hub.IsStalled);
        }

        // One wake-up at a time, and none for a mock without frameworks.
        if (linter.IsWatching && (isDue || !_isArmed))
        {
            var never = Timeout.InfiniteTimeSpan;
            _timer ??= time.CreateTimer(static wake => ((Action)wake!)(), wake, never, never);
            _timer.Change(Linter.TickInterval, never);
        }

        _isArmed = linter.IsWatching;
        return linter.TakeNews() is { Count: > 0 } news ? Report(news) : [];
    }

    public void Dispose() => _timer?.Dispose();

    private List<Command.Report> Report(IReadOnlyList<LintNews> news)
    {
        var reports = new List<Command.Report>();
        foreach (var (finding, isRepetition) in news)
        {
            var level = finding.Severity switch
            {
                Severity.Error => LogLevel.Error,
                Severity.Warning => LogLevel.Warning,
                _ => LogLevel.Information,
            };
            if (isRepetition)
            {
                logger.LintRepeats(level, finding.Rule, finding.Count, finding.Message);
                continue;
            }

            logger.LintFinds(level, finding.Rule, finding.Message, finding.Remedy);
            var cause = finding.Evidence is [.., var last] ? last : 0;
            reports.Add(
                new(finding.Rule, finding.Severity, finding.Framework, finding.Message, cause));
        }

        return reports;
    }
}
