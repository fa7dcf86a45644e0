using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Server.Http;

/// <summary>The address at which a particular client reaches the mock.</summary>
/// <param name="Host">The name or address.</param>
/// <param name="Ip">The IP address that the host resolves to.</param>
/// <param name="Port">The master's port.</param>
/// <param name="AgentIp">The IP that agents on a wildcard address advertise; null for none.</param>
internal sealed record ClientAddress(string Host, string Ip, int Port, string? AgentIp)
{
    public MasterInfo Adapt(MasterInfo info)
    {
        var isAdapted = info.Hostname == Host && info.Port == Port && info.Address?.Ip is not null;
        return isAdapted ? info : MasterInfos.At(info, Host, Ip, Port);
    }

    public Event Adapt(Event @event)
    {
        if (@event.Subscribed is { MasterInfo: { } info } subscribed)
        {
            return @event with { Subscribed = subscribed with { MasterInfo = Adapt(info) } };
        }

        if (@event.Offers is { } offers && AgentIp is not null)
        {
            var adapted = offers.Offers.Select(offer => offer with { Url = AdaptUrl(offer.Url) });
            return @event with { Offers = offers with { Offers = [.. adapted] } };
        }

        return @event;
    }

    private Url? AdaptUrl(Url? url)
    {
        if (url is null || url.Address.Ip != AgentIp)
        {
            return url;
        }

        return url with { Address = url.Address with { Hostname = Host, Ip = Ip } };
    }
}
