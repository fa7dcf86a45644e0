using static MesosMock.Scenarios.Reports.TerminalLines;

namespace MesosMock.Scenarios.Grading;

/// <summary>Prints verdicts as they come, what is running, and how long the rest will take.
/// </summary>
internal sealed class GradeProgress : IGradeListener, IDisposable
{
    private const int StatusLengthMax = 79;

    // An overdue check is assumed to need this much more time.
    private const double SecondsLeftMin = 5;

    private static readonly TimeSpan ObservingTime = TimeSpan.FromSeconds(40);
    private static readonly TimeSpan LivenessTime = TimeSpan.FromSeconds(7);
    private static readonly TimeSpan OverdueTime = TimeSpan.FromSeconds(15);

    // Where the status cannot be redrawn, it is printed after this long without output.
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(30);

    private readonly Lock _lock = new();
    private readonly GradePlan _plan;
    private readonly TextWriter _output;
    private readonly TimeProvider _time;
    private readonly bool _isTerminal;
    private readonly ITimer _timer;
    private readonly List<(Check Check, long Start)> _running = [];
    private HashSet<Check> _pending;
    private (string Activity, long Start)? _observation;
    private FrameworkFacts _facts;
    private TimeSpan _jobTime;
    private int _jobs;
    private int _statusLength;
    private long _printedAt;

    public GradeProgress(GradePlan plan, TextWriter output, bool isTerminal, TimeProvider time)
    {
        _plan = plan;
        _output = output;
        _isTerminal = isTerminal;
        _time = time;
        _pending = ChecksToRun();
        _facts = FrameworkFacts.Typical with { Kind = plan.Kind ?? FrameworkKind.Service };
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

    /// <summary>Prints a line without wrapping it, because scripts read it.</summary>
    public void OnLine(string line) => Show([line]);

    public void OnStartTrouble(StartTrouble trouble, string logFile) =>
        Show(StartText.Notice(trouble, logFile));

    /// <summary>Prints an estimate of how long <c>grade</c> will take, before anything is known
    /// about the framework.</summary>
    public void OnStart()
    {
        var isStated = !_plan.Design.NeedsLearning();
        var startsAllEarly = isStated && _jobs >= _pending.Count;
        var time = DescribeTime(startsAllEarly ? TimeSpan.Zero : ObservingTime);
        OnNote($"{Counts.Of(_plan.Checks.Count, "check")} will take {time}");
    }

    public void OnObserving(string activity, TimeSpan jobTime)
    {
        lock (_lock)
        {
            _observation = (activity, _time.GetTimestamp());
            if (jobTime > TimeSpan.Zero && _jobTime == TimeSpan.Zero && _pending.Count > 1)
            {
                _jobTime = jobTime;
                var rest = DescribeTime(before: jobTime);
                OnNote($"its work takes {Text(jobTime)}, so the rest will take {rest}");
            }

            Redraw();
        }
    }

    public void OnLearned(FrameworkFacts facts)
    {
        lock (_lock)
        {
            _observation = null;
            OnNote(GradeText.DescribeFramework(facts));
            _facts = facts;
            _jobTime = facts.JobTime;
            var leftOut =
                _pending.RemoveWhere(check => _plan.FindObstacle(check, facts) is not null);
            var hasChanged = leftOut > 0 || _jobTime > TimeSpan.Zero;
            if (hasChanged && facts.AbortReason is null && _pending.Count > 1)
            {
                OnNote($"the checks that apply to it will take {DescribeTime(TimeSpan.Zero)}");
            }
        }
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
            if (!_plan.Checks.Contains(check))
            {
                // Only chosen checks report a result.
                _pending.Remove(check);
            }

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
            _pending = ChecksToRun();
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
            _observation = null;
            Redraw();
        }
    }

    private int IndexOfRunning(Check check) => _running.FindIndex(other => other.Check == check);

    /// <summary>The chosen checks, and their prerequisite checks.</summary>
    private HashSet<Check> ChecksToRun()
    {
        return [.. _plan.Checks.SelectMany(WithEarlier)];

        IEnumerable<Check> WithEarlier(Check check) =>
            AwaitedBy(check).SelectMany(WithEarlier).Append(check);
    }

