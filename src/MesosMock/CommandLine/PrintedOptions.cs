using System.CommandLine;
using MesosMock.Server.ZooKeeper;

namespace MesosMock.CommandLine;

/// <summary>What becomes of an option when a run is repeated as a scenario.</summary>
internal enum OptionUse
{
    /// <summary>The printed command has it as it was given, without secrets.</summary>
    Printed,

    /// <summary>The printed command has its variables, without values that may be secrets.
    /// </summary>
    Variables,

    /// <summary>The printed command has its URL, without the password.</summary>
    ZooKeeper,

    /// <summary>The exported file has its effect, or names the keys that it leaves out.</summary>
    InFile,

    /// <summary>A scenario has an address of its own, which placeholders name.</summary>
    Address,

    /// <summary>A scenario cannot have its effect, and the export says so.</summary>
    Unsupported,

    /// <summary>It changes nothing that the framework sees.</summary>
    Unrelated,
}

/// <summary>Chooses the options for a printed command that runs the framework again.</summary>
internal static class PrintedOptions
{
    /// <summary>Every option of the commands that start a cluster, in the order of printing.
    /// </summary>
    public static IReadOnlyList<(OptionUse Use, string[] Names)> Table { get; } =
    [
        (OptionUse.Printed, ["--cwd"]),
        (OptionUse.Variables, ["--env"]),
        (OptionUse.Printed, ["--work", "--reset", "--probe", "--supervise"]),
        (OptionUse.Printed, ["--run-tasks", "--ignore-images", "--sandboxes"]),
        (OptionUse.Variables, ["--task-env"]),
        (OptionUse.ZooKeeper, ["--zk"]),
        (OptionUse.InFile, ["--config", "--scenario", "--set", "--from-state", "--flags-from"]),
        (OptionUse.InFile, ["--like-mesos", "--run-for"]),
        (OptionUse.InFile, ["--agents", "--seed", "--speed", "--production", "--bug"]),
        (OptionUse.InFile, ["--large"]),
        (OptionUse.InFile, ["--kind", "--replicas", "--timeout", "--profile", "--only", "--skip"]),
        (OptionUse.Address, ["--ip", "--hostname", "--port"]),
        (OptionUse.Unsupported, ["--with-tasks", "--agent-port", "--framework"]),
        (OptionUse.Unrelated, ["--help", "--version", "--list", "--show"]),
        (OptionUse.Unrelated, ["--wait", "--jobs", "--for", "--exit-with", "--attempts"]),
        (OptionUse.Unrelated, ["--fail-on", "--baseline", "--write-baseline"]),
        (OptionUse.Unrelated, ["--json", "--json-file", "--junit", "--html", "--github"]),
        (OptionUse.Unrelated, ["--output", "--port-file", "--record", "--log-level"]),
        (OptionUse.Unrelated, ["--console", "--headless", "--read-only", ScriptOption.Name]),
        (OptionUse.Unrelated, ["--theme", "--color", "--ascii", "--no-guard"]),
    ];

    /// <param name="line">The command line of the run.</param>
    /// <param name="zooKeeper">The run's <c>zk://</c> or <c>file://</c> URL, which may come from
    /// its configuration; null for none.</param>
    /// <param name="framework">The command after <c>--</c>, which only adds notes.</param>
    public static RerunOptions Of(
        ParseResult line, string? zooKeeper, IReadOnlyList<string>? framework)
    {
        var secrets = SecretsOf(line, framework);
        List<(string Name, string Value)> hidden = [];
        RerunOptions[] parts =
            [.. Table.SelectMany(row => row.Names.Select(name => Print(row.Use, name)))];
        List<string> notes = [.. parts.SelectMany(part => part.Notes)];
        notes.AddRange(AskFor([.. hidden, .. secrets.MaskCommand(framework ?? []).Hidden]));

        // A reader who sees one secret withheld would assume that all are.
        if (notes.Count > 0)
        {
            notes.Add(Secrets.Warning);
        }

        return new([.. parts.SelectMany(part => part.Words)], notes);

        RerunOptions Print(OptionUse use, string name) => (use, FindGiven(line, name)) switch
        {
            (OptionUse.ZooKeeper, _) when zooKeeper is not null => OfZooKeeper(name, zooKeeper),
            (OptionUse.Printed, Option<bool> flag) when line.GetValue(flag) => new([name], []),
            (OptionUse.Printed, Option<string?> text) => OfText(name, $"{line.GetValue(text)}"),
            (OptionUse.Variables, Option<string[]> list) =>
                OfVariables(name, line.GetValue(list) ?? []),
            _ => new([], []),
        };

        RerunOptions OfText(string name, string text)
        {
            var masked = secrets.MaskCommand([name, text]);
            hidden.AddRange(masked.Hidden);
            return new(masked.Words, []);
        }
    }

