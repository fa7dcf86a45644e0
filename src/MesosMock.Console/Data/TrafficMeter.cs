namespace MesosMock.Console.Data;

/// <summary>Counts calls and events per second.</summary>
internal sealed class TrafficMeter(ConsoleSources sources)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private (long Since, TrafficTotals Totals)? _start;
    private (double Calls, double Acknowledgements, double Events)? _rates;

    public void Update()
    {
        if (sources.Traffic?.Totals is not { } totals)
        {
            return;
        }

        // Traffic from before the meter started does not count toward the first second's rate.
        _start ??= (sources.Time.GetTimestamp(), totals);
        var (since, before) = _start.Value;
        var passed = sources.Time.GetElapsedTime(since);
        if (passed >= Interval)
        {
            _start = (sources.Time.GetTimestamp(), totals);
            _rates = (
                (totals.Calls - before.Calls) / passed.TotalSeconds,
                (totals.Acknowledgements - before.Acknowledgements) / passed.TotalSeconds,
                (totals.Events - before.Events) / passed.TotalSeconds);
        }
    }

    /// <summary>The calls and events in the last second, for a pane's title; empty until one second
    /// has passed.</summary>
    public string Describe()
    {
        if (_rates is null)
        {
            return "";
        }

        var (calls, acknowledgements, events) = _rates.Value;
        return $" · {calls:N0} calls/s, {acknowledgements:N0} acks/s, {events:N0} events/s";
    }
}
