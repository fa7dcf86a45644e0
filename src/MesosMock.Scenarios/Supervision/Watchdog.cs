using System.Collections.Concurrent;
using System.Diagnostics;

namespace MesosMock.Scenarios.Supervision;

/// <summary>A shell that kills a session and its descendants when the mock's process ends, even by
/// SIGKILL. It notices that by the end of its standard input.</summary>
internal sealed class Watchdog : IDisposable
{
    // A daemon has left its parent and its session. Only this variable shows where it came from.
    private const string MarkName = "MESOSMOCK_PARENT";

    // After the name, /proc/ID/stat has the state, the parent, the group and the session. The 20th
    // field there is the start time, which tells whether another process has got the ID. Each
    // process is stopped first, so that it starts no other.
    private const string Script = """
        trap '' HUP INT QUIT TERM
        exec > /dev/null 2>&1
        mark=$1
        root=none
        read_start() {
          started=
          read -r stat < /proc/$root/stat && set -- ${stat##*) } && started=${20}
        }
        while read session; do
          root=$session
          read_start
          first=$started
        done
        read_start
        [ -z "$started" ] || [ "$started" = "$first" ] || root=none
        kill -STOP -$root
        found=" "
        for file in $(grep -lF "$mark" /proc/[0-9]*/environ); do
          id=${file#/proc/}
          id=${id%/environ}
          kill -STOP $id
          found="$found$id "
        done
        before=
        until [ "$found" = "$before" ]; do
          before=$found
          for file in /proc/[0-9]*/stat; do
            read -r stat < $file || continue
            id=${stat%% *}
            set -- ${stat##*) }
            case $found in
              *" $id "*) continue ;;
              *" $2 "* | *" $4 "*) ;;
              *) [ "$4" = $root ] || continue ;;
            esac
            kill -STOP $id
            found="$found$id "
          done
        done
        kill -9 $found
        kill -9 -$root
        """;

    private static readonly string MarkValue = $"{Guid.NewGuid():N}";

    // A finalizer would close the input of a forgotten shell, which would then kill all frameworks.
    private static readonly ConcurrentDictionary<Process, bool> Shells = [];

    private readonly Process _shell;

    /// <param name="setsidPath">The program that keeps the terminal's signals from the shell; null
    /// if there is none, and the shell must ignore them.</param>
    public Watchdog(string? setsidPath)
    {
        _shell = Start(setsidPath);
        Shells[_shell] = true;
    }

    /// <summary>Lets each watchdog of this mock find a program's descendants.</summary>
    public static void Mark(ProcessStartInfo start) => start.Environment[MarkName] = MarkValue;

    /// <summary>Guards a session instead of the one before.</summary>
    /// <param name="session">The ID of the process that leads the session.</param>
    public void Guard(int session) => Tell($"{session}");

    /// <summary>Guards no session any more, since its ID may be reused.</summary>
    public void Release() => Tell("none");

    public void Dispose()
    {
        _shell.Kill();
        _shell.Dispose();
        Shells.TryRemove(_shell, out _);
    }

    private static Process Start(string? setsidPath)
    {
        var script = Script.ReplaceLineEndings("\n");
        string[] shell = ["/bin/sh", "-c", script, "sh", $"{MarkName}={MarkValue}"];
        string[] words = setsidPath is null ? shell : [setsidPath, "--", .. shell];
        var start = new ProcessStartInfo(words[0], words[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        return Process.Start(start)!; // a program that cannot be started throws
    }

    private void Tell(string line)
    {
        try
        {
            _shell.StandardInput.WriteLine(line);
        }
        catch (IOException)
        {
            // There is no /bin/sh. The program runs all the same, and ends with an orderly exit.
        }
    }
}
