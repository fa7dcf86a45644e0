namespace MesosMock.Simulation.Configuration;

/// <summary>A duration that is drawn for each use, or a constant one.</summary>
public sealed record DurationDistribution
{
    /// <summary>The upper limit for a randomly sampled duration; longer samples are
    /// capped.</summary>
    public static readonly TimeSpan SampleMax = TimeSpan.FromDays(36500);

    /// <summary>Normal quantile of 0.99, which ties the 99th percentile to sigma.</summary>
    private static readonly double NormalQuantile99 = NormalDistribution.Quantile(0.99);

    // The distribution's two parameters: its bounds, or its median and 99th percentile.
    // One-parameter distributions store their value in both.
    private readonly TimeSpan first;
    private readonly TimeSpan second;

    private DurationDistribution(DurationDistributionKind kind, TimeSpan first, TimeSpan second)
    {
        Kind = kind;
        this.first = first;
        this.second = second;
    }

    /// <summary>Shape of the distribution.</summary>
    public DurationDistributionKind Kind { get; }

    /// <summary>Whether every draw gives the same duration.</summary>
    public bool IsConstant => Kind == DurationDistributionKind.Constant;

    /// <summary>A constant distribution that always gives <paramref name="value"/>.</summary>
    /// <param name="value">0 s and above.</param>
    /// <returns>The distribution.</returns>
    public static DurationDistribution Constant(TimeSpan value)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(value, TimeSpan.Zero);
        return new(DurationDistributionKind.Constant, value, value);
    }

    /// <summary>A uniform distribution from <paramref name="low"/> to
    /// <paramref name="high"/>.</summary>
    /// <param name="low">0 s and above.</param>
    /// <param name="high">At least <paramref name="low"/>.</param>
    /// <returns>The distribution.</returns>
    public static DurationDistribution Uniform(TimeSpan low, TimeSpan high)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(low, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(high, low);
        return new(DurationDistributionKind.Uniform, low, high);
    }

    /// <summary>Exponentially distributed durations.</summary>
    /// <param name="mean">Above 0 s.</param>
    /// <returns>The distribution.</returns>
    public static DurationDistribution Exponential(TimeSpan mean)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(mean, TimeSpan.Zero);
        return new(DurationDistributionKind.Exponential, mean, mean);
    }

    /// <summary>Log-normally distributed durations.</summary>
    /// <param name="median">Above 0 s; half of the draws are shorter.</param>
    /// <param name="percentile99">At least the median; 99 of 100 draws are shorter.</param>
    /// <returns>The distribution.</returns>
    public static DurationDistribution LogNormal(TimeSpan median, TimeSpan percentile99)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(median, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(percentile99, median);
        return new(DurationDistributionKind.LogNormal, median, percentile99);
    }

    /// <summary>Turns a uniform draw into a duration (inverse of the distribution).</summary>
    /// <param name="uniform">From 0 up to, not including, 1.</param>
    /// <returns>0 s to <see cref="SampleMax"/>, never falling as the draw rises.</returns>
    public TimeSpan Sample(double uniform)
    {
        if (uniform is not (>= 0 and < 1))
        {
            throw new ArgumentOutOfRangeException(nameof(uniform), uniform, "Not in [0, 1).");
        }

        var ticks = Kind switch
        {
            DurationDistributionKind.Constant => first.Ticks,
            DurationDistributionKind.Uniform =>
                first.Ticks + (uniform * (second.Ticks - first.Ticks)),
            DurationDistributionKind.Exponential => -first.Ticks * Math.Log(1 - uniform),
            _ => LogNormalTicks(uniform),
        };

        return ticks < SampleMax.Ticks ? TimeSpan.FromTicks((long)ticks) : SampleMax;
    }

    /// <summary>The text form that <see cref="DurationText"/> reads.</summary>
    /// <returns>For example <c>5s</c> or <c>uniform(1s,9s)</c>.</returns>
    public override string ToString()
    {
        var firstText = DurationText.Format(first);
        var secondText = DurationText.Format(second);
        return Kind switch
        {
            DurationDistributionKind.Constant => firstText,
            DurationDistributionKind.Uniform => $"uniform({firstText},{secondText})",
            DurationDistributionKind.Exponential => $"exp(mean={firstText})",
            _ => $"lognormal(p50={firstText},p99={secondText})",
        };
    }

    /// <summary>Whether even the longest sample is shorter than a time.</summary>
    internal bool IsAlwaysBelow(TimeSpan time) => Sample(Math.BitDecrement(1)) < time;

    private double LogNormalTicks(double uniform)
    {
        if (uniform == 0)
        {
            return 0;
        }

        double median = first.Ticks;
        double percentile99 = second.Ticks;
        var sigma = Math.Log(percentile99 / median) / NormalQuantile99;
        return median * Math.Exp(sigma * NormalDistribution.Quantile(uniform));
    }
}

/// <summary>Shape of a <see cref="DurationDistribution"/>.</summary>
public enum DurationDistributionKind
{
    /// <summary>A distribution that always gives the same duration.</summary>
    Constant,

    /// <summary>All durations between two bounds are equally likely.</summary>
    Uniform,

    /// <summary>The exponential distribution: times between random events, given their
    /// mean.</summary>
    Exponential,

    /// <summary>The log-normal distribution: many short durations and a long tail, given median and
    /// 99th percentile.</summary>
    LogNormal,
}

/// <summary>The standard normal distribution, as far as sampling needs it.</summary>
internal static class NormalDistribution
{
    /// <summary>Beyond this many standard deviations a double cannot tell the tail probability from
    /// 0.</summary>
    private const double QuantileMax = 8;

    private static readonly double DensityAtZero = 1 / Math.Sqrt(2 * Math.PI);

    /// <summary>The cumulative distribution function: the probability of a value below
    /// <paramref name="value"/>.</summary>
    /// <param name="value">In standard deviations.</param>
    /// <returns>0 to 1.</returns>
    public static double Cumulative(double value)
    {
        // The odd power series x + x^3/3 + x^5/(3*5) + ... times the density is the area from
        // 0 to x; it converges everywhere and has only terms of one sign, so nothing cancels.
        const double NegligibleShare = 1e-17;
        var term = value;
        var sum = value;
        for (var power = 3; Math.Abs(term) > Math.Abs(sum) * NegligibleShare; power += 2)
        {
            term *= value * value / power;
            sum += term;
        }

        var density = DensityAtZero * Math.Exp(-value * value / 2);
        return 0.5 + (sum * density);
    }

    /// <summary>The quantile function: the value whose cumulative probability is
    /// <paramref name="share"/>.</summary>
    /// <param name="share">Above 0 and below 1.</param>
    /// <returns>In standard deviations, within 8 of the mean.</returns>
    public static double Quantile(double share)
    {
        // Find the quantile by bisection, which needs no magic constants and reaches full precision
        // in 60 steps.
        var low = -QuantileMax;
        var high = QuantileMax;
        for (var i = 0; i < 60; i++)
        {
            var middle = (low + high) / 2;
            if (Cumulative(middle) < share)
            {
                low = middle;
            }
            else
            {
                high = middle;
            }
        }

        return (low + high) / 2;
    }
}
