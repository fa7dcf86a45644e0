using static MesosMock.Scenarios.Reports.TerminalLines;

namespace MesosMock.Scenarios.Grading;

/// <summary>Prints verdicts as they come, what is running, and how long the rest will take.
/// </summary>
internal sealed class GradeProgress : IGradeListener, IDisposable
{
    private const int StatusLengthMax = 79;

    // A check that is overdue is expected to take this long yet.
    private const double SecondsLeftMin = 5;

    private static readonly TimeSpan LivenessTime = TimeSpan.FromSeconds(7);

    // Where the status cannot be redrawn, it is printed after so long a silence.
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(30);

    private readonly Lock _lock = new();
    private readonly GradePlan _plan;
    private readonly TextWriter _output;
    private readonly TimeProvider _time;
    private readonly bool _isTerminal;
    private readonly ITimer _timer;
    private readonly List<(Check Check, long Start)> _running = [];
    private HashSet<Check> _pending;
    private int _jobs;
    private int _statusLength;
    private long _printedAt;

    public GradeProgress(GradePlan plan, TextWriter output, bool isTerminal, TimeProvider time)
    {
        _plan = plan;
        _output = output;
        _isTerminal = isTerminal;
        _time = time;
        _pending = [.. plan.Checks];
        _jobs = plan.Jobs;
        _printedAt = time.GetTimestamp();
        _timer = time.CreateTimer(
            _ => Redraw(), state: null, dueTime: TimeSpan.Zero, period: TimeSpan.FromSeconds(1));
    }

    /// <summary>Describes the progress; null to show the checks done and the time left.</summary>
    public Func<string>? Status { get; set; }

    /// <summary>A rough time: in steps of 10 s, and from 90 s on in minutes.</summary>
    public static string Text(TimeSpan span)
    {
        if (span.TotalSeconds >= 90)
        {
            return $"{Math.Round(span.TotalMinutes)} min";
        }

        var tens = Math.Max(1, Math.Round(span.TotalSeconds / 10));
        return $"{tens * 10} s";
    }

    public void OnNote(string text) => Show(Wrap("", text));

    /// <summary>Prints a line that scripts read, and so without a break.</summary>
    public void OnLine(string line) => Show([line]);

    public void OnProbed(FrameworkFacts facts)
    {
        OnNote(GradeText.DescribeFramework(facts));
        _pending.RemoveWhere(check => facts.FindUnmetNeed(check.Needs) is not null);
        if (facts.AbortReason is not null || _pending.Count <= 1)
        {
            return;
        }

        var note =
            $"{Counts.Of(_pending.Count, "check")} will take about {Text(Estimate(_jobs))}";
        if (_jobs <= 1 && !_plan.IsByHand)
        {
            note += $", or {Text(Estimate(_pending.Count))} with --jobs {_pending.Count} if "
                + "the framework has no fixed port and keeps its state in {state_dir}";
        }

        OnNote(note);
    }

    public void OnBegin(Check check)
    {
        // The plan of explore has no checks.
        var isChosen = _plan.Checks.Count == 0 || _plan.Checks.Any(other => other.Id == check.Id);
        string[] lines =
            isChosen ? [] : [$"running {check.Id} first, which the chosen checks build on"];
        lock (_lock)
        {
            _running.Add((check, _time.GetTimestamp()));
            Show(lines);
        }
    }

    public void OnEnd(Check check)
    {
        lock (_lock)
        {
            _running.RemoveAt(IndexOfRunning(check));
            Redraw();
        }
    }

    public void OnResult(CheckResult result)
    {
        lock (_lock)
        {
            _pending.Remove(result.Check);
            Show(GradeText.Progress(result));
        }
    }

    public void OnConflict(string why)
    {
        lock (_lock)
        {
            _pending = [.. _plan.Checks];
            _jobs = 1;
            Show(Wrap("", $"starting again with --jobs 1, since {why}"));
        }
    }

    public void Dispose()
    {
        _timer.Dispose();
        lock (_lock)
        {
            _running.Clear();
            Redraw();
        }
    }

    private int IndexOfRunning(Check check) => _running.FindIndex(other => other.Check == check);

    private TimeSpan Estimate(int jobs)
    {
        double[] secondsLeft = [.. _pending.Select(check => EstimateSecondsLeft(check, jobs))];
        var longest = secondsLeft.DefaultIfEmpty().Max();
        return TimeSpan.FromSeconds(Math.Max(secondsLeft.Sum() / jobs, longest));
    }

    private double EstimateSecondsLeft(Check check, int jobs)
    {
        var left = check.Estimate;
        if (_plan.Profile == Profile.Full)
        {
            var livenessProbes = check.IsDeep ? 2 : 1;
            left += LivenessTime * livenessProbes;
        }

        var index = IndexOfRunning(check);
        if (index >= 0)
        {
            left -= _time.GetElapsedTime(_running[index].Start);
        }
        else if (jobs > 1)
        {
            left += EstimateWait(check);
        }

        return Math.Max(SecondsLeftMin, left.TotalSeconds);
    }

    /// <summary>In a parallel run, a check waits for the checks that it requires.</summary>
    private TimeSpan EstimateWait(Check check)
    {
        var awaited = check.Requires.Select(CheckCatalogue.Find).Where(_pending.Contains);
        return awaited.Select(other => other.Estimate).DefaultIfEmpty().Max();
    }

    private string DescribeRunning()
    {
        var total = _plan.Checks.Count;
        var progress = Status?.Invoke()
            ?? $"{total - _pending.Count} of {total} done, about {Text(Estimate(_jobs))} left";
        var ids = string.Join(", ", _running.Select(other => other.Check.Id));
        var line = $"{progress}; running: {ids}";
        var rest = $"… ({_running.Count})";
        return line.Length <= StatusLengthMax
            ? line
            : line[..(StatusLengthMax - rest.Length)] + rest;
    }

    private void Redraw() => Show(lines: []);

    /// <summary>Prints the lines and the status. The caller may hold the lock.</summary>
    private void Show(IEnumerable<string> lines)
    {
        lock (_lock)
        {
            var status = _running.Count > 0 ? DescribeRunning() : "";
            var isStatusDue = !_isTerminal && status.Length > 0
                && _time.GetElapsedTime(_printedAt) > SilenceMax;
            List<string> all = [.. lines];
            if (isStatusDue)
            {
                all.Add(status);
            }

            if (_statusLength > 0)
            {
                // Spaces erase the old status.
                _output.Write($"\r{new string(' ', _statusLength)}\r");
            }

            Print(_output, all);
            if (all.Count > 0)
            {
                _printedAt = _time.GetTimestamp();
            }

            if (_isTerminal)
            {
                _statusLength = status.Length;
                _output.Write(status);
            }

            _output.Flush();
        }
    }
}
