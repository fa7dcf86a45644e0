using MesosMock.Observing.Lint;

namespace MesosMock.Tests.Lint;

/// <summary>A test cluster that feeds its linter with wall-clock time and ticks, as the server
/// would.</summary>
internal sealed class LintedCluster
{
    private static readonly List<string> AwaitedRules =
        [.. LintCatalogue.All.Where(rule => rule.DependsOnTime).Select(rule => rule.Id)];

    /// <param name="options">The cluster; its tasks are running 2 s after their launch, and keep
    /// running.</param>
    /// <param name="lint">Null for no linter.</param>
    public LintedCluster(ClusterOptions options, LintOptions? lint)
    {
        var second = DurationDistribution.Constant(TimeSpan.FromSeconds(1));
        var tasks = options.TaskState with { DelayTaskNextState = second };
        Test = new(options.KeepingTasksRunning() with { TaskState = tasks }, Journal);
        Start = Test.Now;
        Linter = lint is null ? null : Test.Cluster.Observers.StartLinter(lint);
        Linter?.ClosedStreams = Closed;
    }

    public TestCluster Test { get; }

    public KeptJournal Journal { get; } = new();

    public Instant Start { get; }

    public Linter? Linter { get; }

    /// <summary>The fake wall-clock time that the linter sees.</summary>
    public TimeSpan Now { get; private set; }

    /// <summary>The streams whose sockets take no more bytes.</summary>
    public HashSet<string> Stalled { get; } = [];

    /// <summary>The streams whose sockets are closed, which the master has not noticed.</summary>
    public List<string> Closed { get; } = [];

    /// <summary>Lets real time pass; simulated time follows at the speed of its clock.</summary>
    /// <param name="span">How long.</param>
    /// <param name="afterTick">Called once a second.</param>
    public void Pass(TimeSpan span, Action afterTick)
    {
        var interval = Linter.TickInterval.Ticks;
        for (var end = Now + span; Now < end;)
        {
            var speed = Test.Simulator.Clock is { IsPaused: false } clock ? clock.Speed : 0;
            var step = Math.Min((end - Now).Ticks, interval - (Now.Ticks % interval));
            if (speed > 0 && Test.Cluster.NextDue is { } due)
            {
                step = Math.Clamp((long)((due - Test.Now).Ticks / speed), 1, step);
            }

            Skip(TimeSpan.FromTicks(step));
            Test.Cluster.AdvanceTo(Test.Now + TimeSpan.FromTicks((long)(step * speed)));
            Test.Advance(0);
            if (Now.Ticks % interval == 0)
            {
                Tick();
                afterTick();
            }
        }
    }

    /// <summary>Advances the linter's wall-clock time as if the mock's process had been
    /// suspended.</summary>
    public void Skip(TimeSpan span)
    {
        Now += span;
        Linter?.Now = Now;
    }

    /// <summary>An export stops waiting for a rule that says it does not wait. So each case of each
    /// rule checks that no time limit runs out unannounced.</summary>
    private void Tick()
    {
        if (Linter is not { } linter)
        {
            return;
        }

        var before = linter.View;
        var frameworks = Test.Simulator.FrameworkTable.Known.Select(one => linter.Find(one.Id));
        var waiting = AwaitedRules.FindAll(
            rule => frameworks.Any(framework => framework?.IsWaiting(rule) is true));
        linter.Tick(Stalled.Contains);
        var found = linter.View == before ? [] : linter.View.Findings.Except(before.Findings);
        Assert.All(
            found.Where(one => one.Severity > Severity.Hint && AwaitedRules.Contains(one.Rule)),
            one => Assert.True(waiting.Contains(one.Rule) && one.Waited > TimeSpan.Zero, one.Rule));
    }
}
