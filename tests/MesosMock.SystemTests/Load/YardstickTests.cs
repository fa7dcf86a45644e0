using System.Net;
using System.Text;
using System.Text.Json;
using System.Threading.Channels;
using MesosMock.Load.Http;
using MesosMock.Load.Yardstick;
using LoadConnection = MesosMock.Load.Http.Connection;

namespace MesosMock.SystemTests.Load;

/// <summary>Checks that the load tests' reference server sends the same events as the mock, so that
/// both do the same work.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class YardstickTests : IDisposable
{
    private const string Subscribe =
        """{"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"load","name":"load"}}}""";

    private readonly LoadParts _parts = new();

    public void Dispose() => _parts.Dispose();

    [Fact]
    public async Task The_load_test_reference_server_sends_the_same_event_fields_as_the_mock()
    {
        await using var master = await OwnMaster.StartInRealTimeAsync(OwnMaster.WithShortLives);
        var server = new IPEndPoint(IPAddress.Loopback, master.Port);
        var (_, published) = await OpenAsync(server, "/api/v1", """{"type":"SUBSCRIBE"}""");
        var (streamId, sent) = await OpenAsync(server, "/api/v1/scheduler", Subscribe);
        using var caller = new Caller(server);
        var subscribed = (await NextAsync(sent, "SUBSCRIBED")).GetProperty("subscribed");
        var calls = new CallWriter(
            Encoding.UTF8.GetString(IdOf(subscribed, "framework_id")), streamId, "brief");
        var events = new EqualEvents();
        var seen = new HashSet<string>();
        var id = "id"u8.ToArray();

        var offers = await NextAsync(sent, "OFFERS");
        AssertSameFields(offers, events.Offers(id, [0]));
        var offer = offers.GetProperty("offers").GetProperty("offers")[0];
        var agent = IdOf(offer, "agent_id");
        await caller.CallAsync(calls.Accept(new(IdOf(offer, "id"), agent), 0, 1).Request, default);
        AssertSameFields(await NextAsync(published, "TASK_ADDED"), events.TaskAdded(id, id, id));
        for (var state = 0; state < events.States.Length; state++)
        {
            JsonElement update, status;
            do
            {
                // Skips duplicates: an update is resent when its acknowledgement is slow.
                update = await NextAsync(sent, "UPDATE");
                status = update.GetProperty("update").GetProperty("status");
            }
            while (!seen.Add($"{status.GetProperty("state")}"));

            AssertSameFields(update, events.Update(id, id, state));
            Assert.True(status.GetProperty("state").ValueEquals(events.States[state]));
            if (state >= events.FirstOfAgent)
            {
                var news = await NextAsync(published, "TASK_UPDATED");
                AssertSameFields(news, events.TaskUpdated(id, id, id, state));
                var uuid = Encoding.UTF8.GetBytes(status.GetProperty("uuid").GetString()!);
                await caller.CallAsync(
                    calls.Acknowledge(IdOf(status, "task_id"), agent, uuid).Request, default);
            }
        }

        await _parts.EndAsync();
    }

    private static byte[] IdOf(JsonElement message, string name) =>
        Encoding.UTF8.GetBytes(message.GetProperty(name).GetProperty("value").GetString()!);

    private static void AssertSameFields(JsonElement ofMock, ReadOnlySpan<byte> ofYardstick) =>
        Assert.Equal(
            PathsOf(ofMock).Distinct(), PathsOf(JsonElement.Parse(ofYardstick)).Distinct());

    private static IEnumerable<string> PathsOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => value.EnumerateObject()
            .SelectMany(field => PathsOf(field.Value).Select(path => $"{field.Name}/{path}")),
        JsonValueKind.Array => value.EnumerateArray().SelectMany(PathsOf),
        var kind => [$"{kind}"],
    };

    private static async Task<JsonElement> NextAsync(ChannelReader<JsonElement> events, string type)
    {
        using var patience = new CancellationTokenSource(Patience.Max);
        return await events.ReadAllAsync(patience.Token)
            .FirstAsync(one => one.GetProperty("type").ValueEquals(type));
    }

    private async Task<(string StreamId, ChannelReader<JsonElement> Events)> OpenAsync(
        IPEndPoint server, string path, string call)
    {
        var connection = await LoadConnection.SubscribeAsync(server, path, call, _parts.Ending);
        var events = Channel.CreateUnbounded<JsonElement>();
        _ = _parts.GuardAsync(new(), async () => await connection.ReadBodyAsync(
            new RecordSink(record => events.Writer.TryWrite(JsonElement.Parse(record)))));

        // An operator's stream has begun when its first event is there.
        await events.Reader.WaitToReadAsync();
        return (connection.StreamId, events.Reader);
    }
}
