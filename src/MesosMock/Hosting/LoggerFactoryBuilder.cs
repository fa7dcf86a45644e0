using System.Globalization;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Serilog;
using Serilog.Core;
using Serilog.Events;
using Serilog.Extensions.Logging;
using Serilog.Formatting.Display;

namespace MesosMock.Hosting;

/// <summary>Sets up Serilog for the logging interfaces of .NET.</summary>
internal static class LoggerFactoryBuilder
{
    private const long FileBytesMax = 100 * 1024 * 1024;

    public const string LineTemplate =
        "{Timestamp:HH:mm:ss.fff} {Level:u4} {Message:lj}{NewLine}{Exception}";

    // The text of an exception may quote anything, so only the log file has it, and not the log
    // served over HTTP.
    public const string ServedTemplate =
        "{Timestamp:yyyy-MM-ddTHH:mm:ss.fffzzz} {Level:u4} {SourceContext}: {Message:lj}{NewLine}";

    private const string FileTemplate = ServedTemplate + "{Exception}";

    /// <summary>Creates the loggers of a run.</summary>
    /// <param name="settings">Settings of the log file.</param>
    /// <param name="level">The level, which can change during a run.</param>
    /// <param name="console">
    /// Gets the entries instead of standard error while the console is open; null for none.
    /// </param>
    /// <param name="failures">The run's list of unwritten files; null for a new one.</param>
    /// <returns>
    /// The loggers, to dispose at the end. Entries below the level are never formatted, because
    /// <see cref="Microsoft.Extensions.Logging.ILogger.IsEnabled"/> is false for them.
    /// </returns>
    /// <exception cref="IOException">The log file cannot be written.</exception>
    public static RunLoggers Create(
        LogSettings settings,
        LoggingLevelSwitch level,
        ILogEventSink? console = null,
        WriteFailures? failures = null)
    {
        failures ??= new();
        var screen = new LoggerConfiguration()
            .WriteTo.Sink(console ?? CreateStandardError())
            .MinimumLevel.ControlledBy(level)
            .Filter.ByExcluding(IsAbortedConnection)
            .Enrich.With<SafeProperties>()
            .CreateLogger();
        if (settings.File is not { } path)
        {
            return new RunLoggers(logger: screen, screen, failures);
        }

        var files = new LogFiles(path, TimeProvider.System);
        if (files.FindProblem() is { } problem)
        {
            throw new IOException($"[log] file {path}: {problem}");
        }

        var watch = new LogFileWatch(failures, path);
        var served = new ServedLog();
        var both = new LoggerConfiguration()
            .MinimumLevel.ControlledBy(level)
            .Filter.ByExcluding(IsAbortedConnection)
            .Enrich.With<SafeProperties>()
            .WriteTo.Sink(new ServedLogSink(served))
            .WriteTo.Logger(screen)
            .WriteTo.Fallible(
                to => to.File(
                    path,
                    outputTemplate: FileTemplate,
                    formatProvider: CultureInfo.InvariantCulture,
                    shared: true,
                    rollingInterval: RollingInterval.Day,
                    fileSizeLimitBytes: FileBytesMax,
                    rollOnFileSizeLimit: true,
                    retainedFileCountLimit: null),
                watch)
            .WriteTo.Sink(files)
            .CreateLogger();
        return new RunLoggers(both, screen, failures) { Served = served };
    }

    private static QueuedLogSink CreateStandardError() => new(new LoggerConfiguration()
        .MinimumLevel.Verbose()
        .WriteTo.Console(
            outputTemplate: LineTemplate,
            formatProvider: CultureInfo.InvariantCulture,
            standardErrorFromLevel: LogEventLevel.Verbose)
        .CreateLogger());

    /// <summary>Whether a log entry is the web server's report of an aborted connection, which
    /// faults cause on purpose.</summary>
    private static bool IsAbortedConnection(LogEvent entry) => entry.MessageTemplate.Text
        .EndsWith("the application aborted the connection.", StringComparison.Ordinal);
}

/// <summary>The loggers of a run. Errors in the log file do not stop them.</summary>
internal sealed class RunLoggers : ILoggerFactory
{
    private readonly SerilogLoggerFactory _factory;
    private readonly Logger? _separateScreen;

    /// <param name="logger">Gets all entries.</param>
    /// <param name="screen">The logger of the screen, which may be the same.</param>
    /// <param name="failures">Logs through these loggers, until they are disposed.</param>
    public RunLoggers(Logger logger, Logger screen, WriteFailures failures)
    {
        _factory = new(logger, dispose: true);
        _separateScreen = screen == logger ? null : screen;
        Failures = failures;
        failures.Logger = CreateLogger("MesosMock");
    }

    public WriteFailures Failures { get; }

