using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>
/// <c>mesosmock ctl</c>: runs actions and queries on a running mock master. Lines of the action
/// language have their own options, so this class parses the words itself.
/// </summary>
internal static class CtlCommand
{
    public const string Name = "ctl";

    private const string Help = "Run an action on a running mock master, such as "
        + "'agents kill agent:S2', or ask: actions, state, faults, journal, lint, wait EXPR. "
        + "Each action has its own --help. Without a line it reads lines from standard input.";

    private const string NoLine = "ctl needs a line";

    /// <summary>Builds the command for the help only. <see cref="CtlArguments"/> parses the
    /// words.</summary>
    public static Command Create(CommandContext context)
    {
        var command = new Command(Name, Help)
        {
            new Argument<string[]>("LINE") { Description = "An action or a query." },
        };
        command.AddOptions(CtlArguments.CreateOptions());
        command.SetAction((_, token) => RunAsync([], context, token));
        return command;
    }

    public static async Task<int> RunAsync(
        IReadOnlyList<string> arguments,
        CommandContext context,
        CancellationToken cancellationToken)
    {
        var parsed = new CtlArguments(arguments);
        if (parsed.Problem is { } problem)
        {
            return Usage(problem, context);
        }

        var topic = FindHelpTopic(parsed.Words);
        if (topic is [])
        {
            return await CommandLineProgram.InvokeAsync(
                [Name, "--help"], context, cancellationToken);
        }

        if (topic is not null)
        {
            return CtlHelp.Print(topic, context);
        }

        if (parsed is { Words: [], File: null } && context.IsInputTerminal())
        {
            return Usage(NoLine, context);
        }

        var address = parsed.Address!; // an invalid address was reported as parsed.Problem
        return await SendAsync(parsed, address, context, cancellationToken);
    }

    /// <returns>The words that a line asks help for; null if it asks for none.</returns>
    private static string[]? FindHelpTopic(IReadOnlyList<string> arguments)
    {
        // A whole action may be one quoted argument: ctl 'agents kill --help'.
        string[] words = arguments is [var line] ? line.Split(' ') : [.. arguments];
        return words switch
        {
            [HelpCommand.Name, .. var topic, "--help" or "-h"] => topic,
            [HelpCommand.Name, .. var topic] => topic,
            [.. var topic, "--help"] => topic,
            [.. var topic, "-h"] when arguments[^1] == "-h" => topic,
            _ => null,
        };
    }

    private static async Task<int> SendAsync(
        CtlArguments parsed,
        Uri address,
        CommandContext context,
        CancellationToken cancellationToken)
    {
        using var client = MockAddress.Connect(address, parsed.Access, context.Error);
        if (client is null)
        {
            return ExitCodes.Usage;
        }

        var sender = new CtlSender(client, TimeProvider.System);
        var printer = new CtlPrinter(context, parsed.IsJson, client.DescribeForeign);
        try
        {
            if (parsed.Words.Count > 0)
            {
                var request = CtlRequest.FromWords(parsed.Words);
                if (request.Problem is { } mistake)
                {
                    return Usage(mistake, context);
                }

                // No further line can make the failure before this wait hit something.
                request = request.AwaitsSteady ? request.FailingOnMiss() : request;
                var answer = await sender.SendAsync(request, cancellationToken);
                return printer.Print(request, answer);
            }

            var script = new CtlScript(sender, printer, context);
            var code = await script.RunAsync(
                parsed.File ?? CtlScript.StandardInput, cancellationToken);

            // An empty ctl script is an error, so that a CI job cannot pass without having tried
            // anything.
            if (code == ExitCodes.Good && script.IsEmpty)
            {
                var problem = parsed.File is null ? NoLine : $"{parsed.File} has no line";
                return Usage(problem, context);
            }

            return code;
        }
        catch (HttpRequestException error)
        {
            await context.Error.WriteLineAsync(MockAddress.Describe(address, error));
            return ExitCodes.NotReachable;
        }
        catch (ControlException error)
        {
            await context.Error.WriteLineAsync(
                $"{CommandLineProgram.Name}: {SafeText.Of(error.Message)}");
            return error.Status == MockVersion.TooOld ? ExitCodes.Usage : ExitCodes.Refused;
        }
    }

    private static int Usage(string problem, CommandContext context)
    {
        context.Error.WriteLine($"{CommandLineProgram.Name}: {problem}; usage: "
            + $"{CommandLineProgram.Name} {Name} [--url URL] [--port PORT] [--token TOKEN] "
            + "[--json] LINE | --file FILE | -, "
            + "or one of: " + string.Join(", ", CtlQuery.All.Select(query => query.Name))
            + $"; see {CommandLineProgram.Name} {Name} --help");
        return ExitCodes.Usage;
    }
}

/// <summary>A query to a mock master.</summary>
/// <param name="Name">Name of the query.</param>
/// <param name="Help">Description of the result.</param>
/// <param name="Options">Options without dashes, with their descriptions.</param>
internal sealed record CtlQuery(
    string Name, string Help, IReadOnlyList<KeyValuePair<string, string>> Options)
{
    /// <summary>The name of the ctl query that waits until an expression holds.</summary>
    public const string Wait = "wait";

    public const string Output = "output";

    public static IReadOnlyList<CtlQuery> All { get; } =
    [
        new("actions", "All actions with their parameters.", []),
        new("state", "Seed, clock, ratios, agents, frameworks, tasks, offers, faults, waits, "
            + "held messages, masters, jobs and health.",
            [
                new("only", "parts of it, separated by commas"),
                new("limit", "maximum number of rows in each part"),
                new("offset", "number of rows to skip in each part"),
            ]),
        new("faults", "The fault rules.", []),
        new(CtlStories.Name, "What followed each action, and whether the frameworks recovered.",
            [new("seq", "only the action with this number")]),
        new(Output, "The last 64 KiB of stdout and stderr of a real task: output --task ID.",
            [
                new("task", "the id of the task"),
                new("framework", "the id or the name of its framework"),
            ]),
        new("journal", "The journal, one line per entry.",
            [
                new("after", "only entries with a higher number"),
                new("limit", "maximum number of entries; default 1000"),
                new("kind", "kinds separated by commas, such as fault,action"),
                new("match", "text that an entry must contain; * matches anything"),
            ]),
        new(CtlLint.Name, "The linter's findings, the worst first. 'lint rules' lists its rules.",
            [
                new("severity", "only this severity or a worse one: error, warning or hint"),
                new("framework", "only frameworks of this name; * matches anything"),
                new("rule", "only these rules, such as ACK-*"),
                new("after", "only what happened since that entry of the journal"),
                new(CtlLint.FailOn, "exit code 1 if a finding has this severity or a worse one"),
            ]),
        new(Wait, "Waits until an expression holds: 'count(task(state=RUNNING)) == 6'.",
            [
                new("timeout", "maximum time, such as 5s, also for the mock to start; default 30s, "
                    + "but steady waits for its verdict"),
                new("after", "counts events and calls since that entry of the journal, not now; "
                    + "last-action: since the newest action"),
            ]),
    ];

    public IEnumerable<string> OptionNames => Options.Select(option => option.Key);

    /// <summary>Finds a query by name; null if there is none.</summary>
    public static CtlQuery? Find(string word) => All.FirstOrDefault(query => query.Name == word);
}
