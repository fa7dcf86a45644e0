using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Protocol;

public sealed class ProtobufReadingTests
{
    [Theory]
    [InlineData("0801" + "1001" + "5801", "of a number")]
    [InlineData("0801" + "1001" + "5A0141", "of text")]
    [InlineData("0801" + "1001" + "5D01020304", "of four bytes")]
    [InlineData("0801" + "1001" + "590102030405060708", "of eight bytes")]
    [InlineData("0801" + "1001" + "5B5C", "of a group")]
    [InlineData("0801" + "1001" + "5B0801535408025C", "of a group with a group")]
    [InlineData("0801" + "0A0141" + "1001", "of another layout")]
    [InlineData("0805" + "0801" + "1001", "that occurs again")]
    public void The_protobuf_reader_skips_unknown_fields(string hex, string what)
    {
        var (message, _) = Read<ValueRange>(hex);

        Assert.True(new ValueRange(1, 1).Equals(message), what);
    }

    [Theory]
    [InlineData("0801")]
    [InlineData("")]
    [InlineData("08011001" + "5B")]
    [InlineData("08011001" + "5B64")]
    [InlineData("08011001" + "5C")]
    public void A_protobuf_message_with_missing_or_extra_bytes_is_refused(string hex)
    {
        var (message, error) = Read<ValueRange>(hex);

        Assert.Null(message);
        Assert.Equal(WireErrorKind.Protobuf, error.Kind);
    }

    [Fact]
    public void The_protobuf_reader_accepts_repeated_numbers_packed_or_unpacked()
    {
        var expected = new HealthCheckHttpCheckInfo { Port = 80, Statuses = [200, 404] };

        Assert.Equal(expected, Check("20C801" + "209403"));
        Assert.Equal(expected, Check("2204C8019403"));
        Assert.Null(Check("2203C80194"));
    }

    [Fact]
    public void Enum_values_may_be_packed_or_not_and_unknown_ones_are_dropped()
    {
        var expected = new CapabilityInfo { Capabilities = [CapabilityInfoCapability.Kill] };

        Assert.Equal(expected, Read<CapabilityInfo>("08ED07" + "087F").Message);
        Assert.Equal(expected, Read<CapabilityInfo>("0A03ED077F").Message);
        Assert.Equal(
            new Call { Type = CallType.Revive }, Read<Call>("1005" + "107F").Message);
    }

    [Fact]
    public void The_last_occurrence_of_a_nested_protobuf_message_wins()
    {
        Assert.Equal(
            new Call { FrameworkId = new("B") }, Read<Call>("0A030A0141" + "0A030A0142").Message);
    }

    [Fact]
    public void A_protobuf_map_entry_may_omit_an_empty_key_or_value()
    {
        Assert.Equal(
            new OfferConstraints { RoleConstraints = [new("", new())] },
            Read<OfferConstraints>("0A00").Message);
        Assert.Null(Read<OfferFiltersResourceQuantities>("0A00").Message);
    }

    [Fact]
    public void The_last_duplicate_key_of_a_protobuf_map_wins()
    {
        Assert.Equal(
            new OfferFiltersResourceQuantities
            {
                Quantities = [new("a", new(1)), new("b", new(2))],
            },
            Read<OfferFiltersResourceQuantities>(
                Entry("b", "0000000000000840")
                + Entry("a", "000000000000F03F")
                + Entry("b", "0000000000000040")).Message);
    }

    private static object? Check(string statuses) =>
        Read<HealthCheckHttpCheckInfo>("0850" + statuses).Message;

    private static string Entry(string key, string scalar) =>
        $"0A0E0A01{(int)key[0]:X2}120909{scalar}";

    private static (object? Message, WireError Error) Read<T>(string hex)
        where T : IWireMessage<T> =>
        WireType.Of<T>().Read(Convert.FromHexString(hex), WireFormat.Protobuf);
}
