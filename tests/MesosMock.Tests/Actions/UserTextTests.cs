namespace MesosMock.Tests.Actions;

/// <summary>A text in an action is parsed as the user gave it, however the action line was
/// written.</summary>
public sealed class UserTextTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void Every_text_parameter_of_an_action_survives_parsing_unchanged()
    {
        var cases = (
            from info in ActionCatalogue.Infos
            from parameter in info.Parameters
            where parameter is { Type: ParameterType.Text, HasOwnQuotes: false }
            from text in AwkwardTexts.Generate().Take(200)
            where ParameterValues.Check(parameter, text) is null
            from line in LinesOf(info, parameter, text)
            select (parameter.Name, text, line)).ToList();

        Assert.True(cases.Count > 1000);
        foreach (var (name, text, line) in cases)
        {
            var parsed = Parse(line);
            var echoed = Parse(ActionFormatter.Of(parsed));
            Assert.Equal((line, text), (line, parsed.Arguments.Text(name)));
            Assert.Equal((line, text), (line, echoed.Arguments.Text(name)));
        }
    }

    [Theory]
    [InlineData("{\"exit-code\":3}")]
    [InlineData("{\"a\": \"b  c\",  \"d\": {}}")]
    [InlineData("\"web\" is not 'db'")]
    [InlineData("all is lost")]
    [InlineData("you are marked")]
    public void The_text_argument_of_an_action_typed_in_the_console_needs_no_quotes(string text)
    {
        var line = InConsole($"frameworks error marked {text}");

        Assert.Equal(text, Parse(line).Arguments.Text("text"));
    }

    [Fact]
    public void The_console_does_not_expand_the_word_marked_in_the_value_of_a_text_option()
    {
        var line = InConsole("tasks force --message marked marked FAILED");

        Assert.Equal("tasks force --message marked framework(a) FAILED", line);
    }

    [Fact]
    public void An_option_after_the_text_argument_of_an_action_is_not_taken_as_text()
    {
        const string Line = "frameworks error all boom --mode one";

        Assert.Contains("--mode follows TEXT", ActionLineParser.Parse(Line, out _)?.Message);
        Assert.Equal(TargetMode.One, Parse(ActionRequest.ToLine(Line.Split(' '))).Mode);
    }

    private static IEnumerable<string> LinesOf(
        ActionInfo info, ActionParameter parameter, string text)
    {
        List<string> head = [.. info.Name.Split(' ')];
        if (info.Targets is not null)
        {
            head.Add("all");
        }

        var others = info.Parameters.Where(other => other.IsRequired && other != parameter);
        head.AddRange(others.Select(other => other.Type == ParameterType.State ? "FAILED" : "1"));
        var start = string.Join(' ', head);
        var typed = $"{start} --{parameter.Name} {QuotedText.Of(text)}";

        yield return ActionRequest.ToLine(start, targets: null, [new(parameter.Name, text)]);
        yield return ActionRequest.ToLine([.. head, $"--{parameter.Name}", text]);
        yield return ActionRequest.ToLine([.. head, $"{parameter.Name}={text}"]);
        yield return InConsole(typed);
        yield return Template.Fill(typed.Replace("{", "{{").Replace("}", "}}"), _ => "?");
        if (parameter.IsRest)
        {
            yield return ActionRequest.ToLine([.. head, text]);
        }

        if (!text.Contains('\''))
        {
            yield return InConsole($"{start} {parameter.Name}='{text}'");
        }
    }

    private static string InConsole(string line) =>
        ConsoleCommands.FillSelectors(line, word => word == "marked" ? "framework(a)" : null);

    private static ParsedAction Parse(string line)
    {
        var refusal = ActionLineParser.Parse(line, out var parsed);
        Assert.True(refusal is null, $"seed {AwkwardTexts.Seed}: {line}: {refusal?.Message}");
        return parsed!;
    }
}
