using System.Text.RegularExpressions;
using MesosMock.CommandLine;
using MesosMock.Hosting;
using MesosMock.Scenarios.Running;
using Key = Terminal.Gui.Input.Key;

namespace MesosMock.Tour;

/// <summary>Runs <c>mesosmock demo</c> with its console and the demo framework's real process, and
/// presses the keys of the tour. The tour writes <c>scenario.toml</c> into the current
/// folder.</summary>
internal static class TourProgram
{
    private static async Task<int> Main()
    {
        // The demo framework is the mesosmock beside this program.
        var path = Environment.GetEnvironmentVariable("PATH");
        Environment.SetEnvironmentVariable(
            "PATH", $"{AppContext.BaseDirectory}{Path.PathSeparator}{path}");
        Environment.SetEnvironmentVariable("LC_ALL", "C.UTF-8");
        Environment.SetEnvironmentVariable("DisableRealDriverIO", "1");

        using var terminal = new UnseenTerminal();
        using var stop = new CancellationTokenSource();
        var context = new CommandContext(
            () => Stream.Null,
            System.Console.Out,
            System.Console.Error,
            (settings, token) => RunCommand.RunAsync(settings, production: null, terminal, token));
        var demo = CommandLineProgram.InvokeAsync(
            ["demo", "--port", "0", "--seed", "7"], context, stop.Token);
        try
        {
            var first = await Task.WhenAny(PlayAsync(terminal), demo);
            await first;
            return await demo;
        }
        catch (TimeoutException error)
        {
            await System.Console.Error.WriteLineAsync(error.Message);
            await stop.CancelAsync();
            await demo;
            return ExitCodes.Refused;
        }
    }

    private static async Task PlayAsync(UnseenTerminal terminal)
    {
        await terminal.WaitForAsync(TourStep.TasksRun);
        foreach (var step in TourStep.All)
        {
            await terminal.WaitForAsync(Regex.Escape(step.Offer));
            terminal.Press(step.Keys.Select(name => new Key(name[0])));
            await terminal.WaitForAsync(step.Result);
        }

        terminal.Press(Key.Enter);
        await terminal.WaitForAsync("Exported from the console");
        terminal.Press(Key.Esc, Key.Q, Key.Enter);
    }
}