    /// <summary>The options whose effect a test has in its file. The script of a talk has only the
    /// seed, so its command needs the others.</summary>
    public static string[] OfCluster(ParseResult line)
    {
        var names = Table.Where(row => row.Use == OptionUse.InFile).SelectMany(row => row.Names);
        return [.. names.Except(["--seed"]).Append("--with-tasks").SelectMany(WordsOf)];

        string[] WordsOf(string name) => FindGiven(line, name) switch
        {
            Option<bool> flag when line.GetValue(flag) => [name],
            Option<string?> text => [name, $"{line.GetValue(text)}"],
            _ => [],
        };
    }

    /// <summary>The secrets of a whole command line.</summary>
    public static Secrets SecretsOf(ParseResult line, IReadOnlyList<string>? framework)
    {
        var variables =
            from row in Table
            where row.Use == OptionUse.Variables
            from name in row.Names
            let option = FindGiven(line, name) as Option<string[]>
            where option is not null
            from text in line.GetValue(option) ?? []
            select FrameworkVariable.Parse(name, text).Resolve();
        return new(variables, [.. line.Tokens.Select(token => token.Value), .. framework ?? []]);
    }

    /// <summary>The note on the masks of a command; none if it has no mask.</summary>
    public static string[] AskFor(IReadOnlyList<(string Name, string Value)> hidden)
    {
        var names = string.Join(", ", hidden.Select(secret => secret.Name));
        return hidden is [] ? [] : [$"Replace {Secrets.Mask} with the secret of {names}."];
    }

    /// <summary>Also names the options that a scenario lacks. Users commit an export, so it warns
    /// of secrets whenever it has an argument of theirs.</summary>
    public static RerunOptions OfExport(
        ParseResult line, string? zooKeeper, IReadOnlyList<string>? framework)
    {
        var options = Of(line, zooKeeper, framework);
        var hasArguments = options.Words.Count > 0 || framework is { Count: > 1 };
        var notes = hasArguments ? options.Notes.Union([Secrets.Warning]) : options.Notes;
        var unsupported = Table.Where(row => row.Use == OptionUse.Unsupported)
            .SelectMany(row => row.Names)
            .Where(name => FindGiven(line, name) is not null)
            .Select(name => $"A scenario has no {name}, so the framework may behave differently.");
        return options with { Notes = [.. notes, .. unsupported] };
    }

    private static Option? FindGiven(ParseResult line, string name) =>
        line.CommandResult.Command.Options.FirstOrDefault(
            option => option.Name == name && line.GetResult(option) is { Implicit: false });

    private static RerunOptions OfZooKeeper(string name, string given)
    {
        if (!ZooKeeperUrl.TryParse(given, out var url, out _) || url.Credentials is null)
        {
            return new([name, given], []);
        }

        return new([name, $"{url}"], [$"In {name}, {ZooKeeperOption.PasswordAdvice}."]);
    }

    private static RerunOptions OfVariables(string name, string[] arguments)
    {
        var variables = Array.ConvertAll(arguments, text => FrameworkVariable.Parse(name, text));
        string[] words = [.. variables.SelectMany(variable => new[] { name, variable.Shown })];
        string[] hidden = [.. variables.Where(one => one.IsHidden).Select(one => one.Name)];
        var note = $"First export {string.Join(", ", hidden)}: a value of {name} may be a secret.";
        return new(words, hidden is [] ? [] : [note]);
    }
}
