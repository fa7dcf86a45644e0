using Microsoft.Extensions.Logging;
using Serilog.Core;
using Serilog.Extensions.Logging;

namespace MesosMock.Hosting;

/// <summary>
/// Reloads the configuration, logs the changes, and applies those that need no restart. A file with
/// errors changes nothing.
/// </summary>
/// <param name="settings">The settings at the start.</param>
/// <param name="saved">Values that this run saved to the file; they are not logged.</param>
/// <param name="level">The level of the log.</param>
/// <param name="logger">Logger for the changes.</param>
internal sealed class ConfigurationReload(
    Settings settings, SavedSettings saved, LoggingLevelSwitch level, ILogger logger)
{
    // The most log lines for one change of the configuration; more are not useful.
    private const int LinesMax = 100;

    private IReadOnlyList<ConfigurationRow> _appliedRows = settings.Rows;
    private IReadOnlyList<string> _loggedProblems = [];
    private LogLevel _appliedLevel = settings.Log.Level;

    /// <summary>Reads the configuration file and the command-line flags as at startup.</summary>
    public required Func<LoadedConfiguration> Read { get; init; }

    /// <summary>Applies reloaded settings to the running cluster.</summary>
    public required Func<LiveOptions, Task> Reconfigure { get; init; }

    /// <summary>Reloads the configuration once. Not thread-safe.</summary>
    public async Task ReloadAsync()
    {
        var loaded = Read();
        if (loaded.Settings is not { } changed)
        {
            LogProblems(loaded.Problems);
            return;
        }

        _loggedProblems = [];
        var changes = ConfigurationChanges.Between(_appliedRows, loaded.Rows, settings.Rows);

        // Values that the mock itself has saved to the configuration file are applied too, but only
        // edits by others are logged.
        var rowsAsSaved = saved.ConsumeSavedValues(_appliedRows);
        var externalChanges = ConfigurationChanges.Between(rowsAsSaved, loaded.Rows, settings.Rows);
        if (changes.Live.Count > 0)
        {
            await Reconfigure(LiveOptions.Of(changed.Cluster));
        }

        // The settings are marked as applied only now, so that the next reload tries again if
        // Reconfigure throws.
        _appliedRows = loaded.Rows;
        if (externalChanges.Live.Count + externalChanges.Restart.Count > 0)
        {
            // The changes are logged at the more verbose of the old and the new level.
            var moreVerbose = changed.Log.Level < _appliedLevel ? changed.Log.Level : _appliedLevel;
            level.MinimumLevel = LevelConvert.ToSerilogLevel(moreVerbose);
            LogChanges(externalChanges, loaded.Warnings);
        }

        _appliedLevel = changed.Log.Level;
        level.MinimumLevel = LevelConvert.ToSerilogLevel(_appliedLevel);
    }

    private void LogChanges(ConfigurationChanges changes, IReadOnlyList<string> warnings)
    {
        foreach (var change in Truncate(changes.Live))
        {
            logger.ConfigurationChanged(settings.File, change);
        }

        foreach (var change in Truncate(changes.Restart))
        {
            logger.ConfigurationNeedsRestart(settings.File, change);
        }

        foreach (var warning in warnings)
        {
            logger.ConfigurationWarning(warning);
        }
    }

    private static IEnumerable<string> Truncate(IReadOnlyList<string> lines) =>
        lines.Count <= LinesMax
            ? lines
            : [.. lines.Take(LinesMax), $"and {lines.Count - LinesMax:N0} more"];

    // Editors may save a file in several steps. Log the same problems only once.
    private void LogProblems(IReadOnlyList<string> problems)
    {
        if (problems.SequenceEqual(_loggedProblems))
        {
            return;
        }

        _loggedProblems = problems;
        foreach (var problem in problems)
        {
            logger.ConfigurationProblem(problem);
        }

        logger.ConfigurationKept(settings.File);
    }
}
