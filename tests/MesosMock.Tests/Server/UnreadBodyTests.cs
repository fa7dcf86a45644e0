using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace MesosMock.Tests.Server;

/// <summary>The wait for a body that the answer does not need.</summary>
public sealed class UnreadBodyTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_connection_breaks_if_its_master_has_ended_during_the_wait(bool hasEnded)
    {
        var master = new MasterLifetime();
        var connection = new Connection();
        var context = new DefaultHttpContext();
        context.Features.Set(master);
        context.Features.Set<IHttpRequestLifetimeFeature>(connection);
        context.Request.ContentLength = 2;
        context.Request.Body = new MemoryStream("{}"u8.ToArray());
        if (hasEnded)
        {
            master.End();
        }

        await UnreadBody.PeekAsync(context, bytesMax: 100);

        Assert.Equal(hasEnded, connection.IsAborted);
    }

    private sealed class Connection : IHttpRequestLifetimeFeature
    {
        public CancellationToken RequestAborted { get; set; }

        public bool IsAborted { get; private set; }

        public void Abort() => IsAborted = true;
    }
}
