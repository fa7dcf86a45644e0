using System.Text.Json;

namespace MesosMock.EndToEndTests.Control;

/// <summary>Every interface says the same sentence about an action.</summary>
public sealed class OneWordingTests
{
    private const string Kill = "agents kill agent:S0";

    [LinuxTheory(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    [InlineData("undo", 0, "S0 is back")]
    [InlineData(Kill, 1, "agent S0 is killed already")]
    public async Task Ctl_the_journal_the_log_and_the_web_page_have_one_sentence(
        string line, int expectedCode, string sentence)
    {
        await using var mock = await MockProcess.StartAsync("--agents", "2");
        await mock.Control.DoAsync(Kill);

        var (exitCode, output, errors) = await MockCommand.RunAsync(
            ["ctl", "--url", $"http://127.0.0.1:{mock.Port}", .. line.Split(' ')]);

        var (_, journal, _) = await MockCommand.RunAsync(
            "ctl", "--url", $"http://127.0.0.1:{mock.Port}", "journal");
        var (_, page) = await mock.Control.GetAsync("state?only=overview");
        var (_, _, log) = await mock.StopAsync("TERM");
        Assert.Equal(expectedCode, exitCode);
        string[] texts = [output + errors, journal, $"{page}", log];
        Assert.All(texts, text => Assert.Contains(sentence, text));
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task Ctl_adds_the_number_of_a_new_fault_as_the_console_does_for_a_typed_line()
    {
        await using var master = await OwnMaster.StartInRealTimeAsync();

        var (_, output, _) = await MockCommand.RunAsync(
            "ctl", "--url", $"http://127.0.0.1:{master.Port}", "fault", "add", "update.lost");

        Assert.Contains("update.lost added: An update gets lost (fault 1)\n", output);
    }

    [Fact]
    public async Task A_member_with_shown_repeats_its_plain_twin()
    {
        await using var master = await OwnMaster.StartAsync();

        var (_, done) = await master.Control.ActAsync(Kill);
        var (_, refused) = await master.Control.ActAsync(Kill);
        var (_, checks) = await master.Control.PostAsync(
            "check", $$"""{"lines":["{{Kill}}","agents kill agent:S1"]}""");

        AssertTwins(done, "effect");
        AssertTwins(refused, "error");
        AssertTwins(checks, "reasons");
        AssertTwins(checks, "forecasts");
    }

    [Theory]
    [InlineData("", "for must be above 0s")]
    [InlineData("?typed=false", "duration must be above 0s")]
    public async Task Only_the_name_of_a_field_differs_between_a_line_and_a_form(
        string query, string sentence)
    {
        const string Line = "resources shortage --for 0s";
        await using var master = await OwnMaster.StartAsync(options => options with
        {
            Cluster = options.Cluster with { Capacity = CapacityMode.Finite },
        });

        var (_, refused) =
            await master.Control.PostAsync($"actions{query}", $$"""{"action":"{{Line}}"}""");
        var (_, checks) =
            await master.Control.PostAsync($"check{query}", $$"""{"lines":["{{Line}}"]}""");

        Assert.Equal(sentence, refused.GetProperty("error").GetString());
        Assert.Equal(sentence, checks.GetProperty("reasons")[0].GetString());
    }

    private static void AssertTwins(JsonElement answer, string member) =>
        Assert.Equal($"{answer.GetProperty(member)}", $"{answer.GetProperty($"shown_{member}")}");
}
