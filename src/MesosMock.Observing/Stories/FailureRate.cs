namespace MesosMock.Observing.Stories;

/// <summary>Tells whether failures come too fast for anybody to read their steps.</summary>
internal sealed class FailureRate
{
    private const int ReadableMax = 50;

    private static readonly TimeSpan Window = TimeSpan.FromSeconds(1);

    private TimeSpan _windowStart;
    private int _count;
    private TimeSpan _highUntil;

    /// <summary>Counts a failure.</summary>
    /// <param name="now">The real time.</param>
    public void Add(TimeSpan now)
    {
        if (now - _windowStart >= Window)
        {
            _windowStart = now;
            _count = 0;
        }

        _count++;
        if (_count > ReadableMax)
        {
            _highUntil = _windowStart + (2 * Window);
        }
    }

    public bool IsHigh(TimeSpan now) => now < _highUntil;
}
