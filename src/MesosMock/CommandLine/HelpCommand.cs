using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>
/// <c>mesosmock help</c>: a page of the manual, or the help of a command, an action or a fault.
/// </summary>
internal static class HelpCommand
{
    public const string Name = "help";

    public static Command Create(CommandContext context)
    {
        var topic = new Argument<string[]>("TOPIC")
        {
            Description = "A page of the manual, a command, an action or a fault.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var command = new Command(Name, "Show the manual; without a topic, list its pages.")
        {
            topic,
        };
        command.SetAction((result, token) => RunAsync(
            result.GetValue(topic) ?? [], result.RootCommandResult.Command, context, token));
        return command;
    }

    private static async Task<int> RunAsync(
        string[] words, Command root, CommandContext context, CancellationToken cancellationToken)
    {
        if (words is [])
        {
            ListTopics(context.Output);
            return ExitCodes.Good;
        }

        var name = Topics.NameOf(string.Join(' ', words));
        if (Topics.Read(name) is { } page)
        {
            var plain = PageWriter.Write(page);
            if (context.IsOutputTerminal() && Pager.TryShow(plain))
            {
                return ExitCodes.Good;
            }

            await context.Output.WriteAsync(plain);
            return ExitCodes.Good;
        }

        if (root.Subcommands.Any(command => command.Name == words[0]))
        {
            return await CommandLineProgram.InvokeAsync(
                [.. words, "--help"], context, cancellationToken);
        }

        if (FaultCatalogue.Find(words[0]) is not null)
        {
            return CtlHelp.Print(["fault", "add", words[0]], context);
        }

        if (CtlWords.First.Contains(words[0]) || ActionCatalogue.Find(words[0]) is not null)
        {
            return CtlHelp.Print(words, context);
        }

        if (CtlHelp.FindByVerb(words[0]) is { } action)
        {
            await context.Output.WriteLineAsync($"See: {CommandLineProgram.Name} help {action}");
        }

        var text = string.Join(' ', words);
        string[] mentions = [.. Topics.Names.Where(topic => Topics.Mentions(topic, text))];
        if (mentions.Length > 0)
        {
            await context.Output.WriteLineAsync(
                $"\"{SafeText.Of(text)}\" is in these pages: {string.Join(", ", mentions)}");
            return ExitCodes.Good;
        }

        var known = Topics.Names.Concat(root.Subcommands.Select(command => command.Name))
            .Concat(FaultCatalogue.All.Select(fault => fault.Id));
        await context.Error.WriteLineAsync(
            $"{CommandLineProgram.Name}: unknown topic \"{SafeText.Of(text)}\"; "
            + $"known: {string.Join(", ", Topics.Names)}{NearestName.Suggest(name, known)}");
        return ExitCodes.Usage;
    }

    private static void ListTopics(TextWriter output)
    {
        const string help = $"{CommandLineProgram.Name} {Name}";
        output.WriteLine($"The manual: {help} TOPIC");
        var width = Topics.Names.Max(name => name.Length);
        foreach (var group in Topics.Groups)
        {
            output.WriteLine();
            output.WriteLine($"{group.Key}:");
            foreach (var name in group)
            {
                output.WriteLine($"  {name.PadRight(width)}  {Topics.TitleOf(name)}");
            }
        }

        output.WriteLine();
        output.WriteLine($"A command:  {help} config init; all of them: "
            + $"{CommandLineProgram.Name} --help");
        output.WriteLine($"An action:  {help} agents partition");
        output.WriteLine($"A fault:    {help} update.duplicate");
    }
}
