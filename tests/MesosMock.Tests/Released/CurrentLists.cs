using System.CommandLine;
using System.Text.Json;
using MesosMock.Observing.Lint;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Released;

/// <summary>What this version documents, in the form of the lists in
/// <c>tests/Released/all</c>.</summary>
internal static class CurrentLists
{
    public const string ActionLines = "action-lines.txt";
    public const string Checks = "checks.txt";
    public const string FaultParameters = "fault-parameters.txt";
    public const string Flags = "flags.txt";
    public const string Keys = "keys.txt";
    public const string LintRules = "lint-rules.txt";
    public const string ReportFields = "report-fields.txt";
    public const string Settings = "settings.txt";

    // The flags of the original Mesosmock.
    private static readonly string[] OriginalFlags = ["-config", "-logLevel"];

    public static IReadOnlyList<string> Names { get; } =
        [ActionLines, Checks, FaultParameters, Flags, Keys, LintRules, ReportFields, Settings];

    public static async Task<IEnumerable<string>> ReadAsync(string list) => list switch
    {
        ActionLines => await ReleasedActionTests.ListCurrentLinesAsync(),
        Checks => await ListChecksAsync(),
        FaultParameters => ListFaultParameters(),
        Flags => ListFlags(),
        Keys => ReleasedConsoleTests.ListCurrentKeys(),
        LintRules => LintCatalogue.All.Select(rule => rule.Id),
        ReportFields => await ListReportFieldsAsync(),
        Settings => await ListSettingsAsync(),
        _ => throw new ArgumentException($"{list} is no list", nameof(list)),
    };

    /// <summary>The id and the profile of each check that <c>grade --list</c> shows.</summary>
    public static async Task<IEnumerable<string>> ListChecksAsync()
    {
        var answer = await CommandLineHarness.InvokeAsync(["grade", "--list"]);
        return answer.Output.Split('\n').Where(line => line is [not ' ', ..])
            .Select(line => string.Join(' ', WordsOf(line)[..2]));
    }

    /// <summary>A fault, one of its parameters, and values that the parameter accepts.</summary>
    private static IEnumerable<string> ListFaultParameters() =>
        from fault in FaultCatalogue.All
        from parameter in fault.Parameters
        let values = ValuesOf(parameter).Where(value => parameter.Check(value) is null)
        select string.Join(' ', values.Distinct().Prepend($"{fault.Id} {parameter.Name}"));

    private static string[] ValuesOf(FaultParameter parameter) => parameter.Type switch
    {
        "boolean" => [parameter.Default, "false", "true"],
        "pattern" => ["web-*"],
        _ => WordsOf($"{parameter.Default} {parameter.ValuesOnPage?.Replace(',', ' ')}"),
    };

    private static IEnumerable<string> ListFlags()
    {
        var root = CommandLineHarness.CreateRoot();
        return ListFlags("mesosmock", root, [.. root.Options.Where(option => option.Recursive)]);
    }

    /// <summary>The flags, arguments and commands.</summary>
    private static IEnumerable<string> ListFlags(
        string path, System.CommandLine.Command command, Option[] inherited)
    {
        string[] words =
        [
            .. command.Options.Union(inherited).SelectMany(SpellingsOf),
            .. ArgumentsOf(command),
            .. command.Subcommands.Select(child => child.Name),
            .. command.Subcommands.Select(
                child => string.Join(' ', ArgumentsOf(child).Prepend(child.Name))),
        ];
        var ofChildren = command.Subcommands
            .SelectMany(child => ListFlags($"{path} {child.Name}", child, inherited));
        return words.Select(word => $"{path}: {word}").Concat(ofChildren);
    }

    private static IEnumerable<string> ArgumentsOf(System.CommandLine.Command command) =>
        command.Arguments.Select(argument => argument.Name.ToUpperInvariant());

    private static IEnumerable<string> SpellingsOf(Option option)
    {
        var value = option.HelpName is null ? "" : $" {option.HelpName.ToUpperInvariant()}";
        return option.Aliases.Where(alias => alias is ['-', _] || OriginalFlags.Contains(alias))
            .Append(option.Name)
            .Select(name => name + value);
    }

    private static async Task<IEnumerable<string>> ListReportFieldsAsync()
    {
        var grade = new GradeReports(await ReleasedGradeTests.GradeAsync());
        var result = await ReleasedGradeTests.PlayAsync(
            ReleasedFiles.Fifth, "samples/scenarios/rack.toml", Bug.KeepsReplacedTasks);
        var scenario = new ScenarioReports(
            [result with { Scenario = result.Scenario with { File = "rack.toml" } }],
            _ => new(["mesosmock"], []));
        return
        [
            .. FieldsOf(grade.WriteJson).Select(field => $"grade {field}"),
            .. FieldsOf(scenario.WriteJson).Select(field => $"scenario {field}"),
        ];
    }

    private static IEnumerable<string> FieldsOf(Action<Stream> write)
    {
        using var report = new MemoryStream();
        write(report);
        return FieldsOf(JsonElement.Parse(report.ToArray()));
    }

    /// <summary>The path and the type of each value in a JSON report. The values are left out,
    /// since texts and times may change.</summary>
    private static IEnumerable<string> FieldsOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => value.EnumerateObject()
            .SelectMany(field => FieldsOf(field.Value).Select(path => $"/{field.Name}{path}")),
        JsonValueKind.Array => value.EnumerateArray().SelectMany(FieldsOf).Append(": list"),
        JsonValueKind.True or JsonValueKind.False => [": boolean"],
        var kind => [$": {kind}"],
    };

    /// <summary>Each setting as <c>config explain</c> prints it, with its value and its
    /// source.</summary>
    private static async Task<IEnumerable<string>> ListSettingsAsync()
    {
        var answer = await CommandLineHarness.InvokeAsync(["config", "explain"]);
        Assert.Equal(0, answer.Code);
        return answer.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => string.Join(' ', WordsOf(line)));
    }

    private static string[] WordsOf(string line) =>
        line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
