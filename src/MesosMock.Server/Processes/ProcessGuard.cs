using System.Collections.Concurrent;
using System.Diagnostics;

namespace MesosMock.Server.Processes;

/// <summary>
/// A shell that kills the processes of frameworks or tasks when the mock has ended, and then
/// deletes a folder. It waits for the end of its input, which comes even if the mock gets SIGKILL.
/// </summary>
internal sealed class ProcessGuard
{
    // The input is the mark, and then a line "+ ID" or "- ID" for each session that begins or ends.
    // The command line does not have the mock's name, which "pkill -f" would match.
    //
    // The script finds processes as ProcessFamily does. It stops them until it finds no more, so
    // that none forks or loses its parent meanwhile. "set --" splits /proc/ID/stat after the
    // program's name: $2 is the parent, $4 the session, and ${20} the start time, which tells
    // whether another process has got a session's id.
    private const string Script = """
        trap '' HUP INT QUIT TERM
        exec 3>&1 >/dev/null 2>&1
        read_start() {
            started=
            read -r line <"/proc/$id/stat" && set -- ${line##*) } && started=${20}
        }
        read -r mark
        sessions=' ' owned=' ' found=' ' groups= is_growing=$mark
        while read -r change id; do
            case $change$sessions in
                +*) read_start; eval "start_$id=\$started"; sessions="$sessions$id " ;;
                -*" $id "*) unset "start_$id"; sessions="${sessions%% $id *} ${sessions#* $id }" ;;
            esac
        done
        for id in $sessions; do
            read_start
            eval "first=\$start_$id"
            [ -z "$started" ] || [ "$started" = "$first" ] || continue
            kill -STOP "-$id"
            owned="$owned$id " groups="$groups -$id"
        done
        while [ -n "$is_growing" ]; do
            is_growing=
            marked=$(grep -lF "$mark" /proc/[0-9]*/environ)
            for path in /proc/[0-9]*; do
                id=${path#/proc/}
                case $found in *" $id "*) continue ;; esac
                read -r line <"$path/stat" || continue
                set -- ${line##*) }
                is=
                case $marked in *"$path/"*) is=marked ;; esac
                case $owned in *" $4 "*) is=in_session ;; esac
                case $found in *" $2 "* | *" $4 "*) is=descendant ;; esac
                [ -n "$is" ] || continue
                found="$found$id "
                kill -STOP "$id" && is_growing=yes
            done
        done
        kill -9 $found $groups
        """;

    // A finalizer would close the input of a forgotten shell, which would then kill all it guards.
    private static readonly ConcurrentDictionary<Process, bool> Shells = [];

    private readonly Lock _writing = new();
    private readonly Process _shell;

    /// <param name="mark">Text that the environments of all guarded processes contain.</param>
    /// <param name="deleted">The folder to delete; null for none.</param>
    /// <exception cref="Win32Exception">There is no shell.</exception>
    public ProcessGuard(string mark, string? deleted = null)
    {
        _shell = StartShell(deleted ?? "");
        Shells[_shell] = true;
        TryWrite(mark);
    }

    /// <summary>The program that gives a child its own session, which .NET cannot; null if there is
    /// none. Without it the shell still ignores the terminal's signals.</summary>
    public static string? SetsidPath { get; } = OperatingSystem.IsWindows()
        ? null
        : $"{ProcessTrees.SearchPath}:/usr/bin:/bin".Split(':')
            .Select(folder => Path.Combine(folder, "setsid"))
            .FirstOrDefault(Posix.IsExecutable);

    /// <returns>Whether the guard still runs.</returns>
    public bool TryAdd(int session) => TryWrite($"+ {session}");

    /// <summary>Forgets a session, since its id may be reused.</summary>
    public void Remove(int session) => TryWrite($"- {session}");

    /// <summary>Ends the guard, which then kills and deletes nothing.</summary>
    public void Dismiss()
    {
        _shell.Kill();
        Forget();
    }

    /// <summary>Ends the guard as the end of the mock would, and waits for its work.</summary>
    public async Task CleanUpAsync()
    {
        // Closing the writer would flush, which throws if the shell has exited.
        await _shell.StandardInput.BaseStream.DisposeAsync().ConfigureAwait(false);

        // .NET learns of no exit in a program that ignores SIGCHLD, so the shell keeps its output
        // open until its end.
        using (var output = _shell.StandardOutput)
        {
            await output.ReadToEndAsync().ConfigureAwait(false);
        }

        Forget();
    }

    private static Process StartShell(string deleted)
    {
        var script = $"{Script}\n{FolderRemoval.Script}".ReplaceLineEndings("\n");
        string[] shell = ["/bin/sh", "-c", script];
        string[] words = SetsidPath is null ? shell : [SetsidPath, "--", .. shell];
        var start = new ProcessStartInfo(words[0], words[1..])
        {
            WorkingDirectory = "/",
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment.Clear();
        foreach (var (name, value) in FolderRemoval.VariablesOf(deleted))
        {
            start.Environment[name] = value;
        }

        return Process.Start(start)!; // a program that cannot be started throws
    }

    private bool TryWrite(string line)
    {
        try
        {
            lock (_writing)
            {
                _shell.StandardInput.WriteLine(line);
            }

            return true;
        }
        catch (Exception error) when (error is IOException or InvalidOperationException)
        {
            // The shell has ended, or has never run. The caller decides what may run without it.
            return false;
        }
    }

    private void Forget()
    {
        _shell.Dispose();
        Shells.TryRemove(_shell, out _);
    }
}
