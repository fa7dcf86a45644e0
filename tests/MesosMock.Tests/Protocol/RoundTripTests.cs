using System.Text;

namespace MesosMock.Tests.Protocol;

public sealed class RoundTripTests
{
    private const int Seed = 1;
    private const int MessagesPerType = 40;

    [SampledTheory(1)]
    [InlineData(5)]
    [InlineData(MessagesPerType)]
    public void A_random_message_survives_a_round_trip_through_JSON_and_protobuf(int perType)
    {
        ForEachRandomMessage(perType, (type, message) =>
        {
            foreach (var format in Enum.GetValues<WireFormat>())
            {
                var bytes = type.Write(message, format);
                var again = type.MustRead(bytes, format);
                Assert.Equal(message, again);
                Assert.Equal(message.GetHashCode(), again.GetHashCode());
                Assert.Equal(bytes, type.Write(again, format));
            }
        });
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fuzz)]
    public void The_strict_and_the_lenient_JSON_reader_agree_on_random_messages()
    {
        ForEachRandomMessage(MessagesPerType, (type, message) =>
        {
            var json = type.Write(message, WireFormat.Json);

            var (lenient, error) = type.ReadLeniently(json);

            Assert.Equal(default, error);
            Assert.Equal(message, lenient);
            var strict = type.ReadStrictly(json);
            Assert.True(
                strict is null ? !IsPlain(json) : strict.Equals(lenient),
                $"strict: {strict}\nlenient: {lenient}");
        });
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fuzz)]
    public void Parsing_a_truncated_protocol_message_gives_a_value_or_an_error()
    {
        // Uses fewer random messages, since each is parsed at sixty truncated lengths in each
        // format.
        ForEachRandomMessage(MessagesPerType / 8, (type, message) =>
        {
            foreach (var format in Enum.GetValues<WireFormat>())
            {
                var bytes = type.Write(message, format);
                for (var length = 0; length < Math.Min(bytes.Length, 60); length++)
                {
                    var (read, error) = type.Read(bytes.AsSpan(0, length), format);
                    Assert.Equal(read is null, error.Kind != WireErrorKind.None);
                }
            }
        });
    }

    /// <summary>Whether the strict JSON parser must accept this text. Escapes, empty map keys and
    /// -0.0 are left to the lenient parser.</summary>
    private static bool IsPlain(byte[] json)
    {
        var text = Encoding.UTF8.GetString(json);
        return !text.Contains('\\')
            && !text.Contains("\"\":", StringComparison.Ordinal)
            && !text.Contains("-0.0", StringComparison.Ordinal);
    }

    private static void ForEachRandomMessage(int perType, Action<WireType, object> check)
    {
        var messages = new RandomMessages(Seed);
        foreach (var type in WireType.All)
        {
            for (var i = 0; i < perType; i++)
            {
                try
                {
                    check(type, type.MustRead(messages.Next(type.Descriptor), WireFormat.Protobuf));
                }
                catch (Exception failure)
                {
                    throw new InvalidOperationException($"{type}, {i}", failure);
                }
            }
        }
    }
}
