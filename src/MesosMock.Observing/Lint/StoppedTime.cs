namespace MesosMock.Observing.Lint;

/// <summary>
/// The real time in which the cluster was paused, which counts towards no lint time limit. The
/// linter's clock keeps running, or else the calls made during a long pause would look like a
/// burst.
/// </summary>
internal sealed class StoppedTime
{
    // The most pauses of the cluster that the linter remembers; beyond that the two oldest are
    // merged.
    private const int StopsMax = 100;

    private readonly List<(TimeSpan From, TimeSpan To)> _stops = [];

    public void Add(TimeSpan from, TimeSpan to)
    {
        if (_stops is [.., var last] && last.To == from)
        {
            _stops[^1] = (last.From, to);
            return;
        }

        _stops.Add((from, to));
        if (_stops.Count > StopsMax)
        {
            _stops[1] = (_stops[0].From, _stops[1].To);
            _stops.RemoveAt(0);
        }
    }

    public TimeSpan Since(TimeSpan start)
    {
        var sum = TimeSpan.Zero;
        for (var i = _stops.Count - 1; i >= 0 && _stops[i].To > start; i--)
        {
            var (from, to) = _stops[i];
            sum += to - (from > start ? from : start);
        }

        return sum;
    }
}
