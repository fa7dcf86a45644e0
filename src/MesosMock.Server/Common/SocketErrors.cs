using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Common;

/// <summary>Logs once that a listener keeps failing, as it does without file descriptors.</summary>
internal sealed partial class SocketErrors(EndPoint? endPoint, ILogger logger)
{
    /// <summary>The time between two tries.</summary>
    public static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(20);

    // A client may be gone already, and a child process that is starting holds an old socket for a
    // moment. Neither is an error.
    private const int QuietErrorsMax = 50;

    private int _count;

    public void Add(SocketException error)
    {
        if (Interlocked.Increment(ref _count) == QuietErrorsMax)
        {
            PortFailed(logger, endPoint, error.Message);
        }
    }

    /// <summary>Notes that a connection was accepted.</summary>
    public void Clear() => _count = 0;

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{EndPoint:l} takes no connections: {Reason:l}; the mock keeps trying")]
    private static partial void PortFailed(ILogger logger, EndPoint? endPoint, string reason);
}
