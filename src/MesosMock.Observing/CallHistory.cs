using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing;

/// <summary>Keeps the calls of schedulers and the tasks that they launched, for a test to read. The
/// journal stores no call contents, and a new master knows no ended tasks.</summary>
internal sealed class CallHistory(IClusterFacts cluster)
{
    /// <summary>The most tasks, and calls of each type, that are kept; the oldest is
    /// dropped.</summary>
    public const int KeptMax = 10_000;

    /// <summary>The most bytes, in protobuf, of the kept tasks and of the kept calls of each type.
    /// </summary>
    private const int BytesMax = 32 << 20;

    private readonly Dictionary<CallType, BoundedQueue<KeptCall>> _calls = [];
    private readonly BoundedQueue<ClusterTask> _tasks = new(KeptMax, BytesMax);
    private readonly MessageSizes _sizes = new();

    // The caller's name is looked up before the call, since TEARDOWN removes the framework.
    private string? _caller;

    public IEnumerable<KeptCall> Calls =>
        _calls.Values.SelectMany(calls => calls).OrderBy(call => call.Sequence);

    public IEnumerable<ClusterTask> Tasks => _tasks;

    public void OnCommand(Command command) =>
        _caller = CallOf(command) is null ? null : cluster.Journal.Describe(command).Framework;

    public void OnCommandApplied(Command command, long sequence, CallReply reply)
    {
        if (CallOf(command) is not { } call)
        {
            return;
        }

        // The HTTP status of an accepted SUBSCRIBE, whose response is the event stream.
        const int StreamStatus = 200;
        var status = command is Command.Subscribe && reply.IsSuccess ? StreamStatus : reply.Status;
        var kept = new KeptCall(sequence, call, _caller ?? "", status);
        if (!_calls.TryGetValue(kept.Type, out var calls))
        {
            calls = new(KeptMax, BytesMax);
            _calls[kept.Type] = calls;
        }

        calls.Add(kept, _sizes.Of(call));
    }

    public void OnLaunch(ClusterTask task) => _tasks.Add(task, _sizes.Of(task.Info));

    private static Call? CallOf(Command command) => command switch
    {
        Command.Subscribe subscribe => subscribe.Call,
        Command.Scheduler scheduler => scheduler.Call,
        _ => null,
    };
}

/// <param name="Sequence">The call's entry in the journal.</param>
/// <param name="Call">The message.</param>
/// <param name="Framework">The caller's name, or its id if the master did not know it.</param>
/// <param name="Status">The HTTP status of the answer.</param>
internal sealed record KeptCall(long Sequence, Call Call, string Framework, int Status)
{
    public CallType Type => Call.Type ?? CallType.Unknown;
}
