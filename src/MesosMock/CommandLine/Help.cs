using System.CommandLine;
using System.CommandLine.Parsing;

namespace MesosMock.CommandLine;

/// <summary>The examples and documentation links at the end of a command's help.</summary>
internal sealed record HelpPage(
    string Document, IReadOnlyList<(string Line, string Purpose)> Examples);

/// <summary>Examples and documentation pages of all commands.</summary>
internal static class HelpPages
{
    private const string CommandLine = "mesosmock help command-line";
    private const string Control = "mesosmock help control";
    private const string Scenarios = "mesosmock help scenarios";
    private const string Configuration = "mesosmock help configuration";

    private const string Places = "starts the framework; {url}, {address}, {port}, {free_port}, "
        + "{masters} and {ca_file} are filled in";

    private static readonly Dictionary<string, HelpPage> ByCommand = new(StringComparer.Ordinal)
    {
        [CommandLineProgram.Name] = new(
            CommandLine,
            [
                ("mesosmock --like-mesos",
                    "a mock master on 127.0.0.1:5050, with the console in a terminal"),
                ("mesosmock demo", "the same with a framework whose tasks you can break"),
                ("mesosmock --like-mesos -- ./scheduler '{url}'",
                    "the same with your own framework; {url} becomes the master's URL"),
                ("mesosmock --like-mesos --headless --port 0 --seed 7",
                    "for tests: a free port, a fixed seed"),
                ("mesosmock ctl agents partition agent:S0", "break a running mock"),
                ("mesosmock help", "the pages of the manual"),
            ]),
        ["run"] = new(
            CommandLine,
            [
                ("mesosmock run -c config.toml", "with a configuration file"),
                ("mesosmock run -- ./scheduler '{url}'", Places),
                ("mesosmock run --speed 20 --record run.log", "faster, and recorded for a replay"),
                ("mesosmock run --port 0 --port-file port", "tells a script where it listens"),
                ("mesosmock run --ip 0.0.0.0 --hostname mock", "in a container named mock"),
                ("mesosmock run --from-state state.json", "with the agents of a real cluster"),
                ("mesosmock run --from-state state.json --with-tasks", "and with its tasks"),
                ("mesosmock run --flags-from flags.json", "with the flags of a real master"),
            ]),
        ["demo"] = new(
            "mesosmock help console",
            [
                ("mesosmock demo", "press c to partition an agent; its tasks move"),
                ("mesosmock demo --large", "press c to partition a rack of a large cluster"),
                ("mesosmock demo --large --script talk", "a talk; press Space for each step"),
                ("mesosmock demo --bug crashes", "press f d to drop a task; the demo crashes"),
                ("mesosmock demo --headless --port 0", "without a console, on a free port"),
                ("mesosmock demo --production",
                    "three masters, TLS, credentials and ACLs; :log shows how to connect"),
            ]),
        ["demo-framework"] = new(
            CommandLine,
            [
                ("mesosmock grade --profile quick --jobs 12 -- mesosmock demo-framework '{url}'",
                    "passes; with --bug it fails"),
            ]),
        ["doctor"] = new(
            CommandLine,
            [
                ("mesosmock doctor", "checks whether a run can start"),
                ("mesosmock doctor -c config.toml --port 5051", "the same with these options"),
            ]),
        ["config"] = new(
            Configuration, [("mesosmock config init", "writes a file with all keys")]),
        ["config init"] = new(
            Configuration,
            [
                ("mesosmock config init", "writes ./config.toml"),
                ("mesosmock config init - | less", "prints the file instead"),
            ]),
        ["config import"] = new(
            Configuration,
            [
                ("mesosmock config import state.json config.toml", "copies a saved cluster"),
                ("curl http://master:5050/state | mesosmock config import -", "prints the result"),
            ]),
        ["config validate"] = new(
            Configuration,
            [("mesosmock config validate config.toml", "lists all problems")]),
        ["config explain"] = new(
            Configuration,
            [
                ("mesosmock config explain config.toml", "the effective configuration"),
                ("mesosmock config explain --seed 7", "with flags, too"),
            ]),
        ["config decode"] = new(
            Configuration,
            [("mesosmock config decode < config.toml", "prints TOML as typed JSON")]),
        ["replay"] = new(
            CommandLine,
            [
                ("mesosmock run --record run.log", "first record a run"),
                ("mesosmock replay run.log", "then replay it"),
            ]),
        ["scenario"] = new(
            Scenarios,
            [("mesosmock scenario run rack.toml -- ./scheduler '{url}'", "runs one scenario")]),
        ["scenario run"] = new(
            Scenarios,
            [
                ("mesosmock scenario run rack.toml -- ./scheduler '{url}'", Places),
                ("mesosmock scenario run rack.toml --set outage=2m",
                    "waits for a framework that you start"),
                ("mesosmock scenario run *.toml --junit report.xml -- ./scheduler '{url}'",
                    "in CI"),
                ("mesosmock scenario run rack.toml --console -- ./scheduler '{url}'",
                    "in the console, to find out why it fails"),
            ]),
        ["scenario check"] = new(
            Scenarios, [("mesosmock scenario check *.toml", "lists all mistakes; runs nothing")]),
        ["grade"] = new(
            "mesosmock help grade",
            [
                ("mesosmock grade --profile quick -- ./scheduler '{url}'", Places),
                ("mesosmock grade --profile full --jobs 80 -- ./scheduler '{url}' '{state_dir}'",
                    "all checks, in parallel"),
                ("mesosmock grade --wait --port 5050", "waits for a framework that you start"),
                ("mesosmock grade --only 'agent-*' --html report.html -- ./scheduler '{url}'",
                    "some checks, with an HTML report"),
                ("mesosmock grade --only agent-dies --console -- ./scheduler '{url}'",
                    "one check in the console, to find out why it fails"),
                ("mesosmock grade --list", "all checks"),
            ]),
        ["explore"] = new(
            "mesosmock help explore",
            [
                ("mesosmock explore --jobs 16 -- ./scheduler '{url}' '{state_dir}'",
                    "searches for 10 min"),
                ("mesosmock explore --for 1h --seed 7 -- ./scheduler '{url}'", "other faults"),
            ]),
        ["console"] = new(
            "mesosmock help console",
            [
                ("mesosmock console --url http://host:5050", "for a mock in a container"),
                ("mesosmock console --port 5051 --read-only", "without actions"),
                ("mesosmock console --ca-file mesosmock-ca.pem --credential credentials.json",
                    "for a mock with TLS and credentials"),
            ]),
        ["stand-ins"] = new(
            "mesosmock help stand-ins",
            [
                ("mesosmock stand-ins bin", "then run your suite with bin first in PATH"),
                ("mesosmock stand-ins bin --run-tasks", "for a suite that needs results of tasks"),
            ]),
        ["help"] = new(
            CommandLine,
            [
                ("mesosmock help", "lists the pages"),
                ("mesosmock help faults", "one page"),
                ("mesosmock help agents partition", "one action"),
            ]),
        ["completion"] = new(
            CommandLine,
            [
                ("mesosmock completion bash",
                    "in ~/.bashrc: eval \"$(mesosmock completion bash)\""),
                ("mesosmock completion fish | source", "for config.fish"),
            ]),
        ["ctl"] = new(
            Control,
            [
                ("mesosmock ctl agents partition agent:S1 --return-after 60s", "runs an action"),
                ("mesosmock ctl agents partition --help", "what an action does"),
                ("mesosmock ctl actions", "all actions"),
                ("mesosmock ctl state --only tasks", "lists the tasks"),
                ("mesosmock ctl wait 'count(task(state=RUNNING)) == 6'", "waits for a condition"),
                ("mesosmock ctl --file chaos.txt", "runs each line, until one fails"),
                ("mesosmock ctl --url http://host:5050 undo", "on another host"),
                ("mesosmock ctl --ca-file mesosmock-ca.pem --credential credentials.json undo",
                    "with TLS and credentials"),
            ]),
    };

