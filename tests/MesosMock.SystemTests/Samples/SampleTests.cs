using System.Reflection;
using System.Text.Json;
using Xunit.Sdk;

namespace MesosMock.SystemTests.Samples;

/// <summary>Runs the sample frameworks with the commands in docs/guides/SAMPLES.md.</summary>
[Trait(Tier.Name, Tier.System)]
[LongTests]
public sealed class SampleTests
{
    private const string Master = "http://127.0.0.1:5050";
    private const string Ctl = "mesosmock ctl ";
    private const string ThreeRun = "count(task(state=RUNNING)) == 3";

    private const string Hurry = """

        [master]
        heartbeat_interval = "1s"

        [emulation.task_state]
        delay_task_starting = 0.0
        delay_task_next_state = 0.1
        """;

    /// <summary>The expected recovery after each action in docs/guides/SAMPLES.md, in that
    /// order.</summary>
    private static readonly string[] Recoveries =
    [
        "event(UPDATE, task=web-*.2, state=TASK_RUNNING)",
        "event(UPDATE, task=web-*.1, state=TASK_KILLED)",
        "event(UPDATE, task=web-1.*, state=TASK_RUNNING)",
        "event(SUBSCRIBED) and call(RECONCILE)",
        "event(SUBSCRIBED) and call(RECONCILE)",
    ];

    private static readonly string[] Commands =
    [
        .. Pages.Blocks
            .Where(block =>
                block is { Page: "docs/guides/SAMPLES.md", OtherTest: nameof(SampleTests) })
            .SelectMany(block => block.Lines),
    ];

    [TheoryWith("bash", "setsid")]
    [Sample("python3")]
    [Sample("node")]
    [Sample("go")]
    [Sample("java")]
    [Sample("dotnet")]
    public async Task A_sample_framework_keeps_three_tasks_running_through_injected_failures(
        string program)
    {
        using var configuration = new TemporaryFile(Hurry);
        await using var mock = await MockProcess.StartAsync(
            Commands[0].Split(' ')[^1], "--config", configuration.Path, "--seed", "7");
        var line = await CompileAsync(program);
        var command = line.Replace(Master, $"http://127.0.0.1:{mock.Port}");
        await using var sample =
            new BackgroundProgram(command.Split(' '), Checkout.Root, NoServers());
        var subscribed = (await sample.LineWithAsync("subscribed as ")).Split(' ')[^1];
        await DoAsync("fault add wire.fragment --target all split=random", ThreeRun);
        await DoAsync("fault add wire.unknown kind=event-type", ThreeRun);

        var actions = Commands.Where(one => one.StartsWith(Ctl, StringComparison.Ordinal));
        Assert.Equal(Recoveries.Length, actions.Count());
        foreach (var (action, recovery) in actions.Zip(Recoveries))
        {
            await DoAsync(action[Ctl.Length..], $"{recovery} and {ThreeRun}");
        }

        await DoAsync("frameworks silence all --max 1", $"call(SUBSCRIBE) and {ThreeRun}");
        await DoAsync("heal", $"count(task(framework={subscribed}, state=RUNNING)) == 3");
        await DoAsync("frameworks remove all",
            $"count(task(framework={subscribed}, state=RUNNING)) == 0 and {ThreeRun}");
        await sample.SignalAsync("INT");
        await WaitAsync("call(TEARDOWN) and count(task(state=RUNNING)) == 0");
        await sample.LineWithAsync("torn down");

        async Task DoAsync(string action, string expected)
        {
            var (status, body) = await mock.Control.ActAsync(action);
            Assert.True(status == 200, $"{action}: {body}\n{sample.Output}");
            await WaitAsync(expected);
        }

        async Task WaitAsync(string expr)
        {
            var wait = new { expr, after = "last-action", timeout = "90s" };
            var (status, body) = await mock.Control.PostAsync(
                "wait", JsonSerializer.Serialize(wait));
            Assert.True(status == 200, $"{expr}: {body}\n{sample.Output}");
        }
    }