    private static IEnumerable<Check> AwaitedBy(Check check)
    {
        var isBasic = check == CheckCatalogue.TaskFailed || check == CheckCatalogue.Baseline;
        Check[] ofRestart = check.IsDeep ? [CheckCatalogue.Restart] : [];
        var required = check.Requires.Select(CheckCatalogue.Find);
        return isBasic ? [] : [.. required, CheckCatalogue.TaskFailed, .. ofRestart];
    }

    private string DescribeTime(TimeSpan before)
    {
        var jobsMax = Math.Max(_jobs, _pending.Count);
        var time = Text(before + Estimate(_jobs));
        var shortest = Text(before + Estimate(jobsMax));
        if (_plan.IsByHand || _plan.Server.Port != 0 || shortest == time)
        {
            return $"about {time}";
        }

        var both = $"about {time}, or {shortest} with --jobs {jobsMax}";
        return _jobs > 1
            ? both
            : $"{both} {GradeText.IfCopiesAreApart}";
    }

    private TimeSpan Estimate(int jobs)
    {
        var shared = _pending.Sum(EstimateSecondsLeft) / jobs;
        var longest = _pending.Select(EstimateSecondsLeft).DefaultIfEmpty().Max();
        return TimeSpan.FromSeconds(Math.Max(shared, longest));
    }

    private double EstimateSecondsLeft(Check check)
    {
        if (check == CheckCatalogue.Baseline)
        {
            // The baseline check takes no extra time, since it is part of the initial fault-free
            // observation.
            return 0;
        }

        return Math.Max(SecondsLeftMin, UsualTimeLeft(check).TotalSeconds);
    }

    /// <summary>How much longer a check usually takes if the framework passes; negative once it is
    /// overdue.</summary>
    private TimeSpan UsualTimeLeft(Check check)
    {
        var left = Durations.Max(check.EstimateFor(_facts), _jobTime);
        if (_jobTime == TimeSpan.Zero)
        {
            var livenessProbes = check.IsDeep ? 2 : 1;
            left += LivenessTime * livenessProbes;
        }

        var index = IndexOfRunning(check);
        if (index >= 0)
        {
            left -= _time.GetElapsedTime(_running[index].Start);
        }

        return left;
    }

    private string DescribeTimeLeft()
    {
        var isOverdue = _running.Exists(run => UsualTimeLeft(run.Check) < -OverdueTime);
        var estimate = Estimate(_jobs);

        // An overdue check may wait out its whole timeout, so a shorter estimate would mislead.
        if (isOverdue && estimate < Limits.Of(new FrameworkDesign()).Timeout)
        {
            return "taking longer than usual";
        }

        return $"about {Text(estimate)} left";
    }

    private string DescribeRunning()
    {
        var total = _plan.Checks.Count;
        var done = total - _plan.Checks.Count(_pending.Contains);

        // After the last verdict only failed checks are rerun, and there is no time estimate for
        // that.
        var left = done < total ? $", {DescribeTimeLeft()}" : "";
        var progress = Status?.Invoke() ?? $"{done} of {total} done{left}";
        var ids = string.Join(", ", _running.Select(other => other.Check.Id));
        var line = $"{progress}; running: {ids}";
        var rest = $"… ({_running.Count})";
        return line.Length <= StatusLengthMax
            ? line
            : line[..(StatusLengthMax - rest.Length)] + rest;
    }

    private string DescribeObservation()
    {
        if (_observation is not var (activity, start))
        {
            return "";
        }

        var usual = _jobTime > TimeSpan.Zero ? $"; its work takes {Text(_jobTime)}" : "";
        return $"{activity}: {SpanText.Rough(_time.GetElapsedTime(start))} so far{usual}";
    }

    private void Redraw() => Show(lines: []);

    /// <summary>Prints the lines and the status. The caller may hold the lock.</summary>
    private void Show(IEnumerable<string> lines)
    {
        lock (_lock)
        {
            var status = _running.Count > 0 ? DescribeRunning() : DescribeObservation();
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
