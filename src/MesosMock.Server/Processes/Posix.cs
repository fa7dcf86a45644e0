using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace MesosMock.Server.Processes;

/// <summary>The Unix calls that .NET lacks: processes started by .NET have no session of their own,
/// and their exit code does not distinguish a signal from an exit. Starting a process and waiting
/// for it need Linux.</summary>
internal static partial class Posix
{
    public const int SignalNone = 0;
    public const int SignalHangUp = 1;
    public const int SignalInterrupt = 2;
    public const int SignalQuit = 3;
    public const int SignalKill = 9;
    public const int SignalTerminate = 15;

    private const string Library = "libc";

    // Larger than posix_spawnattr_t, posix_spawn_file_actions_t, sigset_t and siginfo_t.
    private const int StructureSize = 512;

    // POSIX_SPAWN_SETSIGDEF, _SETSIGMASK and _SETSID. .NET ignores SIGPIPE, and a task must not.
    private const short SpawnFlags = 0x04 | 0x08 | 0x80;

    private const int StandardStreams = 3;
    private const int ReadAndWrite = 2; // O_RDWR
    private const int Interrupted = 4; // EINTR
    private const int ById = 1; // P_PID
    private const int SignalChild = 17;
    private const int DefaultHandler = 0; // SIG_DFL
    private const int MayExecute = 1; // X_OK
    private const int UnreadBytes = 0x541B; // FIONREAD
    private const int ChildExited = 1; // CLD_EXITED
    private const int ChildDumped = 3; // CLD_DUMPED

    // The wait flags WEXITED and WNOWAIT, which wait for an exit without reaping the process.
    private const int ExitedAndKept = 4 | 0x0100_0000;

    public static int SignalStop { get; } = OperatingSystem.IsLinux() ? 19 : 17;

    public static int SignalContinue { get; } = OperatingSystem.IsLinux() ? 18 : 19;

    /// <summary>Starts a program as the leader of a new session.</summary>
    /// <param name="program">The program, with a path as its file.</param>
    /// <param name="streams">The program's standard input, output and error; null for
    /// /dev/null.</param>
    /// <returns>The process id.</returns>
    /// <exception cref="Win32Exception">The program cannot be executed.</exception>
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
            var started = InItsDirectory(program, actions);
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

            CloseOtherDescriptors(actions);

