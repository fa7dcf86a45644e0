namespace MesosMock.Tests.Configuration;

public sealed class DurationTextTests
{
    [Theory]
    [InlineData("500ms", 0.5)]
    [InlineData("15s", 15)]
    [InlineData("1.5s", 1.5)]
    [InlineData(" 2 m ", 120)]
    [InlineData("1h", 3600)]
    [InlineData("7d", 604800)]
    [InlineData("0s", 0)]
    [InlineData("5 seconds", 5)]
    [InlineData("5min", 300)]
    [InlineData("1w", 604800)]
    [InlineData("1h30m", 5400)]
    [InlineData("1h 1m 500ms", 3660.5)]
    public void Duration_text_with_a_number_and_a_unit_is_parsed_to_the_right_time_span(
        string text, double seconds)
    {
        Assert.True(DurationText.TryParse(text, out TimeSpan value, out _));

        Assert.Equal(TimeSpan.FromSeconds(seconds), value);
    }

    [Theory]
    [InlineData("", "\"\" is not a duration")]
    [InlineData("s", "\"s\" is not a duration")]
    [InlineData("5 moons", "\"5 moons\" is not a duration")]
    [InlineData("1h30x", "\"30x\" is not a duration")]
    [InlineData("1h30", "\"1h30\" is not a duration")]
    [InlineData("-1s", "is negative")]
    [InlineData("4000d", "is longer than 3650d")]
    public void An_invalid_duration_gets_an_error_that_says_what_is_wrong(
        string text, string expected)
    {
        Assert.False(DurationText.TryParse(text, out TimeSpan _, out var error));

        Assert.Equal(expected, error);
    }

    [Theory]
    [InlineData("5s", "5s")]
    [InlineData("5s +- 2s", "uniform(3s,7s)")]
    [InlineData("5s±500ms", "uniform(4500ms,5500ms)")]
    [InlineData("uniform( 1s , 9s )", "uniform(1s,9s)")]
    [InlineData("exp(mean=10s)", "exp(mean=10s)")]
    [InlineData("lognormal(p50 = 2s, p99=30s)", "lognormal(p50=2s,p99=30s)")]
    [InlineData("120s", "2m")]
    [InlineData("0ms", "0s")]
    public void A_duration_distribution_survives_parsing_and_formatting(
        string text, string expected)
    {
        Assert.True(DurationText.TryParse(text, out DurationDistribution? value, out _));

        Assert.Equal(expected, value?.ToString());
        Assert.True(DurationText.TryParse(expected, out DurationDistribution? again, out _));
        Assert.Equal(value, again);
    }

    [Theory]
    [InlineData("5s +- 9s", "the spread is larger than the centre, which gives negative durations")]
    [InlineData("5s +- x", "\" x\" is not a duration")]
    [InlineData("uniform(9s,1s)", "the second bound is below the first")]
    [InlineData("uniform(1s)", "\"uniform(1s)\" is not a distribution")]
    [InlineData("uniform(1s,9s", "\"uniform(1s,9s\" is not a distribution")]
    [InlineData("exp(10s)", "\"10s\" is not \"mean=DURATION\"")]
    [InlineData("exp(mean=0s)", "the mean is 0")]
    [InlineData("lognormal(p50=2s,p90=3s)", "\"p90=3s\" is not \"p99=DURATION\"")]
    [InlineData("lognormal(p50=0s,p99=3s)", "the median is 0")]
    [InlineData("lognormal(p50=4s,p99=3s)", "the second bound is below the first")]
    [InlineData("normal(1s,2s)", "\"normal(1s,2s)\" is not a distribution")]
    [InlineData("exp(mean=-1s)", "is negative")]
    public void An_invalid_duration_distribution_gets_an_error_that_says_what_is_wrong(
        string text, string expected)
    {
        Assert.False(DurationText.TryParse(text, out DurationDistribution? _, out var error));

        Assert.Equal(expected, error);
    }
}
