namespace MesosMock.Console.Panes;

/// <summary>Gives each number of services a row of the chart. The rows cover the range that is
/// shown, since on a scale from 0 one lost task of 100 looks like a lost rack.</summary>
internal sealed class ServiceScale
{
    // Dips of different depths need this many rows, also beside a surplus.
    private const int DipRowsMin = 2;

    private readonly int _dipRows;
    private readonly int[] _numbers;
    private readonly int _expectedRow;

    /// <param name="samples">What the chart shows, the newest last.</param>
    /// <param name="rows">The rows for numbers above 0; they are counted from 1.</param>
    public ServiceScale(IReadOnlyList<TrendSample> samples, int rows)
    {
        Expected = samples is [.., var newest] ? newest.Expected : 0;
        _numbers =
        [
            .. samples.SelectMany(one => (int[])[one.Running, one.Expected])
                .Where(number => number > 0)
                .Distinct()
                .DefaultIfEmpty(1),
        ];
        Lowest = _numbers.Min();
        Highest = _numbers.Max();
        _dipRows = Math.Min(DipRowsMin, _numbers.Count(number => number < Expected));

        // The surplus and the expected number take a row each.
        var isCramped = Highest > Expected && _dipRows == DipRowsMin && rows < DipRowsMin + 2;
        var usesZero = samples.Any(one => one.Running == 0 || one.Expected == 0);
        LabelsZero = usesZero || _dipRows == 0;
        Rows = isCramped && !usesZero ? rows + 1 : rows;
        _expectedRow = FindExpectedRow();
    }

    /// <summary>The rows for numbers above 0.</summary>
    public int Rows { get; }

    /// <summary>The numbers for the axis. In a row with several numbers, the highest or the lowest
    /// would seem to stand for all.</summary>
    public IEnumerable<int> Labels
    {
        get
        {
            int[] labels = [.. ((int[])[Highest, Lowest]).Where(HasOwnRow), Expected];
            return LabelsZero ? [.. labels, 0] : labels;
        }
    }

    /// <summary>Right above an unused 0, a small dip would look like the loss of nearly all
    /// services.</summary>
    private bool LabelsZero { get; }

    private int Expected { get; }

    /// <summary>The lowest number above 0.</summary>
    private int Lowest { get; }

    private int Highest { get; }

    /// <summary>The row of 0 is the one below all others.</summary>
    public int RowOf(int services)
    {
        if (services == 0)
        {
            return Rows + 1;
        }

        if (services >= Expected)
        {
            var rowsAbove = _expectedRow - 1;
            return _expectedRow - StepsOf(services - Expected, Highest - Expected, rowsAbove);
        }

        // One task of many must not take the whole height.
        var rowsBelow = Rows - _expectedRow;
        var range = Math.Max(Expected - Lowest, Math.Min(rowsBelow, Expected));
        return _expectedRow + StepsOf(Expected - services, range, rowsBelow);
    }

    private bool HasOwnRow(int services) =>
        _numbers.Count(other => RowOf(other) == RowOf(services)) == 1;

    /// <summary>Any distance above 0 gets a step, if there is one.</summary>
    private static int StepsOf(int distance, int range, int steps) =>
        distance == 0 ? 0 : (int)Math.Ceiling((double)distance * steps / range);

    /// <summary>A surplus has a row above it, and a lack has one below it, which goes first.
    /// </summary>
    private int FindExpectedRow()
    {
        if (Expected == 0 || Expected == Highest)
        {
            return Expected == 0 ? Rows + 1 : 1;
        }

        var bottom = Math.Min(Lowest, Math.Max(0, Expected - (Rows - 1)));
        var row = Math.Max(2, Rows - StepsOf(Expected - bottom, Highest - bottom, Rows - 1));
        row = Math.Min(row, Math.Max(2, Rows - _dipRows));
        return Lowest < Expected ? Math.Min(row, Rows - 1) : row;
    }
}