    /// <summary>Returns the help page of a command.</summary>
    /// <param name="command">The command's full name, such as <c>config init</c>.</param>
    public static HelpPage Of(string command) => ByCommand[command];
}

/// <summary>A mistake in the command line.</summary>
/// <param name="Problem">What is wrong.</param>
/// <param name="Question">Such as <c>; did you mean "run"?</c>; may be empty.</param>
internal sealed record UsageError(string Problem, string Question = "")
{
    /// <summary>The error in one line, which ends with the command that shows help.</summary>
    public string Format(string helpCommand)
    {
        var text = Question.Length > 0
            ? $"{Problem}{Question} See {helpCommand}"
            : $"{Problem}; see {helpCommand}";
        return text.ReplaceLineEndings(" ");
    }

    /// <summary>Finds the first error in the command line.</summary>
    /// <returns>The error, or null.</returns>
    public static UsageError? Find(ParseResult result)
    {
        var command = result.CommandResult.Command;
        if (FindProgram(result) is { } program)
        {
            return new UsageError(
                $"unexpected argument \"{program}\"; {FrameworkCommand.PutSeparator}");
        }

        var stray = result.Tokens.FirstOrDefault(token =>
            token.Type == TokenType.Option && !NamesOf(command).Contains(token.Value));
        if (stray is not null)
        {
            return new UsageError(
                $"\"{stray.Value}\" is not an option of \"{FullNameOf(command)}\"",
                NearestName.Suggest(stray.Value, NamesOf(command)));
        }

        if (result.UnmatchedTokens.Count > 0 && result.Errors.Count > 0)
        {
            // An unknown option that was parsed as a positional argument is the real cause of the
            // surplus arguments.
            var dashed = result.Tokens.FirstOrDefault(token =>
                token.Type == TokenType.Argument
                && token.Value.StartsWith("--", StringComparison.Ordinal));
            return DescribeUnknown(dashed?.Value ?? result.UnmatchedTokens[0], command);
        }

        if (result.Errors.Count > 0)
        {
            return new UsageError(DescribeError(result.Errors[0], command));
        }

        // System.CommandLine parses an unknown option as a positional argument.
        var arguments = result.CommandResult.Children.OfType<ArgumentResult>();
        var misread = arguments
            .SelectMany(argument => argument.Tokens)
            .FirstOrDefault(token => token.Value.Length > 1 && token.Value.StartsWith('-'));
        var hasDoubleDash = result.Tokens.Any(token => token.Type == TokenType.DoubleDash);
        if (misread is not null && !hasDoubleDash)
        {
            return DescribeUnknown(misread.Value, command);
        }

        var empty = arguments.FirstOrDefault(HasBlankValue);
        return empty is null ? null : new UsageError($"{empty.Argument.Name} is empty");
    }

