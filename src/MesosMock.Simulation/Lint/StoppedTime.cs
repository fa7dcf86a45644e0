namespace MesosMock.Simulation.Lint;

/// <summary>
/// The real time in which the cluster was stopped, and which counts towards no limit. The linter's
/// clock itself runs on: else the calls of a long stop would look like a storm.
/// </summary>
internal sealed class StoppedTime
{
    // Beyond this number of stops of the cluster, the two oldest count as one.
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
