using System.Text;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Protocol;

/// <summary>Tests JSON that Mesos accepts although it is not how Mesos would write it.</summary>
public sealed class JsonLeniencyTests
{
    [Theory]
    [InlineData("{}")]
    [InlineData("{\"type\":\"NOPE\"}")]
    [InlineData("{\"type\":null}")]
    [InlineData("{\"unknown\":{\"deep\":[1,{\"er\":null}]},\"frameworkId\":7}")]
    [InlineData("{\"type\":\"REVIVE\",\"type\":null}")]
    [InlineData(" {\t} \r\n")]
    [Trait("Fact", "S-044")]
    [Trait("Fact", "S-045")]
    [Trait("Fact", "S-057")]
    [Trait("Fact", "S-058")]
    [Trait("Fact", "S-059")]
    public void Unknown_and_null_values_in_a_JSON_call_count_as_unset(string body)
    {
        Assert.Equal(new Call(), Read<Call>(body));
    }

    [Theory]
    [InlineData("{\"type\":\"DECLINE\",\"type\":\"REVIVE\"}")]
    [InlineData("{\"\\u0074ype\":\"REVIVE\"}")]
    [InlineData("{\"type\":\"REV\\u0049VE\"}")]
    public void The_last_duplicate_JSON_key_wins_and_escapes_in_keys_are_decoded(string body)
    {
        Assert.Equal(new Call { Type = CallType.Revive }, Read<Call>(body));
    }

    [Theory]
    [InlineData("5", 5.0)]
    [InlineData("\"5\"", 5.0)]
    [InlineData("\"5.5\"", 5.5)]
    [InlineData("05", 5.0)]
    [InlineData("5.", 5.0)]
    [InlineData("-0", 0.0)]
    [InlineData("1e3", 1000.0)]
    [InlineData("\"5x\"", 5.0)]
    [InlineData("\"Infinity\"", double.PositiveInfinity)]
    [InlineData("\"-Infinity\"", double.NegativeInfinity)]
    [InlineData("null", 5.0)]
    [Trait("Fact", "S-061")]
    public void The_JSON_reader_accepts_a_double_in_many_notations(string text, double expected)
    {
        Assert.Equal(
            new Filters { RefuseSeconds = expected },
            Read<Filters>($"{{\"refuse_seconds\":{text}}}"));
    }

    [Theory]
    [InlineData("7", 7L)]
    [InlineData("\"7\"", 7L)]
    [InlineData("7.9", 7L)]
    [InlineData("-7.9", -7L)]
    [InlineData("7e2", 700L)]
    [InlineData("9223372036854775807", long.MaxValue)]
    public void The_JSON_reader_accepts_an_integer_in_many_notations(string text, long expected)
    {
        Assert.Equal(new TimeInfo(expected), Read<TimeInfo>($"{{\"nanoseconds\":{text}}}"));
    }

    [Fact]
    public void JSON_integers_out_of_range_wrap_around_as_in_a_cpp_cast()
    {
        var range = Read<ValueRange>("{\"begin\":-1,\"end\":9223372036854775808}");
        var address = Read<Address>("{\"port\":4294967297}");

        Assert.Equal(new ValueRange(ulong.MaxValue, 9223372036854775808), range);
        Assert.Equal(1, address.Port);
    }

    [Theory]
    [InlineData("true")]
    [InlineData("\"true\"")]
    [Trait("Fact", "S-062")]
    public void The_JSON_reader_accepts_a_string_for_a_bool_field(string text)
    {
        Assert.Equal(
            new DrainConfig { MarkGone = true }, Read<DrainConfig>($"{{\"mark_gone\":{text}}}"));
    }

    [Theory]
    [InlineData("[\"a\"]")]
    [InlineData("\"a\"")]
    [InlineData("[null,\"a\",null]")]
    [InlineData("[[\"a\"],[]]")]
    [Trait("Fact", "S-063")]
    public void The_JSON_reader_accepts_a_single_value_for_a_repeated_field(string text)
    {
        Assert.Equal(new ReviveCall { Roles = ["a"] }, Read<ReviveCall>($"{{\"roles\":{text}}}"));
    }

    [Theory]
    [InlineData("aGVsbG8=")]
    [InlineData("aGVsbG8")]
    [InlineData("aGVs bG8=")]
    [InlineData("aGVsbG8=====ignored-")]
    public void Base64_is_parsed_leniently(string text)
    {
        Assert.Equal(
            new SecretValue(new Bytes("hello"u8)), Read<SecretValue>($"{{\"data\":\"{text}\"}}"));
    }

    [Fact]
    public void The_JSON_reader_drops_unknown_values_of_a_repeated_enum()
    {
        Assert.Equal(
            new CapabilityInfo { Capabilities = [CapabilityInfoCapability.Kill] },
            Read<CapabilityInfo>("{\"capabilities\":[\"NOPE\",\"KILL\",null]}"));
    }

    [Fact]
    public void A_protobuf_map_is_read_from_a_JSON_object_and_sorted_by_key()
    {
        var constraints = Read<OfferConstraints>(
            "{\"role_constraints\":{\"b\":{},\"a\":{},\"b\":{\"groups\":[{}]}}}");

        Assert.Equal(
            new OfferConstraints
            {
                RoleConstraints =
                [
                    new("a", new()),
                    new("b", new() { Groups = [new()] }),
                ],
            },
            constraints);
    }

    private static T Read<T>(string json)
        where T : IWireMessage<T>
    {
        var bytes = Encoding.UTF8.GetBytes(json);
        Assert.True(
            WireCodec.TryRead<T>(bytes, WireFormat.Json, out var message, out var error),
            error.ToString());
        return message!;
    }
}
