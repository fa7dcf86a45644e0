using System.Collections.Concurrent;
using System.Net;
using MesosMock.Simulation;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.Scenarios;

/// <summary>Runs one scenario with a mock and a framework of its own. It prints nothing.</summary>
internal sealed class ScenarioRunner : IStage
{
    // After a look the story rests so many times as long, so that a large cluster can go on.
    private const int RestShare = 4;

    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan SubscribeTime = TimeSpan.FromSeconds(60);

    private readonly MasterServer _server;
    private readonly RunPlan _plan;
    private readonly TimeProvider _time;
    private readonly Story _story;
    private readonly long _start;

    // What a turn of the loop leaves to be done outside it. A turn adds a few, and each tick takes
    // all.
    private readonly ConcurrentQueue<Action> _errands = new();
    private readonly ConcurrentDictionary<ChildProcess, bool> _workers = [];
    private volatile ChildProcess? _framework;
    private volatile ScenarioResult? _result;
    private volatile bool _isInterrupted;
    private TimeSpan _restUntil;

    private ScenarioRunner(Scenario scenario, MasterServer server, RunPlan plan, TimeProvider time)
    {
        (_server, _plan, _time, _start) = (server, plan, time, time.GetTimestamp());
        _story = new(scenario, this, server.Journal);
    }

    public bool IsStarted => _framework is not null;

    public int? ExitCode => _framework?.ExitCode;

    public TimeSpan? Patience => _plan.Command is null ? null : SubscribeTime;

    private IPEndPoint EndPoint => _server.EndPoint;

    private string Url => $"http://{EndPoint}";

    /// <summary>Runs a scenario, and ends all processes that it has started.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="plan">The programs, and who hears of the progress.</param>
    /// <param name="time">Real time.</param>
    /// <param name="cancellationToken">Ends it early; the result has what there is.</param>
    public static async Task<ScenarioResult> RunAsync(
        Scenario scenario, RunPlan plan, TimeProvider time, CancellationToken cancellationToken)
    {
        var options = scenario.Server with
        {
            ControlToken = scenario.Server.ControlToken ?? MockAddress.Token,
        };
        await using var server =
            await MasterServer.StartAsync(options, NullLoggerFactory.Instance, time);
        var runner = new ScenarioRunner(scenario, server, plan, time);
        try
        {
            return await runner.PlayAsync(scenario, cancellationToken);
        }
        finally
        {
            // While the mock is there, so that the framework can take its leave.
            await Task.WhenAll(runner._workers.Keys.Where(runner.TryTake)
                .Append(runner._framework).OfType<ChildProcess>()
                .Select(child => child.DisposeAsync().AsTask()));
        }
    }

    public void Invite() => _errands.Enqueue(() =>
    {
        _plan.OnListening(Url);
        _framework = _plan.Command is { } words ? new([.. words.Select(Fill)], Url, _time) : null;
    });

    public Task<Deed> DoAsync(string line)
    {
        var done = new TaskCompletionSource<Deed>();
        if (line == Step.Work)
        {
            var started = new TaskCompletionSource<Task<Deed>>();
            _errands.Enqueue(() => started.SetResult(WorkAsync()));
            return started.Task.Unwrap();
        }

        _server.Console.Act(line, reply =>
        {
            done.SetResult(reply.Content is ReplyContent.Action { Result: var result }
                ? new(result.Sequence, null)
                : new(null, reply.Body));
            _server.Tick();
        });
        return done.Task;
    }

    public void Tell(StepResult result) => _errands.Enqueue(() => _plan.OnStep(result));

    private async Task<ScenarioResult> PlayAsync(
        Scenario scenario, CancellationToken cancellationToken)
    {
        _server.Watch(AfterTurn);
        using var ticks = new PeriodicTimer(TickInterval, _time);
        while (_result is null && !_server.Fault.IsCompleted)
        {
            _isInterrupted = cancellationToken.IsCancellationRequested;
            _server.Tick();
            RunErrands();
            await ticks.WaitForNextTickAsync(CancellationToken.None);
        }

        RunErrands();
        var result = _result ?? new(scenario, [])
        {
            Trouble = $"stopped by an internal error: {await _server.Fault}",
            IsOwnFault = true,
        };
        if (_framework is { ExitCode: not null } ended)
        {
            await ended.WaitAsync();
        }

        return result with { Output = _framework?.LastLines ?? [] };
    }

    private void RunErrands()
    {
        while (_errands.TryDequeue(out var errand))
        {
            errand();
        }
    }

    private void AfterTurn(Cluster cluster)
    {
        var now = _time.GetElapsedTime(_start);
        if (now >= _restUntil)
        {
            _story.Advance(cluster, now, _isInterrupted);
            _result = _story.Result;

            // One slow look, as on a busy computer, must not make it blind for long.
            var end = _time.GetElapsedTime(_start);
            var rest = (end - now) * RestShare;
            _restUntil = end + (rest < TickInterval ? rest : TickInterval);
        }
    }

    private async Task<Deed> WorkAsync()
    {
        if (_plan.Work is not { } line)
        {
            return new(null, "work needs --work CMD");
        }

        string[] shell = OperatingSystem.IsWindows() ? ["cmd.exe", "/c"] : ["/bin/sh", "-c"];
        var worker = new ChildProcess([.. shell, Fill(line)], Url, _time);
        _workers[worker] = true;
        await worker.WaitAsync();
        var deed = new Deed(null, worker.ExitCode is not 0 and var code
            ? $"the command of --work exited with code {code}"
                + (worker.LastLines is [.., var last] ? $": {last}" : "")
            : null);
        if (worker.IsGone && TryTake(worker))
        {
            await worker.DisposeAsync();
        }

        return deed;
    }

    /// <summary>Who takes a worker ends it.</summary>
    private bool TryTake(ChildProcess worker) => _workers.TryRemove(worker, out _);

    /// <summary>Other braces stay as they are, since a command may have JSON.</summary>
    private string Fill(string word) => word
        .Replace("{url}", Url, StringComparison.Ordinal)
        .Replace("{address}", $"{EndPoint}", StringComparison.Ordinal)
        .Replace("{port}", $"{EndPoint.Port}", StringComparison.Ordinal);
}

/// <summary>The programs of a run, and who hears of its progress.</summary>
/// <param name="Command">The framework's program and arguments; null if it is started by hand.
/// </param>
/// <param name="Work">The shell command for <c>do = "work"</c>; null for none.</param>
internal sealed record RunPlan(IReadOnlyList<string>? Command, string? Work)
{
    /// <summary>Gets the mock's URL when it is ready for the framework.</summary>
    public Action<string> OnListening { get; init; } = _ => { };

    /// <summary>Gets each verdict of a step as it comes.</summary>
    public Action<StepResult> OnStep { get; init; } = _ => { };
}
