using System.Diagnostics;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Configures which thread handles socket events.</summary>
internal static class SocketThreads
{
    // Read once by System.Net.Sockets (SocketAsyncEngine.Unix.cs), before the first socket.
    // RuntimeWorkaroundTests fails if the runtime drops it.
    public const string InlineCompletions = "DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS";

    private static bool IsSetByMock { get; set; }

    /// <summary>
    /// Lets the thread that receives a call also answer it. Waking another thread would take longer
    /// than most responses. Slow work must move to another thread.
    /// </summary>
    /// <remarks>A value that the user has set is kept.</remarks>
    public static void UseInlineCompletions()
    {
        if (Environment.GetEnvironmentVariable(InlineCompletions) is null)
        {
            Environment.SetEnvironmentVariable(InlineCompletions, "1");
            IsSetByMock = true;
        }
    }

    /// <summary>Hides inline socket completions from a child process: with them, a .NET framework
    /// that blocks in a handler can deadlock.</summary>
    public static ProcessStartInfo HideFrom(ProcessStartInfo start)
    {
        if (IsSetByMock)
        {
            start.Environment.Remove(InlineCompletions);
        }

        return start;
    }
}
