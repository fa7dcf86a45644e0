using System.Text;
using Microsoft.Extensions.Logging;
using Serilog.Core;
using Serilog.Events;

namespace MesosMock.Tests.Configuration;

/// <summary>The log reports what happened to the configuration file.</summary>
public sealed class FileTroubleTests
{
    [Fact]
    public async Task A_reload_to_a_quieter_log_level_still_logs_that_change()
    {
        var before = Load("[log]\nlevel = \"info\"");
        var level = new LoggingLevelSwitch();
        var log = new HeardLogger(() => level.MinimumLevel <= LogEventLevel.Information);
        var reload = new ConfigurationReload(
            before.Settings! with { Rows = before.Rows }, new SavedSettings("f"), level, log)
        {
            Read = () => Load("[log]\nlevel = \"warn\""),
            Reconfigure = _ => Task.CompletedTask,
        };

        await reload.ReloadAsync();

        Assert.Contains("log.level: \"info\" -> \"warn\"", Assert.Single(log.Lines));
        Assert.Equal(LogEventLevel.Warning, level.MinimumLevel);
    }

    private static LoadedConfiguration Load(string text) =>
        ConfigurationLoader.Read("f", Encoding.UTF8.GetBytes(text), []);

    /// <summary>A test logger that keeps only the messages logged while a given condition
    /// holds.</summary>
    private sealed class HeardLogger(Func<bool> isHeard) : ILogger
    {
        public List<string> Lines { get; } = [];

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => isHeard();

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter) => Lines.Add(formatter(state, exception));
    }
}
