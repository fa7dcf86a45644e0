using System.Buffers;
using System.Text;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Server;

/// <summary>A short call can have millions of items, each of which would take memory.</summary>
public sealed class CallItemTests
{
    private const int TooMany = 3_000_001;
    private const string Refusal = "more than 3,000,000 items";

    [Theory]
    [InlineData("""{"accept":{"operations":[#{}]}}""", "{},")]
    [InlineData("""{"type":"\"","suppress":{"roles":[#""]}} and no JSON""", "\"\",")]
    [InlineData("""{"accept":{"filters":{"refuse_seconds":"[#0]"}}}""", "0,")]
    public void JSON_with_too_many_items_is_refused_before_they_take_memory(
        string call, string item)
    {
        var body = Encoding.UTF8.GetBytes(call.Replace("#", Repeat(item, TooMany)));

        AssertRefusedCheaply(body, WireFormat.Json);
    }

    [Fact]
    public void Protobuf_with_too_many_items_is_refused_before_they_take_memory()
    {
        var call = new Call { Accept = new() };
        var accept = call.Accept with
        {
            Operations = [.. Enumerable.Repeat(new OfferOperation(), TooMany)],
        };

        AssertRefusedCheaply(Encode(call with { Accept = accept }), WireFormat.Protobuf);
    }

    [Theory]
    [InlineData("/api/v1", """{"type":"GET_HEALTH","other":[#0]}""", "0,")]
    [InlineData("/master/machine/down", "[#0]", "0,")]
    [InlineData("/master/teardown", "#", "a&")]
    [InlineData("/mesosmock/v1/actions", """{"line":[#0]}""", "0,")]
    public async Task Each_endpoint_that_reads_a_body_has_the_limit(
        string path, string body, string item)
    {
        using var endpoints = new EndpointHarness(new TestCluster());
        var text = body.Replace("#", Repeat(item, TooMany));

        var answer = await endpoints.AskAsAsync("me", path, text);

        Assert.Equal(400, answer.Status);
        Assert.Contains(Refusal, answer.Body);
    }

    [Fact]
    public void A_RECONCILE_of_half_a_million_tasks_is_read_in_both_formats()
    {
        const string Task = """{"task_id":{"value":"t,{["},"agent_id":{"value":"a"}}""";
        var tasks = string.Join(',', Enumerable.Repeat(Task, 500_000));
        var json = Encoding.UTF8.GetBytes($$$"""{"reconcile":{"tasks":[{{{tasks}}}]}}""");

        var (fromJson, _) = Parse(json, WireFormat.Json);
        var (fromProtobuf, _) = Parse(Encode(fromJson!), WireFormat.Protobuf);

        Assert.Equal(500_000, fromProtobuf!.Reconcile!.Tasks.Count);
    }

    [Fact]
    public void An_answer_names_only_the_first_thousand_missing_fields()
    {
        var tasks = Repeat("{},", 1500);
        var json = Encoding.UTF8.GetBytes($$$"""{"reconcile":{"tasks":[{{{tasks}}}{}]}}""");

        var (_, refusal) = Parse(json, WireFormat.Json);

        Assert.EndsWith(", reconcile.tasks[999].task_id", refusal.Body);
    }

    private static void AssertRefusedCheaply(byte[] body, WireFormat format)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        var (call, refusal) = Parse(body, format);
        var spent = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.Equal((true, 400), (call is null, refusal.Status));
        Assert.EndsWith(Refusal, refusal.Body[^Math.Min(100, refusal.Body.Length)..]);
        Assert.InRange(spent, 0, 20L * body.Length);
    }

    private static (Call? Call, CallReply Refusal) Parse(byte[] body, WireFormat format) =>
        CallReader.Parse<Call>(body, format, _ => null, prefix: "");

    private static byte[] Encode(Call call)
    {
        var bytes = new ArrayBufferWriter<byte>();
        WireCodec.Write(call, WireFormat.Protobuf, bytes);
        return bytes.WrittenSpan.ToArray();
    }

    private static string Repeat(string text, int count) =>
        new StringBuilder().Insert(0, text, count).ToString();
}
