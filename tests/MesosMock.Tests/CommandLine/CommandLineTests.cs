using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;

namespace MesosMock.Tests.CommandLine;

public sealed class CommandLineTests
{
    private const string PutDashes = "; put -- before your framework's command";

    [Theory]
    [InlineData("")]
    [InlineData("run")]
    public async Task Without_options_the_mock_runs_with_the_defaults(string line)
    {
        var answer = await InvokeAsync(line);

        Assert.Equal((0, "", ""), (answer.Code, answer.Output, answer.Error));
        Assert.Equal(5050, answer.Started?.Server.Port);
        Assert.False(answer.Started?.IsHeadless);
    }

    [Theory]
    [InlineData("-config=FILE")]
    [InlineData("-config FILE")]
    [InlineData("--config=FILE")]
    [InlineData("--config FILE")]
    [InlineData("-c FILE")]
    [InlineData("run -c FILE")]
    [InlineData("-c FILE run")]
    public async Task Every_spelling_of_the_config_flag_is_accepted(string line)
    {
        using var file = new TemporaryFile("port = 1234");

        var answer = await InvokeAsync(line.Replace("FILE", file.Path, StringComparison.Ordinal));

        Assert.Equal((0, 1234), (answer.Code, answer.Started?.Server.Port));
    }

    [Theory]
    [InlineData("-logLevel=debug")]
    [InlineData("-logLevel debug")]
    [InlineData("--logLevel debug")]
    [InlineData("--log-level=debug")]
    public async Task Every_spelling_of_the_log_level_flag_is_accepted(string line)
    {
        var answer = await InvokeAsync(line);

        Assert.Equal(LogLevel.Debug, answer.Started?.Log.Level);
    }

    [Fact]
    public async Task Every_command_line_option_is_applied_to_the_settings()
    {
        var answer = await InvokeAsync(
            "--headless --seed 42 --ip 127.0.0.2 --port 0 --speed 2.5 --record r.log "
            + "--theme paper --ascii --color 256 --read-only --no-guard");

        var settings = Assert.IsType<Settings>(answer.Started);
        Assert.Equal(
            (true, 42UL, "127.0.0.2", 0, 2.5, "r.log"),
            (settings.IsHeadless, settings.Cluster.Seed, $"{settings.Server.Address}",
                settings.Server.Port, settings.Server.Speed, settings.Server.RecordFile));
        Assert.Equal(
            new ConsoleSettings
            {
                Theme = "paper",
                IsAscii = true,
                Color = ColorDepth.Indexed256,
                IsReadOnly = true,
                IsGuarded = false,
                Keys = settings.Console.Keys,
                ClusterOptions = settings.Console.ClusterOptions,
            },
            settings.Console);
    }

