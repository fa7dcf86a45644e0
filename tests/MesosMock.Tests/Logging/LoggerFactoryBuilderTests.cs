using Microsoft.Extensions.Logging;
using Serilog.Core;
using Serilog.Events;
using Serilog.Extensions.Logging;

namespace MesosMock.Tests.Logging;

public sealed class LoggerFactoryBuilderTests
{
    private static readonly LoggingLevelSwitch Info = new();

    [Theory]
    [InlineData("panic", LogLevel.Critical)]
    [InlineData("fatal", LogLevel.Critical)]
    [InlineData("error", LogLevel.Error)]
    [InlineData("warn", LogLevel.Warning)]
    [InlineData("info", LogLevel.Information)]
    [InlineData("debug", LogLevel.Debug)]
    [InlineData("trace", LogLevel.Trace)]
    public void Log_entries_below_the_log_level_are_dropped_before_they_are_formatted(
        string level, LogLevel least)
    {
        var loaded = ConfigurationLoader.Load(null, [new("log.level", "", level, false)]);

        var read = LevelConvert.ToSerilogLevel(loaded.Settings!.Log.Level); // a valid level
        using var factory = LoggerFactoryBuilder.Create(new(), new LoggingLevelSwitch(read));

        var logger = factory.CreateLogger("x");
        Assert.True(logger.IsEnabled(least));
        Assert.False(least > LogLevel.Trace && logger.IsEnabled(least - 1));
    }

    [Fact]
    public void While_the_console_is_open_log_lines_are_sent_to_the_console_log_sink()
    {
        var sink = new ListSink();
        using (var factory = LoggerFactoryBuilder.Create(new(), Info, sink))
        {
            factory.CreateLogger("Machine").Log(
                LogLevel.Warning, default, "dropped", null, (text, _) => text);
        }

        Assert.Equal("dropped", Assert.Single(sink.Events).RenderMessage());
    }

    [Fact]
    public void A_logged_name_cannot_inject_log_lines_or_terminal_escapes()
    {
        var sink = new ListSink();
        using (var factory = LoggerFactoryBuilder.Create(new(), Info, sink))
        {
#pragma warning disable CA1848, CA1873 // The way of logging does not matter here.
            factory.CreateLogger("Machine").LogInformation(
                "Subscribed {Name}", "a\nWARN forged\e[31m");
#pragma warning restore CA1848, CA1873
        }

        Assert.Equal(
            "Subscribed \"a·WARN forged·[31m\"", Assert.Single(sink.Events).RenderMessage());
    }

    [Fact]
    public void A_long_text_of_a_framework_is_cut_before_it_waits_in_a_queue()
    {
        var sink = new ListSink();
        using (var factory = LoggerFactoryBuilder.Create(new(), Info, sink))
        {
#pragma warning disable CA1848, CA1873 // The way of logging does not matter here.
            factory.CreateLogger("Machine").LogInformation("{Name}", new string('x', 1_000_000));
#pragma warning restore CA1848, CA1873
        }

        var expected = $"\"{new string('x', 10_000)}…\"";
        Assert.Equal(expected, Assert.Single(sink.Events).RenderMessage());
    }

    [Fact]
    public void The_log_file_gets_whole_lines()
    {
        using var folder = new TemporaryFolder();
        var path = Path.Combine(folder.Path, "sub", "mock.log");
        using (var factory = LoggerFactoryBuilder.Create(
            new() { File = path }, Info, new ListSink()))
        {
            factory.CreateLogger("Machine").Log(
                LogLevel.Warning, default, "dropped", null, (text, _) => text);
        }

        var file = Assert.Single(Directory.GetFiles(folder.PathOf("sub")));
        Assert.EndsWith($" WARN Machine: dropped{Environment.NewLine}", File.ReadAllText(file));
    }

    [LinuxFact(Linux.Files)]
    public void An_unwritable_log_file_gives_an_error_that_names_the_file()
    {
        var error = Assert.Throws<IOException>(() =>
            LoggerFactoryBuilder.Create(new() { File = "/dev/null/x.log" }, Info));

        Assert.Equal("[log] file /dev/null/x.log: no file can be created there", error.Message);
    }

    private sealed class ListSink : ILogEventSink
    {
        public List<LogEvent> Events { get; } = [];

        public void Emit(LogEvent logEvent) => Events.Add(logEvent);
    }
}
