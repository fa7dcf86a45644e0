using MesosMock.Tests.Journal;

namespace MesosMock.Tests.ScenarioFiles;

/// <summary>Plays a scenario on a cluster whose clock the test advances; that clock also serves as
/// real time.</summary>
internal sealed class TestHost : IScenarioHost
{
    private readonly ScenarioInterpreter _interpreter;
    private readonly Instant _start;

    /// <param name="steps">The text between the brackets of <c>step</c>.</param>
    /// <param name="keys">Other keys of the file.</param>
    public TestHost(string steps, string keys = "")
    {
        var loaded = ScenarioReader.Read(
            "a.toml", $"step = [\n{steps}\n]\n{keys}", ScenarioOverrides.None);
        Assert.Empty(loaded.Problems);
        World = new(loaded.Scenario!.Server.Cluster);
        _interpreter = new(loaded.Scenario, this, World.Journal, new(this, World.Journal));
        _start = World.Cluster.Now;
    }

    public WorkWorld World { get; }

    /// <summary>The action lines that were run, each prefixed with the second at which it
    /// ran.</summary>
    public List<string> Done { get; } = [];

    public bool IsStarted { get; private set; }

    public bool IsStopped { get; private set; }

    public int? ExitCode { get; set; }

    public TimeSpan? SubscribeTimeout => TimeSpan.FromSeconds(60);

    public ScenarioResult? Result => _interpreter.Result;

    private TimeSpan Now => World.Cluster.Now - _start;

    public void StartFramework() => IsStarted = true;

    public Task<LineOutcome> DoAsync(string line)
    {
        Done.Add($"{Now.TotalSeconds:0} {line}");
        var reply = World.Cluster.Apply(new Command.Act(line));
        return Task.FromResult(reply.Content is ReplyContent.Action { Result: var result }
            ? new LineOutcome(result.Sequence, null)
            : new LineOutcome(null, reply.Body));
    }

    public Task ApplyAsync(Command command) => Task.FromResult(World.Cluster.Apply(command));

    public string? Stop(bool isPause, bool isGentle)
    {
        IsStopped = true;
        var verb = isPause ? "pause" : "kill";
        Done.Add($"{Now.TotalSeconds:0} {verb}");
        return null;
    }

    public Task ContinueAsync()
    {
        IsStopped = false;
        Done.Add($"{Now.TotalSeconds:0} continue");
        return Task.CompletedTask;
    }

    public void Report(StepResult result)
    {
    }

    /// <summary>Advances time by a number of seconds, and runs the scenario interpreter at the
    /// start and after each second.</summary>
    public void Pass(int seconds, bool isInterrupted = false)
    {
        _interpreter.Advance(World.Cluster.Cluster, isInterrupted);
        for (var i = 0; i < seconds && Result is null; i++)
        {
            World.Cluster.Advance(1);
            _interpreter.Advance(World.Cluster.Cluster);
        }
    }

    /// <returns>The verdicts of the file's steps, and the exit code for them. The framework does
    /// only what a test tells it to, so the steps that the mock adds are left out.</returns>
    public string Finish()
    {
        Pass(1000);
        var own = Result! with { Steps = [.. Result.Steps.Take(Result.Scenario.AllSteps.Count())] };
        return string.Join(' ', own.Steps.Select(step => ScenarioResult.WordOf(step.Verdict)))
            + $": {ScenarioOutcome.Of([own]).ExitCode}";
    }
}
