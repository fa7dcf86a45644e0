using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using ExecutorCall = MesosMock.Protocol.V1.Executor.Call;

namespace MesosMock.Tests.LargeInputs;

/// <summary>A cluster with a huge agent, and a framework that holds its offer.</summary>
internal sealed class CallTarget
{
    private const string Resources =
        "cpus:9000000;mem:9000000;disk:9000000;disk(web):9000000;ports:[1-900000]";

    private readonly string _api;
    private readonly TestCluster _cluster;

    public CallTarget(string api, CapacityMode capacity = CapacityMode.Finite)
    {
        _api = api;
        var options = TestCluster.Options(agents: 1, Resources, capacity) with
        {
            RunsTasks = api == "executor",
            AgentPort = 5051,
            WorkDirectory = "/sandboxes",
        };
        _cluster = new(options, new KeptJournal());
        _cluster.Cluster.Observers.StartLinter(new());
        _cluster.Watch();
        Framework = _cluster.Subscribe(
            "demo", ["web"], FrameworkInfoCapabilityType.ReservationRefinement);
        Framework.Acknowledges = true;
        _cluster.Advance(seconds: 1);
        if (options.RunsTasks)
        {
            StartExecutor();
        }
    }

    public TestFramework Framework { get; private set; }

    /// <summary>Makes a call, reads the state, lets tasks end, and removes the framework.</summary>
    public CallReply Play(string json)
    {
        var reply = Send(json);
        _cluster.Advance(seconds: 2);
        _cluster.Ask("""{"type":"GET_STATE"}""");
        _cluster.Ask("""{"type":"GET_ROLES"}""");
        _cluster.Advance(seconds: 6);
        Framework.Send(CallType.Teardown);
        _cluster.Advance(seconds: 1);
        return reply;
    }

    public CallReply Send(string json) => _api switch
    {
        "scheduler" => SendAsScheduler(_cluster.Read<Call>(json)),
        "executor" => SendAsExecutor(_cluster.Read<ExecutorCall>(json)),
        "master" => _cluster.Operate(json),
        _ => SendToAgent(json),
    };

    private CallReply SendAsScheduler(Call call)
    {
        if (call.Type != CallType.Subscribe)
        {
            return Framework.Call(call);
        }

        if (CallValidation.Validate(call) is { } invalid)
        {
            return CallReply.BadRequest(invalid);
        }

        Framework.Send(CallType.Teardown);
        Framework = _cluster.Subscribe(call);
        return CallReply.Done;
    }

    private CallReply SendAsExecutor(ExecutorCall call)
    {
        var stream = call.Subscribe is null ? null : $"executor-{_cluster.Effects.Count}";
        return _cluster.Apply(new Command.Executor(_cluster.AgentId(0), stream, call));
    }

    // The mock implements no agent API call with a repeated field, so only parsing is tested.
    private CallReply SendToAgent(string json)
    {
        _cluster.Read<MesosMock.Protocol.V1.Agent.Call>(json);
        return CallReply.NotImplemented();
    }

    private void StartExecutor()
    {
        var offer = Framework.Offers.Last();
        var task = TestFramework.TaskOf(offer, "t");
        var executor = new ExecutorInfo { ExecutorId = new("x"), Command = task.Command };
        Framework.Accept(
            offer, TestFramework.LaunchOf(task with { Command = null, Executor = executor }));
        _cluster.Advance(seconds: 0);
        _cluster.Apply(new Command.ProcessStarted(1, 4711));
        Assert.True(Send(new SampleCall(_api, "subscribe", "{}").Parse().ToJsonString()).IsSuccess);
    }
}
