using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Common;

/// <summary>Logs the errors of a listener, and warns once if they go on.</summary>
internal sealed partial class SocketErrors(EndPoint? endPoint, ILogger logger)
{
    /// <summary>The pause before a listener retries after a socket error.</summary>
    public static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(20);

    // This many socket errors pass without a warning: a client may be gone already, or a starting
    // child process may briefly hold an old socket.
    private const int QuietErrorsMax = 50;

    private const int SpareDescriptorsMax = 256;

    private static readonly long DescriptorMax = FindDescriptorMax();

    private int _count;
    private bool _hasRefused;

    public void Add(SocketException error)
    {
        SocketFailed(logger, endPoint, error.Message);
        if (Interlocked.Increment(ref _count) == QuietErrorsMax)
        {
            PortFailed(logger, endPoint, error.Message);
        }
    }

    /// <summary>Closes an accepted connection if it took one of the last file descriptors. The
    /// shared runtime needs some for each new thread, and ends the process without them.</summary>
    /// <returns>Whether the connection stays open.</returns>
    public bool TryKeep(Socket accepted)
    {
        _count = 0;

        // A new file descriptor gets the lowest free number, so a high number means that few are
        // left.
        if (accepted.SafeHandle.DangerousGetHandle() <= DescriptorMax)
        {
            return true;
        }

        accepted.Dispose();
        if (!_hasRefused)
        {
            _hasRefused = true;
            PortFailed(logger, endPoint, "too many open files (ulimit -n)");
        }

        return false;
    }

    private static long FindDescriptorMax()
    {
        var openFiles = OperatingSystem.IsLinux() ? 7 : 8; // RLIMIT_NOFILE
        Span<nuint> limits = stackalloc nuint[2];
        if (OperatingSystem.IsWindows() || ReadLimit(openFiles, limits) != 0)
        {
            return long.MaxValue;
        }

        var limit = long.CreateSaturating(limits[0]);
        return limit - Math.Min(SpareDescriptorsMax, limit / 4);
    }

    [LibraryImport("libc", EntryPoint = "getrlimit")]
    private static partial int ReadLimit(int resource, Span<nuint> softAndHard);

    [LoggerMessage(Level = LogLevel.Debug, Message = "{EndPoint:l}: {Reason:l}")]
    private static partial void SocketFailed(ILogger logger, EndPoint? endPoint, string reason);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{EndPoint:l} takes no connections: {Reason:l}; the mock keeps trying")]
    private static partial void PortFailed(ILogger logger, EndPoint? endPoint, string reason);
}
