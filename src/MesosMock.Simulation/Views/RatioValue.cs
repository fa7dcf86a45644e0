using System.Globalization;

namespace MesosMock.Simulation.Views;

/// <summary>The value of a setting; its text form is the one used in actions.</summary>
internal abstract record RatioValue
{
    private RatioValue()
    {
    }

    /// <summary>A setting's value that is a fraction from 0 to 1.</summary>
    /// <param name="Value">The fraction.</param>
    public sealed record Share(double Value) : RatioValue
    {
        /// <inheritdoc/>
        public override string ToString() => Value.ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>A setting's value that is a duration, constant or drawn from a
    /// distribution.</summary>
    /// <param name="Value">The duration.</param>
    public sealed record Delay(DurationDistribution Value) : RatioValue
    {
        /// <inheritdoc/>
        public override string ToString() => Value.ToString();
    }

    /// <summary>A setting's value that is on or off.</summary>
    /// <param name="IsOn">Whether the setting is on.</param>
    public sealed record Switch(bool IsOn) : RatioValue
    {
        /// <inheritdoc/>
        public override string ToString() => IsOn ? "true" : "false";
    }

    /// <summary>A setting's value that is a count, or an amount of a resource.</summary>
    /// <param name="Value">The number.</param>
    /// <param name="IsWhole">Whether the setting takes only whole numbers.</param>
    internal sealed record Amount(double Value, bool IsWhole) : RatioValue
    {
        /// <inheritdoc/>
        public override string ToString() => Value.ToString(CultureInfo.InvariantCulture);
    }
}

/// <summary>A value to save in the configuration file.</summary>
/// <param name="Key">The setting's full key, such as
/// <c>emulation.task_state.ratio_task_failed</c>.</param>
/// <param name="Value">The value.</param>
/// <param name="Interval">How often a ratio hits services; null for as usual.</param>
internal sealed record SavedRatio(string Key, RatioValue Value, TimeSpan? Interval);

/// <summary>A temporary setting.</summary>
/// <param name="Name">The setting's name in actions, such as <c>task_failed</c>.</param>
/// <param name="Lasting">The value that the setting returns to.</param>
/// <param name="Until">When it returns to that.</param>
internal readonly record struct TemporaryRatio(string Name, RatioValue Lasting, Instant Until);

/// <summary>How often a ratio of tasks hits the running services; each null if it does not.
/// </summary>
/// <param name="Name">The ratio's name in actions, such as <c>task_failed</c>.</param>
/// <param name="Every">The interval now.</param>
/// <param name="Kept">The interval that an edit of the ratio keeps.</param>
/// <param name="Usual">The interval of an action that gives none.</param>
internal sealed record ServiceRatio(string Name, TimeSpan? Every, TimeSpan? Kept, TimeSpan? Usual);
