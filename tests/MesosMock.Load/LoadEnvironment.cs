using System.Diagnostics;

namespace MesosMock.Load;

/// <summary>What the client tells its own runtime.</summary>
internal static class LoadEnvironment
{
    /// <summary>Lets socket operations complete on the threads that poll: the client needs about
    /// half the processor time for a call, which the server then has.</summary>
    private const string InlineCompletions = "DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS";

    /// <summary>To be called before the first socket is made.</summary>
    public static void Prepare() => Environment.SetEnvironmentVariable(InlineCompletions, "1");

    /// <summary>
    /// Keeps it from another program. It would change a server's speed, and a build hung with it.
    /// </summary>
    public static void KeepFrom(ProcessStartInfo start) =>
        start.Environment.Remove(InlineCompletions);
}
