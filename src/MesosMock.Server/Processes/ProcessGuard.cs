using System.IO.Pipes;
using System.Text;

namespace MesosMock.Server.Processes;

/// <summary>
/// A shell that kills all processes of tasks, and deletes their sandboxes, when the mock has ended.
/// It waits for the end of its input, which comes even if the mock gets SIGKILL.
/// </summary>
internal sealed class ProcessGuard : IAsyncDisposable
{
    // The cleanup script finds task processes as ProcessTrees does. It stops them until it finds no
    // more, so that none forks or loses its parent meanwhile. Its command line does not have the
    // mock's name, which "pkill -f" would match.
    //
    // The cleanup script's input is the mark that identifies the mock's task processes, and then a
    // line "+ ID" or "- ID" for each session that begins or ends. "set --" splits /proc/ID/stat
    // after the program's name: $2 is the parent, $4 the session.
    private const string Script = """
        read -r mark
        sessions=' ' found=' ' known=
        while read -r change id; do
            case $change in
                +) sessions="$sessions$id " ;;
                -) sessions="${sessions%% $id *} ${sessions#* $id }" ;;
            esac
        done
        until [ -z "$mark" ] || [ "$found" = "$known" ]; do
            known=$found
            marked=$(grep -lsF "$mark" /proc/[0-9]*/environ)
            for path in /proc/[0-9]*; do
                id=${path#/proc/}
                case $found in *" $id "*) continue ;; esac
                read -r line <"$path/stat" || continue
                set -- ${line##*) }
                is=
                case $marked in *"$path/"*) is=marked ;; esac
                case $sessions in *" $4 "*) is=in_session ;; esac
                case $found in *" $2 "*) is=child ;; esac
                [ -z "$is" ] || { kill -STOP "$id" && found="$found$id "; }
            done
        done
        kill -KILL $found
        """;

    private readonly AnonymousPipeServerStream _input = new(PipeDirection.Out);
    private readonly Lock _writing = new();
    private readonly int _id;

    /// <param name="mark">Text that the environments of all processes contain.</param>
    /// <param name="deleted">The directory to delete; null for none.</param>
    /// <exception cref="Win32Exception">There is no shell.</exception>
    public ProcessGuard(string mark, string? deleted)
    {
        var shell = new ProgramLaunch(
            "/bin/sh",
            ["sh", "-c", $"{Script}\n{FolderRemoval.Script}"],
            "/",
            FolderRemoval.VariablesOf(deleted ?? ""));
        _id = Posix.Spawn(shell, _input.ClientSafePipeHandle);
        _input.DisposeLocalCopyOfClientHandle();
        TryWrite(mark);
    }

    /// <returns>Whether the guard still runs.</returns>
    public bool TryAdd(int session) => TryWrite($"+ {session}");

    /// <summary>Tells the cleanup shell to forget a process session, before its id can be
    /// reused.</summary>
    public void Remove(int session) => TryWrite($"- {session}");

    /// <summary>Makes the guard shell clean up after the tasks, and waits for it to
    /// finish.</summary>
    public async ValueTask DisposeAsync()
    {
        await _input.DisposeAsync().ConfigureAwait(false);
        await Posix.WaitAsync(_id).ConfigureAwait(false);
        Posix.Reap(_id);
    }

    private bool TryWrite(string line)
    {
        try
        {
            lock (_writing)
            {
                _input.Write(Encoding.ASCII.GetBytes($"{line}\n"));
            }

            return true;
        }
        catch (Exception error) when (error is IOException or ObjectDisposedException)
        {
            // The cleanup shell has exited, so the caller lets no more task processes run.
            return false;
        }
    }
}
