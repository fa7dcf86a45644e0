namespace MesosMock.Tests.Released;

/// <summary>Names in the code that users see. A type or a member may be renamed, but the names in
/// the output must stay.</summary>
public sealed class ReleasedNameTests
{
    private static readonly string[] AgentStates =
        ["registered", "disconnected", "awaited", "unreachable", "gone", "removed"];

    public static TheoryData<string> FaultParameters =>
        [.. ReleasedFiles.LinesOf(CurrentLists.FaultParameters)];

    [Theory]
    [MemberData(nameof(FaultParameters))]
    public void A_fault_parameter_still_accepts_the_values_of_earlier_releases(string line)
    {
        var words = line.Split(' ');

        var problems = words.Skip(2).SelectMany(value => FaultCatalogue.Check(new()
        {
            Fault = words[0],
            Parameters = [new(words[1], value)],
        }));

        Assert.Empty(problems);
    }

    [SampledTheory(1)]
    [InlineData(CurrentLists.Flags)]
    [InlineData(CurrentLists.LintRules)]
    [InlineData(CurrentLists.ReportFields)]
    public async Task This_version_has_every_line_of_a_released_list(string list)
    {
        var today = await CurrentLists.ReadAsync(list);

        Assert.Empty(ReleasedFiles.LinesOf(list).Except(today));
    }

    [Fact]
    public async Task Every_released_setting_keeps_its_default_unless_an_upgrade_step_names_it()
    {
        var today = (await CurrentLists.ReadAsync(CurrentLists.Settings)).ToArray();
        var released = ReleasedFiles.LinesOf(CurrentLists.Settings);
        var changes = File.ReadAllText(Path.Combine(Checkout.Root, "CHANGELOG.md")).Split("\n## ");
        var steps = changes[1].Split("\n### ")
            .First(part => part.StartsWith("When you upgrade", StringComparison.Ordinal));

        Assert.Empty(released.Select(KeyOf).Except(today.Select(KeyOf)));
        Assert.All(
            released.Except(today).Select(KeyOf),
            key => Assert.Matches($@"`(\[[\w.]+\] )?{key}`", steps));

        static string KeyOf(string line) => line.Split(' ')[0];
    }

    [Fact]
    public async Task Every_released_grade_check_is_still_listed()
    {
        var today = await CurrentLists.ListChecksAsync();

        var released = ReleasedFiles.LinesOf(CurrentLists.Checks);
        Assert.Empty(released.Select(IdOf).Except(today.Select(IdOf)));

        static string IdOf(string line) => line.Split(' ')[0];
    }

    [Fact]
    public async Task Agent_states_keep_their_released_names_in_metrics_and_state()
    {
        var cluster = new TestCluster();
        using var endpoints = new EndpointHarness(cluster);
        cluster.Apply(new Command.Act("master failover --agents-back 1h"));
        cluster.Advance(10);

        var (_, metrics) = await endpoints.AskAsync("/metrics");
        var (_, state) = await endpoints.AskAsync("/mesosmock/v1/state?only=agents");

        Assert.All(
            AgentStates,
            name => Assert.Contains($"mesosmock_agents{{status=\"{name}\"}} ", metrics));
        Assert.Contains("\"state\":\"awaited\"", state);
    }

    [Fact]
    public void Journal_entry_kinds_keep_their_released_names()
    {
        string[] released =
        [
            "call", "refusal", "stream", "operator", "action", "timer", "draw", "fault", "event",
            "publish", "end", "note",
        ];

        Assert.Empty(released.Except(Enum.GetValues<JournalKind>().Select(JournalJson.NameOf)));
    }
}
