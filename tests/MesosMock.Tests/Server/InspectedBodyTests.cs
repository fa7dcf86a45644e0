using System.Text;
using MesosMock.Protocol.Json;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Server.Monitoring;

namespace MesosMock.Tests.Server;

/// <summary>The code that explains a wrong body takes any bytes.</summary>
public sealed class InspectedBodyTests
{
    private const int Seed = 1;

    private const string Body = """
        {"type":"SUBSCRIBE","Suppressed":[[{"a":1}]],"subscribe":{"framework_info":{"user":"u",
         "name":"\ud800\u001b","checkPoint":true,"capabilities":[{"type":"multi_role"},null]}}}
        """;

    [Fact]
    public void A_damaged_body_gets_short_words_without_control_characters()
    {
        var random = new Random(Seed);
        HashSet<RequestFlaw> kinds = [];
        for (var i = 0; i < 3_000; i++)
        {
            var body = Damage(random);
            var sketch = CallSketch.Of(body);
            var isRead = WireCodec.TryRead<Call>(body, WireFormat.Json, out _, out var error);
            RequestMistake?[] mistakes =
            [
                RequestMistake.OfIgnored(IgnoredNames.Find<Call>(body)),
                isRead ? null : RequestMistake.OfBody(error, CallSketch.FormatOf(body)),
            ];

            foreach (var mistake in mistakes.OfType<RequestMistake>())
            {
                var told = mistake.In(RequestMistake.NameCall(sketch.Type, sketch.FrameworkName));
                Assert.Matches(@"\A\P{Cc}{10,400}\z", told.Cause + told.Remedy);
                kinds.Add(mistake.Kind);
            }
        }

        Assert.Contains(RequestFlaw.Syntax, kinds);
        Assert.Contains(RequestFlaw.Misspelt, kinds);
    }

    [Fact]
    public void A_long_type_is_clipped()
    {
        var body = Encoding.UTF8.GetBytes($$"""{"type":"{{new string('x', 200_000)}}"}""");

        var sketch = CallSketch.Of(body);

        Assert.InRange(sketch.TypeName!.Length, 1, 100);
        Assert.Null(sketch.Type);
    }

    private static byte[] Damage(Random random)
    {
        var text = random.Next(2) == 0 ? Body : Body.Replace(@"\ud800", "");
        var body = Encoding.UTF8.GetBytes(text);
        body[random.Next(body.Length)] = (byte)random.Next(byte.MaxValue + 1);
        return random.Next(4) == 0 ? body[..random.Next(body.Length)] : body;
    }
}