    [Theory]
    [InlineData("-confg=x", "unknown option \"-confg\"; did you mean \"-config\"?")]
    [InlineData("--prot 3", "unknown option \"--prot\"; did you mean \"--port\"?")]
    [InlineData("-loglevel=info", "unknown option \"-loglevel\"; did you mean \"-logLevel\"?")]
    [InlineData("-x", "unknown option \"-x\"")]
    [InlineData(
        "rn",
        "unknown command \"rn\"; known: run, demo, demo-framework, config, replay, scenario, "
            + "grade, explore, ctl, console, stand-ins, doctor, help, completion; "
            + "did you mean \"run\"?")]
    [InlineData("decode", "unknown command \"decode\"; did you mean \"config decode\"?")]
    [InlineData("run x", "unexpected argument \"x\"" + PutDashes, " run")]
    [InlineData(
        "@x",
        "unknown command \"@x\"; known: run, demo, demo-framework, config, replay, scenario, "
            + "grade, explore, ctl, console, stand-ins, doctor, help, completion")]
    [InlineData("--port", "option \"--port\" needs a value")]
    [InlineData("--port=", "option \"--port\" needs a value")]
    [InlineData("-c a -c b", "option \"--config\" is given more than once")]
    [InlineData("config", "\"config\" needs one of: init, import, validate, explain",
        " config")]
    [InlineData("config int", "unknown command \"int\"; known: init, import, validate, explain; "
        + "did you mean \"init\"?", " config")]
    [InlineData("config validate", "\"config validate\" needs FILE", " config validate")]
    [InlineData("config validate a -c b", "the file is given more than once", " config validate")]
    [InlineData("--like-mesos ./fw {url}", "unexpected argument \"./fw\"" + PutDashes)]
    [InlineData("./fw", "unexpected argument \"./fw\"" + PutDashes)]
    [InlineData("--like-mesos fw", "unexpected argument \"fw\"" + PutDashes)]
    [InlineData("dem {url}", "unexpected argument \"dem\"" + PutDashes)]
    [InlineData("python3 fw.py --master {url}", "unexpected argument \"python3\"" + PutDashes)]
    [InlineData("--like-mesos go run .", "unexpected argument \"go\"" + PutDashes, " run")]
    [InlineData("explore fw --flag", "unexpected argument \"fw\"" + PutDashes, " explore")]
    [InlineData("run a.toml", "unexpected argument \"a.toml\"", " run")]
    [InlineData("config init a b", "unexpected argument \"b\"", " config init")]
    [InlineData("config init --headless", "unknown option \"--headless\"", " config init")]
    [InlineData("config init --port 3", "unknown option \"--port\"", " config init")]
    [InlineData("-c x config init", "\"-c\" is not an option of \"config init\"", " config init")]
    [InlineData("config explain a -c b", "the file is given more than once", " config explain")]
    [InlineData("config explain a b", "unexpected argument \"b\"", " config explain")]
    public async Task A_usage_error_is_one_line_that_points_to_the_help_of_its_command(
        string line, string expected, string command = "")
    {
        var hint = expected.EndsWith('?') ? " See" : "; see";

        var answer = await InvokeAsync(line);

        Assert.Equal(
            (2, "", $"mesosmock: {expected}{hint} mesosmock{command} --help\n"),
            (answer.Code, answer.Output, answer.Error));
        Assert.Null(answer.Started);
    }

    [Fact]
    public async Task All_invalid_flag_values_are_reported_together()
    {
        var answer = await InvokeAsync("--port x --ip 1.2.3 --color rde --log-level inof");

        Assert.Equal(2, answer.Code);
        Assert.Equal(
            "--ip: \"1.2.3\" is not an IP address; "
            + "allowed: an IPv4 or IPv6 address such as \"127.0.0.1\"\n"
            + "--port: \"x\" is not a number; allowed: an integer from 0 to 65535\n"
            + "--log-level: \"inof\" is unknown; allowed: panic, fatal, error, "
            + "warn, info, debug, trace; did you mean \"info\"?\n"
            + "--color: \"rde\" is unknown; allowed: auto, mono, 16, 256, true\n",
            answer.Error);
    }

    [Fact]
    public async Task An_invalid_config_file_is_reported_and_the_mock_does_not_start()
    {
        using var file = new TemporaryFile("a\nb = 1");

        var answer = await InvokeAsync($"-c {file.Path}");

        Assert.Equal(
            (2, $"{file.Path}:1:2: not TOML: a line is KEY = VALUE, [TABLE] or # COMMENT\n"
                + $"{file.Path}:2:1: b: is unknown; allowed: "),
            (answer.Code, answer.Error[..answer.Error.IndexOf("like_mesos")]));
        Assert.Null(answer.Started);
    }

    [Fact]
    public async Task The_version_is_printed()
    {
        var answer = await InvokeAsync("--version");

        Assert.Equal(0, answer.Code);
        Assert.Matches(
            $@"^mesosmock {ProgramVersion.Text}( \([0-9a-f]{{7}}\))?\n\z", answer.Output);
        Assert.Matches(@"^\d+\.\d+\.\d+$", ProgramVersion.Text);
    }

    [Theory]
    [InlineData("--help", "--log-level")]
    [InlineData("run --help", "--headless")]
    [InlineData("config --help", "validate")]
    public async Task Help_is_printed(string line, string expected)
    {
        var answer = await InvokeAsync(line);

        Assert.Equal((0, ""), (answer.Code, answer.Error));
        Assert.Contains(expected, answer.Output);
    }

