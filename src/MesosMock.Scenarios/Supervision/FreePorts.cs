using System.Net;
using MesosMock.Server.Agents;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Hands out the values of <c>{free_port}</c>. Thread-safe.</summary>
internal static class FreePorts
{
    public const string Placeholder = "{free_port}";

    // A port from the system's own range could go to another socket while the framework restarts.
    // This range is below those of the systems, and below that of the agents.
    private const int First = 10_000;
    private const int Count = 10_000;

    // Ports are taken in turn, so two mocks differ even before their frameworks listen. The random
    // start keeps other processes of this program apart.
    private static int Cursor = Random.Shared.Next(Count);

    /// <exception cref="IOException">No port is free.</exception>
    public static int Take()
    {
        for (var i = 0; i < Count; i++)
        {
            var port = First + (Interlocked.Increment(ref Cursor) % Count);
            if (IsFree(IPAddress.Any, port) && IsFree(IPAddress.Loopback, port))
            {
                return port;
            }
        }

        throw new IOException($"no port from {First} to {First + Count - 1} is free");
    }

    private static bool IsFree(IPAddress address, int port) =>
        AgentPorts.IsFree(new IPEndPoint(address, port));
}
