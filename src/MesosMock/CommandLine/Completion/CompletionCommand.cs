using System.CommandLine;
using System.Text;

namespace MesosMock.CommandLine;

/// <summary>
/// <c>mesosmock completion</c>: prints a script for a shell. The script asks the program for the
/// words (<c>--line</c>), so it need not change with the version.
/// </summary>
internal static class CompletionCommand
{
    public const string Name = "completion";

    private static readonly (string Shell, string File)[] Scripts =
    [
        ("bash", "mesosmock.bash"), ("zsh", "mesosmock.zsh"), ("fish", "mesosmock.fish"),
        ("pwsh", "mesosmock.ps1"),
    ];

    private static IEnumerable<string> Shells => Scripts.Select(script => script.Shell);

    public static Command Create(CommandContext context)
    {
        var shell = new Argument<string>("SHELL") { Description = "bash, zsh, fish or pwsh." };
        var line = new Option<string?>("--line") { Hidden = true };
        var command = new Command(Name, "Print a completion script for a shell.")
        {
            shell, line,
        };
        command.SetAction(result =>
        {
            // Without --line, print the shell's completion script; that script passes --line to get
            // completions.
            if (result.GetValue(line) is not { } typed)
            {
                return PrintScript(result.GetRequiredValue(shell), context);
            }

            foreach (var word in Complete(result.RootCommandResult.Command, typed))
            {
                context.Output.WriteLine(word);
            }

            return ExitCodes.Good;
        });
        return command;
    }

    private static int PrintScript(string shell, CommandContext context)
    {
        var name = shell == "powershell" ? "pwsh" : shell;
        var (_, file) = Array.Find(Scripts, script => script.Shell == name);
        if (file is null)
        {
            context.Error.WriteLine(
                $"{CommandLineProgram.Name}: unknown shell \"{SafeText.Of(shell)}\"; known: "
                + string.Join(", ", Shells) + NearestName.Suggest(shell, Shells));
            return ExitCodes.Usage;
        }

        context.Output.Write(Encoding.UTF8.GetString(EmbeddedFiles.Read($"completion/{file}")));
        return ExitCodes.Good;
    }

    /// <summary>The shell completions for the last word of a command line; none where a file name
    /// is expected.</summary>
    private static IEnumerable<string> Complete(Command root, string line)
    {
        var words = line.TrimStart().Split(' ');
        var prefix = words[^1];
        var arguments = words.Skip(1);
        var before = arguments.SkipLast(1).Where(word => word.Length > 0).ToArray();
        return Candidates(root, before, isOption: prefix.StartsWith('-'))
            .Where(word => word.StartsWith(prefix, StringComparison.Ordinal))
            .Distinct().Order(StringComparer.Ordinal);
    }

    private static IEnumerable<string> Candidates(Command command, string[] before, bool isOption)
    {
        var firstWord = before.FirstOrDefault();
        var subcommand = command.Subcommands.FirstOrDefault(child => child.Name == firstWord);
        if (subcommand is not null)
        {
            return Candidates(subcommand, before[1..], isOption);
        }

        var lastWord = before.LastOrDefault();
        var optionNeedingValue = command.Options
            .Where(option => option.ValueType != typeof(bool))
            .FirstOrDefault(option => option.Aliases.Append(option.Name).Contains(lastWord));
        if (optionNeedingValue is not null)
        {
            return ValuesOf(optionNeedingValue.Name);
        }

        var options = command.Options.Where(option => !option.Hidden)
            .Select(option => option.Name).Append("--help");
        if (command.Name == CtlCommand.Name)
        {
            return isOption ? options.Concat(CtlWords.OptionsOf(before)) : CtlWords.After(before);
        }

        if (isOption)
        {
            return options;
        }

        if (before.Length > 0)
        {
            return command.Name == HelpCommand.Name ? CtlWords.After(before) : [];
        }

        return command.Name switch
        {
            Name => Shells,
            HelpCommand.Name => Topics.Names,
            _ => HelpWriter.CommandsOf(command).Select(child => child.Name),
        };
    }

    private static IEnumerable<string> ValuesOf(string option) => option switch
    {
        "--fail-on" => Severities.Names,
        "--theme" => ThemeNames.All,
        "--log-level" => SettingsReader.LevelNames,
        _ => [],
    };
}