    [TheoryWith("bash", "setsid")]
    [Sample("python3")]
    [Sample("node")]
    [Sample("go")]
    [Sample("java")]
    [Sample("dotnet")]
    public async Task A_sample_framework_keeps_its_tasks_at_SIGTERM(string program)
    {
        using var configuration = new TemporaryFile(Hurry);
        await using var mock =
            await MockProcess.StartAsync("--like-mesos", "--config", configuration.Path);
        var line = await CompileAsync(program);
        var command = line.Replace(Master, $"http://127.0.0.1:{mock.Port}");
        await using var sample =
            new BackgroundProgram(command.Split(' '), Checkout.Root, NoServers());
        await sample.LineWithAsync("subscribed as ");
        await mock.Control.WaitAsync(ThreeRun);

        await sample.SignalAsync("TERM");

        await mock.Control.WaitAsync("count(framework(state=connected)) == 0");
        var wait = JsonSerializer.Serialize(new { expr = ThreeRun, timeout = "0s" });
        var (status, body) = await mock.Control.PostAsync("wait", wait);
        Assert.True(status == 200, $"{body}\n{sample.Output}");
    }

    /// <summary>A virus scanner on Windows does that. Here strace refuses every other
    /// rename.</summary>
    [TheoryWith("bash", "setsid", "strace")]
    [Sample("python3")]
    [Sample("node")]
    [Sample("go")]
    [Sample("java")]
    [Sample("dotnet")]
    [InlineData("mesosmock")]
    public async Task A_framework_stays_subscribed_if_a_rename_of_its_state_is_refused(
        string program)
    {
        using var state = new TemporaryFolder();
        using var configuration = new TemporaryFile(Hurry.Replace("1s", "15s"));
        await using var mock =
            await MockProcess.StartAsync("--like-mesos", "--config", configuration.Path);
        var line = program == "mesosmock"
            ? $"mesosmock demo-framework {Master}"
            : await CompileAsync(program);
        var command = line.Replace(Master, $"http://127.0.0.1:{mock.Port}").Split(' ');
        var variables = NoServers();
        variables["MESOSMOCK_STATE_DIR"] = state.Path;

        await using var sample = new BackgroundProgram(
            [.. RefusedRenames.Command, "-P", state.PathOf("state.json.new"), .. command],
            Checkout.Root,
            variables);

        await sample.LineWithAsync(RefusedRenames.Mark);
        await sample.LineWithAsync("subscribed as ");
        await mock.Control.WaitAsync("count(task(web-*, state=RUNNING)) == 3");
        var wait = new { expr = "call(SUBSCRIBE) == 1", after = 0, timeout = "0s" };
        var (status, body) = await mock.Control.PostAsync("wait", JsonSerializer.Serialize(wait));
        Assert.True(status == 200, $"{body}\n{sample.Output}");
    }

    /// <summary>The command of a sample. A compiler may take minutes on a busy computer, and longer
    /// under strace, so it runs here, where no wait for the framework has begun.</summary>
    private static async Task<string> CompileAsync(string program)
    {
        var line = Commands.Single(one => one.StartsWith(program + " ", StringComparison.Ordinal));
        string[] arguments = line.Split(' ') switch
        {
            ["dotnet", "run", var file, ..] => ["build", file, "--disable-build-servers"],
            ["go", "run", var file, ..] => ["build", "-o", "/dev/null", file],
            _ => [],
        };
        if (arguments is not [])
        {
            var (code, output, errors) = await Programs.RunAsync(
                new(program, arguments) { WorkingDirectory = Checkout.Root });
            Assert.True(code == 0, output + errors);
        }

        return line;
    }

    /// <summary>Turns off build servers: a reusable MSBuild node would serve other tests, and be
    /// killed when this test ends.</summary>
    private static Dictionary<string, string> NoServers() => new()
    {
        ["MSBUILDDISABLENODEREUSE"] = "1",
    };

    /// <summary>The test case for one language's sample, skipped if that language's tools are not
    /// installed.</summary>
    private sealed class SampleAttribute : DataAttribute
    {
        public SampleAttribute(string program)
        {
            Program = program;
            Skip = Installed.Has(program) ? null : Installed.Missing([program]);
        }

        public string Program { get; }

        public override IEnumerable<object[]> GetData(MethodInfo testMethod) => [[Program]];
    }
}
