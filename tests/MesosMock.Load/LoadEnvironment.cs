using System.Diagnostics;

namespace MesosMock.Load;

/// <summary>The load client's settings for its own runtime.</summary>
internal static class LoadEnvironment
{
    /// <summary>Lets socket operations complete on the polling threads: the client needs about half
    /// the processor time per call, which leaves more for the server.</summary>
    private const string InlineCompletions = "DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS";

    /// <summary>Turns on inline socket completions; must be called before the first socket is
    /// created.</summary>
    public static void Prepare() => Environment.SetEnvironmentVariable(InlineCompletions, "1");

    /// <summary>Keeps another program from inheriting the inline completions variable. It would
    /// change a server's speed, and a build hung with it.</summary>
    public static void KeepFrom(ProcessStartInfo start) =>
        start.Environment.Remove(InlineCompletions);
}
