using MesosMock.Protocol.V1.Scheduler;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using ExecutorCall = MesosMock.Protocol.V1.Executor.Call;
using MasterCall = MesosMock.Protocol.V1.Master.Call;

namespace MesosMock.Server.Endpoints;

/// <summary>Runs the streams of schedulers, operators and executors, from SUBSCRIBE to the end.
/// </summary>
internal sealed class SubscriptionHandler(EndpointServices services)
{
    private static readonly CallReply Opened = new(StatusCodes.Status200OK, "");

    private readonly ClientProcesses _clients = new(services.Streams.Time);
    private readonly RequestWatch _watch = new(services);

    /// <summary>Opens a scheduler's stream and waits for its end.</summary>
    /// <returns>Completes when the stream has ended and the simulator knows that.</returns>
    public async Task ServeSchedulerAsync(HttpContext context, Call call, WireFormat format)
    {
        var process = await FindProcessAsync(context.Connection, call);

        // Random even if the run has a given seed: a stream id must never repeat.
        var streamId = Guid.NewGuid().ToString();
        context.Response.Headers[SchedulerEndpoint.StreamIdHeader] = streamId;
        _watch.OnSubscribed(context, call.Subscribe!.FrameworkInfo.Name); // validated
        var output = await RecordOutput.StartAsync(context, format);
        using var stream = new SchedulerStream(streamId, format, output, services.Streams)
        {
            Framework = call.Subscribe?.FrameworkInfo.Name,
            Address = services.Addresses.Of(context),
            Socket = context.Features.Get<IConnectionSocketFeature>()?.Socket,
        };
        Command opening = services.IsAtDeposed(context)
            ? new Command.AtDeposed(services.Master, streamId, call)
            : new Command.Subscribe(streamId, call) { Process = process };
        await RunAsync(
            context,
            stream,
            output,
            new TrafficMessage.OfScheduler(call),
            () => WireText.ForLog(call),
            opening);
    }

    /// <summary>Opens an operator's event stream and waits for its end. The stream id is not sent
    /// to the client.</summary>
    /// <returns>Completes when the stream has ended and the simulator knows that.</returns>
    public async Task ServeOperatorAsync(
        HttpContext context, MasterCall call, WireFormat format, ViewRights rights)
    {
        // Prepare a snapshot of the cluster, which is the first event of an operator's stream.
        await services.Loop.PrepareViewAsync();
        var streamId = Guid.NewGuid().ToString();
        var output = await RecordOutput.StartAsync(context, format);
        using var stream = new OperatorStream(streamId, format, output, services.Streams)
        {
            Rights = rights,
        };
        await RunAsync(
            context,
            stream,
            output,
            new TrafficMessage.OfOperator(call),
            () => WireText.ForLog(call),
            new Command.Watch(streamId));
    }

    /// <summary>Opens an executor's stream and waits for its end.</summary>
    /// <returns>Completes when the stream has ended and the simulator knows that.</returns>
    public async Task ServeExecutorAsync(
        HttpContext context, Protocol.V1.AgentId agent, ExecutorCall call, WireFormat format)
    {
        var streamId = Guid.NewGuid().ToString();
        var output = await RecordOutput.StartAsync(context, format);
        using var stream = new ExecutorStream(streamId, format, output, services.Streams);
        await RunAsync(
            context,
            stream,
            output,
            call: null,
            () => WireText.ForLog(call),
            new Command.Executor(agent, streamId, call));
    }

    private async ValueTask<ClientProcess?> FindProcessAsync(ConnectionInfo connection, Call call)
    {
        var name = call.Subscribe!.FrameworkInfo.Name; // validated
        if (!services.Options.FindsFrameworkProcess || connection.RemoteIpAddress is not { } address
            || !await services.Loop.ReadAsync(
                cluster => cluster.Observers.ManualStops.Follows(name)))
        {
            return null;
        }

        // The search reads files, which must not block the socket's thread.
        return await Task.Run(
            () => _clients.Find(new(address, connection.RemotePort), connection.LocalPort));
    }

