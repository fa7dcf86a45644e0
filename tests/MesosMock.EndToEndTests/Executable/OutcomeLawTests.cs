using System.Net;
using System.Text.Json;
using System.Xml.Linq;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>However a test ends, its exit code, its last line and all its reports say the same. The
/// oracle is what this class has done to the run. It starts some seventy processes, which the
/// native program does in a fraction of the time.</summary>
[Trait(Tier.Name, Tier.Native)]
[LongTests]
public sealed class OutcomeLawTests
{
    private const int Seed = 1;
    private const int RunsAtOnce = 4;
    private const string Fail = "tasks force task(state=RUNNING) FAILED --mode one";
    private const string Runs = "count(task(state=RUNNING)) >= COUNT";

    private static readonly Dictionary<string, Ending[]> Endings = new()
    {
        ["scenario"] = Enum.GetValues<Ending>(),
        ["grade"] = [.. Enum.GetValues<Ending>().Except([Ending.IsWeak, Ending.IsUnjudged])],
        ["explore"] = [Ending.NoFramework, Ending.Signal],
        ["run"] = [.. Enum.GetValues<Ending>().Except([Ending.IsWeak, Ending.Signal, Ending.Kill])],
        ["ctl"] = [Ending.Passes, Ending.Fails, Ending.TestsNothing, Ending.IsUnjudged],
    };

    private enum Ending
    {
        Passes,
        Fails,
        IsWeak,
        TestsNothing,
        IsUnjudged,
        NoFramework,
        LosesReport,
        Signal,
        Kill,
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_exit_code_the_last_line_and_all_reports_agree()
    {
        var random = new Random(Seed);
        string[] signals = ["TERM", "INT", "HUP"];
        var draws = Endings
            .SelectMany(command => command.Value, (command, ending) => new Draw(
                command.Key,
                ending,
                Signal: ending == Ending.Kill ? "KILL" : signals[random.Next(signals.Length)],
                HasOtherFile: random.Next(2) == 0,
                IsGitHub: random.Next(2) == 0))
            .ToArray();
        var breaches = new string?[draws.Length];

        var options = new ParallelOptions { MaxDegreeOfParallelism = RunsAtOnce };
        await Parallel.ForAsync(0, draws.Length, options, async (i, _) =>
        {
            using var run = new Run(draws[i]);
            breaches[i] = await run.FindBreachAsync();
        });

        Assert.True(breaches.All(one => one is null), string.Join("\n", breaches.OfType<string>()));
    }

    private sealed record Draw(
        string Command, Ending Ending, string Signal, bool HasOtherFile, bool IsGitHub)
    {
        public int ExitCode => (Command, Ending) switch
        {
            (_, Ending.Passes) => 0,
            (_, Ending.Fails or Ending.IsWeak) => 1,
            ("scenario" or "ctl", Ending.IsUnjudged) or ("run", Ending.LosesReport) => 1,
            (_, Ending.LosesReport) => 2,
            (_, Ending.NoFramework) => 3,
            (_, Ending.Signal or Ending.Kill) => 130,
            _ => 4,
        };
    }

    private sealed class Run(Draw draw) : IDisposable
    {
        private readonly TemporaryFolder _folder = new();

        // The demo's jobs keep running, too.
        private static int TaskCount => DemoOptions.ServicesDefault.Count
            + new DemoOptions { Master = new("http://127.0.0.1") }.BatchSlots;

        private string Page => _folder.PathOf("r.html");

        private string[] Reports =>
            ["--junit", _folder.PathOf("r.xml"), "--json-file", _folder.PathOf("r.json")];

        private string[] Framework => ["--", "sh", "-c", Script, MockProgram.Path, "{url}"];

        private string Script => draw.Ending switch
        {
            Ending.NoFramework => "exit 1",
            Ending.Fails or Ending.IsUnjudged => "exec $0 demo-framework $1 --bug no-relaunch",

            // The mock's first page would replace a file that the shell has only just opened.
            Ending.LosesReport => $"until [ -s {Page} ]; do sleep 0.1; done; "
                + $"echo mine > {Page}; exec $0 demo-framework $1",
            _ => $"touch {_folder.PathOf("started")}; exec $0 demo-framework $1",
        };

        public void Dispose() => _folder.Dispose();

