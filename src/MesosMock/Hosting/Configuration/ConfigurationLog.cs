using Microsoft.Extensions.Logging;

namespace MesosMock.Hosting;

/// <summary>Log messages about a configuration that changes during a run.</summary>
internal static partial class ConfigurationLog
{
    [LoggerMessage(Level = LogLevel.Information, Message = "{File}: {Change}")]
    public static partial void ConfigurationChanged(
        this ILogger logger, string? file, string change);

    [LoggerMessage(
        Level = LogLevel.Warning, Message = "{File}: {Change}; this needs a restart")]
    public static partial void ConfigurationNeedsRestart(
        this ILogger logger, string? file, string change);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Other computers can watch the cluster and inject failures without a token; "
            + "set [control] token, or [control] ip = \"127.0.0.1\"")]
    public static partial void ControlIsOpen(this ILogger logger);

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "The console has failed, and the mock goes on without it. Ctrl-C stops the mock; "
            + "mesosmock console {Url:l} opens another console")]
    public static partial void ConsoleFailed(this ILogger logger, Exception error, string url);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Line:l}")]
    public static partial void Announce(this ILogger logger, string line);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    public static partial void ConfigurationWarning(this ILogger logger, string warning);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Problem}")]
    public static partial void ConfigurationProblem(this ILogger logger, string problem);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "{File}: not reloaded because of errors; the previous configuration stays")]
    public static partial void ConfigurationKept(this ILogger logger, string? file);
}
