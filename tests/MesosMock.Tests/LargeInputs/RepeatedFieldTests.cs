using System.Text.Json.Nodes;
using MesosMock.Protocol.V1;

namespace MesosMock.Tests.LargeInputs;

/// <summary>Each repeated field of each call has a linear cost, or a size limit.</summary>
public sealed class RepeatedFieldTests
{
    private const string Refusal = "The mock's limit is";
    private const string Operations = "scheduler accept.operations";

    public static TheoryData<string> Apis { get; } = [.. SampleCall.Apis];

    [Theory]
    [MemberData(nameof(Apis))]
    public void The_tests_of_large_calls_cover_every_repeated_field_of_the_schema(string api)
    {
        var inSchema = SampleCall.CallOf(api).Fields
            .SelectMany(body => LargeCall.FindLists([body], seen: []))
            .Select(path => path[^1]);

        var tried = CallsOf(api).Select(call => call.Path[^1]).ToList();

        Assert.NotEmpty(tried);
        Assert.Empty(inSchema.Except(tried));
    }

    [Theory]
    [Trait(Tier.Name, Tier.Fuzz)]
    [MemberData(nameof(Apis))]
    public Task A_repeated_field_of_a_call_has_either_a_size_limit_or_a_linear_cost(
        string api) => Growth.AssertNoneAsync(
        from call in CallsOf(api)
        let excess = Growth.FindExcess(150, count => Prepare(call, count))
        where excess is not null && !IsRefused(call, 5_001)
        select $"{call}: {excess}");

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_launch_with_ten_times_the_ports_allocates_at_most_fifteen_times_as_much()
    {
        var call = Find($"{Operations}.launch.task_infos.resources ports");
        var target = new CallTarget(call.Sample.Api);
        var json = call.Write(20_000);

        var small = Growth.BytesOf(Prepare(call, 2_000));
        var large = Growth.BytesOf(() => target.Play(json));

        Assert.InRange(large, 0, 15 * small);
        Assert.Contains(target.Framework.Updates, update => update.State == TaskState.Running);
    }

    [SampledTheory(1)]
    [InlineData(Operations + " groups", 2_001)]
    [InlineData(Operations + " reserve", 2_001)]
    [InlineData(Operations + ".launch_group.task_group.tasks groups", 2_001)]
    [InlineData(Operations + ".launch.task_infos ports", 5_001)]
    [InlineData(Operations + ".launch.task_infos.resources names", 50_001)]
    public void A_call_above_a_size_limit_is_refused_and_its_offer_stays_usable(
        string name, int count)
    {
        var call = Find(name);
        var target = new CallTarget(call.Sample.Api);

        var reply = target.Send(call.Write(count));

        Assert.Contains(Refusal, reply.Body);
        target.Play(Find($"{Operations} groups").Write(1));
        Assert.Contains(target.Framework.Updates, update => update.State == TaskState.Running);
    }

    [Theory]
    [Trait(Tier.Name, Tier.Verdicts)]
    [InlineData(".launch.task_infos names", "M-O0")]
    [InlineData(".launch_group.task_group.tasks names", "M-O0")]
    [InlineData(".launch.task_infos names", null)]
    public void The_error_messages_for_many_refused_tasks_in_one_ACCEPT_are_truncated(
        string name, string? offer)
    {
        var json = Find(Operations + name).Write(1_000);
        var reserve = JsonNode.Parse(Find($"{Operations}.reserve.resources reserve").Write(1_000));
        var first = reserve?["accept"]?["operations"]?[0];
        var target = new CallTarget("scheduler");

        target.Send(json
            .Replace("\"operations\":[", $"\"operations\":[{first},")
            .Replace("M-O0", offer ?? new string('x', 50_000)));

        var messages = target.Framework.Updates.Select(update => update.Message ?? "").ToList();
        Assert.Equal(1_000, messages.Count);
        Assert.EndsWith("(cut by the mock)", messages[^1]);
        Assert.InRange(messages.Sum(message => message.Length), 0, 11_000_000);
    }

    [Theory]
    [InlineData("/reserve", "resources")]
    [InlineData("/unreserve", "resources")]
    [InlineData("/create-volumes", "volumes")]
    [InlineData("/destroy-volumes", "volumes")]
    public async Task A_form_endpoint_has_the_same_list_limit_as_its_operator_call(
        string path, string key)
    {
        using var server = new EndpointHarness(new TestCluster());
        var resource = SampleCall.CreateMessage("Resource").ToJsonString();
        var list = string.Join(',', Enumerable.Repeat(resource, 2_001));

        var answer = await server.AskAsync(
            path, "POST", $"{WireNames.AgentFormKey}=M-S0&{key}=[{list}]");

        Assert.Contains(Refusal, answer.Body);
    }

    private static IEnumerable<LargeCall> CallsOf(string api) =>
        LargeCall.All.Where(call => call.Sample.Api == api);

    private static LargeCall Find(string name) => LargeCall.All.Single(call => $"{call}" == name);

    private static bool IsRefused(LargeCall call, int count) => new CallTarget(call.Sample.Api)
        .Send(call.Write(count)).Body.Contains(Refusal, StringComparison.Ordinal);

    private static Action Prepare(LargeCall call, int count)
    {
        var target = new CallTarget(call.Sample.Api);
        foreach (var earlier in call.Preparation)
        {
            Assert.True(target.Send(earlier.Write(count)).IsSuccess, $"{earlier}");
        }

        var json = call.Write(count);
        return () => target.Play(json);
    }
}
