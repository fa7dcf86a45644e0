using Microsoft.Extensions.Logging;

namespace MesosMock.Hosting;

/// <summary>Opens the console if there is a terminal.</summary>
internal static class ConsoleSession
{
    /// <summary>The error for using <c>--read-only</c> where it would protect nothing; otherwise
    /// null.</summary>
    public static string? FindReadOnlyProblem(Settings settings)
    {
        if (!settings.Console.IsReadOnly || settings.Server.IsControlReadOnly)
        {
            return null;
        }

        var term = Environment.GetEnvironmentVariable("TERM");
        var hasConsole = !settings.IsHeadless && TerminalCapabilities.FindProblem(term) is null;
        return hasConsole
            ? null
            : "--read-only: is for the console, and this run has none; to refuse actions over "
                + "HTTP, set [control] read_only = true";
    }

    /// <summary>The error for a talk that nobody could step through; otherwise null.</summary>
    public static string? FindScriptProblem(Settings settings)
    {
        if (settings.Console.Script is null)
        {
            return null;
        }

        var term = Environment.GetEnvironmentVariable("TERM");
        var reason = settings.IsHeadless
            ? "this run is headless"
            : TerminalCapabilities.FindProblem(term);
        return reason is null
            ? null
            : $"--script: needs the console, but {reason}; for a test, use mesosmock scenario run";
    }

    /// <summary>Opens the console and draws its first frame.</summary>
    /// <param name="settings">The configuration of the run.</param>
    /// <param name="notes">Gets one line if no console can be opened.</param>
    /// <param name="terminal">The terminal; null for that of this process.</param>
    /// <returns>The console; null for a headless run.</returns>
    /// <exception cref="IOException">The theme file is missing or invalid.</exception>
    public static ConsoleHost? Open(
        Settings settings, TextWriter notes, ITerminalKeeper? terminal = null)
    {
        if (settings.IsHeadless)
        {
            return null;
        }

        var term = Environment.GetEnvironmentVariable("TERM");
        if (terminal is null && TerminalCapabilities.FindProblem(term) is { } reason)
        {
            notes.WriteLine($"running headless: {reason}");
            return null;
        }

        var facts = FactsOf(settings.Console, settings.Cluster.Seed) with
        {
            OuterHosts = Server.Common.UrlHost.FromOutside(settings.Server.Address),
        };
        return Open(settings.Console, facts, terminal);
    }

    /// <summary>Opens a console on a terminal.</summary>
    /// <param name="settings">Settings of the console.</param>
    /// <param name="facts">The facts that the console's header shows.</param>
    /// <param name="terminal">The terminal; null for that of this process.</param>
    /// <exception cref="IOException">The theme file is missing or invalid.</exception>
    public static ConsoleHost Open(
        ConsoleSettings settings, ConsoleFacts facts, ITerminalKeeper? terminal = null)
    {
        var themes = new ThemeFiles();
        var (theme, problem) = themes.Find(settings.Theme);
        if (problem.Length > 0)
        {
            throw new IOException(problem);
        }

        var options = new ConsoleOptions
        {
            Facts = facts with { CanSuspend = OperatingSystem.IsLinux() && JobControl.HasShell() },
            Theme = theme ?? Theme.Plain,
            Colors = settings.Color
                ?? TerminalCapabilities.ColorsOf(Environment.GetEnvironmentVariable),
            IsAscii = settings.IsAscii
                || TerminalCapabilities.IsAscii(Environment.GetEnvironmentVariable),
            FramesPerSecondMax = settings.FramesPerSecondMax,
            FindTheme = themes.Find,
            ReloadTheme = themes.Reload,
            Copy = Clipboard.Copy,
            Export = ScenarioWriter.Write,
        };
        terminal ??= OperatingSystem.IsLinux()
            ? new LinuxTerminalKeeper(settings.IsGuarded)
            : new PortableTerminalKeeper(settings.IsGuarded);
        var host = new ConsoleHost(options, terminal, TimeProvider.System);
        host.Start();
        return host;
    }

    /// <summary>Completes when the user quits the console, but not if the console crashes: the mock
    /// then goes on without one, since a framework may be in the middle of a test.</summary>
    /// <param name="console">The console.</param>
    /// <param name="onFault">Called after a fault, when the terminal is restored.</param>
    public static async Task WaitForQuitAsync(ConsoleHost console, Action<Exception> onFault)
    {
        await console.Ended.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (console.Ended.Exception?.InnerException is { } fault)
        {
            onFault(fault);
            await Task.Delay(Timeout.InfiniteTimeSpan);
        }
    }

    /// <summary>Shows the startup warnings again, since the console hid them when it took over the
    /// screen.</summary>
    public static void Warn(ConsoleHost console, IReadOnlyList<string> warnings, ILogger logger)
    {
        foreach (var warning in warnings)
        {
            logger.ConfigurationWarning(warning);
        }

        if (warnings is [var first, ..])
        {
            console.Warn(warnings.Count > 1 ? $"{first} (:log has all {warnings.Count})" : first);
        }
    }

    /// <summary>The console facts that come from the settings, for both a local and a remote
    /// console.</summary>
    public static ConsoleFacts FactsOf(ConsoleSettings settings, ulong seed) => new()
    {
        Seed = seed,
        IsReadOnly = settings.IsReadOnly,
        Themes = ThemeNames.All,
        Curl = new(isForPowerShell: Shell.Current == Shell.PowerShell),
        ListFailures = () => LiveChecks.Failures,
        Script = settings.Script,
        ClusterOptions = settings.ClusterOptions,
        HasClassicKeys = settings.HasClassicKeys,
        Keys = settings.Keys.ToDictionary(
            pair => KeyNames.Find(pair.Key) ?? pair.Key,
            pair => pair.Value),
    };
}
