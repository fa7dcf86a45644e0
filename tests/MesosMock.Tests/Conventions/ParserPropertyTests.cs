using System.Text;

namespace MesosMock.Tests.Conventions;

/// <summary>Properties of our own parsers for any text: they return, give a reason when they
/// refuse, and can read back what they write.</summary>
public sealed class ParserPropertyTests
{
    private const int Texts = 3_000;
    private const int Seed = 20;

    /// <summary>Valid texts; cutting, doubling and mixing them gives nearly valid ones.</summary>
    private static readonly string[] Good =
    [
        "agents partition agent(S1,S2) --return-after 60s --mode 30%",
        "tasks force task:\"Job with \"\"quotes\"\"\" FAILED --reason EXECUTOR_TERMINATED",
        "tasks kill 'task:a b' for 5s",
        "fault add update.lost --target framework(name=web-*) probability=0.5",
        "messages send 12 {\"type\":\"HEARTBEAT\"}",
        "ratio set task_failed=0.5 delay_task_staging=exp(mean=10s) for 30s",
        "task(state=RUNNING, label.tier=batch, \"a, b\")",
        "agent(attr.os=linux,rack=r1,host=A-?)",
        "count(task(state=RUNNING)) == 6 and not (event(ERROR) or call(KILL, task=web-*) >= 2)",
        "5s +- 2s", "uniform(1s,9s)", "lognormal(p50=2s,p99=30s)", "1h30m", "500ms", "2.5",
        "cpus:4;mem:8192;ports:[31000-32000,1-2];gpus(eng):1;x:{a,b}",
        "rack:r1;os:linux;n:3.5;r:[1-9]",
        "30%", "all", "one", "never",
    ];

    [Fact]
    public void Selectors_survive_a_round_trip_through_text() => Each(text =>
    {
        if (Selector.TryParse(text, out var selector, out var error))
        {
            var written = selector!.ToString(); // parsed
            Assert.True(
                Selector.TryParse(written, out var again, out error), $"{written}: {error}");
            Assert.Equal(written, again!.ToString());
        }

        return error;
    });

    [Fact]
    public void Action_lines_survive_a_round_trip_through_text() => Each(text =>
    {
        if (ActionLineParser.Parse(text, out var parsed) is { } refusal)
        {
            return refusal.Message;
        }

        var written = ActionFormatter.Of(parsed!); // parsed
        Assert.Null(ActionLineParser.Parse(written, out var again)?.Message);
        Assert.Equal(written, ActionFormatter.Of(again!));
        return "";
    });

    [Fact]
    public void The_wait_expression_parser_accepts_or_refuses_any_text_without_throwing() =>
        Each(text =>
        {
            if (WaitExpression.TryParse(text, out var expression, out var error))
            {
                _ = expression!.IsMet(_ => 1); // parsed
            }

            return error;
        });

    [Fact]
    public void Durations_survive_a_round_trip_through_text() => Each(text =>
    {
        if (DurationText.TryParse(text, out DurationDistribution? delay, out var error))
        {
            var written = delay!.ToString(); // parsed
            Assert.True(DurationText.TryParse(written, out DurationDistribution? again, out _));
            Assert.Equal(delay, again);
        }

        return error;
    });

    [Fact]
    public void Resource_and_attribute_parsers_accept_or_refuse_any_text_without_throwing() =>
        Each(text =>
            ResourceText.TryParse(text, out _, out var error)
            && AttributeText.TryParse(text, out _, out error)
                ? ""
                : error);

    /// <summary>Calls a parser, which returns its error, with many texts.</summary>
    private static void Each(Func<string, string> parse)
    {
        var random = new Random(Seed);
        var refused = 0;
        for (var i = 0; i < Texts; i++)
        {
            var text = Mix(random);
            try
            {
                refused += parse(text).Length > 0 ? 1 : 0;
            }
            catch (Exception error)
            {
                Assert.Fail($"seed {Seed}, text {i}: \"{text}\": {error}");
            }
        }

        // The texts must be neither all valid nor all invalid, or the test would prove nothing.
        Assert.InRange(refused, 1, Texts - 1);
    }

    private static string Mix(Random random)
    {
        var text = new StringBuilder(Good[random.Next(Good.Length)]);
        for (var changes = random.Next(4); changes > 0 && text.Length > 0; changes--)
        {
            var at = random.Next(text.Length);
            switch (random.Next(4))
            {
                case 0:
                    text.Remove(at, Math.Min(text.Length - at, 1 + random.Next(6)));
                    break;
                case 1:
                    text.Insert(at, "\"'(),:;=*%{}[]-. \t\n\0ü\uD800"[random.Next(22)]);
                    break;
                case 2:
                    text.Insert(at, Good[random.Next(Good.Length)]);
                    break;
                default:
                    text.Insert(at, text.ToString(at, Math.Min(text.Length - at, 8)));
                    break;
            }
        }

        return text.ToString();
    }
}
