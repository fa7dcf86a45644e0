using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests the signals that real processes get while their agent's process is down.
/// </summary>
public sealed class RealTaskOutageTests
{
    private const int RecoverySeconds = 15 * 60;

    private readonly TestCluster _cluster = new(TestCluster.Options() with
    {
        RunsTasks = true,
        AgentPort = 5051,
        WorkDirectory = "/sandboxes",
    });

    private string Signals => string.Join(
        ' ', _cluster.Effects.OfType<Effect.SignalProcess>().Select(effect => effect.Signal));

    [Theory]
    [InlineData(true, null, 3, "Terminate", "Terminate Kill")]
    [InlineData(false, null, 3, "Terminate", "Terminate Kill")]
    [InlineData(true, ExecutorInfoType.Custom, 5, "", "Kill")]
    [InlineData(false, ExecutorInfoType.Custom, 5, "", "Kill")]
    [InlineData(true, ExecutorInfoType.Default, 3, "Kill", "Kill")]
    internal void A_process_gets_its_grace_period_when_its_executor_gives_up_on_the_agent(
        bool checkpoints, ExecutorInfoType? executor, int grace, string within, string after)
    {
        Run(checkpoints, executor);

        _cluster.Act("agents restart all --down 1h");
        _cluster.Advance(seconds: (checkpoints ? RecoverySeconds : 0) + grace - 1);
        var early = Signals;
        _cluster.Advance(seconds: 2);

        Assert.Equal((within, after), (early, Signals));
    }

    [Theory]
    [InlineData("agents heal all")]
    [InlineData("agents gone all")]
    public void The_grace_period_ends_when_the_agent_returns_or_is_gone(string action)
    {
        Run(checkpoints: false);
        _cluster.Act("agents restart all --down 1h");

        _cluster.Act(action);

        Assert.Equal("Terminate Kill", Signals);
    }

    [Theory]
    [InlineData("agents kill all", false, null)]
    [InlineData("agents reconfigure all --reboot", false, null)]
    [InlineData("agents reconfigure all --reboot", true, null)]
    [InlineData("agents reconfigure all --reboot", true, ExecutorInfoType.Custom)]
    internal void A_process_gets_no_grace_period_when_its_host_goes_down(
        string action, bool checkpoints, ExecutorInfoType? executor)
    {
        Run(checkpoints, executor);

        _cluster.Act(action);

        Assert.Equal("Kill", Signals);
    }

    private void Run(bool checkpoints, ExecutorInfoType? type = null)
    {
        var framework =
            _cluster.Subscribe(TestCluster.InfoOf("f", null) with { Checkpoint = checkpoints });
        _cluster.Advance(seconds: 1);
        var offer = framework.Offers.Last();
        var task = TestFramework.TaskOf(offer, "t");
        var executor = new ExecutorInfo
        {
            ExecutorId = new("x"),
            Type = type,
            Command = type == ExecutorInfoType.Custom ? new() { Value = "executor" } : null,
            FrameworkId = framework.Id,
            Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32;disk:32"),
        };
        var group = new OfferOperation
        {
            Type = OfferOperationType.LaunchGroup,
            LaunchGroup = new() { Executor = executor, TaskGroup = new() { Tasks = [task] } },
        };
        framework.Accept(offer, type is null ? TestFramework.LaunchOf(task) : group);
        _cluster.Advance(seconds: 0);
        _cluster.Apply(new Command.ProcessStarted(1, 4711));
        _cluster.Advance(seconds: 0);
    }
}
