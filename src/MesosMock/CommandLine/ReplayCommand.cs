using System.CommandLine;

namespace MesosMock.CommandLine;

internal static class ReplayCommand
{
    public static Command Create(CommandContext context)
    {
        var file = new Argument<string>("FILE") { Description = "A file that --record wrote." };
        var command = new Command(
            "replay", "Replay a recorded run, and check that the result is the same.")
        {
            file,
        };

        // The file argument is never missing here: command-line parsing has already checked it.
        command.SetAction(result => Run(result.GetRequiredValue(file), context));
        return command;
    }

    private static int Run(string path, CommandContext context)
    {
        try
        {
            // Windows refuses any other file sharing mode while a mock still writes the recording.
            using var record = File.Open(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            var result = Replay.Run(record);
            context.Output.WriteLine($"{path}{Describe(result)}");
            var differsUnexpectedly = result.Difference is not null && !result.IsOfOtherVersion;
            return differsUnexpectedly ? ExitCodes.Refused : ExitCodes.Good;
        }
        catch (RecordException error)
        {
            var reason = SafeText.Of(error.Message);
            context.Error.WriteLine($"{path}:{error.Line}: not a valid recording: {reason}");
            return ExitCodes.Usage;
        }
        catch (Exception error) when (error
            is FileNotFoundException or DirectoryNotFoundException)
        {
            context.Error.WriteLine($"{path}: there is no such file");
            return ExitCodes.Usage;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // An unreadable recording is reported as the user's error, not as an internal one.
            context.Error.WriteLine($"{path}: cannot be read: {error.Message}");
            return ExitCodes.Usage;
        }
    }

    private static string Describe(ReplayResult result)
    {
        if (result is { Difference: { } difference, IsOfOtherVersion: false })
        {
            var entries = difference.Now.Select(
                entry => $"\n  journal of the replay: {SafeText.Of(entry)}");
            return $":{difference.Line}: differs: {Describe(difference)}{string.Concat(entries)}";
        }

        var isSame = result is { Difference: null, HasDigests: true };
        var totals = $"{result.Commands} commands, {result.Effects} effects";
        var head = isSame
            ? $"the same: {totals}, digest {result.Digest}"
            : $"replayed to its end: {totals}";
        List<string> parts = [head];
        if (result.IsOfOtherVersion)
        {
            var version = SafeText.Of(result.Version ?? "0.12.0 or earlier");
            parts.Add($"recorded by version {version}");
        }

        if (!result.HasDigests)
        {
            parts.Add("compared by count only, not by content");
        }

        if (result.Difference is { } first)
        {
            parts.Add($"line {first.Line} is the first that differs: {Describe(first)}");
            parts.Add("that is no error, since versions may behave differently");
        }
        else if (!result.HasDigests)
        {
            parts.Add("each line had as many effects as recorded");
        }

        if (result.IsCutShort)
        {
            parts.Add("cut short: the last command is not checked");
        }

        return $": {string.Join("; ", parts)}";
    }

    private static string Describe(ReplayDifference difference)
    {
        var recorded = difference.EffectsRecorded;
        var replayed = difference.EffectsReplayed;
        var effects = recorded == 1 ? "1 effect" : $"{recorded} effects";
        var start = $"{SafeText.Of(difference.Command)} was followed by {effects} in the record";
        return recorded == replayed
            ? $"{start}, and by as many now, but a peer receives something else"
            : $"{start}, and by {replayed} now";
    }
}
