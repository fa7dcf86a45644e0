using Microsoft.Extensions.Logging;

namespace MesosMock.Hosting;

/// <summary>Logs trouble at the framework's start, and its output in a run without a
/// console.</summary>
internal sealed partial class FrameworkLog(ILogger logger)
{
    // If more lines arrive at once, only the newest are logged, so that they displace none of the
    // mock's own lines.
    private const int BatchLinesMax = 200;

    private long _lastLogged;

    /// <param name="lines">The newest lines, of which some may be logged already.</param>
    public void Write(IReadOnlyList<OutputLine> lines)
    {
        foreach (var line in lines.TakeLast(BatchLinesMax))
        {
            var expected = _lastLogged + 1;
            if (line.Number < expected)
            {
                continue;
            }

            if (line.Number > expected)
            {
                LinesLeftOut(line.Number - expected);
            }

            if (line.Source == OutputSource.Mock)
            {
                ProcessChanged(line.Text);
            }
            else
            {
                ProcessWrote(line.Text);
            }

            _lastLogged = line.Number;
        }
    }

    public void Write(CheckRun replay)
    {
        if (replay.IsMiss)
        {
            ReplayMissed(replay.Sentence);
            return;
        }

        var verdict = CheckText.WordOf(replay.State);
        ReplayEnded(verdict, replay.Sentence);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "replay: {Advice:l}")]
    public partial void TellOfReplay(string advice);

    public void Write(StartTrouble trouble)
    {
        var cause = trouble.LikelyCause is null ? "" : $"; likely cause: {trouble.LikelyCause}";
        StartIsInTrouble(trouble.Text + cause);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "scheduler {Trouble:l}")]
    private partial void StartIsInTrouble(string trouble);

    [LoggerMessage(Level = LogLevel.Information, Message = "scheduler: {Text:l}")]
    private partial void ProcessWrote(string text);

    [LoggerMessage(Level = LogLevel.Information, Message = "scheduler {Change:l}")]
    private partial void ProcessChanged(string change);

    [LoggerMessage(Level = LogLevel.Information, Message = "scheduler wrote {Count} more lines")]
    private partial void LinesLeftOut(long count);

    [LoggerMessage(Level = LogLevel.Information, Message = "replay, {Verdict:l}: {Sentence:l}")]
    private partial void ReplayEnded(string verdict, string sentence);

    [LoggerMessage(Level = LogLevel.Information, Message = "replay: {Sentence:l}")]
    private partial void ReplayMissed(string sentence);
}
