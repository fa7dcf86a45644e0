using System.Formats.Tar;
using System.IO.Compression;
using System.Net;
using System.Text.Json;
using MesosMock.Server.Processes;
using static MesosMock.EndToEndTests.RealTasks.RealScheduler;

namespace MesosMock.EndToEndTests.RealTasks;

/// <summary>Tests what gets into the sandboxes of real tasks, and what gets out.</summary>
public sealed class SandboxTests
{
    [LinuxTheory(Linux.Processes)]
    [InlineData("stdout", 200, "out\n")]
    [InlineData("stderr", 200, "err\n")]
    [InlineData("inside", 200, "out\n")]
    [InlineData("pipe", 200, "")]
    [InlineData("outside", 404, null)]
    [InlineData("up/passwd", 404, null)]
    public async Task The_files_endpoint_serves_the_sandbox_and_nothing_outside_it(
        string name, int status, string? text)
    {
        await using var scheduler = await StartAsync();
        await scheduler.LaunchAsync(Shell("echo out; echo err >&2; mkfifo pipe; "
            + "ln -s stdout inside; ln -s /etc/passwd outside; ln -s /etc up"));
        await scheduler.UpdateAsync("TASK_FINISHED");
        var latest = $"/frameworks/{scheduler.Framework.FrameworkId}/executors/t/runs/latest";

        var response = await RawConnection.AskAsync(
            scheduler.AgentPort, "GET", $"/files/read?offset=0&path={latest}/{name}");

        Assert.Equal(status, response.Status);
        Assert.Equal(
            text, status == 200 ? JsonElement.Parse(response.Body).Text("data") : null);
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task A_sandbox_file_with_special_characters_in_its_name_can_be_downloaded()
    {
        const string Name = "résumé\n.txt";
        await using var scheduler = await StartAsync();
        await scheduler.LaunchAsync(Shell($"echo text >'{Name}'"));
        await scheduler.UpdateAsync("TASK_FINISHED");
        var path = $"/frameworks/{scheduler.Framework.FrameworkId}/executors/t/runs/latest/{Name}";

        var response = await RawConnection.AskAsync(
            scheduler.AgentPort, "GET", $"/files/download?path={Uri.EscapeDataString(path)}");

        Assert.Equal(200, response.Status);
    }

    [LinuxFact(Linux.Processes)]
    public async Task Task_output_beyond_the_size_limit_is_dropped_and_the_task_keeps_running()
    {
        await using var scheduler = await StartAsync(options => options with
        {
            Cluster = options.Cluster with { RealTasks = new() { OutputBytesMax = 4 } },
        });

        await scheduler.LaunchAsync(Shell("yes | head -c 3000000"));

        await scheduler.UpdateAsync("TASK_FINISHED");
        Assert.Equal(
            "y\ny\n\nMesosMock drops the rest; see [run_tasks] max_output_bytes\n",
            (await scheduler.WaitForOutputAsync()).Text("stdout"));
    }

    [LinuxFact(Linux.Processes)]
    public async Task Local_URIs_are_copied_unpacked_and_made_executable()
    {
        using var folder = new TemporaryFolder();
        var content = Directory.CreateDirectory(folder.PathOf("content")).FullName;
        await File.WriteAllTextAsync($"{content}/tarred", "1 ");
        await TarFile.CreateFromDirectoryAsync(content, folder.PathOf("a.tar"), false);
        File.Move($"{content}/tarred", $"{content}/zipped");
        await ZipFile.CreateFromDirectoryAsync(content, folder.PathOf("b.zip"));
        await File.WriteAllTextAsync(
            folder.PathOf("a script"), "#!/bin/sh\necho $(cat tarred zipped) $(head -c 1 version)");
        await using var scheduler = await StartAsync();

        await scheduler.LaunchAsync(Shell("bin/run", $$"""
            ,"uris":[{"value":"{{folder.Path}}/a.tar"},{"value":"file://{{folder.Path}}/b.zip"},
            {"value":"{{folder.Path}}/a script","executable":true,"output_file":"bin/run"},
            {"value":"http://127.0.0.1:{{scheduler.Master.Port}}/version"}]
            """));

        await scheduler.UpdateAsync("TASK_FINISHED");
        Assert.Equal("1 1 {\n", (await scheduler.WaitForOutputAsync()).Text("stdout"));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("""{"value":"/no/such/file"}""", "/no/such/file")]
    [InlineData("""{"value":"hdfs://name/file"}""", "fetches paths, and file, http and https")]
    [InlineData("""{"value":"relative"}""", "the path is not absolute")]
    [InlineData("""{"value":"/bin/sh","output_file":"../sh"}""", "would not be in the sandbox")]
    public async Task A_URI_that_cannot_be_fetched_fails_the_launch(string uri, string cause)
    {
        await using var scheduler = await StartAsync();

        await scheduler.LaunchAsync(Shell("true", $""","uris":[{uri}]"""));

        var end = await scheduler.UpdateAsync("TASK_FAILED");
        Assert.Equal("REASON_CONTAINER_LAUNCH_FAILED", end.Text("reason"));
        var (_, output) = await scheduler.Control.GetAsync("output?task=t");
        Assert.Contains(cause, output.Text("stderr"));
    }

    [LinuxFact(Linux.Files)]
    public void Old_sandboxes_are_deleted_with_their_empty_folders()
    {
        using var folder = new TemporaryFolder();
        var directory = new WorkDirectory(folder.Path, endedMax: 1);
        var executors = folder.PathOf("executors");
        string[] sandboxes =
        [
            $"{executors}/a/runs/1",
            $"{executors}/pod/runs/2/containers/3",
            $"{executors}/b/runs/4",
        ];
        Array.ForEach(sandboxes, directory.CreateSandbox);
        Assert.Null(directory.Link($"{executors}/pod/runs/2/tasks/t", sandboxes[1]));

        Assert.All(sandboxes, sandbox => Assert.Null(directory.OnEnded(sandbox)));

        Assert.Equal([$"{executors}/b"], Directory.GetDirectories(executors));
    }

    [LinuxFact(Linux.Files)]
    public void Deleting_a_sandbox_does_not_follow_a_symlink_in_its_parent_path()
    {
        using var work = new TemporaryFolder();
        using var users = new TemporaryFolder();
        var photos = Directory.CreateDirectory(users.PathOf("photos")).FullName;
        Directory.CreateSymbolicLink(work.PathOf("runs"), users.Path);

        var why = new WorkDirectory(work.Path, endedMax: 0).OnEnded(work.PathOf("runs/photos"));

        Assert.Contains("a link above it", why);
        Assert.True(Directory.Exists(photos));
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_host_file_linked_into_a_sandbox_keeps_its_content_and_its_mode()
    {
        using var key = new TemporaryFile("secret");
        using var other = new TemporaryFile("other");
        File.SetAttributes(key.Path, FileAttributes.ReadOnly);
        var mode = new FileInfo(key.Path).UnixFileMode;
        var fetch = $$""","uris":[{"value":"{{other.Path}}","output_file":"soft"}]""";
        var volume = $$"""
            ,"container":{"type":"MESOS","volumes":[
            {"mode":"RO","container_path":"soft","host_path":"{{key.Path}}"}]}
            """;
        string sandbox;

        await using (var scheduler = await StartAsync())
        {
            var line = $"mkdir in && ln {key.Path} in && chmod 0 in && echo linked";
            await scheduler.LaunchAsync(Shell(line, fetch) + volume);
            sandbox = (await scheduler.WaitForOutputAsync()).Text("sandbox");
        }

        Assert.False(Path.Exists(sandbox));
        Assert.Equal(mode, new FileInfo(key.Path).UnixFileMode);
        Assert.Equal("secret", await File.ReadAllTextAsync(key.Path));
    }

    [Fact]
    public void Only_addresses_of_this_computer_count_as_local()
    {
        Assert.True(LocalHttp.IsLocal(IPAddress.Parse("127.1.0.1")));
        Assert.False(LocalHttp.IsLocal(IPAddress.Parse("203.0.113.77")));
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_persistent_volume_keeps_its_data_until_it_is_destroyed()
    {
        const string Disk = """
            "name":"disk","type":"SCALAR","scalar":{"value":8},"role":"db"
            """;
        const string Volume = $$$"""
            { {{{Disk}}},"disk":{"persistence":{"id":"v"},
            "volume":{"container_path":"data","mode":"RW"}} }
            """;
        const string Resources = $$$"""
            ,"resources":[{"name":"cpus","type":"SCALAR","scalar":{"value":1}},{{{Volume}}}]
            """;
        await using var own = await OwnMaster.StartInRealTimeAsync(options => options with
        {
            Cluster = new()
            {
                RunsTasks = true,
                Capacity = CapacityMode.Finite,
                AllocationInterval = TimeSpan.FromMilliseconds(20),
                Agents = [new() { Ip = "127.0.0.1", Resources = "cpus:1;disk(db):8" }],
            },
        });
        await using var scheduler = new RealScheduler(
            await Subscriber.SubscribeAsync(own.Port, """{"user":"u","name":"n","role":"db"}"""),
            own.Control);
        const string Create = $$$"""{"type":"CREATE","create":{"volumes":[{{{Volume}}}]}}""";
        const string Destroy = $$$"""{"type":"DESTROY","destroy":{"volumes":[{{{Volume}}}]}}""";

        await scheduler.AcceptAsync(() => Create);
        var counts = new List<string> { await CountAsync("a"), await CountAsync("b") };
        await scheduler.AcceptAsync(() => Destroy);
        await scheduler.AcceptAsync(() => Create);
        counts.Add(await CountAsync("c"));

        Assert.Equal(["a\n", "a\nb\n", "c\n"], counts);

        async Task<string> CountAsync(string id)
        {
            var members = Shell($"echo {id} >>data/log; cat data/log") + Resources;
            await scheduler.LaunchAsync(members, id);
            await scheduler.UpdateAsync("TASK_FINISHED", id);
            return (await scheduler.WaitForOutputAsync(id)).Text("stdout");
        }
    }

    [LinuxFact(Linux.Addresses)]
    public async Task With_real_tasks_each_agent_answers_at_its_host_name_and_has_its_own_ports()
    {
        await using var scheduler = await StartAsync(options => options with
        {
            Cluster = options.Cluster with { Agents = [new() { Count = 2 }] },
        });
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });

        var offers = (await scheduler.NextAsync("OFFERS")).GetProperty("offers");

        var ranges = new List<string>();
        foreach (var offer in offers.GetProperty("offers").EnumerateArray())
        {
            var port = offer.GetProperty("url").GetProperty("address").GetProperty("port");
            var state = JsonElement.Parse(await http.GetStringAsync(
                new Uri($"http://{offer.Text("hostname")}:{port}/state")));
            Assert.Equal(offer.Id("agent_id"), state.Text("id"));
            ranges.Add(state.Text("resources", "ports"));
        }

        Assert.Equal(["[31000-31099]", "[31100-31199]"], ranges.Order());
    }
}
