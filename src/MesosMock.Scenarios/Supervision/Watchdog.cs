using System.Diagnostics;

namespace MesosMock.Scenarios.Supervision;

/// <summary>A shell that kills a session and its descendants when the mock's process ends, even by
/// SIGKILL. It notices that by the end of its standard input.</summary>
/// <param name="setsidPath">The program that keeps the terminal's signals from the shell.</param>
internal sealed class Watchdog(string setsidPath) : IDisposable
{
    // After the name, /proc/ID/stat has the state, the parent, the group and the session. The 20th
    // field there is the start time, which tells whether another process has got the ID. Each
    // process is stopped first, so that it starts no other.
    private const string Script = """
        exec > /dev/null 2>&1
        read root || exit
        read_start() {
          started=
          read -r stat < /proc/$root/stat && set -- ${stat##*) } && started=${20}
        }
        read_start
        first=$started
        read line
        read_start
        [ -z "$started" ] || [ "$started" = "$first" ] || exit
        kill -STOP -$root
        found=" "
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

    private readonly Process _shell = Process.Start(
        new ProcessStartInfo(setsidPath, ["--", "/bin/sh", "-c", Script.ReplaceLineEndings("\n")])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!; // a program that cannot be started throws

    /// <param name="session">The ID of the process that leads the session.</param>
    public void Guard(int session)
    {
        try
        {
            _shell.StandardInput.WriteLine($"{session}");
        }
        catch (IOException)
        {
            // There is no /bin/sh. The program runs all the same, and ends with an orderly exit.
        }
    }

    public void Dispose()
    {
        _shell.Kill();
        _shell.Dispose();
    }
}
