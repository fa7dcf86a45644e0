using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace MesosMock.Server.Processes;

/// <summary>
/// The calls of Linux that .NET lacks: its processes have no session of their own, and their exit
/// code does not tell a signal from an exit.
/// </summary>
internal static partial class Posix
{
    public const int SignalKill = 9;
    public const int SignalTerminate = 15;
    public const int SignalContinue = 18;
    public const int SignalStop = 19;

    private const string Library = "libc";

    // Larger than posix_spawnattr_t, posix_spawn_file_actions_t, sigset_t and siginfo_t.
    private const int StructureSize = 512;

    // POSIX_SPAWN_SETSIGDEF, _SETSIGMASK and _SETSID. .NET ignores SIGPIPE, and a task must not.
    private const short SpawnFlags = 0x04 | 0x08 | 0x80;

    private const int StandardStreams = 3;
    private const int ReadAndWrite = 2; // O_RDWR
    private const int Interrupted = 4; // EINTR
    private const int ById = 1; // P_PID

    // WEXITED and WNOWAIT.
    private const int ExitedAndKept = 4 | 0x0100_0000;

    /// <summary>Starts a program as the leader of a new session.</summary>
    /// <param name="program">The program, with a path as its file.</param>
    /// <param name="streams">Its standard input, output and error; null for /dev/null.</param>
    /// <returns>The process id.</returns>
    /// <exception cref="Win32Exception">It cannot be executed.</exception>
    public static int Spawn(ProgramLaunch program, params SafePipeHandle?[] streams)
    {
        string[] variables = [.. program.Environment.Select(pair => $"{pair.Key}={pair.Value}")];
        var memory = Marshal.AllocHGlobal(3 * StructureSize);
        var actions = memory;
        var attributes = memory + StructureSize;
        var signals = memory + (2 * StructureSize);
        try
        {
            Check(InitializeActions(actions));
            Check(InitializeAttributes(attributes));
            Check(SetFlags(attributes, SpawnFlags));
            Check(FillSignals(signals));
            Check(SetDefaultSignals(attributes, signals));
            Check(EmptySignals(signals));
            Check(SetBlockedSignals(attributes, signals));
            Check(AddChangeDirectory(actions, program.Directory));
            for (var i = 0; i < StandardStreams; i++)
            {
                if (streams.ElementAtOrDefault(i) is { } stream)
                {
                    Check(AddDuplicate(actions, (int)stream.DangerousGetHandle(), i));
                }
                else
                {
                    Check(AddOpen(actions, i, "/dev/null", ReadAndWrite, mode: 0));
                }
            }

            // In C, the lists of arguments and of variables end with a null pointer.
            Check(PosixSpawn(
                out var id,
                program.File,
                actions,
                attributes,
                [.. program.Arguments, null],
                [.. variables, null]));
            return id;
        }
        finally
        {
            _ = DestroyActions(actions);
            Marshal.FreeHGlobal(memory);
        }
    }

    /// <summary>
    /// Waits on a thread of its own until a child has exited. The child stays a zombie until
    /// <see cref="Reap"/>, so that its id is not given to another process.
    /// </summary>
    public static Task WaitAsync(int id) => Task.Factory.StartNew(
        () => WaitForExit(id),
        CancellationToken.None,
        TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
        TaskScheduler.Default);

    /// <summary>Waits until a child has exited, and takes its wait status.</summary>
    /// <returns>Null if the runtime has reaped it, as it does where SIGCHLD was ignored.</returns>
    public static int? Reap(int id)
    {
        var reapedId = Wait(id, out var status, options: 0);
        return reapedId == id ? status : null;
    }

    /// <summary>Sends a signal. A process that is gone, or of another user, gets none.</summary>
    public static void Signal(int id, int signal) => _ = Kill(id, signal);

    /// <summary>A path without symbolic links; null if it leads nowhere. Other systems
    /// than Linux have no sandboxes, and get the path back.</summary>
    public static string? RealPath(string path)
    {
        if (!OperatingSystem.IsLinux())
        {
            return path;
        }

        if (path.Contains('\0'))
        {
            return null;
        }

        var real = Resolve(path, buffer: 0);
        var text = Marshal.PtrToStringUTF8(real);
        Marshal.FreeHGlobal(real);
        return text;
    }

    private static void WaitForExit(int id)
    {
        var info = new byte[StructureSize];
        bool isInterruptedBySignal;
        do
        {
            var hasFailed = WaitWithoutReaping(ById, id, info, ExitedAndKept) < 0;
            isInterruptedBySignal = hasFailed && Marshal.GetLastPInvokeError() == Interrupted;
        }
        while (isInterruptedBySignal);
    }

    private static void Check(int error)
    {
        if (error != 0)
        {
            throw new Win32Exception(error);
        }
    }

    [LibraryImport(Library, EntryPoint = "posix_spawn", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int PosixSpawn(
        out int id, string file, nint actions, nint attributes, string?[] words, string?[] values);

    [LibraryImport(Library, EntryPoint = "posix_spawn_file_actions_init")]
    private static partial int InitializeActions(nint actions);

    [LibraryImport(Library, EntryPoint = "posix_spawn_file_actions_destroy")]
    private static partial int DestroyActions(nint actions);

    [LibraryImport(Library, EntryPoint = "posix_spawn_file_actions_adddup2")]
    private static partial int AddDuplicate(nint actions, int from, int to);

    [LibraryImport(
        Library,
        EntryPoint = "posix_spawn_file_actions_addopen",
        StringMarshalling = StringMarshalling.Utf8)]
    private static partial int AddOpen(nint actions, int to, string path, int flags, uint mode);

    [LibraryImport(
        Library,
        EntryPoint = "posix_spawn_file_actions_addchdir_np",
        StringMarshalling = StringMarshalling.Utf8)]
    private static partial int AddChangeDirectory(nint actions, string path);

    [LibraryImport(Library, EntryPoint = "posix_spawnattr_init")]
    private static partial int InitializeAttributes(nint attributes);

    [LibraryImport(Library, EntryPoint = "posix_spawnattr_setflags")]
    private static partial int SetFlags(nint attributes, short flags);

    [LibraryImport(Library, EntryPoint = "posix_spawnattr_setsigdefault")]
    private static partial int SetDefaultSignals(nint attributes, nint signals);

    [LibraryImport(Library, EntryPoint = "posix_spawnattr_setsigmask")]
    private static partial int SetBlockedSignals(nint attributes, nint signals);

    [LibraryImport(Library, EntryPoint = "sigfillset")]
    private static partial int FillSignals(nint signals);

    [LibraryImport(Library, EntryPoint = "sigemptyset")]
    private static partial int EmptySignals(nint signals);

    [LibraryImport(Library, EntryPoint = "waitid", SetLastError = true)]
    private static partial int WaitWithoutReaping(int kind, int id, [Out] byte[] info, int options);

    [LibraryImport(Library, EntryPoint = "waitpid")]
    private static partial int Wait(int id, out int status, int options);

    [LibraryImport(Library, EntryPoint = "kill")]
    private static partial int Kill(int id, int signal);

    [LibraryImport(Library, EntryPoint = "realpath", StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint Resolve(string path, nint buffer);
}