    [Fact]
    public async Task The_help_of_every_command_has_examples_and_names_a_manual_page()
    {
        var commands = await CommandsBelowAsync("");

        Assert.Contains("grade", commands);
        foreach (var command in commands)
        {
            var answer = await InvokeAsync($"{command} --help");

            Assert.True(answer.Code == 0, $"{command}: {answer.Error}");
            Assert.Contains("Examples:\n  mesosmock", answer.Output.ReplaceLineEndings("\n"));
            Assert.Contains("More: ", answer.Output);
        }
    }

    [Theory]
    [InlineData("demo", true)]
    [InlineData("run", false)]
    public async Task The_demo_command_starts_the_mock_with_the_demo_framework(
        string line, bool isDemo)
    {
        var answer = await InvokeAsync(line);

        Assert.Equal((0, isDemo), (answer.Code, answer.Started?.IsDemo));
    }

    [Theory]
    [InlineData("ctl agents kill --help", "agents kill agent(…)")]
    [InlineData("ctl ratio --help", "ratio set")]
    [InlineData("ctl wait --help", "--timeout: maximum time")]
    [InlineData("ctl state --help", "--only: parts of it")]
    [InlineData("ctl state --only agents --help", "--only: parts of it")]
    [InlineData("ctl fault add --help", "Faults: agent.partition-return, ")]
    [InlineData("ctl fault add kill.lost --help", "drop_first=")]
    [InlineData("ctl --help", "--port")]
    [InlineData("ctl --port 5051 --help", "Examples:")]
    public async Task Action_help_needs_no_running_mock(string line, string expected)
    {
        var answer = await InvokeAsync(line);

        Assert.Equal((0, ""), (answer.Code, answer.Error));
        Assert.Contains(expected, answer.Output);
    }

    [Theory]
    [InlineData("help", "help ctl")]
    [InlineData("help --help", "ctl --help")]
    [InlineData("help agents", "ctl agents --help")]
    [InlineData("help agents kill", "ctl agents kill --help")]
    [InlineData("help agents kil", "ctl agents kil --help")]
    [InlineData("help wait", "ctl wait --help")]
    [InlineData("help kill.lost", "help kill.lost")]
    public async Task The_word_help_after_ctl_shows_the_help(string line, string same)
    {
        // Nothing listens on this port.
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, default);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        string[] ctl = ["ctl", "--url", $"http://{socket.LocalEndPoint}"];
        var expected = await InvokeAsync(same);

        var words = await CommandLineHarness.InvokeAsync([.. ctl, .. line.Split(' ')]);
        var whole = await CommandLineHarness.InvokeAsync([.. ctl, line]);

