using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace MesosMock.CommandLine;

/// <summary>Writes <c>--help</c>: the commands, the options in groups, and examples.</summary>
/// <param name="usual">The library's help, which knows the width of the terminal.</param>
internal sealed class HelpWriter(HelpAction usual) : SynchronousCommandLineAction
{
    private const int NameWidth = 25;
    private const int TextWidthMin = 30;
    private const int UngroupedMax = 10;

    // The sections of options in --help. An option is in the same section for every command.
    private static readonly (string Title, string[] Names)[] Groups =
    [
        ("What to test", ["--profile", "--only", "--skip", "--list", "--show", "--for", "--set",
            "--attempts", "--jobs"]),
        ("The framework", ["--kind", "--replicas", "--timeout", "--framework", "--wait", "--work",
            "--reset", "--probe", "--supervise", "--cwd", "--env"]),
        ("The cluster", ["--like-mesos", "--run-for", "--agents", "--config", "--seed", "--speed",
            "--from-state", "--with-tasks", "--flags-from", "--scenario"]),
        ("Addresses", ["--url", "--port", "--ip", "--hostname", "--agent-port", "--zk"]),
        ("Scripts and reports", ["--headless", "--port-file", "--file", "--json", "--json-file",
            "--junit", "--html", "--github", "--output", "--fail-on", "--baseline",
            "--write-baseline", "--exit-with", "--record", "--log-level"]),
        ("Real tasks", ["--run-tasks", "--ignore-images", "--task-env", "--sandboxes"]),
        ("Credentials and TLS", ["--token", "--credential", "--ca-file", "--cert-file",
            "--key-file", "--insecure"]),
        ("The console", ["--console", "--script", "--theme", "--color", "--ascii", "--read-only"]),
    ];

    public override bool ClearsParseErrors => true;

    public static void AddTo(RootCommand root)
    {
        foreach (var option in root.Options.OfType<HelpOption>())
        {
            if (option.Action is HelpAction usual)
            {
                option.Action = new HelpWriter(usual);
            }
        }
    }

    /// <summary>The subcommands that are not hidden.</summary>
    public static IEnumerable<Command> CommandsOf(Command command) =>
        command.Subcommands.Where(child => !child.Hidden);

    public override int Invoke(ParseResult parseResult)
    {
        var command = parseResult.CommandResult.Command;
        var page = HelpPages.Of(UsageError.FullNameOf(command));
        string[] lines =
        [
            command.Description ?? "",
            "",
            $"Usage: {UsageOf(command)}",
            .. Section("Commands", [.. CommandsOf(command)]),
            .. Section("Arguments", [.. command.Arguments]),
            .. OptionSections(command, parseResult.RootCommandResult.Command),
            "",
            "Examples:",
            .. page.Examples.SelectMany(
                example => new[] { $"  {example.Line}", $"      {example.Purpose}" }),
            "",
            $"More: {page.Document}",
        ];
        Array.ForEach(lines, parseResult.InvocationConfiguration.Output.WriteLine);
        return ExitCodes.Good;
    }

    private static string UsageOf(Command command)
    {
        const string Framework = "[-- FRAMEWORK...]";
        if (command is RootCommand)
        {
            return $"{CommandLineProgram.Name} [COMMAND] [options] {Framework}";
        }

        var names = UsageError.FullNameOf(command).Split(' ');
        List<string> words = [CommandLineProgram.Name, .. names];
        words.AddRange(command.Arguments.Select(UsageOf));
        words.Add(command.Subcommands.Count > 0 ? "COMMAND" : "[options]");
        if (FrameworkCommand.Split([.. names, "--"]).Framework is not null)
        {
            words.Add(Framework);
        }

        return string.Join(' ', words);
    }

    private static string UsageOf(Argument argument)
    {
        var name = argument.Arity.MaximumNumberOfValues > 1 ? $"{argument.Name}..." : argument.Name;
        return argument.Arity.MinimumNumberOfValues == 0 ? $"[{name}]" : name;
    }

    private List<string> OptionSections(Command command, Command root)
    {
        var options = command.Options.Where(option => !option.Hidden).ToArray();
        var isRun = command == root || UsageError.FullNameOf(command) == "run";
        if (!isRun && options.Intersect(root.Options).Any())
        {
            return
            [
                .. Section("Options", [.. options.Except(root.Options)]),
                "",
                "It takes the options of a run, such as -c FILE; see mesosmock run --help.",
            ];
        }

        if (options.Length <= UngroupedMax)
        {
            return Section("Options", [.. options]);
        }

        List<string> lines = [];
        foreach (var (title, names) in Groups)
        {
            var members = names.SelectMany(name => options.Where(option => option.Name == name));
            lines.AddRange(Section(title, [.. members]));
        }

        var others = options.ExceptBy(Groups.SelectMany(group => group.Names), one => one.Name);
        return [.. lines, .. Section("Other options", [.. others])];
    }

    private List<string> Section(string title, Symbol[] entries)
    {
        if (entries.Length == 0)
        {
            return [];
        }

        List<string> lines = ["", $"{title}:"];
        var width = Math.Max(usual.MaxWidth - 1, NameWidth + TextWidthMin);
        foreach (var entry in entries)
        {
            var name = entry is Option option ? NameOf(option) : entry.Name;
            var line = $"  {name} ".PadRight(NameWidth);
            foreach (var word in (entry.Description ?? "").Split(' '))
            {
                if (line.Length + word.Length >= width)
                {
                    lines.Add(line);
                    line = new string(' ', NameWidth);
                }

                line += $" {word}";
            }

            lines.Add(line);
        }

        return lines;
    }

    /// <summary>An option's name with its aliases of one letter. The flags of the original
    /// Mesosmock stand in the description.</summary>
    private static string NameOf(Option option)
    {
        var letters = option.Aliases.Where(alias => alias is ['-', >= 'a' and <= 'z']);
        var names = string.Join(", ", letters.Append(option.Name));
        return option.HelpName is { } value ? $"{names} {value.ToUpperInvariant()}" : names;
    }
}