        public async Task<string?> FindBreachAsync()
        {
            var (code, output, errors) = await (draw.Command is "run" or "ctl"
                ? PlayOnMockAsync()
                : PlayCommandAsync());
            var line = $"exit code {draw.ExitCode}: ";
            var isRed = draw.ExitCode != 0;
            Dictionary<string, bool> holds = [];
            if (draw.Ending != Ending.Kill)
            {
                var isLast = new[] { output, errors }
                    .Any(text => text.TrimEnd().Split('\n')[^1].StartsWith(line));

                holds["exit code"] = code == draw.ExitCode;

                // The last line of a ctl script has the last word itself.
                holds["last line"] =
                    isLast || draw is { Command: "ctl", Ending: Ending.Passes or Ending.Fails };
                holds["annotations"] = draw is not { Command: "grade", IsGitHub: true }
                    || output.Contains("\n::error ") == isRed;
            }

            var isReported = draw.Command is "scenario" or "grade";
            holds["reports"] = !isReported || (Read("r.xml") != "" && Read("r.json") != "");
            if (isReported && holds["reports"])
            {
                var cases = XDocument.Parse(Read("r.xml")).Descendants("testcase").Elements();
                var json = JsonElement.Parse(Read("r.json"));
                holds["JUnit"] = cases.Any(one => $"{one.Name}" is "failure" or "error") == isRed;
                holds["JSON"] = json.TryGetProperty("exit_code", out var written)
                    && written.GetInt32() == draw.ExitCode;
            }

            if (draw.Command is "scenario" or "grade" or "run")
            {
                var page = WebUtility.HtmlDecode(Read("r.html"));
                holds["HTML"] = page.Contains(draw.Ending == Ending.LosesReport ? "mine" : line);
            }

            var broken = holds.Where(one => !one.Value).Select(one => one.Key).ToList();
            return broken is []
                ? null
                : $"{draw} ended with {code}; wrong: {string.Join(", ", broken)}\n{output}{errors}";
        }

        private string Read(string name) =>
            File.Exists(_folder.PathOf(name)) ? File.ReadAllText(_folder.PathOf(name)) : "";

        private string Write(string name, string text)
        {
            File.WriteAllText(_folder.PathOf(name), text.Replace("COUNT", $"{TaskCount}"));
            return _folder.PathOf(name);
        }

        /// <summary>Only a framework that is to fail gets a short time limit.</summary>
        private string WriteConfiguration()
        {
            var isShort = draw.Ending == Ending.Fails
                || draw is { Command: not "run", Ending: Ending.IsUnjudged };
            return Write("c.toml", $"""
                like_mesos = true
                mesos.agent_count = {TaskCount + 1}
                [framework]
                kind = "service"
                healthy = "{Runs}"
                calm_time = "1s"
                timeout = "{(isShort ? "4s" : "2m")}"
                """);
        }

        private async Task<(int, string, string)> PlayCommandAsync()
        {
            string[] output = ["--output", _folder.PathOf("output")];
            var check = draw.Ending == Ending.TestsNothing ? "operation-failed" : "task-failed";
            string[] words = draw.Command switch
            {
                "scenario" => ["run", .. WriteScenarios(), "--html", Page, .. Reports],
                "grade" => ["--only", check, .. output, "--html", Page, .. Reports],
                _ => output,
            };
            string[] failOn = draw.Ending == Ending.IsWeak ? ["--fail-on", "warning"] : [];
            await using var process = MockProcess.Launch(
                [$"GITHUB_ACTIONS={(draw.IsGitHub ? "true" : "")}"],
                [draw.Command, .. words, "-c", WriteConfiguration(), .. failOn, .. Framework]);
            if (draw.Ending is not (Ending.Signal or Ending.Kill))
            {
                return await process.WaitAsync(5 * Patience.Max);
            }

            await Patience.UntilAsync(() =>
                Task.FromResult(File.Exists(_folder.PathOf("started")) ? null : process.Errors));
            return await process.StopAsync(draw.Signal);
        }

        private string[] WriteScenarios()
        {
            var steps = draw.Ending switch
            {
                Ending.IsWeak => "{ expect = 'call(MESSAGE)', within = '1ms', otherwise = 'weak' }",
                Ending.TestsNothing => "{ need = 'call(MESSAGE)', within = '1ms' }",
                Ending.IsUnjudged => $"{{ do = '{Fail}' }}",
                Ending.Signal or Ending.Kill => "{ wait = 'call(MESSAGE)', within = '9m' }",
                _ => $"{{ do = '{Fail}' }}, {{ expect = 'steady' }}",
            };
            var file = Write("a.toml", $"step = [{{ wait = 'steady', within = '2m' }}, {steps}]");
            var other = Write("b.toml", "step = [{ need = 'call(MESSAGE)', within = '1ms' }]");
            return draw.HasOtherFile ? [file, other] : [file];
        }

        private async Task<(int, string, string)> PlayOnMockAsync()
        {
            // With a configuration file, SIGHUP reloads it.
            var signal = draw.Signal == "HUP" ? "TERM" : draw.Signal;
            await using var mock = await MockProcess.StartAsync(
                ["-c", WriteConfiguration(), "--html", Page, .. Framework]);
            var lines = draw.Ending switch
            {
                Ending.NoFramework => "",
                Ending.TestsNothing => "fault add kill.lost\nheal\nwait steady",
                Ending.IsUnjudged when draw.Command == "run" => Fail,
                Ending.IsUnjudged => $"{Fail}\nwait event(UPDATE, state=FAILED)",
                _ => $"{Fail}\nwait steady\nratio set task_failed=0",
            };
            var start = draw switch
            {
                { Ending: Ending.NoFramework } => "state",

                // A script that waits for steady would judge its last failure itself.
                { Command: "run", Ending: Ending.IsUnjudged } => $"wait {Runs} --timeout 2m",
                _ => "wait steady --timeout 2m",
            };
            var script = await MockCommand.RunAsync(
                "ctl", "--port", $"{mock.Port}", "--file", Write("a.ctl", $"{start}\n{lines}"));
            var run = await mock.StopAsync(signal);
            return draw.Command == "ctl" ? script : run;
        }
    }
}
