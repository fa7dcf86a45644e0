using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Loop;

/// <summary>
/// Gives the linter the inputs that the simulator must not read: real time, and the state of
/// sockets. Logs the linter's findings. Only the loop's current runner may call this class.
/// </summary>
internal sealed class LintDriver(Linter linter, StreamHub hub, RealTime time, ILogger logger)
{
    private TimeSpan _lastTickAt;
    private TimeSpan _pausedTotal;

    /// <summary>Whether the linter's time limits are paused, because the framework is
    /// suspended.</summary>
    public bool IsPaused { get; set; }

    public void BeginTurn()
    {
        // The linter's clock includes the mock's stalls, after which it restarts its limits. It
        // leaves out the time in which the framework waited for a processor.
        var wallTime = time.Now + time.Stalled;
        var frameworkTime = wallTime - time.Starved;

        // The time since the last turn is negative if the framework's wait for a processor has only
        // now become known. The linter's clock never goes back, so it then stands still until the
        // difference is made up.
        var accountedTime = linter.Now + _pausedTotal;
        var elapsed = frameworkTime - accountedTime;
        if (IsPaused)
        {
            _pausedTotal += elapsed;
        }
        else if (elapsed > TimeSpan.Zero)
        {
            linter.Now += elapsed;
        }
    }

    public void BeforeCommand(Command command)
    {
        if (command is Command.Subscribe { Call.Subscribe.FrameworkInfo: { } info })
        {
            linter.ClosedStreams = [.. linter.FindEarlierStreams(info).Where(hub.IsClosedByClient)];
        }
    }

    /// <returns>The commands that write new findings into the journal.</returns>
    public IReadOnlyList<Command.Report> EndTurn()
    {
        // A timer may fire a little early.
        if (linter.IsTickUrgent || linter.Now - _lastTickAt >= Linter.TickInterval * 0.9)
        {
            linter.IsTickUrgent = false;
            _lastTickAt = linter.Now;
            linter.Tick(hub.IsStalled);
        }

        var news = linter.TakeNews();
        if (news.Count == 0)
        {
            // Hot path: nearly every turn ends here, without allocating a list.
            return [];
        }

        return Report(news);
    }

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
            const long NoCause = 0;
            var cause = finding.Evidence is [.., var lastEntry] ? lastEntry : NoCause;
            reports.Add(
                new(finding.Rule, finding.Severity, finding.Framework, finding.Message, cause));
        }

        return reports;
    }
}
