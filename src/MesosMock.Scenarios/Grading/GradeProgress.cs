using static MesosMock.Scenarios.Reports.TerminalLines;

namespace MesosMock.Scenarios.Grading;

/// <summary>Prints verdicts as they come, what is running, and how long the rest will take.
/// </summary>
internal sealed class GradeProgress : IGradeListener, IDisposable
{
    private const int StatusLengthMax = 79;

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
    private HashSet<Check> _open;
    private int _jobs;
    private int _statusLength;
    private long _printedAt;

    public GradeProgress(GradePlan plan, TextWriter output, bool isTerminal, TimeProvider time)
    {
        (_plan, _output, _isTerminal, _time) = (plan, output, isTerminal, time);
        (_open, _jobs, _printedAt) = ([.. plan.Checks], plan.Jobs, time.GetTimestamp());
        _timer = time.CreateTimer(_ => Show([]), null, TimeSpan.Zero, TimeSpan.FromSeconds(1));
    }

    /// <summary>Replaces the number of checks and the time that is left; null for those.</summary>
    public Func<string>? Status { get; set; }

    public static string Text(TimeSpan span) => span.TotalSeconds < 90
        ? $"{Math.Max(1, Math.Round(span.TotalSeconds / 10)) * 10} s"
        : $"{Math.Round(span.TotalMinutes)} min";

    public void OnNote(string text) => Show(Wrap("", text));

    /// <summary>Prints a line that scripts read, and so without a break.</summary>
    public void OnLine(string line) => Show([line]);

    public void OnProbed(FrameworkFacts facts)
    {
        OnNote(GradeText.DescribeFramework(facts));
        _open.RemoveWhere(check => facts.FindUnmetNeed(check.Needs) is not null);
        if (facts.AbortReason is null && _open.Count > 1)
        {
            OnNote($"{Counts.Of(_open.Count, "check")} will take about {Text(Estimate(_jobs))}"
                + (_jobs > 1 || _plan.IsByHand ? "" : $", or {Text(Estimate(_open.Count))} with "
                    + $"--jobs {_open.Count} if the framework has no fixed port and keeps its "
                    + "state in {state_dir}"));
        }
    }

    public void OnBegin(Check check) => Show(
        _plan.Checks is [] || _plan.Checks.Any(other => other.Id == check.Id)
            ? []
            : [$"running {check.Id} first, which the chosen checks build on"],
        () => _running.Add((check, _time.GetTimestamp())));

    public void OnEnd(Check check) => Show(
        [], () => _running.RemoveAt(_running.FindIndex(other => other.Check == check)));

    public void OnResult(CheckResult result) =>
        Show(GradeText.Progress(result), () => _open.Remove(result.Check));

    public void OnConflict(string why) => Show(
        Wrap("", $"starting again with --jobs 1, since {why}"),
        () => (_open, _jobs) = ([.. _plan.Checks], 1));

    public void Dispose()
    {
        _timer.Dispose();
        Show([], _running.Clear);
    }

    private TimeSpan Estimate(int jobs)
    {
        var extra = _plan.Profile == Profile.Full ? LivenessTime : TimeSpan.Zero;
        double[] rests =
        [
            .. _open.Select(check => Math.Max(5, (check.Estimate + (extra * (check.IsDeep ? 2 : 1))
                - (_running.Find(other => other.Check == check) is { Check: not null } begun
                    ? _time.GetElapsedTime(begun.Start)
                    : -WaitFor(check, jobs))).TotalSeconds)),
        ];
        return TimeSpan.FromSeconds(Math.Max(rests.Sum() / jobs, rests.DefaultIfEmpty().Max()));
    }

    /// <summary>Side by side, a check cannot begin before those that it requires.</summary>
    private TimeSpan WaitFor(Check check, int jobs) => check.Requires.Select(CheckCatalogue.Find)
        .Where(other => jobs > 1 && _open.Contains(other))
        .Select(other => other.Estimate).DefaultIfEmpty().Max();

    private string DescribeRunning()
    {
        var line = (Status?.Invoke() ?? $"{_plan.Checks.Count - _open.Count} of "
                + $"{_plan.Checks.Count} done, about {Text(Estimate(_jobs))} left")
            + $"; running: {string.Join(", ", _running.Select(other => other.Check.Id))}";
        var rest = $"… ({_running.Count})";
        return line.Length <= StatusLengthMax
            ? line
            : line[..(StatusLengthMax - rest.Length)] + rest;
    }

    private void Show(IEnumerable<string> lines, Action? change = null)
    {
        lock (_lock)
        {
            change?.Invoke();
            var status = _running.Count > 0 ? DescribeRunning() : "";
            var isSilent = !_isTerminal && status.Length > 0
                && _time.GetElapsedTime(_printedAt) > SilenceMax;
            string[] all = [.. lines, .. isSilent ? [status] : (string[])[]];
            _output.Write(_statusLength > 0 ? $"\r{new string(' ', _statusLength)}\r" : "");
            Print(_output, all);
            _printedAt = all.Length > 0 ? _time.GetTimestamp() : _printedAt;
            _statusLength = _isTerminal ? status.Length : 0;
            _output.Write(_isTerminal ? status : "");
            _output.Flush();
        }
    }
}
