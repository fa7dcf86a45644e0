using System.Net;
using MesosMock.Server.Control;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.EndToEndTests.Control;

/// <summary>A mock with the checks of <c>grade</c> and an idle framework. Its time stands still, so
/// a check waits for a steady framework until it is cancelled.</summary>
internal sealed class CheckingMaster(
    MasterServer server, ClientSetup setup, Subscriber subscriber) : IAsyncDisposable
{
    public Uri Url => new(setup.Masters[0]);

    public required ConsoleChecks Checks { get; init; }

    public required FrameworkView Framework { get; init; }

    public static async Task<CheckingMaster> StartAsync()
    {
        var host = new TaskCompletionSource<ICheckHost>();
        var options = new MasterServerOptions
        {
            Address = IPAddress.Loopback,
            Port = 0,
            Cluster = new() { Seed = 1 },
            Checks = host.Task,
        };
        var time = new TestClock();
        var server = await MasterServer.StartAsync(options, NullLoggerFactory.Instance, time);
        var setup = new ClientSetup(options, server);
        var checks = new ConsoleChecks(new(server, options, time));
        host.SetResult(checks);
        var subscriber = await Subscriber.SubscribeAsync(server.EndPoint.Port, Subscriber.IdleInfo);
        var view = await server.TakeViewAsync();
        return new(server, setup, subscriber) { Checks = checks, Framework = view.Frameworks[0] };
    }

    public async ValueTask DisposeAsync()
    {
        await Checks.DisposeAsync();
        subscriber.Dispose();
        setup.Dispose();
        await server.DisposeAsync();
    }
}
