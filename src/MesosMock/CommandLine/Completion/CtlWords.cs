using TaskState = MesosMock.Protocol.V1.TaskState;
using MesosMock.Simulation.Emulation;

namespace MesosMock.CommandLine;

/// <summary>The completions for a <c>ctl</c> command line. Needs no running mock.</summary>
internal static class CtlWords
{
    /// <summary>The completions for the first word after <c>ctl</c>: the nouns of actions, and the
    /// queries.</summary>
    public static IEnumerable<string> First =>
        ActionCatalogue.Infos.Select(info => info.Name.Split(' ')[0])
            .Concat(CtlQuery.All.Select(query => query.Name));

    /// <summary>The completions that can follow the given words, except options.</summary>
    public static IEnumerable<string> After(string[] words) => LineOf(words) switch
    {
        [] => First,
        [CtlLint.Name] => [CtlLint.Rules],
        [var noun] => VerbsOf(noun),
        ["fault", "add"] => FaultCatalogue.All.Select(fault => fault.Id),
        ["fault", "add", var id, ..] =>
            FaultCatalogue.Find(id)?.Parameters.Select(parameter => $"{parameter.Name}=") ?? [],
        ["ratio", "set", ..] => EmulationSettings.All.Select(key => $"{key.Name}="),
        ["tasks", "force", _] => Enum.GetValues<TaskState>().Select(EnumNames<TaskState>.ShortName),
        { Length: 2 } nounAndVerb => SelectorsOf(nounAndVerb),
        _ => [],
    };

    /// <summary>The options of the action or the query that the words begin with.</summary>
    public static IEnumerable<string> OptionsOf(string[] words)
    {
        var line = LineOf(words);
        if (CtlQuery.Find(line.FirstOrDefault() ?? "") is { } query)
        {
            return query.OptionNames.Select(name => $"--{name}");
        }

        if (ActionOf(line) is not { } action)
        {
            return [];
        }

        return action.Parameters
            .Where(parameter => !parameter.IsPositional)
            .Select(parameter => $"--{parameter.Name.Replace('_', '-')}");
    }

    private static IEnumerable<string> VerbsOf(string noun) => ActionCatalogue.Infos
        .Select(info => info.Name.Split(' '))
        .Where(words => words.Length == 2 && words[0] == noun)
        .Select(words => words[1]);

    private static string[] SelectorsOf(string[] line)
    {
        var kind = ActionOf(line)?.Targets;
        return kind is null ? [] : ["all", $"{kind}:".ToLowerInvariant()];
    }

    private static string[] LineOf(string[] words) => [.. new CtlArguments(words).Words];

    private static ActionInfo? ActionOf(string[] line)
    {
        var firstWord = line.FirstOrDefault();
        var nounAndVerb = string.Join(' ', line.Take(2));
        return ActionCatalogue.Infos.FirstOrDefault(
            info => info.Name == nounAndVerb || info.Name == firstWord);
    }
}
