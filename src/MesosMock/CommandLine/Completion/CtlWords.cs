using TaskState = MesosMock.Protocol.V1.TaskState;
using MesosMock.Simulation.Emulation;

namespace MesosMock.CommandLine;

/// <summary>The words that can stand in a line of <c>ctl</c>. Needs no running mock.</summary>
internal static class CtlWords
{
    /// <summary>The nouns of actions, and the queries.</summary>
    public static IEnumerable<string> First =>
        ActionCatalogue.Infos.Select(info => info.Name.Split(' ')[0])
            .Concat(CtlQuery.All.Select(query => query.Name));

    /// <summary>What can follow the words, but for options.</summary>
    public static IEnumerable<string> After(string[] words) => LineOf(words) switch
    {
        [] => First,
        [CtlLint.Name] => [CtlLint.Rules],
        [var noun] => ActionCatalogue.Infos.Select(info => info.Name.Split(' '))
            .Where(name => name.Length == 2 && name[0] == noun).Select(name => name[1]),
        ["fault", "add"] => FaultCatalogue.All.Select(fault => fault.Id),
        ["fault", "add", var id, ..] =>
            FaultCatalogue.Find(id)?.Parameters.Select(parameter => $"{parameter.Name}=") ?? [],
        ["ratio", "set", ..] => EmulationSettings.All.Select(key => $"{key.Name}="),
        ["tasks", "force", _] => Enum.GetValues<TaskState>().Select(EnumNames<TaskState>.ShortName),
        [_, _] line when ActionOf(line)?.Targets is { } kind =>
            ["all", $"{kind}:".ToLowerInvariant()],
        _ => [],
    };

    /// <summary>The options of the action or the query that the words begin with.</summary>
    public static IEnumerable<string> OptionsOf(string[] words)
    {
        var line = LineOf(words);
        var names = CtlQuery.Find(line.FirstOrDefault() ?? "")?.OptionNames
            ?? ActionOf(line)?.Parameters.Where(parameter => !parameter.IsPositional)
                .Select(parameter => parameter.Name.Replace('_', '-'));
        return names?.Select(name => $"--{name}") ?? [];
    }

    private static string[] LineOf(string[] words) => [.. new CtlArguments(words).Words];

    private static ActionInfo? ActionOf(string[] line) =>
        ActionCatalogue.Infos.FirstOrDefault(info =>
            info.Name == string.Join(' ', line.Take(2)) || info.Name == line.FirstOrDefault());
}
