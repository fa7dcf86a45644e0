using System.Diagnostics;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>The program destroys nothing that it has not written.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class ForeignFileTests : IDisposable
{
    private const string Source = "import sys\n";
    private const string LogLine = "2020-01-01T00:00:00.000+00:00 INFO MesosMock.Server: up\n";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [LinuxTheory(Linux.Processes)]
    [InlineData("--port 0 --html fw.py -- sh fw.py {url}", "fw.py")]
    [InlineData("--port 0 --html link", "fw.py")]
    [InlineData("--port 0 --record fw.py", "fw.py")]
    [InlineData("--port 0 --port-file fw.py", "fw.py")]
    [InlineData("--port 0 -c journal.toml", "fw.py")]
    [InlineData("--port 0 -c log.toml", "appTODAY.log")]
    [InlineData("demo --port 0 --html fw.py", "fw.py")]
    [InlineData("grade --junit fw.py -- sh", "fw.py")]
    [InlineData("grade --json-file fw.py -- sh", "fw.py")]
    [InlineData("grade --write-baseline fw.py -- sh", "fw.py")]
    [InlineData("grade --output . -- sh", "baseline.log")]
    [InlineData("explore --output . -- sh", "burst-1.log")]
    [InlineData("scenario run a.toml --html fw.py -- sh", "fw.py")]
    [InlineData("config init fw.py", "fw.py")]
    [InlineData("stand-ins .", "mesos-master")]
    public async Task A_file_of_another_kind_is_refused_before_the_start(string line, string name)
    {
        name = name.Replace("TODAY", $"{DateTime.Now:yyyyMMdd}");
        Write(name, Source);
        Write("journal.toml", "journal.file = 'fw.py'");
        Write("log.toml", "log.file = 'app.log'");
        Write("a.toml", "step = [{ expect = 'steady' }]");
        File.CreateSymbolicLink(_folder.PathOf("link"), name);

        var (code, output, errors) = await RunAsync(line.Split(' '));

        Assert.Equal((2, "", Source), (code, output, Read(name)));
        Assert.Contains(line.EndsWith("link") ? "link" : name, errors);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_run_replaces_the_outputs_of_an_earlier_one()
    {
        Write("c.toml", $"journal.file = '{PathOf("journal")}'\nlog.file = '{PathOf("m.log")}'");
        string[] options =
        [
            "-c", PathOf("c.toml"), "--html", PathOf("page"), "--record", PathOf("record"),
            "--port-file", PathOf("port"),
        ];
        for (var seed = 1001; seed <= 1002; seed++)
        {
            await using var mock = await MockProcess.StartAsync([.. options, $"--seed={seed}"]);
            await mock.Control.DoAsync("agents add 1");

            Assert.Equal($"{mock.Port}\n", Read("port"));
            Assert.Equal(0, (await mock.StopAsync("TERM")).ExitCode);
            Assert.Contains($"\"seed\":{seed}", Read("record"));
            Assert.Contains($"{seed}", Read("page"));
        }
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_port_file_is_replaced_only_as_a_killed_mock_has_left_it()
    {
        string[] options = ["--port-file", PathOf("port")];
        await using var killed = await MockProcess.StartAsync(options);
        await killed.StopAsync("KILL");
        await using var next = await MockProcess.StartAsync(options);
        await next.StopAsync("KILL");
        Assert.Equal($"{next.Port}\n", Read("port"));

        Write("port", "4711\n");
        var (code, _, errors) = await RunAsync(["--port", "0", .. options]);

        Assert.Equal((2, "4711\n"), (code, Read("port")));
        Assert.Contains("the file is not the port file of a mock", errors);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("--port-file", "--port 0 --port-file out")]
    [InlineData("--html", "--port 0 --html link")]
    [InlineData("--html", "console --html out")]
    [InlineData("--html", "grade --html out -- false {url}")]
    [InlineData("--html", "scenario run a.toml --html out -- false {url}")]
    public async Task The_output_of_a_running_mock_is_refused(string option, string line)
    {
        Write("a.toml", "step = [{ expect = 'steady' }]");
        File.CreateSymbolicLink(PathOf("link"), "out");
        await using var first = await MockProcess.StartAsync(option, PathOf("out"));
        await using var beside = await MockProcess.StartAsync(option, PathOf("other"));

        var (code, _, errors) = await RunAsync(line.Split(' '));

        Assert.Equal(2, code);
        Assert.Matches($"{option} (out|link): another mock is writing it", errors);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("grade")]
    [InlineData("scenario run a.toml")]
    public async Task A_test_replaces_its_own_reports_but_not_each_other(string command)
    {
        Write("a.toml", "step = [{ expect = 'steady' }]");
        const string Reports = "--junit x --json-file j --html h";

        var first = await RunAsync($"{command} {Reports} -- false {{url}}".Split(' '));
        var second = await RunAsync($"{command} {Reports} -- false {{url}}".Split(' '));
        var swapped = await RunAsync($"{command} --html x -- false {{url}}".Split(' '));

        Assert.Equal((3, 3, 2), (first.ExitCode, second.ExitCode, swapped.ExitCode));
        Assert.Equal("", second.Errors);
    }

    [LinuxFact(Linux.Processes)]
    public async Task Files_that_change_during_a_run_are_neither_replaced_nor_deleted()
    {
        await using var mock = await MockProcess.StartAsync(
            "--html", PathOf("page"), "--port-file", PathOf("port"));
        await Patience.UntilAsync(
            () => Task.FromResult(File.Exists(PathOf("page")) ? null : "no page"));

        Write("page", Source);
        Write("port", Source);
        var (code, _, log) = await mock.StopAsync("TERM");

        Assert.Equal((1, Source, Source), (code, Read("page"), Read("port")));
        Assert.Contains("page cannot be written: the file is not an HTML report", log);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("--html", "<!doctype html>")]
    [InlineData("--record", "{\"format\":")]
    [InlineData("--port-file", "")]
    public async Task A_named_pipe_gets_its_output_once_and_stays_a_pipe(string option, string head)
    {
        var pipe = PathOf("pipe");
        await Programs.RunAsync(new("mkfifo", [pipe]));
        var reading = Programs.RunAsync(new("cat", [pipe]));
        await using var mock = await MockProcess.StartAsync(option, pipe);

        var (code, _, _) = await mock.StopAsync("TERM");

        Assert.StartsWith(head is "" ? $"{mock.Port}\n" : head, (await reading).Output);
        Assert.Equal((0, 0), (code, (await Programs.RunAsync(new("test", ["-p", pipe]))).ExitCode));
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_log_keeps_its_newest_files_and_all_files_of_other_programs()
    {
        var days = Enumerable.Range(0, 96).Select(day => new DateOnly(2020, 1, 1).AddDays(day));
        string[] names = [.. days.Select(day => $"app{day:yyyyMMdd}.log")];
        Array.ForEach(names[..56], name => Write(name, Source));
        Array.ForEach(names[56..], name => Write(name, LogLine));
        Write("c.toml", $"log.file = '{PathOf("app.log")}'");
        await using var mock = await MockProcess.StartAsync("-c", PathOf("c.toml"));

        using var framework = await Subscriber.SubscribeAsync(mock.Port);
        await mock.StopAsync("TERM");

        Assert.Equal([.. names[..56], .. names[^30..]], names.Where(Exists));
    }

    private string PathOf(string name) => _folder.PathOf(name);

    private bool Exists(string name) => File.Exists(PathOf(name));

    private string Read(string name) => File.ReadAllText(PathOf(name));

    private void Write(string name, string text) => File.WriteAllText(PathOf(name), text);

    private Task<(int ExitCode, string Output, string Errors)> RunAsync(string[] words) =>
        Programs.RunAsync(
            new ProcessStartInfo(MockProgram.Path, words) { WorkingDirectory = _folder.Path });
}
