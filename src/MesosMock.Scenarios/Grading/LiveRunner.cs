using MesosMock.Simulation.Journal;

namespace MesosMock.Scenarios.Grading;

/// <summary>
/// Plays scenarios for a <see cref="LiveFramework"/>. The interpreter's <c>steady</c> counts all
/// tasks, and never holds beside jobs. So each such step becomes <c>do = 'work'</c>, whose work is
/// to wait here; the <c>never</c> steps go on meanwhile.
/// </summary>
internal sealed class LiveRunner : IScenarioRunner
{
    private readonly MasterServer _server;
    private readonly LiveFramework _framework;
    private readonly TimeProvider _time;
    private readonly ScenarioRunner _runner;
    private readonly Queue<Step> _waits = new();
    private readonly Dictionary<string, StepResult> _results = [];
    private Task<string?>? _wait;
    private volatile bool _isOver;

    public LiveRunner(
        MasterServer server, ClientSetup setup, LiveFramework framework, TimeProvider time)
    {
        (_server, _framework, _time) = (server, framework, time);
        var plan = new RunPlan(null, null) { GiveWork = () => _wait = WaitAsync(_waits.Dequeue()) };
        _runner = new(server, setup, plan, time);
    }

    /// <summary>The action lines of the newest scenario.</summary>
    public IReadOnlyList<string> Lines { get; private set; } = [];

    public async Task<ScenarioResult> PlayAsync(
        Scenario scenario, CancellationToken cancellationToken)
    {
        _isOver = false;
        _waits.Clear();
        _results.Clear();
        Lines = [.. scenario.Steps.SelectMany(step => step.Lines)];
        var result = await _runner.PlayAsync(
            scenario with
            {
                Steps = [.. scenario.Steps.Select(Adapt)],
                Variables = scenario.Variables.Concat(_framework.Variables)
                    .DistinctBy(variable => variable.Key).ToDictionary(),
            },
            cancellationToken);
        _isOver = true;
        await (_wait ?? Task.CompletedTask);
        return result with
        {
            Steps = [.. result.Steps.Select(step => step.Verdict == Verdict.Skipped
                ? step
                : _results.GetValueOrDefault(step.Step.Number, step))],
        };
    }

    public ValueTask DisposeAsync() => _runner.DisposeAsync();

    private Step Adapt(Step step)
    {
        if (step.Expression != SteadyCondition.Word)
        {
            return step with { Lines = [.. step.Lines.Select(Aim)] };
        }

        _waits.Enqueue(step);
        return step with { Verb = Verb.Do, Lines = [Step.Work], Expression = null };
    }

    /// <summary>A line must hit neither a job, nor another framework's task with the same id.
    /// </summary>
    private string Aim(string line)
    {
        var services = _framework.HasJobs ? $"{_framework.ServiceNames}," : "";
        return line
            .Replace("task({task})", "task({task},framework={framework})", StringComparison.Ordinal)
            .Replace("task(state=", $"task({services}state=", StringComparison.Ordinal);
    }

    /// <returns>Why the scenario cannot go on; null if it can.</returns>
    private async Task<string?> WaitAsync(Step step)
    {
        var calm = step.Within < Steadiness.CalmTime ? step.Within : Steadiness.CalmTime;
        var limit = step.Late ?? step.Within;
        var (elapsed, calmSince) = (TimeSpan.Zero, TimeSpan.Zero);
        var timer = new LookTimer(_time);
        while (!_isOver)
        {
            var problem =
                await _server.ReadAsync(cluster => _framework.FindProblem(cluster.Simulator));
            calmSince = problem is null ? calmSince : elapsed;
            if (problem is null && elapsed - calmSince >= calm)
            {
                var isLate = step.Late is not null && elapsed > step.Within;
                var verdict = isLate ? Verdict.Weak : Verdict.Pass;
                _results[step.Number] = new(step, step.Text, verdict) { Duration = elapsed };
                return null;
            }

            // What recovers just before the last limit is late, and has not failed.
            var extra = problem?.IsPassing == true ? 2 * calm : TimeSpan.Zero;
            if (problem is not null && (problem.IsFinal || elapsed >= limit + extra))
            {
                return GiveUp(step, problem, elapsed);
            }

            elapsed += await timer.PauseAsync(CancellationToken.None);
        }

        return null;
    }

    private string? GiveUp(Step step, Problem problem, TimeSpan elapsed)
    {
        var verdict = step.Verb == Verb.Expect ? step.Otherwise : Verdict.Broken;
        _results[step.Number] = new(step, step.Text, verdict)
        {
            Duration = elapsed,
            Problem = step.Verb == Verb.Expect ? problem : null,
            Details = [problem.Text],
        };
        return verdict == Verdict.Weak ? null : problem.Text;
    }
}

/// <summary>Paces the looks of a wait, and measures its real time.</summary>
internal sealed class LookTimer(TimeProvider time)
{
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    // A longer gap between two looks, as after Ctrl-Z, is no time that the framework could use.
    private static readonly TimeSpan GapMax = TimeSpan.FromSeconds(2);

    private long _last = time.GetTimestamp();

    /// <summary>Waits for the next look.</summary>
    /// <returns>The time since the last one, without a standstill.</returns>
    public async Task<TimeSpan> PauseAsync(CancellationToken cancellationToken)
    {
        await Task.Delay(Interval, time, cancellationToken);
        var now = time.GetTimestamp();
        var gap = time.GetElapsedTime(_last, now);
        _last = now;
        return gap < GapMax ? gap : Interval;
    }
}
