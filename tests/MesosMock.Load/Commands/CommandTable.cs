using System.Net.Sockets;
using MesosMock.Load.Yardstick;

namespace MesosMock.Load.Commands;

/// <summary>The program's commands by name.</summary>
internal static class CommandTable
{
    private delegate Task<int> Command(IReadOnlyList<string> words, CancellationToken ending);

    private static readonly Dictionary<string, Command> Commands = new()
    {
        ["all"] = AllCommand.RunAsync,
        ["table"] = TableCommand.RunAsync,
        ["state"] = StateCommand.RunAsync,
        ["growth"] = GrowthCommand.RunAsync,
        ["inputs"] = InputsCommand.RunAsync,
        ["soak"] = SoakCommand.RunAsync,
        ["console"] = ConsoleCommand.RunAsync,
        ["lint"] = PairCommands.RunLintAsync,
        ["stories"] = PairCommands.RunStoriesAsync,
        ["compare"] = PairCommands.RunCompareAsync,
        ["keys"] = KeysCommand.RunAsync,
        ["replay"] = ReplayCommand.RunAsync,
        ["resets"] = ResetsCommand.RunAsync,
        ["scale"] = ScaleCommand.RunAsync,
        ["churn"] = ChurnCommand.RunAsync,
        ["bytes"] = BytesCommand.RunAsync,
        ["cores"] = CoresCommand.RunAsync,
        ["start"] = StartCommand.RunAsync,
        ["real"] = RealCommand.RunAsync,
        ["yardstick"] = ServeAsync,
    };

    /// <summary>Runs the command that the first word names.</summary>
    /// <returns>0; 1 if a load met errors; 2 for a wrong command line.</returns>
    public static async Task<int> RunAsync(string[] words, CancellationToken ending)
    {
        try
        {
            return words.Length > 0 && Commands.TryGetValue(words[0], out var command)
                ? await command(words[1..], ending)
                : throw new UsageException(
                    "say what to run: " + string.Join(", ", Commands.Keys)
                    + "; docs/contributing/MEASURING.md tells how");
        }
        catch (UsageException exception)
        {
            await Console.Error.WriteLineAsync(exception.Message);
            return 2;
        }
        catch (Exception) when (ending.IsCancellationRequested)
        {
            await Console.Error.WriteLineAsync("stopped before the end");
            return 1;
        }
        catch (Exception exception) when (exception is IOException or TimeoutException
            or SocketException)
        {
            await Console.Error.WriteLineAsync(exception.Message);
            return 1;
        }
    }

    /// <summary>Runs the reference server that load tests compare the mock with.</summary>
    private static async Task<int> ServeAsync(
        IReadOnlyList<string> words, CancellationToken ending)
    {
        var arguments = new Arguments(words, "--agents", "--period", "--work");
        await YardstickServer.RunAsync(
            arguments.Count("--agents", 10),
            arguments.Choice("--work", YardstickWork.Equal),
            TimeSpan.FromMilliseconds(arguments.Number("--period", 100)),
            ending);
        return 0;
    }
}
