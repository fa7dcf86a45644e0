using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A fixture with a cluster and a simulated scheduler in virtual time, on which a test
/// runs actions as a user would.</summary>
internal sealed class HandRun
{
    /// <summary>Starts the framework, and lets its three tasks run for a while.</summary>
    public HandRun(FrameworkTraits traits, int agents = 3, double seconds = 25)
        : this(traits, OptionsOf(agents), seconds)
    {
    }

    public HandRun(FrameworkTraits traits, MasterServerOptions options, double seconds = 25)
    {
        Runner = new(options, traits);
        Runner.StartFramework();
        Runner.Wait(seconds);
    }

    public HandRun(Bug bug = Bug.None)
        : this(new FrameworkTraits(bug))
    {
    }

    public ObservedCluster Cluster => Runner.Cluster;

    public KeptJournal Journal => Runner.Journal;

    /// <summary>Laws read the stories each second, so these come without a whole snapshot.
    /// </summary>
    public IReadOnlyList<ActionStory> Stories => Cluster.Observers.Stories.Views;

    public SimulatedRunner Runner { get; }

    public bool SkipsIdleTime { get; init; } = true;

    /// <summary>Runs an action line, lets time pass, and returns the newest story.</summary>
    /// <param name="line">The action line, in which <c>{task}</c> and <c>{agent}</c> name a running
    /// task.</param>
    /// <param name="seconds">The time to pass.</param>
    public ActionStory Act(string line, double seconds)
    {
        var task = Cluster.View.Frameworks.SelectMany(one => one.Tasks).FirstOrDefault();
        var reply = Cluster.Apply(new Command.Act(line
            .Replace("{task}", task?.Id.Value)
            .Replace("{agent}", $"{ShortId.Of(task?.AgentId.Value ?? "")}")));
        Assert.True(reply.IsSuccess, $"{line}: {reply.Body}");
        return Wait(seconds);
    }

    public ActionStory Wait(double seconds)
    {
        Runner.Wait(seconds);
        return Stories is [.., var newest] ? newest : new(0, default, "", "");
    }

    /// <summary>Waits for <c>steady</c> until there is a verdict.</summary>
    public Judgement Ask(SteadyQuestion question, bool skips = false)
    {
        var steady = WaitExpression.Of(question);
        var idle = skips ? new IdleTime(Cluster.Observers) : null;
        while (!steady.IsMet(Cluster.Observers) && !steady.HasFailed)
        {
            if (idle?.Track() is { } span)
            {
                Cluster.Apply(new Command.ShortenOutages(span));
            }

            Runner.Wait(0.25);
            Assert.True(Runner.Now < TimeSpan.FromHours(1), "the wait has no end");
        }

        return steady.Steady!.Judgement;
    }

    /// <summary>Runs actions and judges the framework's recovery, as the control API's route
    /// <c>recovery</c> does.</summary>
    public Judgement ExpectRecovery(double seconds, params string[] lines)
    {
        var question =
            new SteadyQuestion { Timeout = TimeSpan.FromSeconds(seconds), LintAfter = 0 };
        var before = Ask(question with { PrecedesAction = true });
        Assert.True(before.HasRecovered, before.Problem?.Text);
        AwaitRunningTask();
        var action = Journal.Last + 1;
        Array.ForEach(lines, line => Act(line, 0));
        var skips = SkipsIdleTime
            && lines.All(line => IdleTime.MaySkip(line.Replace("{agent}", "S0")));
        return Ask(question with { Action = action }, skips);
    }

    /// <summary>Runs actions between two plain waits for <c>steady</c>, as <c>ctl</c> does.
    /// </summary>
    public Judgement ActAndWait(double seconds, params string[] lines)
    {
        var question = new SteadyQuestion { Timeout = TimeSpan.FromSeconds(seconds) };
        var before = Ask(question);
        Assert.True(before.HasRecovered, before.Problem?.Text);
        AwaitRunningTask();
        Array.ForEach(lines, line => Act(line, 0));
        return Ask(question);
    }

    /// <summary>Waits until a task runs, since a batch framework has none between two
    /// jobs.</summary>
    public void AwaitRunningTask()
    {
        for (var i = 0; i < 200 && !IsRunning(); i++)
        {
            Runner.Wait(0.25);
        }

        bool IsRunning() => Cluster.View.Frameworks.SelectMany(one => one.Tasks).FirstOrDefault()
            is { State: MesosMock.Protocol.V1.TaskState.Running };
    }

    /// <summary>Exports the story that failed as a scenario, as the console's export key
    /// does.</summary>
    public string ExportFailed() =>
        Export(Assert.IsType<StoryChoice>(StoryChoice.FindToReplay(Cluster.View)).Sequence);

    public string Export(long? story = null)
    {
        var (scenario, problem) = ScenarioWriter.Write(
            new("a.toml", Cluster.View, new HashSet<long>()) { Story = story });
        Assert.Equal("", problem);
        return scenario!.Text; // no problem, so there
    }

    /// <summary>Runs the text of a scenario file against a framework.</summary>
    public static Task<ScenarioResult> PlayAsync(string text, Bug bug) =>
        PlayAsync(text, new FrameworkTraits(bug));

    public static Task<ScenarioResult> PlayAsync(string text, FrameworkTraits traits) =>
        PlayAsync(text, () => traits);

    /// <param name="text">The file.</param>
    /// <param name="nextRun">Gives the framework of each attempt.</param>
    public static Task<ScenarioResult> PlayAsync(string text, Func<FrameworkTraits> nextRun)
    {
        var loaded = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None);
        Assert.Empty(loaded.Problems.Concat(loaded.Warnings));
        return AttemptLoop.RunAsync(
            loaded.Scenario!, // no problem, so there
            attempt => new SimulatedRunner(attempt.Server, nextRun()).PlayAsync(attempt, default));
    }

    private static MasterServerOptions OptionsOf(int agents)
    {
        var cluster = TestCluster.Options(agents).KeepingTasksRunning();
        var tasks = cluster.TaskState with { FollowCapabilities = true };
        return new() { Cluster = cluster with { TaskState = tasks } };
    }
}
