using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Simulation.Master;

namespace MesosMock.Server.Http;

/// <summary>Where one client reaches the mock.</summary>
/// <param name="Host">The name or address.</param>
/// <param name="Ip">The address behind it.</param>
/// <param name="Port">The master's port.</param>
/// <param name="AgentIp">What marks agents that listen on all addresses; null if none does.</param>
internal sealed record ClientAddress(string Host, string Ip, int Port, string? AgentIp)
{
    public MasterInfo Adapt(MasterInfo info) =>
        info.Hostname == Host && info.Port == Port && info.Address?.Ip is not null
            ? info
            : MasterInfos.At(info, Host, Ip, Port);

    public Event Adapt(Event @event) => @event switch
    {
        { Subscribed: { MasterInfo: { } info } subscribed } =>
            @event with { Subscribed = subscribed with { MasterInfo = Adapt(info) } },
        { Offers: { } offers } when AgentIp is not null => @event with
        {
            Offers = offers with
            {
                Offers = [.. offers.Offers.Select(offer => offer with { Url = Adapt(offer.Url) })],
            },
        },
        _ => @event,
    };

    private Url? Adapt(Url? url) => url is not null && url.Address.Ip == AgentIp
        ? url with { Address = url.Address with { Hostname = Host, Ip = Ip } }
        : url;
}
