using System.Text.Json;

namespace MesosMock.Tests.Released;

/// <summary>Action lines that users wrote for an earlier release still work.</summary>
public sealed class ReleasedActionTests
{
    public static TheoryData<string> Lines => [.. ReleasedFiles.LinesOf(CurrentLists.ActionLines)];

    [Theory]
    [MemberData(nameof(Lines))]
    public void Every_action_command_of_an_earlier_release_still_parses(string line)
    {
        var refusal = ActionLineParser.Parse(line, out _);

        Assert.Null(refusal?.Message);
    }

    internal static async Task<IEnumerable<string>> ListCurrentLinesAsync()
    {
        var text = await ReleasedControlApiTests.ReadCurrentAsync("actions.json");
        return JsonElement.Parse(text).GetProperty("actions").EnumerateArray().SelectMany(LinesOf);
    }

    /// <summary>The shortest valid command line of an action, and one for each value of a
    /// parameter.</summary>
    private static string[] LinesOf(JsonElement action)
    {
        var parameters = action.GetProperty("parameters").EnumerateArray().ToArray();
        var required = parameters.Where(one => one.GetProperty("required").GetBoolean())
            .ToArray();
        var start = $"{action.GetProperty("name")}"
            + (action.GetProperty("targets").ValueKind == JsonValueKind.Null ? "" : " all");
        var shortest = string.Join(' ', [start, .. required.Select(one => ValuesOf(one)[0])]);

        return
        [
            shortest,
            .. parameters.Except(required).SelectMany(one => ValuesOf(one)
                .Select(value => $"{shortest} --{one.GetProperty("name")}={value}")),
            .. required.SelectMany(one => ValuesOf(one).Select(value => $"{start} {value}")),
        ];
    }

    private static string[] ValuesOf(JsonElement parameter)
    {
        var range = parameter.GetProperty("range").GetString() ?? "";
        return parameter.GetProperty("type").GetString() switch
        {
            "duration" => ["30s", "1.5"],
            "duration_or_never" => ["30s", "never"],
            "distribution" => ["30s", "uniform(1s,5s)"],
            "integer" or "number" when range.Length > 0 => range.Split(".."),
            "integer" => ["7"],
            "factor" => [.. range.Split(".."), "10x"],
            "rate" => ["500/s"],
            "flag" => ["true", "false"],
            "mode" => ["one", "all", "3", "30%"],
            "reason" => ["REASON_EXECUTOR_TERMINATED"],
            "state" or "word" => range.Split('|'),
            "text" => parameter.GetProperty("name").GetString() switch
            {
                "attributes" => ["rack:r1"],
                "resources" or "revocable" => ["cpus:2;mem:512"],
                "share" => ["0.5"],
                _ => ["text"],
            },
            "json" => ["{}"],
            var type => throw new InvalidOperationException($"no values for the type {type}"),
        };
    }
}
