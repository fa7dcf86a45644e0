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
        if (result is { Difference: { } first, IsOfOtherVersion: true })
        {
            return $": replayed to its end: {result.Commands} commands, {result.Effects} effects, "
                + $"digest {result.Digest}; from line {first.Line} on ({first.Command}) not the "
                + "same, because another version recorded it: behaviour has been corrected since";
        }

        if (result.Difference is { } difference)
        {
            // If the recording and the replay have equally many effects, the text reads "had 3
            // effects, now 3 others".
            var others = difference.EffectsRecorded == difference.EffectsReplayed ? " others" : "";
            var entries = difference.Now.Select(entry => $"\n  now: {SafeText.Of(entry)}");
            return $":{difference.Line}: differs: {difference.Command} and the time after it "
                + $"had {difference.EffectsRecorded} effects, now {difference.EffectsReplayed}"
                + others
                + string.Concat(entries);
        }

        var note = result.IsCutShort ? "; cut short: the last command is not checked" : "";
        return $": the same: {result.Commands} commands, {result.Effects} effects, "
            + $"digest {result.Digest}{note}";
    }
}