        Assert.All([words, whole], answer => Assert.Equal(
            (expected.Code, expected.Output, expected.Error),
            (answer.Code, answer.Output, answer.Error)));
    }

    [Fact]
    public async Task Help_for_an_unknown_action_suggests_the_nearest_name()
    {
        var answer = await InvokeAsync("ctl agents kil --help");

        Assert.Equal(2, answer.Code);
        Assert.Contains("did you mean \"agents kill\"?", answer.Error);
    }

    [Theory]
    [InlineData("ctl --port= heal", "--port: \"\" is not a port; use 1 to 65535")]
    [InlineData("ctl --port 99999 heal", "--port: \"99999\" is not a port; use 1 to 65535")]
    [InlineData("ctl --prot 1 heal", "unknown option --prot of ctl; did you mean \"--port\"?")]
    [InlineData("ctl heal --port", "--port needs a value")]
    [InlineData("ctl --port x heal", "--port: \"x\" is not a port; use 1 to 65535")]
    [InlineData("ctl statee", "\"statee\" is unknown; did you mean \"state\"?")]
    [InlineData("ctl wait true --after x", "--after needs the number of an entry, not \"x\"")]
    public async Task An_invalid_ctl_command_line_is_reported_before_a_mock_is_contacted(
        string line, string problem)
    {
        var answer = await InvokeAsync(line);

        Assert.Equal(2, answer.Code);
        Assert.StartsWith($"mesosmock: {problem}", answer.Error);
    }

    [Fact]
    public async Task The_suggest_directive_completes_a_partial_command_line_flag()
    {
        var answer = await CommandLineHarness.InvokeAsync(["[suggest]", "--spe"]);

        Assert.Equal((0, "--speed\n"), (answer.Code, answer.Output.ReplaceLineEndings("\n")));
    }

    [Fact]
    public async Task An_internal_error_has_its_own_exit_code()
    {
        await using var error = new StringWriter { NewLine = "\n" };
        var context = new CommandContext(
            () => Stream.Null,
            TextWriter.Null,
            error,
            (_, _) => throw new InvalidOperationException("broken"));

        var code = await CommandLineProgram.InvokeAsync([], context, CancellationToken.None);

        Assert.Equal(5, code);
        Assert.Contains("broken", error.ToString());
    }

    /// <summary>All commands, as the help lists them; the program itself is the first.</summary>
    private static async Task<IReadOnlyList<string>> CommandsBelowAsync(string command)
    {
        var help = (await InvokeAsync($"{command} --help")).Output.ReplaceLineEndings("\n");
        var start = help.IndexOf("Commands:\n", StringComparison.Ordinal);
        if (start < 0)
        {
            return [command];
        }

        var list = help[start..help.IndexOf("\n\n", start, StringComparison.Ordinal)];
        var all = new List<string> { command };
        foreach (var line in list.Split('\n').Skip(1).Where(line => line[2] != ' '))
        {
            var name = line.Trim().Split(' ')[0];
            all.AddRange(await CommandsBelowAsync($"{command} {name}".Trim()));
        }

        return all;
    }

    [Theory]
    [InlineData("fault add update.lost --target agent(S0)", "update.lost")]
    [InlineData("agents kill agent:S0", "agents kill")]
    [InlineData("agents", "agents drain")]
    public async Task Action_help_ignores_the_arguments_after_the_action_name(
        string line, string expected)
    {
        var words = await CommandLineHarness.InvokeAsync(["ctl", .. line.Split(' '), "--help"]);
        var whole = await CommandLineHarness.InvokeAsync(["ctl", $"{line} --help"]);

        Assert.Equal((ExitCodes.Good, words.Output), (words.Code, whole.Output));
        Assert.Contains(expected, words.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--record")]
    [InlineData("-c")]
    [InlineData("--ip")]
    [InlineData("--port")]
    [InlineData("--seed")]
    [InlineData("--speed")]
    [InlineData("--theme")]
    [InlineData("--color")]
    [InlineData("--log-level")]
    [InlineData("replay")]
    [InlineData("config", "validate")]
    [InlineData("config", "init")]
    [InlineData("ctl", "--url")]
    [InlineData("ctl", "--port")]
    [InlineData("console", "--url")]
    [InlineData("console", "--port")]
    public async Task An_empty_command_line_argument_is_a_usage_error(params string[] words)
    {
        var answer = await CommandLineHarness.InvokeAsync([.. words, ""]);

        Assert.Equal(ExitCodes.Usage, answer.Code);
        Assert.DoesNotContain("internal error", answer.Error, StringComparison.Ordinal);
        Assert.Null(answer.Started);
    }

    [Fact]
    public async Task The_console_command_takes_its_URL_as_an_argument_or_with_the_url_option()
    {
        var plain = await InvokeAsync("console x://y");
        var named = await InvokeAsync("console --url x://y");

        Assert.Contains("invalid URL \"x://y\"", plain.Error, StringComparison.Ordinal);
        Assert.Equal(named, plain);
    }

    [Fact]
    public async Task A_file_pattern_is_expanded_if_the_shell_has_not_done_so()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder.PathOf("a.toml"), "step = [{ do = 'agents add' }]");
        File.Copy(folder.PathOf("a.toml"), folder.PathOf("b.toml"));

        var answer =
            await CommandLineHarness.InvokeAsync(["scenario", "check", folder.PathOf("*.toml")]);

        Assert.Matches("^.*a.toml: ok\n.*b.toml: ok\n$", answer.Output);
    }

    private static Task<CommandLineAnswer> InvokeAsync(string line)
    {
        return CommandLineHarness.InvokeAsync(
            line.Split(' ', StringSplitOptions.RemoveEmptyEntries));
    }
}
