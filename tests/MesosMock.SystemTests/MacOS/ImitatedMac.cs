using System.Diagnostics;
using System.Text;

namespace MesosMock.SystemTests.MacOS;

/// <summary>
/// A copy of the built programs that takes the branches of macOS on Linux, without a switch in the
/// product. In the copy, <c>OperatingSystem.IsLinux</c> and <c>IsMacOS</c> have changed places, and
/// there is no <c>setsid</c> and no <c>/proc</c>. The .NET runtime is still that of Linux.
/// </summary>
public sealed class ImitatedMac : IDisposable
{
    // What the runtime meets: a wait for exits also reports a stopped child.
    private const string Kernel = """
        #include <sys/syscall.h>
        #include <sys/wait.h>
        #include <unistd.h>

        int waitid(idtype_t kind, id_t id, siginfo_t *report, int options) {
            return syscall(SYS_waitid, kind, id, report, options | WSTOPPED, NULL);
        }
        """;

    // What our own native calls meet: the numbers of XNU's bsd/sys/signal.h, wait.h and resource.h.
    private const string Numbers = """
        #include <signal.h>
        #include <stdlib.h>
        #include <sys/resource.h>
        #include <sys/syscall.h>
        #include <sys/wait.h>
        #include <unistd.h>

        int kill(pid_t id, int signal) {
            switch (signal) {
                case 17: return syscall(SYS_kill, id, SIGSTOP);
                case 18: return syscall(SYS_kill, id, SIGTSTP);
                case 19: return syscall(SYS_kill, id, SIGCONT);
                default: return syscall(SYS_kill, id, signal);
            }
        }

        int waitid(idtype_t kind, id_t id, siginfo_t *report, int options) {
            if (options != 8) abort();
            return syscall(SYS_waitid, kind, id, report, WSTOPPED, NULL);
        }

        int getrlimit(int resource, struct rlimit *limits) {
            if (resource != 8) abort();
            return syscall(SYS_prlimit64, 0, RLIMIT_NOFILE, NULL, limits);
        }
        """;

    private readonly TemporaryFolder _folder = new();
    private readonly Lazy<Task> _installation;

    public ImitatedMac() => _installation = new(InstallAsync);

    /// <summary>The words that start a program of the copy.</summary>
    public async Task<string[]> CommandOfAsync(string program)
    {
        await _installation.Value;
        return ["env", $"LD_PRELOAD={PathOf("kernel.so")}", program];
    }

    public string PathOf(string name) => _folder.PathOf(name);

    public void Dispose() => _folder.Dispose();

    private async Task InstallAsync()
    {
        await RunAsync(new("cp", ["-r", $"{AppContext.BaseDirectory}.", _folder.Path]));
        var anyCase = new EnumerationOptions { MatchCasing = MatchCasing.CaseInsensitive };
        foreach (var assembly in Directory.GetFiles(_folder.Path, "mesosmock*.dll", anyCase))
        {
            var original = await File.ReadAllBytesAsync(assembly);
            await File.WriteAllBytesAsync(assembly, Rewrite(original));
        }

        await CompileAsync(Kernel, "kernel.so");

        // .NET looks for the library "libc" beside the assembly first.
        await CompileAsync(Numbers, "libc.so");
    }

    /// <summary>Each replacement keeps its length, so that no offset changes.</summary>
    private static byte[] Rewrite(byte[] assembly)
    {
        var text = Encoding.Latin1.GetString(assembly)
            .Replace("\0IsLinux\0", "\0Swapped\0")
            .Replace("\0IsMacOS\0", "\0IsLinux\0")
            .Replace("\0Swapped\0", "\0IsMacOS\0")
            .Replace(Literal("setsid"), Literal("absent"))
            .Replace(Literal("/proc"), Literal("/none"));
        return Encoding.Latin1.GetBytes(text);
    }

    private static string Literal(string text) =>
        Encoding.Latin1.GetString(Encoding.Unicode.GetBytes(text));

    private Task CompileAsync(string source, string name)
    {
        string[] arguments = ["-Wall", "-Werror", "-shared", "-fPIC", "-xc", "-", "-o", name];
        return RunAsync(new("gcc", arguments) { WorkingDirectory = _folder.Path }, source);
    }

    private static async Task RunAsync(ProcessStartInfo start, string input = "")
    {
        var (exitCode, _, errors) = await Programs.RunAsync(start, input);
        Assert.True(exitCode == 0, errors);
    }
}
