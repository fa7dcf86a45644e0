namespace MesosMock.CommandLine;

/// <summary>Help for actions: <c>ctl agents kill --help</c>. Needs no running mock.</summary>
internal static class CtlHelp
{
    private const string Page = "mesosmock help control";
    private const string FaultPage = "mesosmock help faults";
    private const string AddFault = "fault add";

    /// <summary>Prints all actions whose names start with the given words.</summary>
    public static int Print(IReadOnlyList<string> words, CommandContext context)
    {
        var name = string.Join(' ', words);
        if (words is [var first, ..] && CtlQuery.Find(first) is { } query)
        {
            PrintQuery(query, context.Output);
            return ExitCodes.Good;
        }

        var faultId = words is ["fault", "add", var id, ..] ? id : name;
        if (FaultCatalogue.Find(faultId) is { } fault)
        {
            PrintFault(fault, context.Output);
            return ExitCodes.Good;
        }

        var found = FindActions(words);
        if (found.Length == 0)
        {
            string[] names =
            [
                .. ActionCatalogue.Infos.Select(action => action.Name),
                .. CtlQuery.All.Select(query => query.Name),
            ];
            var suggestion = FindByVerb(name) is { } whole
                ? $"; did you mean {whole}?"
                : NearestName.Suggest(name, names);
            context.Error.WriteLine(
                $"{CommandLineProgram.Name}: unknown action \"{name}\""
                + $"{suggestion}; see "
                + $"{CommandLineProgram.Name} {CtlCommand.Name} actions, or {Page}");
            return ExitCodes.Usage;
        }

        foreach (var action in found)
        {
            PrintAction(action, context.Output);
        }

        if (found is [{ Name: AddFault }])
        {
            var ids = FaultCatalogue.All.Select(fault => fault.Id);
            context.Output.WriteLine($"Faults: {string.Join(", ", ids)}");
            context.Output.WriteLine($"Help for one fault: {AddFault} ID --help");
            context.Output.WriteLine();
        }

        context.Output.WriteLine($"More: {Page}");
        return ExitCodes.Good;
    }

    /// <summary>The only action with this verb; null if there is none, or several.</summary>
    public static string? FindByVerb(string verb)
    {
        var actions = ActionCatalogue.Infos.Where(info => info.Name == $"{info.Noun} {verb}");
        return actions.ToArray() is [var only] ? only.Name : null;
    }

    private static ActionInfo[] FindActions(IReadOnlyList<string> words)
    {
        var name = string.Join(' ', words);
        var startingWithName = ActionCatalogue.Infos
            .Where(action => action.Name == name
                || action.Name.StartsWith($"{name} ", StringComparison.Ordinal))
            .ToArray();
        if (startingWithName.Length > 0)
        {
            return startingWithName;
        }

        // Selectors and options may follow the action's name, so trailing words are dropped until
        // the rest matches a name.
        for (var count = words.Count - 1; count > 0; count--)
        {
            var shorter = string.Join(' ', words.Take(count));
            var found = ActionCatalogue.Infos.Where(action => action.Name == shorter).ToArray();
            if (found.Length > 0)
            {
                return found;
            }
        }

        return [];
    }

    private static void PrintFault(FaultDefinition fault, TextWriter output)
    {
        output.WriteLine($"{AddFault} {fault.Id}");
        output.WriteLine($"  {fault.Title}. {fault.Does}");
        foreach (var parameter in fault.Parameters)
        {
            output.WriteLine($"    {parameter.Name}={parameter.Default} ({parameter.Allowed}): "
                + parameter.Help.TrimEnd('.'));
        }

        output.WriteLine();
        output.WriteLine($"More: {FaultPage}");
    }

    private static void PrintQuery(CtlQuery query, TextWriter output)
    {
        output.WriteLine(query.Name == CtlQuery.Wait
            ? $"{query.Name} EXPR"
            : query.Name);
        output.WriteLine($"  {query.Help}");
        foreach (var (name, help) in query.Options)
        {
            output.WriteLine($"    --{name}: {help}");
        }

        output.WriteLine();
        output.WriteLine($"More: {Page}");
    }

    private static void PrintAction(ActionInfo action, TextWriter output)
    {
        var selector = action.Targets is { } kind
            ? $" {kind}(…)".ToLowerInvariant()
            : "";
        output.WriteLine($"{action.Name}{selector}");
        output.WriteLine($"  {action.Help}");
        foreach (var parameter in action.Parameters)
        {
            var written = parameter.IsPositional
                ? parameter.Name.ToUpperInvariant()
                : $"--{parameter.Name.Replace('_', '-')}";
            var range = parameter.Range is { } allowed ? $" ({allowed})" : "";
            var value = parameter.Default is { } given ? $"; default {given}" : "";
            output.WriteLine($"    {written}{range}: {parameter.Help.TrimEnd('.')}{value}");
        }

        output.WriteLine();
    }
}
