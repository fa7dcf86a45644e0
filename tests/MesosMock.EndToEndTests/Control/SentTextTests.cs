using System.Text;
using System.Text.Json;
using MesosMock.Scenarios.Export;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Control;

/// <summary>A user's text reaches the framework's socket byte for byte.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class SentTextTests : IDisposable
{
    private const string Error = "frameworks error all";

    private const string Executor =
        """ "executor":{"executor_id":{"value":"e"},"command":{"value":"true"}} """;

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public Task Special_characters_in_ctl_arguments_reach_their_recipient_unchanged() => CheckAsync(
        AwkwardTexts.Generate(),
        (mock, sent) => RunCtlAsync(mock, [.. sent.Words, sent.Text]));

    [Fact]
    public Task Special_characters_in_a_ctl_script_reach_their_recipient_unchanged() =>
        CheckAsync(AwkwardTexts.GenerateLines(), (mock, sent) =>
        {
            var file = _folder.PathOf("lines");
            File.WriteAllText(file, $"{sent.Line} # a comment");
            return RunCtlAsync(mock, ["--file", file]);
        });

    [Fact]
    public Task Text_in_an_action_sent_to_the_control_API_reaches_its_target_unchanged() =>
        CheckAsync(AwkwardTexts.Generate(), (mock, sent) => mock.Control.DoAsync(sent.Line));

    [Fact]
    public Task Text_in_a_JSON_parameter_of_a_control_action_reaches_its_target_as_sent() =>
        CheckAsync(AwkwardTexts.Generate(), async (mock, sent) =>
        {
            var parameters = new Dictionary<string, string> { [sent.Parameter] = sent.Text };
            var body = JsonSerializer.Serialize(new { action = sent.Action, parameters });
            var (status, answer) = await mock.Control.PostAsync("actions", body);
            Assert.True(status == 200, $"{body}: {answer}");
        });

    [Fact]
    public async Task Text_in_a_scenario_action_reaches_the_framework_unchanged()
    {
        // Each "work" step of the scenario waits for the framework: first to run its task, then to
        // receive a text.
        var cases = CasesOf(AwkwardTexts.Generate());
        var steps = cases.Select(sent => sent.Line.Replace("{", "{{").Replace("}", "}}"))
            .Select(line => $"{{ do = [{ScenarioWriter.Quote(line)}, 'work'] }},\n");
        var file = _folder.PathOf("texts.toml");
        const string End = "{ expect = 'process(EXITED)', within = '2m' }";
        await File.WriteAllTextAsync(
            file, $"cluster.speed = 10\nstep = [{{ do = 'work' }},\n{string.Concat(steps)}{End}]");
        using var progress = new SemaphoreSlim(0);
        List<string> received = [];

        await MockScenario.RunAsync(
            file,
            RunFrameworkAsync,
            new() { JournalFolder = _folder.Path, Work = _ => progress.WaitAsync(Patience.Max) });

        Assert.Equal(cases.Select(sent => sent.Text), received);

        async Task RunFrameworkAsync(MockCluster cluster, CancellationToken cancellationToken)
        {
            using var runner = await LaunchAsync(cluster.Url.Port);
            progress.Release();
            var updates = new HashSet<string>();
            while (received.Count < cases.Count)
            {
                received.Add(await ReadTextAsync(runner, updates));
                progress.Release();
            }
        }
    }

    public void Dispose() => _folder.Dispose();

    private static async Task CheckAsync(
        IEnumerable<string> texts, Func<OwnMaster, SentText, Task> send)
    {
        await using var mock = await OwnMaster.StartInRealTimeAsync(options =>
            options with { Speed = 10, Cluster = options.Cluster.KeepingTasksRunning() });
        using var runner = await LaunchAsync(mock.Port);
        var updates = new HashSet<string>();

        foreach (var sent in CasesOf(texts))
        {
            // A repeated update may come before the ERROR, which ends the subscription.
            runner.IsAcknowledging = sent.Action != Error;
            await send(mock, sent);

            Assert.Equal(sent, sent with { Text = await ReadTextAsync(runner, updates) });
        }
    }

    /// <summary>The test cases for sending the texts. An ERROR event ends the stream, so it comes
    /// last and carries all texts at once.</summary>
    private static List<SentText> CasesOf(IEnumerable<string> texts)
    {
        var some = texts.Take(20).ToList();
        return
        [
            .. some.Select(text => new SentText("tasks message all", "text", text)),
            .. some.Select(text => new SentText("tasks force all RUNNING", "message", text)),
            new SentText(Error, "text", string.Concat(some)),
        ];
    }

    private static async Task RunCtlAsync(OwnMaster mock, string[] words)
    {
        var (exitCode, _, errors) =
            await MockCommand.RunAsync(["ctl", "--port", $"{mock.Port}", .. words]);
        Assert.Equal((0, ""), (exitCode, errors));
    }

    private static async Task<TaskRunner> LaunchAsync(int port)
    {
        var runner = new TaskRunner(await Subscriber.SubscribeAsync(port)) { Program = Executor };
        await runner.LaunchAsync(["web"]);
        await runner.ReadToAsync("web", "TASK_RUNNING");
        return runner;
    }

    /// <param name="runner">The framework.</param>
    /// <param name="updates">The uuids so far. On a slow machine an update comes again.</param>
    private static async Task<string> ReadTextAsync(TaskRunner runner, HashSet<string> updates)
    {
        while (true)
        {
            var received = await runner.ReadEventAsync();
            switch (received.Text("type"))
            {
                case "ERROR":
                    return received.GetProperty("error").Text("message");
                case "MESSAGE":
                    var data = received.GetProperty("message").GetProperty("data");
                    return Encoding.UTF8.GetString(data.GetBytesFromBase64());
                case "UPDATE":
                    var status = received.GetProperty("update").GetProperty("status");
                    if (status.TryGetProperty("message", out _) && updates.Add(status.Text("uuid")))
                    {
                        return status.Text("message");
                    }

                    break;
            }
        }
    }

    private sealed record SentText(string Action, string Parameter, string Text)
    {
        /// <summary>The action's words before the user's text. The parameter TEXT is positional;
        /// others need their option name.</summary>
        public string[] Words =>
            Parameter == "text" ? Action.Split(' ') : [.. Action.Split(' '), $"--{Parameter}"];

        public string Line => $"{string.Join(' ', Words)} {QuotedText.Of(Text)}";
    }
}
