using System.Collections.Concurrent;
using System.Net;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// The endpoint where stand-ins for <c>mesos-agent</c> register. Only a stand-in for
/// <c>mesos-master</c> has it. Like a master by default, it requires no Mesos credential. It
/// accepts only agents on this computer. Their flags can name files, so they must have the control
/// API's token if there is one, and else be of the mock's user or of root.
/// </summary>
internal sealed class StandInEndpoint(EndpointServices services)
{
    private static readonly TimeSpan SilenceMax = 3 * StandInLink.PingInterval;

    // Each of these .NET tasks completes when the agent process that has the address has ended.
    private readonly ConcurrentDictionary<AgentEndPoint, Task> _processes = new();

    public async Task HandleAsync(HttpContext context)
    {
        var upgrade = context.Features.Get<IHttpUpgradeFeature>();
        var isLocal = context.Connection.RemoteIpAddress is { } peer && LocalHttp.IsLocal(peer);
        var isAgent = context.Request.Headers.Upgrade == StandInLink.Protocol;
        var isTrusted = services.Options.ControlToken is null
            ? PeerUsers.Of(context) != PeerUser.Other
            : services.ControlAccess.IsGrantedTo(context);
        if (upgrade is not { IsUpgradableRequest: true } || !isLocal || !isAgent || !isTrusted)
        {
            await PlainResponse.SendEmpty(context, StatusCodes.Status403Forbidden);
            return;
        }

        context.Response.Headers.Upgrade = StandInLink.Protocol;
        var link = new StandInLink(await upgrade.UpgradeAsync());
        var start = await link.ReceiveAsync(services.Stopping);
        if (start is not { Flags: { } given, Saved: { } saved })
        {
            return;
        }

        // Leave the socket's thread, which reading the agent's flags would block.
        await Task.Yield();
        var flags = services.Options.ReadAgentFlags!(given); // else there is no such endpoint
        var refusal = flags.Problems is [var problem, ..]
            ? problem
            : await ServeAsync(link, flags, saved);
        if (refusal is not null)
        {
            await link.SendAsync(new(StandInMessageKind.Refused, refusal));
        }
    }

    /// <returns>Why the agent cannot start; null if it has run, or is to try again.</returns>
    private async Task<string?> ServeAsync(
        StandInLink link, StandInFlags flags, SavedAgentState saved)
    {
        var listener = await ChooseAddressAsync(flags, saved);
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        if (!await TryTakeAsync(listener, ended.Task))
        {
            return $"Failed to bind on {listener.Ip}:{listener.Port}: Address already in use";
        }

        try
        {
            var start = new Command.StartAgent(listener, flags.Settings, saved);
            var reply = await services.Loop.PostAsync(start);
            if (!reply.IsSuccess)
            {
                return reply.Status == StandInAgents.NoLeaderStatus ? null : reply.Body;
            }

            var warning =
                StandInAgents.DescribeLoneDomain(flags.Settings.Group, services.Options.Cluster);
            await FollowAsync(link, listener, warning);
            return null;
        }
        finally
        {
            _processes.TryRemove(listener, out _);
            ended.SetResult();
        }
    }

    /// <summary>Chooses a stand-in agent's address. With port 0, a restarted agent gets its
    /// previous port.</summary>
    private async Task<AgentEndPoint> ChooseAddressAsync(StandInFlags flags, SavedAgentState saved)
    {
        var ip = flags.Ip ?? $"{services.Options.Address}";
        if (flags.Port > 0)
        {
            return new AgentEndPoint(ip, flags.Port);
        }

        var former = await services.Loop.ReadAsync(cluster => cluster.Simulator.AgentTable.All
            .FirstOrDefault(agent => agent.Id.Value == saved.Id)?.Listener);
        return former ?? new AgentEndPoint(ip, AgentPorts.FindFree(IPAddress.Parse(ip), count: 1));
    }

    private async Task<bool> TryTakeAsync(AgentEndPoint listener, Task ended)
    {
        // A restarted agent may reconnect before the end of its old connection has been read.
        if (_processes.TryGetValue(listener, out var earlier))
        {
            await Task.WhenAny(earlier, Task.Delay(SilenceMax, services.Streams.Time));
        }

        var isOpenHere = await services.Loop.ReadAsync(cluster =>
            new StandInAgents(cluster.Simulator).FindAt(listener) is { IsRunning: true });
        var address = new IPEndPoint(IPAddress.Parse(listener.Ip), listener.Port);
        return (isOpenHere || AgentPorts.IsFree(address)) && _processes.TryAdd(listener, ended);
    }

    /// <summary>Answers a stand-in agent's messages until its process ends or the master removes
    /// the agent.</summary>
    private async Task FollowAsync(StandInLink link, AgentEndPoint listener, string? warning)
    {
        while (await services.Loop.ReadAsync(cluster => FindId(cluster, listener)) is { } id)
        {
            await link.SendAsync(new(StandInMessageKind.Registered, id, Warning: warning));
            var message = await ReceiveAsync(link, listener);
            if (message is null)
            {
                await SignalAsync(listener, AgentSignal.Exit);
                return;
            }

            if (message.Kind == StandInMessageKind.Shutdown)
            {
                await SignalAsync(listener, AgentSignal.Shutdown);
                break;
            }
        }

        await link.SendAsync(new(StandInMessageKind.Shutdown));
    }

    /// <summary>Reads a stand-in agent's next message. After a long silence the agent counts as
    /// suspended by SIGSTOP.</summary>
    private async Task<StandInMessage?> ReceiveAsync(StandInLink link, AgentEndPoint listener)
    {
        var receiving = link.ReceiveAsync(services.Stopping);
        await Task.WhenAny(receiving, Task.Delay(SilenceMax, services.Streams.Time));
        if (receiving.IsCompleted)
        {
            return await receiving;
        }

        await SignalAsync(listener, AgentSignal.Pause);
        var message = await receiving;
        if (message is not null)
        {
            await SignalAsync(listener, AgentSignal.Resumption);
        }

        return message;
    }

    private async Task SignalAsync(AgentEndPoint listener, AgentSignal signal)
    {
        if (!services.Stopping.IsCancellationRequested)
        {
            await services.Loop.PostAsync(new Command.SignalAgent(listener, signal));
        }
    }

    private static string? FindId(ObservedCluster cluster, AgentEndPoint listener)
    {
        var agent = new StandInAgents(cluster.Simulator).FindAt(listener);
        return agent is { IsPresent: true } ? agent.Id.Value : null;
    }
}
