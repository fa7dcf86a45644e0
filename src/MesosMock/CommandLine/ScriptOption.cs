using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The option <c>--script</c>, which gives the console a prepared talk.</summary>
internal sealed class ScriptOption
{
    public const string Name = "--script";

    private const string BuiltIn = TalkScript.BuiltIn;

    private readonly Option<string?> _file = TextOptions.Create(
        Name,
        "FILE",
        "Give a talk: Space plays the next step of this scenario file. With demo --large, the name "
            + $"\"{BuiltIn}\" opens the built-in one.");

    // A reload of the configuration must not depend on the script, which the user may be editing.
    private LoadedTalk? _loaded;

    public void AddTo(Command command) => command.Add(_file);

    /// <returns>Null without the option, and for the built-in talk.</returns>
    public string? FileOf(ParseResult line) =>
        line.GetValue(_file) is { } path and not BuiltIn ? path : null;

    /// <returns>Null without the option.</returns>
    public LoadedTalk? Read(ParseResult line) =>
        line.GetValue(_file) is { } path ? _loaded ??= Read(path, line) : null;

    private static LoadedTalk Read(string path, ParseResult line)
    {
        var isDemo = line.CommandResult.Command.Name == DemoControl.DemoCommand;
        if (string.IsNullOrWhiteSpace(path))
        {
            return new(Script: null, [$"{Name}: is empty; allowed: the path of a file"]);
        }

        if (path == BuiltIn && !(isDemo && line.GetValue<bool>(DemoControl.LargeFlag)))
        {
            var reason = $"{Name}: the built-in talk needs mesosmock demo {DemoControl.LargeFlag}";
            return new(Script: null, [$"{reason}; for a file of that name, write ./{BuiltIn}"]);
        }

        var problem = "";
        var text = path == BuiltIn
            ? TextFile.Decode(EmbeddedFiles.Read("talk.toml"))
            : ScenarioReader.ReadText(path, out problem);
        var names = new TalkNames(
            Panes: [.. PaneTable.Create(new()).Select(pane => pane.Title.ToLowerInvariant())],
            Bugs: isDemo ? [.. DemoBugs.All.Select(bug => bug.Name)] : []);
        return text is null ? new(Script: null, [problem]) : TalkReader.Read(path, text, names);
    }
}
