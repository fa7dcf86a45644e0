namespace MesosMock.Scenarios.Export;

/// <summary>Writes the command that runs an exported scenario.</summary>
internal static class ExportCommand
{
    private const string UnknownCommand = "YOUR-FRAMEWORK";

    public static string LineOf(ScenarioSource source, bool isAboutWeakness)
    {
        var view = source.View;
        List<string> words = [.. OwnProgram.Printed, "scenario", "run", PathOf(source)];
        if (isAboutWeakness)
        {
            words.AddRange(["--fail-on", "warning"]);
        }

        words.AddRange(view.Options.Rerun?.Words ?? InferOptions(view));
        var framework = view.Scheduler is { IsWithheld: false } process
            ? process.Command
            : $"{UnknownCommand} '{{url}}'";
        return $"{Shell.Current.LineOf(words)} -- {framework}";
    }

    /// <summary>The command that gives an exported talk.</summary>
    public static string LineOfTalk(ScenarioSource source, Rehearsal rehearsal)
    {
        var view = source.View;
        var line = Shell.Current.LineOf(
        [
            .. OwnProgram.Printed,
            .. rehearsal.IsDemo ? ["demo"] : Array.Empty<string>(),
            .. rehearsal.ClusterOptions,
            "--script",
            PathOf(source),
            .. view.Options.Rerun?.Words ?? InferOptions(view),
        ]);
        return view.Scheduler is { IsWithheld: false } process && !rehearsal.IsDemo
            ? $"{line} -- {process.Command}"
            : line;
    }

    /// <summary>The sentences that say what the user must add to the command or the file.</summary>
    public static List<string> NotesOf(ObservedView view, string? framework)
    {
        List<string> notes = [.. view.Options.Rerun?.Notes ?? []];
        if (view.Scheduler is null or { IsWithheld: true })
        {
            var whose = framework is null ? "your" : $"{framework}'s";
            notes.Add($"Replace {UnknownCommand} with {whose} command; {{url}} is the master.");
        }

        var keys = ChangedKeys.OfRunningCluster(view, view.Options)
            .Where(key => key.Value is ChangedKeys.Withheld && ConcernsFramework(key.Key))
            .Select(key => key.Key)
            .ToList();
        if (keys.Count > 0)
        {
            notes.Add($"If the framework needs these keys, add them to [{ClusterTables.Root}]:");
            notes.Add($"  {string.Join(", ", keys)}");
        }

        return notes;
    }

    /// <summary>A name must read neither as an option, nor as the built-in talk.</summary>
    private static string PathOf(ScenarioSource source) =>
        source.Path is ['-', ..] or TalkScript.BuiltIn ? $"./{source.Path}" : source.Path;

    /// <summary>The options of a mock that does not send them.</summary>
    private static List<string> InferOptions(ObservedView view)
    {
        List<string> words = view.Options.RunsTasks ? ["--run-tasks"] : [];
        if (view.Options.IgnoresImages)
        {
            words.Add("--ignore-images");
        }

        return [.. words, .. view.FrameworkFlags?.ToWords() ?? []];
    }

    private static bool ConcernsFramework(string key) =>
        !ScenarioReader.IgnoredKeys.Contains(key)
        && !key.StartsWith("control.", StringComparison.Ordinal);
}
