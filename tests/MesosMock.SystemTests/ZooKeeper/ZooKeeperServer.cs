using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;

namespace MesosMock.SystemTests.ZooKeeper;

/// <summary>A test with a real ZooKeeper; see <see cref="FactWithAttribute"/>.</summary>
public sealed class FactWithZooKeeperAttribute : FactAttribute
{
    public FactWithZooKeeperAttribute() => Skip =
        Installed.IsRequired || ZooKeeperServer.IsInstalled
            ? null
            : "needs Debian's packages zookeeper and python3-kazoo";
}

/// <summary>A ZooKeeper node as the Python client Kazoo reads it.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Data">The node's data.</param>
/// <param name="Owner">The session that owns the node; 0 if the node is not ephemeral.</param>
/// <param name="Acl">Scheme and permissions of each entry.</param>
public sealed record Node(string Name, string Data, long Owner, string Acl);

/// <summary>
/// Debian's ZooKeeper, started for the tests of one class, and a stock client of it: Kazoo.
/// </summary>
public sealed class ZooKeeperServer : IAsyncLifetime, IDisposable
{
    private const string Jar = "/usr/share/java/zookeeper.jar";

    // A Kazoo script that answers each command line with one line. "leader" reports the leading
    // master that its ZooKeeper watch has found.
    private const string Client = """
        import json, sys
        from kazoo.client import KazooClient
        from kazoo.exceptions import NoNodeError
        zk = KazooClient(sys.argv[1], connection_retry=dict(max_tries=-1, backoff=1))
        zk.start(60)
        leaders = {}

        def read(path, name):
            data, status = zk.get(f"{path}/{name}")
            acl = " ".join(f"{a.id.scheme}:{a.perms}" for a in zk.get_acls(f"{path}/{name}")[0])
            return dict(Name=name, Data=data.decode(), Owner=status.ephemeralOwner, Acl=acl)

        def nodes(path):
            while zk.exists(path):
                try:
                    return [read(path, name) for name in sorted(zk.get_children(path))]
                except NoNodeError:
                    pass
            return []

        def leader(path):
            def detect(_):
                masters = [n for n in nodes(path) if n["Name"].startswith("json.info_")]
                leaders[path] = masters[:1]
            if path not in leaders and zk.exists(path):
                zk.ChildrenWatch(path, detect)
            return leaders.get(path, [])

        def join(path):
            zk.create(f"{path}/json.info_", b"{}", ephemeral=True, sequence=True, makepath=True)
            return nodes(path)

        def number(prefix):
            zk.create(prefix, None, ephemeral=True, sequence=True, makepath=True)
            return []

        def changes(path):
            return [dict(Name=path, Data=str(zk.exists(path).cversion), Owner=0, Acl="")]

        def delete(path):
            zk.delete(path)
            return []

        for line in sys.stdin:
            command, path = line.split()
            print(json.dumps(globals()[command](path)), flush=True)
        """;

    private readonly SemaphoreSlim _turn = new(1);
    private TemporaryFolder? _folder;
    private Process? _server;
    private Process? _client;

    public static bool IsInstalled =>
        File.Exists(Jar) && Directory.Exists("/usr/lib/python3/dist-packages/kazoo");

    public int Port { get; private set; }

    public async Task InitializeAsync()
    {
        if (!IsInstalled)
        {
            return;
        }

        // Finds a free port first: ZooKeeper accepts port 0, but does not report which port it got.
        using (var probe = new TcpListener(IPAddress.Loopback, 0))
        {
            probe.Start();
            Port = ((IPEndPoint)probe.LocalEndpoint).Port;
        }

        _folder = new();
        var configuration = _folder.PathOf("zoo.cfg");
        await File.WriteAllLinesAsync(
            configuration,
            [
                $"dataDir={_folder.Path}", "clientPortAddress=127.0.0.1", $"clientPort={Port}",
                "tickTime=100", "maxSessionTimeout=600000", "admin.enableServer=false",
                "forceSync=no", "preAllocSize=64",
            ]);
        _server = Start(
            "java",
            "-Xmx128m",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-cp",
            Jar,
            "org.apache.zookeeper.server.ZooKeeperServerMain",
            configuration);
        _server.BeginOutputReadLine();
        _client = Start("/usr/bin/python3", "-c", Client, $"127.0.0.1:{Port}");
        _ = await AskAsync("nodes", "/none");
    }

    /// <summary>Runs a command in the ZooKeeper client Kazoo: nodes, leader, join, number, changes
    /// or delete.</summary>
    public async Task<Node[]> AskAsync(string command, string path)
    {
        Assert.True(_client is not null, "ZooKeeper or Kazoo is not installed");
        await _turn.WaitAsync();
        try
        {
            await _client.StandardInput.WriteLineAsync($"{command} {path}");
            var line = await _client.StandardOutput.ReadLineAsync();
            Assert.True(line is not null, "Kazoo has ended");
            return JsonSerializer.Deserialize<Node[]>(line) ?? [];
        }
        finally
        {
            _turn.Release();
        }
    }

    public async Task DisposeAsync()
    {
        foreach (var process in new[] { _client, _server }.OfType<Process>())
        {
            process.Kill();
            await process.WaitForExitAsync();
            process.Dispose();
        }

        _folder?.Dispose();
    }

    public void Dispose() => _turn.Dispose();

    private static Process Start(string program, params string[] arguments)
    {
        var process = Process.Start(new ProcessStartInfo(program, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!; // A program that cannot be started throws.
        process.BeginErrorReadLine();
        return process;
    }
}
