using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Resources;

public sealed class ResourceTextTests
{
    [Fact]
    public void The_resource_string_parser_reads_all_value_types_and_static_reservations()
    {
        var (resources, error) = ResourceSetText.Parse(
            "cpus:16; mem : 65536;cpus(eng):0.5;ports:[31000-31005, 31003-31010];zones:{a,b}");

        Assert.Null(error);
        Assert.Equal(
            "cpus:16; mem:65536; cpus(reservations: [(STATIC,eng)]):0.5;"
                + " ports:[31000-31010]; zones:{a, b}",
            resources.Print());
    }

    [Fact]
    public void The_type_of_an_agent_attribute_is_inferred_from_its_value()
    {
        var (attributes, error) =
            AttributesText.Parse("rack:r1;os:linux;level:3;range:[1-2];u:a:b");

        Assert.Null(error);
        Assert.Equal(["rack", "os", "level", "range", "u"], attributes.Select(a => a.Name));
        Assert.Equal("r1", attributes[0].Text?.Value);
        Assert.Equal(3, attributes[2].Scalar?.Value);
        Assert.Equal(ValueKind.Ranges, attributes[3].Type);
        Assert.Equal(new ValueRange(1, 2), attributes[3].Ranges?.Range[0]);
        Assert.Equal("a:b", attributes[4].Text?.Value);
    }
}