    public static string FullNameOf(Command command)
    {
        if (command is RootCommand)
        {
            return CommandLineProgram.Name;
        }

        var parent = command.Parents.OfType<Command>().FirstOrDefault();
        if (parent is null or RootCommand)
        {
            return command.Name;
        }

        return $"{FullNameOf(parent)} {command.Name}";
    }

    /// <summary>The first word of a framework's command that lacks its <c>--</c>; null for none.
    /// The program's options would else be reported as unknown ones of the mock.</summary>
    private static string? FindProgram(ParseResult result)
    {
        if (result.Errors is [] || result.UnmatchedTokens is not [var word, ..]
            || word.StartsWith('-') || word.EndsWith(".toml", StringComparison.Ordinal))
        {
            return null;
        }

        var command = result.CommandResult.Command;
        if (command is not RootCommand)
        {
            var isRun = FullNameOf(command) is "run" or GradeCommand.Name or ExploreCommand.Name;
            return isRun ? word : null;
        }

        var isPath = word.AsSpan().ContainsAny(@"/\.");
        var hasPlaceholder = result.UnmatchedTokens.Any(token => token.Contains('{'));
        var names = command.Subcommands.SelectMany(child => child.Subcommands.Append(child))
            .Select(child => child.Name);
        var mayBeCommand = result.Tokens.Count == 1 || NearestName.Suggest(word, names) is not "";
        return isPath || hasPlaceholder || !mayBeCommand ? word : null;
    }

    private static bool HasBlankValue(ArgumentResult argument) =>
        argument.Tokens.Any(token => string.IsNullOrWhiteSpace(token.Value));

    private static bool HasSubcommand(Command command, string name) =>
        command.Subcommands.Any(child => child.Name == name);

    private static UsageError DescribeUnknown(string token, Command command)
    {
        var name = token.Split('=')[0];
        if (name.StartsWith('-'))
        {
            return new UsageError(
                $"unknown option \"{name}\"",
                NearestName.Suggest(name, NamesOf(command)));
        }

        var commands = HelpWriter.CommandsOf(command).Select(child => child.Name).ToArray();
        var elsewhere = command.Subcommands.FirstOrDefault(child => HasSubcommand(child, token));
        if (elsewhere is not null)
        {
            return new UsageError(
                $"unknown command \"{token}\"", $"; did you mean \"{elsewhere.Name} {token}\"?");
        }

        if (commands.Length > 0)
        {
            return new UsageError(
                $"unknown command \"{token}\"; known: {string.Join(", ", commands)}",
                NearestName.Suggest(token, commands));
        }

        return new UsageError($"unexpected argument \"{token}\"");
    }

    private static string DescribeError(ParseError error, Command command)
    {
        return error.SymbolResult switch
        {
            OptionResult { IdentifierTokenCount: > 1 } option =>
                $"option \"{option.Option.Name}\" is given more than once",
            OptionResult option => $"option \"{option.IdentifierToken?.Value}\" needs a value",
            ArgumentResult argument =>
                $"\"{FullNameOf(command)}\" needs {argument.Argument.Name}",
            _ when command.Subcommands.Count > 0 =>
                $"\"{FullNameOf(command)}\" needs one of: "
                    + string.Join(", ", HelpWriter.CommandsOf(command).Select(child => child.Name)),
            _ => error.Message.ReplaceLineEndings(" "),
        };
    }

    /// <summary>Names of a command's options, including inherited ones.</summary>
    private static IEnumerable<string> NamesOf(Command command)
    {
        var inherited = command.Parents.OfType<Command>().SelectMany(parent => parent.Options)
            .Where(option => option.Recursive);
        return command.Options.Concat(inherited)
            .SelectMany(option => option.Aliases.Prepend(option.Name));
    }
}