            // In C, the lists of arguments and of variables end with a null pointer.
            Check(PosixSpawn(
                out var id,
                started.File,
                actions,
                attributes,
                [.. started.Arguments, null],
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
    /// <returns>The child's wait status; null if something else has reaped the child.</returns>
    public static Task<int?> WaitAsync(int id) => Task.Factory.StartNew(
        () => WaitForExit(id),
        CancellationToken.None,
        TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
        TaskScheduler.Default);

    /// <summary>Waits until a child process has exited, reaps it, and returns its wait
    /// status.</summary>
    /// <returns>Null if the runtime has reaped the child, which happens if SIGCHLD was
    /// ignored.</returns>
    public static int? Reap(int id)
    {
        var reapedId = Wait(id, out var status, options: 0);
        return reapedId == id ? status : null;
    }

    /// <summary>Sends a signal. A process that is gone, or of another user, gets none.</summary>
    /// <returns>Whether a process has got it.</returns>
    public static bool Signal(int id, int signal) => Kill(id, signal) == 0;

    [LibraryImport(Library, EntryPoint = "getpgid")]
    public static partial int GetGroup(int id);

    [LibraryImport(Library, EntryPoint = "getsid")]
    public static partial int GetSession(int id);

    /// <summary>Stops ignoring SIGCHLD, since Linux discards exit statuses while it is
    /// ignored.</summary>
    public static void ResetChildSignal() => _ = SetHandler(SignalChild, DefaultHandler);

    public static void SetMode(string path, UnixFileMode mode)
    {
        if (OperatingSystem.IsLinux())
        {
            File.SetUnixFileMode(path, mode);
        }
    }

    public static bool IsExecutable(string path) =>
        File.Exists(path) && Access(path, MayExecute) == 0;

    /// <summary>The number of bytes that wait in a pipe.</summary>
    public static int CountUnread(SafePipeHandle pipe) =>
        ControlDevice((int)pipe.DangerousGetHandle(), UnreadBytes, out var count) == 0 ? count : 0;

    /// <summary>Moves a file of any type. A link is moved or replaced, never followed.</summary>
    /// <exception cref="IOException">The file cannot be moved.</exception>
    public static void Move(string from, string to)
    {
        if (Rename(from, to) != 0)
        {
            throw new IOException($"{to}: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    /// <summary>A path without symbolic links; null if it cannot be resolved. On Windows the path
    /// is returned unchanged.</summary>
    public static string? RealPath(string path)
    {
        if (OperatingSystem.IsWindows())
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

    /// <returns>The command to start, so that the program runs in its working directory.</returns>
    private static ProgramLaunch InItsDirectory(ProgramLaunch program, nint actions)
    {
        try
        {
            Check(AddChangeDirectory(actions, program.Directory));
            return program;
        }
        catch (EntryPointNotFoundException)
        {
            // glibc before 2.29 cannot change the directory of a child.
            return ThroughBash(program);
        }
    }

    /// <summary>Wraps a program's launch in bash, which unlike sh can set argv[0]. With -p it reads
    /// no startup file.</summary>
    private static ProgramLaunch ThroughBash(ProgramLaunch program)
    {
        const string Script = """cd -- "$0" && unset OLDPWD && exec -a "$2" -- "$1" "${@:3}" """;

        // Check first that the file is executable, since the shell would report that error only as
        // an exit code.
        if (Access(Path.Combine(program.Directory, program.File), MayExecute) != 0)
        {
            throw new Win32Exception(Marshal.GetLastPInvokeError());
        }

        return program with
        {
            File = "/bin/bash",
            Arguments =
                ["bash", "-pc", Script, program.Directory, program.File, .. program.Arguments],
        };
    }

    private static void CloseOtherDescriptors(nint actions)
    {
        try
        {
            Check(AddCloseFrom(actions, StandardStreams));
        }
        catch (EntryPointNotFoundException)
        {
            // musl, and glibc before 2.34, close descriptors only one by one.
            var descriptors = Directory.GetFileSystemEntries("/proc/self/fd")
                .Select(path => int.Parse(Path.GetFileName(path)));
            foreach (var descriptor in descriptors.Where(number => number >= StandardStreams))
            {
                Check(AddClose(actions, descriptor));
            }
        }
    }

    private static int? WaitForExit(int id)
    {
        var info = new byte[StructureSize];
        while (WaitWithoutReaping(ById, id, info, ExitedAndKept) < 0)
        {
            if (Marshal.GetLastPInvokeError() != Interrupted)
            {
                return null;
            }
        }

        // The offsets of si_code and si_status in siginfo_t.
        const int CodeOffset = 8;
        var statusOffset = Environment.Is64BitProcess ? 24 : 20;
        var code = BitConverter.ToInt32(info, CodeOffset);
        var status = BitConverter.ToInt32(info, statusOffset);
        return code == ChildExited
            ? WaitStatus.OfExitCode(status)
            : WaitStatus.OfSignal(status, hasDumpedCore: code == ChildDumped);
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

    [LibraryImport(Library, EntryPoint = "posix_spawn_file_actions_addclosefrom_np")]
    private static partial int AddCloseFrom(nint actions, int first);

    [LibraryImport(Library, EntryPoint = "posix_spawn_file_actions_addclose")]
    private static partial int AddClose(nint actions, int descriptor);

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

    [LibraryImport(Library, EntryPoint = "signal")]
    private static partial nint SetHandler(int signal, nint handler);

    [LibraryImport(
        Library,
        EntryPoint = "access",
        SetLastError = true,
        StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Access(string path, int mode);

    [LibraryImport(Library, EntryPoint = "ioctl")]
    private static partial int ControlDevice(int descriptor, nuint request, out int result);

    [LibraryImport(
        Library,
        EntryPoint = "rename",
        SetLastError = true,
        StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Rename(string from, string to);

    [LibraryImport(Library, EntryPoint = "kill")]
    private static partial int Kill(int id, int signal);

    [LibraryImport(Library, EntryPoint = "realpath", StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint Resolve(string path, nint buffer);
}
