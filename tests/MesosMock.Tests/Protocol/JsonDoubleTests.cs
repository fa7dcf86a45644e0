using System.Globalization;
using System.Text;
using MesosMock.Protocol.Json;

namespace MesosMock.Tests.Protocol;

public sealed class JsonDoubleTests
{
    private const int Seed = 1;

    [Theory]
    [InlineData(0.0, "0.0")]
    [InlineData(-0.0, "-0.0")]
    [InlineData(15.0, "15.0")]
    [InlineData(0.1, "0.1")]
    [InlineData(-2.5, "-2.5")]
    [InlineData(1700000087.5, "1700000087.5")]
    [InlineData(1700000012.345678, "1700000012.345678")]
    [InlineData(0.000001, "0.000001")]
    [InlineData(0.00001234, "0.00001234")]
    [InlineData(1e-7, "1e-7")]
    [InlineData(1.25e-7, "1.25e-7")]
    [InlineData(1e15, "1000000000000000.0")]
    [InlineData(1e20, "100000000000000000000.0")]
    [InlineData(123456789012345680000.0, "123456789012345680000.0")]
    [InlineData(1e21, "1e21")]
    [InlineData(1.5e300, "1.5e300")]
    [InlineData(5e-324, "5e-324")]
    [InlineData(1.7976931348623157e308, "1.7976931348623157e308")]
    [InlineData(double.PositiveInfinity, "\"Infinity\"")]
    [InlineData(double.NegativeInfinity, "\"-Infinity\"")]
    [InlineData(double.NaN, "NaN")]
    [Trait("Fact", "S-070")]
    public void Doubles_are_formatted_in_JSON_as_rapidjson_formats_them(
        double value, string expected)
    {
        Assert.Equal(expected, Format(value));
    }

    [Fact]
    public void Every_finite_double_survives_a_JSON_round_trip()
    {
        var random = new Random(Seed);
        for (var i = 0; i < 20_000; i++)
        {
            var value = BitConverter.Int64BitsToDouble(random.NextInt64());
            if (double.IsFinite(value))
            {
                var text = Format(value);
                Assert.True(
                    value.Equals(double.Parse(text, CultureInfo.InvariantCulture)),
                    $"{value:R} became {text}");
            }
        }
    }

    [Fact]
    public void Timestamps_and_amounts_are_written_to_JSON_with_the_fewest_digits()
    {
        var random = new Random(1);
        for (var i = 0; i < 100_000; i++)
        {
            // The test numbers have 1 to 17 digits, so some exceed the precision of a double.
            var millionths = 1000 + random.NextInt64((long)Math.Pow(10, 1 + (i % 17)));
            var value = millionths / 1e6;
            var shortest = value.ToString("R", CultureInfo.InvariantCulture);

            Assert.Equal(shortest.Contains('.') ? shortest : shortest + ".0", Format(value));
        }
    }

    private static string Format(double value)
    {
        Span<byte> text = stackalloc byte[40];
        return Encoding.UTF8.GetString(text[..JsonDouble.Format(value, text)]);
    }
}