    /// <summary>The log lines that Mesos's endpoints may serve; null without a log file.</summary>
    public ServedLog? Served { get; init; }

    public Microsoft.Extensions.Logging.ILogger CreateLogger(string categoryName) =>
        _factory.CreateLogger(categoryName);

    public void AddProvider(ILoggerProvider provider) => _factory.AddProvider(provider);

    public void Dispose()
    {
        Failures.Logger = NullLogger.Instance;
        try
        {
            _factory.Dispose();
        }
        catch (Exception error) when (error is IOException or ArgumentOutOfRangeException
            && Failures.All.Any(failure => failure.File == RunFile.Log))
        {
            // Ignore the failed flush: the log file's write error was already reported.
        }

        // Dispose of the screen logger separately, since the main logger that writes to it does
        // not.
        _separateScreen?.Dispose();
    }
}

/// <summary>
/// Makes texts of frameworks safe for terminals and files: a line break in a name must not begin a
/// line of the log. It also cuts them, since the log's queues are limited by count.
/// </summary>
internal sealed class SafeProperties : ILogEventEnricher
{
    private const int LengthMax = 10_000;

    public void Enrich(LogEvent logEvent, ILogEventPropertyFactory propertyFactory)
    {
        List<LogEventProperty>? changed = null;
        foreach (var (name, value) in logEvent.Properties)
        {
            if (value is not ScalarValue { Value: string text })
            {
                continue;
            }

            var safe = SafeText.Of(TextLengths.Clip(text, LengthMax));
            if (!ReferenceEquals(safe, text))
            {
                changed ??= [];
                changed.Add(new LogEventProperty(name, new ScalarValue(safe)));
            }
        }

        foreach (var property in changed ?? [])
        {
            logEvent.AddOrUpdateProperty(property);
        }
    }
}

/// <summary>Reports the write errors of the log file, which Serilog would hide.</summary>
internal sealed class LogFileWatch(WriteFailures failures, string path) : ILoggingFailureListener
{
    public void OnLoggingFailed(
        object sender,
        LoggingFailureKind kind,
        string message,
        IReadOnlyCollection<LogEvent>? events,
        Exception? exception)
    {
        var cause = exception is null ? message : UserFile.CauseOf(exception);
        failures.Add(new(RunFile.Log, path, cause));
    }
}

/// <summary>Passes only the server's entries to the log served over HTTP, so those of a newly added
/// logger stay private.</summary>
internal sealed class ServedLogSink(ServedLog log) : ILogEventSink
{
    private static readonly MessageTemplateTextFormatter Line =
        new(LoggerFactoryBuilder.ServedTemplate, CultureInfo.InvariantCulture);

    public void Emit(LogEvent logEvent)
    {
        var source = logEvent.Properties.GetValueOrDefault(Constants.SourceContextPropertyName);
        var isPrivate = logEvent.Properties.ContainsKey(ServedLog.PrivateProperty);
        if (isPrivate || source is not ScalarValue { Value: ServedLog.Category })
        {
            return;
        }

        using var text = new StringWriter(CultureInfo.InvariantCulture);
        Line.Format(logEvent, text);
        log.Append(text.ToString());
    }
}

/// <summary>Sends log entries to the log of the console.</summary>
internal sealed class ConsoleLogSink(ConsoleHost host) : ILogEventSink
{
    // Serilog's format specifier l writes strings without quotes.
    private static readonly MessageTemplateTextFormatter Message =
        new("{Message:lj}", CultureInfo.InvariantCulture);

    private static readonly MessageTemplateTextFormatter Line =
        new(LoggerFactoryBuilder.LineTemplate, CultureInfo.InvariantCulture);

    private volatile TextWriter? _output;

    /// <summary>Writes the log to a stream from now on, because the console has closed.</summary>
    public void Redirect(TextWriter output) => _output = output;

    public void Emit(LogEvent logEvent)
    {
        using var text = new StringWriter(CultureInfo.InvariantCulture);
        if (_output is { } output)
        {
            Line.Format(logEvent, text);
            output.Write(text.ToString());
            return;
        }

        Message.Format(logEvent, text);
        var error = logEvent.Exception is { } exception
            ? $": {exception.GetType().Name}: {exception.Message}"
            : "";
        var time = TimeOnly.FromDateTime(logEvent.Timestamp.DateTime);
        var tone = logEvent.Level switch
        {
            LogEventLevel.Fatal or LogEventLevel.Error => Tone.Failed,
            LogEventLevel.Warning => Tone.Changing,
            LogEventLevel.Information => Tone.Text,
            _ => Tone.Dim,
        };
        host.Log(new LogLine(time, tone, $"{text}{error}".ReplaceLineEndings(" ")));
    }
}
