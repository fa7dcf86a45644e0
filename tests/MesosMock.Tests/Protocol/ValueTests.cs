using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Protocol;

public sealed class ValueTests
{
    [Fact]
    public void Repeated_protobuf_fields_are_compared_item_by_item()
    {
        Repeated<string> one = ["a", "b"];
        Repeated<string> same = ["a", "b"];

        Assert.True(one == same);
        Assert.Equal(one.GetHashCode(), same.GetHashCode());
        Assert.True(one != one.Add("c"));
        Assert.Equal(["a", "b", "c"], one.Add("c").AsSpan());
        Assert.Equal("[a, b]", one.ToString());
    }

    [Fact]
    public void A_repeated_protobuf_field_is_empty_by_default()
    {
        Repeated<int> empty = default;

        Assert.True(empty.IsEmpty);
        Assert.Equal([], empty);
        Assert.True(empty.AsSpan().IsEmpty);
        Assert.Equal(0, empty.Sum());
    }

    [Fact]
    public void Protobuf_bytes_fields_are_compared_by_content()
    {
        var one = new Bytes("abc"u8);

        Assert.Equal(one, new Bytes("abc"u8));
        Assert.NotEqual(one, new Bytes("abd"u8));
        Assert.Equal(one, Bytes.FromBase64("YWJj"));
        Assert.Equal("YWJj", one.ToString());
        Assert.Equal(default, new Bytes([]));
    }

    [Fact]
    public void Protocol_messages_are_compared_deeply()
    {
        var one = new Offer
        {
            Id = new("o"),
            FrameworkId = new("f"),
            AgentId = new("a"),
            Hostname = "h",
            Resources = [Cpus(1)],
        };

        Assert.Equal(one, one with { Resources = [Cpus(1)] });
        Assert.NotEqual(one, one with { Resources = [Cpus(2)] });
    }

    [Fact]
    public void Rarely_used_fields_of_TaskInfo_are_copied_and_compared_like_all_others()
    {
        var plain = new TaskInfo { Name = "n", TaskId = new("t"), AgentId = new("a") };
        var one = plain with { Data = new Bytes([]) };
        var both = one with { KillPolicy = new() };

        Assert.Equal((null, null), (plain.Data, one.KillPolicy));
        Assert.Equal(new Bytes([]), both.Data);
        Assert.NotEqual(plain, one);
        Assert.NotEqual(one, both);
        Assert.Equal(one, both with { KillPolicy = null });
        Assert.Equal(plain, one with { Data = null, Limits = [] });
        Assert.Equal(plain.GetHashCode(), (one with { Data = null }).GetHashCode());
    }

    private static Resource Cpus(double value) =>
        new() { Name = "cpus", Type = ValueKind.Scalar, Scalar = new(value) };
}
