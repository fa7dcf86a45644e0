using System.IO.Compression;
using System.Text;
using static MesosMock.EndToEndTests.RealTasks.RealScheduler;

namespace MesosMock.EndToEndTests.RealTasks;

/// <summary>For real tasks, URI fetches, volumes and task checks succeed and fail as on a real
/// Mesos agent.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class FetchTests : IDisposable
{
    private const int Link = 0xA1FF; // lrwxrwxrwx
    private const int Executable = 0x81ED; // -rwxr-xr-x

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [LinuxTheory(Linux.Processes)]
    [InlineData("seq 9999 | gzip | head -c 999 >a.gz", "a.gz", "gzip exited with status 1")]
    [InlineData("touch x y; tar c x y | head -c 600 >a.tar", "a.tar", "truncated")]
    [InlineData("echo later >a.tar", "a.tar", "no archive")]
    [InlineData("seq 999 | head -c 1024 >a.tar", "a.tar", "tar exited with status 2")]
    [InlineData("touch x y; tar c x y | head -c 600 | gzip >a.tgz", "a.tgz", "truncated")]
    [InlineData("echo later | gzip >a.tgz", "a.tgz", "no archive")]
    [InlineData("mkdir a", "a", "it is a folder")]
    [InlineData("touch \"it's\"", "it's", "Illegal characters")]
    public async Task A_bad_local_file_in_the_URIs_of_a_task_fails_the_launch(
        string setup, string name, string cause)
    {
        await PrepareAsync(setup);

        Assert.Contains(cause, await FailAsync(Uris(Local(name))));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("touch x; chmod 4755 x; tar czf a --owner 4711 x", "a.tgz", "[ -O x -a ! -u x ]")]
    [InlineData("touch .x; tar czf a .x", "a.zip", "[ -f .x -a ! -e .fetch-* ]")]
    [InlineData("touch x; tar czf a x; echo signature >>a", "a.tgz", "[ -f x ]")]
    [InlineData("echo 1 | gzip >a", "dl/x.gz", "[ -s x -a -s dl/x.gz ]")]
    [InlineData("mkdir d; touch d/x; ln -s d l; tar cf a d l", "d/a.tar", "[ -f l/x -a -L l ]")]
    public async Task The_fetcher_unpacks_an_archive_as_a_Mesos_agent_does(
        string setup, string name, string test)
    {
        await PrepareAsync(setup);

        await FinishAsync(Shell(test, Uris(UriOf($" {_folder.Path}/a", name))));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("a.zip")]
    [InlineData("a.tgz")]
    public async Task The_fetcher_keeps_symlinks_and_file_modes_when_it_unpacks_a_zip(string name)
    {
        Zip(name, ("lib/x", Link, "x.1"), ("lib/x.1", Executable, "code"));

        await FinishAsync(Shell("[ -L lib/x -a -x lib/x ]", Uris(Local(name))));
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_fetched_zip_may_have_private_folders_backslashes_and_paths_via_a_symlink()
    {
        const int PrivateFolder = 0x41C0; // drwx------
        Zip("a.zip", ("d/", PrivateFolder, ""), ("l", Link, "d"), (@"l\x", Executable, "1"));

        await FinishAsync(Shell("[ -f d/x -a $(stat -c %a d) = 700 ]", Uris(Local("a.zip"))));
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_fetcher_requests_a_URL_without_changing_its_percent_escapes()
    {
        await using var echo = new CannedServer(head => $"200 OK\r\n\r\n{head}");

        var uris = Uris(UriOf($"http://127.0.0.1:{echo.Port}/a%7Eb?sig=%41", "a"));

        await FinishAsync(Shell("grep -F 'GET /a%7Eb?sig=%41 ' a", uris));
    }

    [LinuxFact(Linux.Processes)]
    public Task Task_output_does_not_overwrite_text_that_the_task_appended_to_stdout() =>
        FinishAsync(Shell(
            "echo one >>stdout; echo two; until grep -q two stdout; do :; done; grep one stdout"));

    [LinuxFact(Linux.Processes)]
    public async Task A_fetched_zip_with_a_wrong_checksum_fails_the_task_launch()
    {
        Zip("a.zip", ("x", Executable, "right"));
        await PrepareAsync("sed -i s/right/might/ a.zip");

        Assert.Contains("wrong checksum", await FailAsync(Uris(Local("a.zip"))));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("link.tar", "file.tar", "out/x")]
    [InlineData("link.tar", "file.tar", "out/new/x")]
    [InlineData("link.tar", "file.tar", "b.tar")]
    [InlineData("link.tar", "file.zip", "b.zip")]
    [InlineData("empty", "both.tar", "b.tar")]
    [InlineData("empty", "both.zip", "b.zip")]
    [InlineData("empty", "up.zip", "b.zip")]
    public async Task Unpacking_a_fetched_archive_writes_nothing_outside_the_sandbox(
        string first, string second, string name)
    {
        await PrepareAsync("mkdir mine; ln -s $PWD/mine out; touch empty out/x; "
            + "tar cf link.tar out; tar cf file.tar out/x; tar cf both.tar out out/x; rm out/x");
        Zip("file.zip", ("out/x", Executable, "1"));
        Zip("both.zip", ("out", Link, _folder.PathOf("mine")), ("out/x", Executable, "1"));
        Zip("up.zip", ("../../x", Executable, "1"));

        var cause = await FailAsync(Uris(Local(first), UriOf(_folder.PathOf(second), name)));

        Assert.Contains($"Failed to fetch '{_folder.PathOf(second)}'", cause);
        Assert.Empty(Directory.GetFileSystemEntries(_folder.PathOf("mine")));
    }

    [LinuxFact(Linux.Processes)]
    public async Task Symlinks_too_deep_for_realpath_let_no_zip_entry_escape_the_sandbox()
    {
        await PrepareAsync("mkdir mine");
        var deep = string.Join('/', Enumerable.Repeat(new string('d', 250), 9));
        Zip(
            "a.zip",
            ($"{deep}/", 0, ""),
            ("a", Link, deep),
            ($"a/{deep}/out", Link, _folder.PathOf("mine")),
            ($"a/{deep}/out/x", Executable, "1"));

        Assert.Contains("cannot be resolved", await FailAsync(Uris(Local("a.zip"))));
        Assert.Empty(Directory.GetFileSystemEntries(_folder.PathOf("mine")));
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_fetcher_writes_into_a_sandbox_volume_but_not_into_a_host_path_volume()
    {
        const string Shared = """
            ,"container":{"type":"MESOS","volumes":[{"mode":"RW","container_path":"data",
            "source":{"type":"SANDBOX_PATH","sandbox_path":{"type":"PARENT","path":"shared"}}}]}
            """;
        await PrepareAsync("touch a");
        var uris = Uris(UriOf(_folder.PathOf("a"), "data/x"));
        await using var scheduler = await StartAsync();

        await scheduler.LaunchGroupAsync(Shell("[ -f ../../shared/x ]", uris) + Shared);
        var cause = await FailAsync(uris, HostVolume(_folder.Path));

        await scheduler.UpdateAsync("TASK_FINISHED", "t0");
        Assert.Contains("'data' leads out of the sandbox", cause);
        Assert.False(File.Exists(_folder.PathOf("x")));
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_volume_nested_in_a_host_volume_does_not_replace_a_symlink_on_the_host()
    {
        await PrepareAsync("ln -s v1 current");

        await FinishAsync(Shell("true") + $$"""
            ,"container":{"type":"MESOS","volumes":[
            {"mode":"RW","container_path":"data","host_path":"{{_folder.Path}}"},
            {"mode":"RW","container_path":"data/current","host_path":"scratch"}]}
            """);

        Assert.Equal("v1", new FileInfo(_folder.PathOf("current")).LinkTarget);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_volume_whose_host_path_does_not_exist_fails_the_task_launch()
    {
        var cause = await FailAsync(Uris(), HostVolume(_folder.PathOf("typo")));

        Assert.Contains("typo' in HOST_PATH volume does not exist", cause);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("202 Accepted\r\n\r\nlater", "/a", "HTTP return code 202")]
    [InlineData("200 OK\r\nContent-Length: 9\r\n\r\ncut", "/a", "Failed to fetch 'http")]
    [InlineData("200 OK\r\n\r\n", "", "missing path")]
    public async Task A_failed_HTTP_download_of_a_task_URI_fails_the_launch(
        string response, string path, string cause)
    {
        await using var server = new CannedServer(_ => response);

        var uris = Uris(UriOf($"http://127.0.0.1:{server.Port}{path}", "a"));

        Assert.Contains(cause, await FailAsync(uris));
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_journal_names_a_failed_download_without_the_signature_of_its_URL()
    {
        await using var server = new CannedServer(_ => "404 Not Found\r\n\r\n");
        await using var scheduler = await StartAsync();
        var url = $"http://127.0.0.1:{server.Port}/a";

        await scheduler.LaunchAsync(Shell("true", Uris(UriOf($"{url}?sig=zebra", "a"))));
        await scheduler.UpdateAsync("TASK_FAILED");

        var (_, journal) = await scheduler.Control.ReadAsync("journal");
        Assert.Contains(url, journal);
        Assert.DoesNotContain("zebra", journal);
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_fetcher_does_not_pass_URL_credentials_to_another_server_on_a_redirect()
    {
        await using var echo = new CannedServer(head => $"200 OK\r\n\r\n{head}");
        await using var server = new CannedServer(head =>
        {
            var next = head.Contains("GET /a ") ? "/b" : $"http://127.0.0.1:{echo.Port}/c";
            return head.Contains($"Basic {Convert.ToBase64String("ci:a@b"u8)}")
                ? $"302 Found\r\nLocation: {next}\r\n\r\n"
                : "401 Unauthorized\r\n\r\n";
        });

        var uris = Uris(UriOf($"http://ci:a%40b@127.0.0.1:{server.Port}/a", "a"));

        await FinishAsync(Shell("grep 'GET /c' a && ! grep Basic a", uris));
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("200 OK\r\nContent-Length: 9\r\n\r\ncut")]
    [InlineData("302 Found\r\nLocation: /\r\n\r\n")]
    [InlineData("302 Found\r\nLocation: http://\r\n\r\n")]
    [InlineData("302 Found\r\nLocation: http://127.0.0.1:99999/\r\n\r\n")]
    public async Task An_HTTP_health_check_fails_on_the_responses_that_make_curl_fail(
        string response)
    {
        await using var server = new CannedServer(_ => response);
        await using var scheduler = await StartAsync();

        await scheduler.LaunchAsync(Shell("sleep 999") + $$"""
            ,"health_check":{"type":"HTTP","http":{"port":{{server.Port}} },
            "delay_seconds":0,"grace_period_seconds":0,"consecutive_failures":1}
            """);

        var end = await scheduler.UpdateAsync("TASK_KILLED");
        Assert.False(end.GetProperty("healthy").GetBoolean());
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_task_program_is_looked_up_in_the_sandbox_first_and_needs_no_shebang()
    {
        await PrepareAsync("echo '[ \"$1\" = one ]' >false; chmod +x false");

        await FinishAsync(Shell(
            "false", Uris(Local("false")) + ""","shell":false,"arguments":["false","one"]"""));
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_PATH_search_for_a_task_program_skips_files_that_are_not_executable()
    {
        await PrepareAsync("touch true");

        await FinishAsync(Shell("true", Uris(Local("true")) + $$"""
            ,"shell":false,
            "environment":{"variables":[{"name":"PATH","value":"{{_folder.Path}}:/bin"}]}
            """));
    }

    private static string Uris(params string[] uris) => $""","uris":[{string.Join(',', uris)}]""";

    private static string UriOf(string value, string name) =>
        $$"""{"value":{{Quote(value)}},"output_file":{{Quote(name)}} }""";

    private static string HostVolume(string path) => $$"""
        ,"container":{"type":"MESOS","volumes":[
        {"mode":"RW","container_path":"data","host_path":"{{path}}"}]}
        """;

    private static async Task FinishAsync(string members)
    {
        await using var scheduler = await StartAsync();
        await scheduler.LaunchAsync(members);
        await scheduler.UpdateAsync("TASK_FINISHED");
    }

    /// <returns>The message of the update, and the task's stderr.</returns>
    private static async Task<string> FailAsync(string uris, string container = "")
    {
        await using var scheduler = await StartAsync();
        await scheduler.LaunchAsync(Shell("true", uris) + container);
        var end = await scheduler.UpdateAsync("TASK_FAILED");
        Assert.Equal("REASON_CONTAINER_LAUNCH_FAILED", end.Text("reason"));
        var (_, output) = await scheduler.Control.GetAsync("output?task=t");
        return $"{end.Text("message")}\n{output.Text("stderr")}";
    }

    private string Local(string name) => UriOf(_folder.PathOf(name), name);

    private async Task PrepareAsync(string script)
    {
        var (exitCode, _, errors) =
            await Programs.RunAsync(new("sh", ["-ec", script]) { WorkingDirectory = _folder.Path });
        Assert.True(exitCode == 0, errors);
    }

    private void Zip(string name, params (string Path, int Mode, string Text)[] entries)
    {
        using var zip = ZipFile.Open(_folder.PathOf(name), ZipArchiveMode.Create);
        foreach (var (path, mode, text) in entries)
        {
            var entry = zip.CreateEntry(path, CompressionLevel.NoCompression);
            entry.ExternalAttributes = mode << 16;
            using var content = entry.Open();
            content.Write(Encoding.UTF8.GetBytes(text));
        }
    }
}
