namespace MesosMock.Tests.Resources;

public sealed class FixedPointTests
{
    [Theory]
    [InlineData(0.1, 100)]
    [InlineData(0.0004, 0)]
    [InlineData(0.0005, 1)]
    [InlineData(1.0015, 1002)]
    [InlineData(-0.0005, -1)]
    [InlineData(65536, 65536000)]
    public void Resource_amounts_round_to_thousandths_with_halves_away_from_zero(
        double value, long expected) =>
        Assert.Equal(expected, FixedPoint.FromDouble(value));

    [Theory]
    [InlineData(double.NaN)]
    [InlineData(double.PositiveInfinity)]
    [InlineData(1e300)]
    public void A_resource_amount_out_of_range_converts_to_a_negative_fixed_point_value(
        double value) =>
        Assert.True(FixedPoint.FromDouble(value) < 0);

    [Fact]
    public void Fixed_point_sums_saturate_instead_of_overflowing()
    {
        Assert.Equal(long.MaxValue, FixedPoint.Add(long.MaxValue, 1));
        Assert.Equal(long.MinValue, FixedPoint.Add(long.MinValue, -1));
        Assert.Equal(-1, FixedPoint.Add(long.MaxValue, long.MinValue));
    }

    [Fact]
    public void A_fixed_point_amount_survives_a_round_trip_through_a_double()
    {
        for (var seed = 1; seed <= 10000; seed++)
        {
            var amount = new Random(seed).NextInt64(1L << 50);
            Assert.True(FixedPoint.FromDouble(FixedPoint.ToDouble(amount)) == amount,
                $"seed {seed}: {amount}");
        }
    }

    [Theory]
    [InlineData(2000, "2")]
    [InlineData(100, "0.1")]
    [InlineData(-1000, "-1")]
    [InlineData(1, "0.001")]
    [InlineData(65536125, "65536.125")]
    public void Resource_amounts_print_without_trailing_zeros(long amount, string expected) =>
        Assert.Equal(expected, FixedPoint.Print(amount));

    [Theory]
    [InlineData(1e17, "1e+17")]
    [InlineData(123456789, "1.23457e+08")]
    [InlineData(0.01, "0.01")]
    [InlineData(0.00001, "1e-05")]
    [InlineData(100000, "100000")]
    [InlineData(1e6, "1e+06")]
    [InlineData(0, "0")]
    [InlineData(-2.5, "-2.5")]
    [InlineData(double.PositiveInfinity, "inf")]
    public void Numbers_are_formatted_like_a_cpp_stream(double value, string expected) =>
        Assert.Equal(expected, StreamNumber.Format(value));
}
