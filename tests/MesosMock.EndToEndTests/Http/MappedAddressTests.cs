using System.Net;
using MesosMock.Server.Endpoints;
using MesosMock.Server.Http;
using MesosMock.Server.Processes;
using Microsoft.AspNetCore.Http;

namespace MesosMock.EndToEndTests.Http;

/// <summary>A listener for both IP versions sees each IPv4 address in its IPv6 form.</summary>
public sealed class MappedAddressTests
{
    [Theory]
    [InlineData("127.0.0.1", true)]
    [InlineData("127.0.0.2", true)]
    [InlineData("203.0.113.9", false)]
    public void An_address_counts_as_loopback_in_both_of_its_forms(string text, bool isLoopback)
    {
        var plain = IPAddress.Parse(text);
        var advertised = new AdvertisedAddresses(new() { Ip = "::", Port = 5050 });

        Assert.All([plain, plain.MapToIPv6()], address =>
        {
            var context = new DefaultHttpContext();
            context.Connection.RemoteIpAddress = address;
            context.Request.Host = new($"{address}");

            Assert.Equal(
                (isLoopback, isLoopback, isLoopback ? 5050 : 80),
                (LocalHttp.IsLocal(address),
                    new HostCheck().IsOwnHost(context),
                    advertised.Of(context)?.Port ?? 0));
        });
    }
}