    private async Task RunAsync(
        HttpContext context,
        EventStream stream,
        RecordOutput output,
        TrafficMessage? call,
        Func<string> textOfCall,
        Command opening)
    {
        LogOpened(context, stream, textOfCall);
        services.Hub.Add(stream);
        try
        {
            var framework = (stream as SchedulerStream)?.Framework;
            if (framework is not null)
            {
                _watch.OnStreamAdded(context, framework, stream.Id);
            }

            if (services.Traffic.IsOn && call is not null)
            {
                services.Traffic.End(context, call, stream.Id, Opened, framework);
            }

            await services.PostAsync(context, opening);
            var end = await WaitForEndAsync(context, stream);
            await CloseAsync(context, stream, output, end);
        }
        finally
        {
            services.Hub.Remove(stream);
        }
    }

    private static async Task<StreamEnd> WaitForEndAsync(HttpContext context, EventStream stream)
    {
        // Kestrel also cancels this token if the client only closes its sending side, which ends a
        // stream at a master, too (3rdparty/libprocess/src/process.cpp).
        using var whenGone = context.RequestAborted.UnsafeRegister(FinishByClient, stream);
        return await stream.Ended;

        static void FinishByClient(object? state)
        {
            var abandoned = (EventStream)state!;
            abandoned.Finish(StreamEnd.ByClient);
        }
    }

    private async Task CloseAsync(
        HttpContext context, EventStream stream, RecordOutput output, StreamEnd end)
    {
        // A stream that was cut for being slow is logged as a warning below.
        if (end != StreamEnd.BehindBound && services.Logger.IsEnabled(LogLevel.Debug))
        {
            services.Logger.StreamOver(stream.Id, end.ToString());
        }

        switch (end)
        {
            case StreamEnd.BehindBound:
                services.Logger.StreamCut(stream.Id, services.Options.StreamBacklogBytesMax);
                context.Abort();
                break;
            case StreamEnd.ByFault:
                await BreakOffAsync(context, stream, output);
                break;
            case StreamEnd.ByMaster
                when stream is OperatorStream && MasterLifetime.Of(context) is { IsOver: true }:
                // A crashed master closes the event stream without the terminating HTTP chunk.
                await BrokenConnection.CloseAsync(context, services.Streams.Time);
                break;
            default:
                await output.EndAsync();
                break;
        }

        // The simulator knows the streams that it ended; all others are reported to it.
        var isEndedBySimulator = end is StreamEnd.ByMaster or StreamEnd.ByFault;
        if (!isEndedBySimulator)
        {
            Command closed = stream is ExecutorStream
                ? new Command.ExecutorStreamClosed(stream.Id)
                : new Command.StreamClosed(stream.Id);
            await services.Loop.PostAsync(closed);
        }
    }

    private async Task BreakOffAsync(
        HttpContext context, EventStream stream, RecordOutput output)
    {
        if (stream.Cut == StreamCut.MidRecord)
        {
            // The beginning of a RecordIO record that never ends.
            await output.WriteAsync("100\n{"u8);
        }

        if (stream.Cut == StreamCut.Fin)
        {
            await BrokenConnection.CloseAsync(context, services.Streams.Time);
        }
        else
        {
            await BrokenConnection.ResetAfterSendingAsync(context, services.Streams.Time);
        }
    }

    private void LogOpened(HttpContext context, EventStream stream, Func<string> textOfCall)
    {
        if (services.Logger.IsEnabled(LogLevel.Debug))
        {
            var peer = $"{context.Connection.RemoteIpAddress}:{context.Connection.RemotePort}";
            services.Logger.StreamOpened(stream.Id, peer, MediaType.Of(stream.Format));
        }

        if (services.Logger.IsEnabled(LogLevel.Trace))
        {
            services.Logger.CallReceived(stream.Id, textOfCall());
        }
    }
}
