using System.Globalization;

namespace MesosMock.Simulation.Common;

internal static class SpanText
{
    /// <summary>A rough duration, such as <c>12 s</c> or <c>5 min</c>; rounded down.</summary>
    public static string Rough(TimeSpan span)
    {
        if (span < TimeSpan.FromSeconds(1))
        {
            var tenths = Math.Floor(span.TotalSeconds * 10);
            return Number(tenths / 10, "s");
        }

        if (span < TimeSpan.FromMinutes(2))
        {
            return Number(Math.Floor(span.TotalSeconds), "s");
        }

        if (span < TimeSpan.FromHours(2))
        {
            return Number(Math.Floor(span.TotalMinutes), "min");
        }

        if (span < TimeSpan.FromDays(2))
        {
            return Number(Math.Floor(span.TotalHours), "h");
        }

        return Number(Math.Floor(span.TotalDays), "days");
    }

    /// <summary>An exact duration, such as <c>90 s</c>, <c>2 min</c> or <c>7 days</c>.</summary>
    public static string Exact(TimeSpan span)
    {
        if (span.Ticks % TimeSpan.TicksPerDay == 0 && span.TotalDays >= 2)
        {
            return Number(span.TotalDays, "days");
        }

        if (span.Ticks % TimeSpan.TicksPerHour == 0 && span.TotalHours >= 2)
        {
            return Number(span.TotalHours, "h");
        }

        var isWholeMinutes = span.Ticks % TimeSpan.TicksPerMinute == 0;
        return isWholeMinutes && span >= TimeSpan.FromMinutes(2)
            ? Number(span.TotalMinutes, "min")
            : Number(span.TotalSeconds, "s");
    }

    /// <summary>A measured duration, such as <c>0.6 s</c>, <c>2 min 29 s</c> or <c>6 h 41 min</c>.
    /// </summary>
    public static string Tenths(TimeSpan span) => span switch
    {
        { TotalHours: >= 1 } => $"{(long)span.TotalHours:N0} h {span.Minutes} min",
        { TotalMinutes: >= 2 } => $"{span.Minutes} min {span.Seconds} s",
        _ => string.Create(CultureInfo.InvariantCulture, $"{Math.Max(0, span.TotalSeconds):0.0} s"),
    };

    /// <summary>The time of a story's step, such as <c>+0.6s</c>, <c>+2:29</c> or <c>+6:41:06</c>.
    /// </summary>
    public static string Offset(TimeSpan span) => span switch
    {
        { TotalHours: >= 1 } => $"+{(long)span.TotalHours}:{span.Minutes:00}:{span.Seconds:00}",
        { TotalMinutes: >= 2 } => $"+{span.Minutes}:{span.Seconds:00}",
        _ => string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds:+0.0}s"),
    };

    /// <summary>The time that is left, as <c>4:57</c>; rounded up.</summary>
    public static string Countdown(TimeSpan left)
    {
        var seconds = (long)Math.Ceiling(Math.Max(0, left.TotalSeconds));
        return seconds < 3600 ? $"{seconds / 60}:{seconds % 60:00}" : Rough(left);
    }

    private static string Number(double number, string unit) =>
        string.Create(CultureInfo.InvariantCulture, $"{number:0.###} {unit}");
}
