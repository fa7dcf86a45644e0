using System.Collections.Concurrent;

namespace MesosMock.SystemTests.Access;

/// <summary>Two network namespaces with a link between them, as two containers have it. A test runs
/// programs there as root or as nobody, so it needs root or sudo. No port of the computer is used.
/// </summary>
internal sealed class TwoHosts : IAsyncDisposable
{
    /// <summary>The address of the first host, from a range that is reserved for examples.
    /// </summary>
    public const string Address = "192.0.2.1";

    private const string Ready = "namespace of ";

    private static readonly string[] AsRoot = Environment.IsPrivilegedProcess
        ? []
        : ["sudo", "-n", "env", $"PATH={MockProgram.SearchPath}"];

    private readonly ConcurrentStack<BackgroundProgram> _programs = [];
    private string _first = "";
    private string _second = "";

    public TemporaryFolder Folder { get; } = new();

    /// <summary>The start of a command that runs on the first host.</summary>
    public string[] Owner => [.. AsRoot, "nsenter", "--net", "--target", _first];

    /// <summary>The same for another user of the first host, with the system's programs.</summary>
    public string[] OtherUser =>
    [
        .. Owner, "setpriv", "--reuid=65534", "--regid=65534", "--clear-groups",
        "env", "--chdir=/", "PATH=/usr/bin:/bin",
    ];

    /// <summary>The same for the second host.</summary>
    public string[] OtherHost => [.. AsRoot, "nsenter", "--net", "--target", _second];

    public static async Task<TwoHosts> CreateAsync()
    {
        var hosts = new TwoHosts();
        hosts._first = await hosts.CreateNamespaceAsync();
        hosts._second = await hosts.CreateNamespaceAsync();
        var link = $"ip link add eth0 type veth peer name eth0 netns {hosts._second}";
        await hosts.Start([.. hosts.Owner, "sh", "-ec", $"{link}; {Up(Address)}"]).SucceedsAsync();
        await hosts.Start([.. hosts.OtherHost, "sh", "-ec", Up("192.0.2.2")]).SucceedsAsync();
        return hosts;

        static string Up(string address) =>
            $"ip address add {address}/24 dev eth0; ip link set eth0 up; ip link set lo up";
    }

    /// <summary>Starts a program that ends with the hosts.</summary>
    public BackgroundProgram Start(string[] command)
    {
        var program = new BackgroundProgram(command, Folder.Path);
        _programs.Push(program);
        return program;
    }

    public Task<(int ExitCode, string Output)> RunAsync(string[] command) =>
        RecipeRun.RunAsync(Folder, command);

    /// <summary>Makes a request; with a body it is a POST of JSON.</summary>
    public async Task<(int Status, string Body)> AskAsync(
        string[] client, string url, string? body = null, params string[] headers)
    {
        string[] post = body is null ? [] : ["-H", "Content-Type: application/json", "-d", body];
        var (_, output) = await RunAsync(
        [
            .. client, "curl", "-sS", "--noproxy", "*", "-o", "-", "-w", "%{http_code}", url,
            .. post, .. headers.SelectMany(header => (string[])["-H", header]),
        ]);
        Assert.True(int.TryParse(output[^3..], out var status), output);
        return (status, output[..^3]);
    }

    public async ValueTask DisposeAsync()
    {
        // The test's own user cannot signal processes of root.
        const string KillAll = """
            for process in /proc/[0-9]*; do
                case " $* " in *" $(readlink $process/ns/net) "*) kill -9 ${process#/proc/} ;; esac
            done
            """;
        var script = $"set -- $(readlink /proc/{_first}/ns/net /proc/{_second}/ns/net)\n"
            + $"[ $# = 2 ] || exit\n{KillAll}";
        await RunAsync([.. AsRoot, "sh", "-c", script]);
        foreach (var program in _programs)
        {
            await program.DisposeAsync();
        }

        await RunAsync([.. AsRoot, "find", Folder.Path, "-mindepth", "1", "-delete"]);
        Folder.Dispose();
    }

    /// <returns>The id of a process that keeps the namespace alive.</returns>
    private async Task<string> CreateNamespaceAsync()
    {
        const string Script = $"echo {Ready}$$; exec cat";
        var holder = Start([.. AsRoot, "unshare", "--net", "sh", "-c", Script]);
        return (await holder.LineWithAsync(Ready))[Ready.Length..];
    }
}

/// <summary>A test that needs <see cref="TwoHosts"/>.</summary>
public sealed class TwoHostsFactAttribute : FactAttribute
{
    public TwoHostsFactAttribute() =>
        Skip = Installed.Missing(["unshare", "nsenter", "setpriv", "ip", "curl", "python3"])
            ?? (Environment.IsPrivilegedProcess || Installed.IsRequired ? null : "needs root");
}
