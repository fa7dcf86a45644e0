using System.Text;

namespace MesosMock.Tests.LargeInputs;

/// <summary>Tests that our parsers' cost grows linearly when a random part of a valid text is
/// repeated many times.</summary>
public sealed class ReaderGrowthTests
{
    private const int Seed = 1;
    private const int TextsPerSample = 60;

    public static TheoryData<string, string> Samples { get; } = new()
    {
        { "flags", "HTTP/1.1 200 OK\nServer: a b\n\n{\"flags\": {\"a\": \"b\", \"c\": [1]}}" },
        { "flags", "SSL_A={}\nSSL_A={}\nSSL_A={\nSSL_A={\nSSL_A={\n" },
        { "flags", "ENV MESOS_A b\nsh -c \"mesos-master --a=b \\\n --c='d'\" # e\nx --a_b" },
        { "flags", "\" SSL_A=\",\",SSL_A=\",\",SSL_A=\",\",SSL_A=\"" },
        { "flags", "docker run -e MESOS_A=b -it --label=\"a b\" m --a=1 --a=1;" },
        { "flags", "master $(a) --a=$(b '(' \"${c}\")`d`$(e) --f=\"$($(\" --g=${h --i=`" },
        { "flags", "I0 Flags at startup: --a=\"b\" --a=\"b\" --acls=\"a {\n}\"\n" },
        { "flags", "services:\n m:\n  command: [a, --b]\n  environment:\n  - SSL_A\n  - SSL_A\n" },
        { "acls", "run_tasks {\n users { values: \"a\\303\" values: \"b\" } } a { } a { }" },
        { "constraint", @"(?i)(a|b*)+[^a-z[:digit:]\pL]{2,3}\Qa\E\x{0041}(?P<n>.)$" },
        { "constraint", "[a-z-[a-z-[b]]](?:(?:a{9}){9})" },
        { "selector", "task(a,a,*a?, state=RUN*, label.a=b, \"a\"\"b\")" },
        { "wait", "not (steady or steady or count(task(a,a,*)) >= 1)" },
        { "wait", "call(KILL,task=a,task=\"*\") and event(UPDATE, state=*G) > 2" },
        { "action", "tasks kill 'task:a,a,b' --grace 1m1s1s --mode 30% for 5s" },
        { "resources", "a:1;a:1;ports(b/b/b):[1-2,4-5,4-5];x:{a,a,b}" },
        { "toml", "# a\n[master]\nroles = [\"a\",\"a\"]\nsecret = 1 , b\n" },
    };

    [Theory]
    [Trait(Tier.Name, Tier.Fuzz)]
    [MemberData(nameof(Samples))]
    public Task The_cost_of_each_text_parser_grows_linearly_with_its_input(
        string reader, string sample) =>
        Growth.AssertNoneAsync(
            from text in Vary(sample)
            let excess = Growth.FindExcess(300, count => () => Read(reader, text.Of(count)))
            where excess is not null
            select $"seed {Seed}, {text}: {excess}");

    [SampledTheory(1)]
    [InlineData("[[step]]\nlet = { v# = 'count(task(*))' }\n")]
    [InlineData("[[step]]\nlet = { v# = 'count(task(*))' }\n[[step]]\ndo = '{w#}'\n")]
    public void The_cost_of_loading_a_scenario_grows_linearly_with_the_number_of_its_names(
        string steps) =>
        Assert.Null(Growth.FindExcess(200, count => () =>
        {
            var numbered = Enumerable.Range(0, count).Select(i => steps.Replace("#", $"{i}"));
            using var file = new TemporaryFile(string.Concat(numbered));
            ScenarioReader.Load(file.Path, ScenarioOverrides.None);
        }));

    [Fact]
    public void The_flag_import_refuses_a_compose_file_whose_YAML_aliases_expand_too_far()
    {
        var levels = Enumerable.Range(0, 40).Select(i => $"a{i + 1}: &a{i + 1} [*a{i}, *a{i}]\n");
        var text = $"a0: &a0 x\n{string.Concat(levels)}m:\n  command: *a40";

        var error = Assert.Throws<FormatException>(() => FlagsText.Read(text));

        Assert.Contains("aliases", error.Message);
    }

    [Fact]
    public void An_imported_flags_file_may_end_before_the_value_of_an_ENV_variable() =>
        Assert.Equal("", Assert.Single(FlagsText.Read("ENV MESOS_CLUSTER ")).Value);

    [Theory]
    [InlineData("count(task(#)) > 0")]
    [InlineData("count(volume(#)) > 0")]
    [InlineData("call(KILL, task=#)")]
    public void A_wildcard_pattern_in_a_wait_expression_is_limited_to_1000_characters(string wait)
    {
        var longest = "*" + new string('a', 999);

        Assert.True(WaitExpression.TryParse(wait.Replace("#", longest), out _, out _));
        Assert.False(WaitExpression.TryParse(wait.Replace("#", longest + "a"), out _, out var why));
        Assert.Contains("up to 1000", why);
    }

    [Fact]
    public void Very_long_names_get_no_spelling_suggestion() =>
        Assert.Null(NearestName.Find(new string('a', 5000), [new string('a', 5001)]));

    private static IEnumerable<GrowingText> Vary(string sample)
    {
        var random = new Random(Seed);
        return Enumerable.Range(0, TextsPerSample)
            .Select(_ => GrowingText.From(sample, middleMax: 12, random));
    }

    private static object? Read(string reader, string text) => reader switch
    {
        "flags" => CountFlags(text),
        "acls" => AclsText.ToJson(text),
        "constraint" => Re2Pattern.Validate(text, MasterConstants.RegexProgramSizeMax) is null
            && new Re2Pattern(text).IsMatch(text),
        "selector" => Selector.TryParse(text, out _, out _),
        "wait" => WaitExpression.TryParse(text, out _, out _),
        "action" => ActionLineParser.Parse(text, out _),
        "resources" => ResourceText.TryParse(text, out _, out _),
        _ => ConfigurationLoader.Read("a.toml", Encoding.UTF8.GetBytes(text), []),
    };

    private static int CountFlags(string text)
    {
        try
        {
            return FlagsText.Read(text).Count;
        }
        catch (FormatException)
        {
            // The parser may reject the input; only its cost is tested.
            return 0;
        }
    }
}
