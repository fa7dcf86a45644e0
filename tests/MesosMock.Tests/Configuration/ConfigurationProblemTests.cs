using System.Text;

namespace MesosMock.Tests.Configuration;

public sealed class ConfigurationProblemTests
{
    private const string DurationAllowed =
        "seconds as a number, or a string with a unit such as \"500ms\", \"15s\", \"2m\", \"1h\", "
        + "\"7d\"";

    private const string DistributionAllowed =
        DurationAllowed + ", or \"5s +- 2s\", \"uniform(1s,9s)\", \"exp(mean=10s)\", "
        + "\"lognormal(p50=2s,p99=30s)\"";

    private const string EndRatios =
        "ratio_task_failed, ratio_task_dropped, ratio_task_lost, ratio_task_gone, "
        + "ratio_task_gone_by_operator, ratio_task_unreachable";

    [Theory]
    [InlineData("ip = \"1\"", "1:6: ip: \"1\" is not an IP address; "
        + "allowed: an IPv4 or IPv6 address such as \"127.0.0.1\"")]
    [InlineData("ip = 127", "1:6: ip: is an integer; "
        + "allowed: an IPv4 or IPv6 address such as \"127.0.0.1\"")]
    [InlineData("port = 65536",
        "1:8: port: 65536 is above 65535; allowed: an integer from 0 to 65535")]
    [InlineData("port = -1",
        "1:8: port: -1 is negative; allowed: an integer from 0 to 65535")]
    [InlineData("port = 5050.0",
        "1:8: port: is a float; allowed: an integer from 0 to 65535")]
    [InlineData("hostname = \"a b\"", "1:12: hostname: \"a b\" is not a host name; "
        + "allowed: a host name such as \"localhost\"")]
    [InlineData("agent_port = 5051\n[mesos]\nagent_count = 1001", "1:1: agent_port: "
        + "is for at most 1000 agents, and there are 1001; allowed: \"off\"")]
    [InlineData("agent_port = 65535", "1:1: agent_port: "
        + "is for at most 1 agents, and there are 2; allowed: \"off\"")]
    [InlineData("agent_port = true", "1:14: agent_port: "
        + "is a boolean; allowed: an integer from 0 to 65535, or \"off\"")]
    [InlineData("[[agents]]\nip = \"0.0.0.0\"", "2:1: agents[0].ip: "
        + "is no address that others can use; allowed: one address as advertise_ip")]
    [InlineData("[[agents]]\nip = \"10.1.1.1\"\ncount = 70000", "3:1: agents[0].count: "
        + "is 70000, too many for one address; allowed from port 5051: 1 to 60485")]
    [InlineData("[[agents]]\nadvertise_port = 0", "2:18: agents[0].advertise_port: "
        + "0 is below 1; allowed: an integer from 1 to 65535, or \"same\"")]
    [InlineData("seed = -1", "1:8: seed: -1 is negative; "
        + "allowed: an integer from 0 to 9223372036854775807, or \"random\"")]
    [InlineData("speed = 0",
        "1:9: speed: 0 is below 0.001; allowed: a number from 0.001 to 10000")]
    [InlineData("speed = nan",
        "1:9: speed: NaN is below 0.001; allowed: a number from 0.001 to 10000")]
    [InlineData("allow_task_directives = 1",
        "1:25: allow_task_directives: is an integer; allowed: true or false")]
    [InlineData("[log]\nlevel = \"wran\"", "2:9: log.level: \"wran\" is unknown; allowed: "
        + "panic, fatal, error, warn, info, debug, trace; "
        + "did you mean \"warn\"?")]
    [InlineData("[master]\nversion = \"new\"", "2:11: master.version: \"new\" is not a version; "
        + "allowed: numbers with dots, such as \"1.11.0\"")]
    [InlineData("[master]\nheartbeat_interval = 0", "2:22: master.heartbeat_interval: "
        + "is shorter than 1ms; allowed: " + DurationAllowed + ", at least 1ms")]
    [InlineData("[master]\noffer_timeout = \"on\"", "2:17: master.offer_timeout: "
        + "\"on\" is not a duration; allowed: " + DurationAllowed + ", at least 1ms, or \"off\"")]
    [InlineData("[master]\nmax_body_bytes = 0", "2:18: master.max_body_bytes: 0 is below 1; "
        + "allowed: an integer from 1 to 1073741824")]
    [InlineData("[master]\nzone = \"z\"",
        "2:1: master.zone: is set without region; allowed: both, or neither")]
    [InlineData("[mesos]\nagent_count = 0", "2:15: mesos.agent_count: 0 is below 1; "
        + "allowed: an integer from 1 to 1000000")]
    [InlineData("[mesos]\ncapacity = \"finit\"", "2:12: mesos.capacity: \"finit\" is unknown; "
        + "allowed: infinite, finite; did you mean \"finite\"?")]
    [InlineData("[[agents]]\ncount = -3", "2:9: agents[0].count: -3 is below 1; "
        + "allowed: an integer from 1 to 1000000")]
    [InlineData("[[agents]]\n[[agents]]\nregion = \"eu\"", "3:1: agents[1].region: "
        + "is set without zone; allowed: both, or neither")]
    [InlineData("[[agents]]\nresources = \"cpus\"", "2:13: agents[0].resources: "
        + "\"cpus\" is not NAME:VALUE; allowed: NAME:VALUE pairs with ; between them, as in "
        + "\"cpus:16;mem:65536;disk:100000;ports:[31000-32000];gpus:2\"")]
    [InlineData("[[agents]]\nattributes = \"a:{b}\"", "2:14: agents[0].attributes: "
        + "a is a set, which attributes cannot be; "
        + "allowed: NAME:VALUE pairs with ; between them, as in \"rack:r1;os:linux\"")]
    [InlineData("agents = 3", "1:10: agents: is an integer; allowed: tables [[agents]]")]
    [InlineData("mesos = 3", "1:9: mesos: is an integer; allowed: a table [mesos]")]
    [InlineData("[emulation.task_state]\nratio_task_failed = -0.1",
        "2:21: emulation.task_state.ratio_task_failed: -0.1 is negative; "
        + "allowed: a number from 0 to 1, or percent such as \"30%\"")]
    [InlineData("[emulation.task_state]\nratio_task_error = 1.5",
        "2:20: emulation.task_state.ratio_task_error: 1.5 is above 1; did you mean \"1.5%\"?; "
        + "allowed: a number from 0 to 1, or percent such as \"30%\"")]
    [InlineData("[emulation.task_state]\ndelay_task_staging = -1",
        "2:22: emulation.task_state.delay_task_staging: is negative; "
        + "allowed: " + DistributionAllowed)]
    [InlineData("[emulation.task_state]\ndelay_task_staging = 1979-05-27",
        "2:22: emulation.task_state.delay_task_staging: is a date or time; "
        + "allowed: " + DistributionAllowed)]
    [InlineData("[emulation.task_state]\nratio_task_lost = 0.6\nratio_task_failed = 0.6",
        "3:21: emulation.task_state: the sum of " + EndRatios + " is 1.2; allowed: at most 1")]
    [InlineData("[emulation.agent]\nratio_agent_killed = 0.6\nratio_agent_gone = 0.5",
        "3:20: emulation.agent: the sum of ratio_agent_killed, ratio_agent_partitioned, "
        + "ratio_agent_restarted, ratio_agent_new_id, ratio_agent_gone is 1.1; "
        + "allowed: at most 1")]
    [InlineData("[[fault]]", "1:1: fault[0].fault: is missing; "
        + "allowed: the id of a fault, such as \"update.duplicate\"")]
    [InlineData("[[fault]]\nfault = \"kill.lst\"", "2:1: fault[0].fault: \"kill.lst\" is not the "
        + "id of a fault; did you mean \"kill.lost\"?")]
    [InlineData("[[fault]]\nfault = \"conn.reset\"\ntarget = \"task(a)\"", "3:1: fault[0].target: "
        + "\"task(a)\" names no framework, and conn.reset is about frameworks")]
    [InlineData("[[fault]]\nfault = \"kill.lost\"\ntarget = \"tsk(a)\"", "3:1: fault[0].target: "
        + "\"tsk\" is no kind of target; allowed: all, agent(…), task(…), offer(…), framework(…), "
        + "stream(…), or with a colon as agent:S2; did you mean \"task\"?")]
    [InlineData("[[fault]]\nfault = \"kill.lost\"\nparameters = { drop_frist = 2 }",
        "3:16: fault[0].parameters.drop_frist: is no parameter of kill.lost; allowed: drop_first, "
        + "then, answer; did you mean \"drop_first\"?")]
    [InlineData("[[fault]]\nfault = \"kill.lost\"\nparameters = { drop_first = 0 }",
        "3:16: fault[0].parameters.drop_first: 0 is below 1; "
        + "allowed: an integer from 1 to 1000000")]
    [InlineData("[[fault]]\nfault = \"kill.lost\"\nmode = \"101%\"", "3:8: fault[0].mode: "
        + "\"101%\" is unknown; allowed: one, all, a count such as 3, "
        + "or a share such as 30%")]
    [InlineData("[[fault]]\nfault = \"kill.lost\"\nparameters = { then = [] }",
        "3:23: fault[0].parameters.then: is an array; allowed: a string, a number, true or false")]
    [InlineData("[[task_rule]]\nmatch = \"tsk(a)\"", "2:1: task_rule[0].match: "
        + "\"tsk\" is no kind of target; allowed: all, agent(…), task(…), offer(…), framework(…), "
        + "stream(…), or with a colon as agent:S2; did you mean \"task\"?")]
    [InlineData("[[task_rule]]\nmatch = \"task:*\"\nend = { FINISHD = 1 }",
        "3:9: task_rule[0].end.FINISHD: is not an end state; allowed: FINISHED, FAILED, KILLED, "
        + "ERROR, LOST, DROPPED, UNREACHABLE, GONE, GONE_BY_OPERATOR; "
        + "did you mean \"FINISHED\"?")]
    [InlineData("[[task_rule]]\nmatch = \"task:*\"\nreason = { FAILED = \"REASON_3\" }",
        "3:21: task_rule[0].reason.FAILED: \"REASON_3\" is not a reason; allowed: a reason such as "
            + "\"REASON_CONTAINER_LIMITATION_MEMORY\"")]
    [InlineData("[[task_rule]]\nmatch = \"task:*\"\nreason = { FAILED = \"IO_SWITCHBORD_EXITED\" }",
        "3:21: task_rule[0].reason.FAILED: \"IO_SWITCHBORD_EXITED\" is not a reason; allowed: a "
            + "reason such as \"REASON_CONTAINER_LIMITATION_MEMORY\"; did you mean "
            + "\"IO_SWITCHBOARD_EXITED\"?")]
    [InlineData("[[task_rule]]\nmatch = \"task:*\"\nend = { FAILED = 0.9, LOST = 0.9 }",
        "3:30: task_rule[0].end: the sum of FAILED, LOST is 1.8; allowed: at most 1")]
    [InlineData("[keys]\nF2 = \" \"", "2:6: keys.F2: is empty; allowed: a command line")]
    public void An_invalid_config_value_gives_a_one_line_error(string text, string expected)
    {
        var loaded = Read(text);

        Assert.Null(loaded.Settings);
        Assert.Equal(["f.toml:" + expected], loaded.Problems);
    }

    [Theory]
    [InlineData("[mesos]\nagent_cuont = 1", "2:1: mesos.agent_cuont: is unknown; allowed: "
        + "agent_count, resources_cpu_offered, resources_mem_offered, capacity; "
        + "did you mean \"agent_count\"?")]
    [InlineData("[journal]\n\"what ever\" = 1",
        "2:1: journal.what ever: is unknown; allowed: file, keep")]
    [InlineData("[journal]\nkepe = 1",
        "2:1: journal.kepe: is unknown; allowed: file, keep; did you mean \"keep\"?")]
    [InlineData("[emulation.agnet]", "1:12: emulation.agnet: is unknown; allowed: "
        + "require_acknowledgement, task_state, agent, resources; did you mean \"agent\"?")]
    public void The_error_for_an_unknown_config_key_suggests_the_nearest_valid_key(
        string text, string expected)
    {
        Assert.Equal(["f.toml:" + expected], Read(text).Problems);
    }

    [Fact]
    public void All_problems_of_a_config_file_are_reported_together_in_line_order()
    {
        var loaded = Read(
            "[console]\nfps = 0\n[mesos]\nagent_count = 0\nx = 1\n"
            + "[emulation.task_state]\nratio_task_lost = 2\n[log]\nlevel = 1\n");

        Assert.Equal(
            ["f.toml:2:7", "f.toml:4:15", "f.toml:5:1", "f.toml:7:19", "f.toml:9:9"],
            loaded.Problems.Select(problem => problem.Split(": ")[0]));
    }

    [Fact]
    public void Task_outcome_ratios_that_sum_to_one_within_rounding_error_are_accepted()
    {
        var loaded = Read(
            "[emulation.task_state]\nratio_task_failed = 0.1\nratio_task_lost = 0.2\n"
            + "ratio_task_gone = 0.7\nratio_task_error = 1\n");

        Assert.Empty(loaded.Problems);
    }

    [Fact]
    public void TOML_syntax_errors_are_reported_together_with_other_problems()
    {
        Assert.Equal(
            [
                "f.toml:1:12: not TOML: localhost is not a value; text needs quotes: \"localhost\"",
                "f.toml:2:8: port: -1 is negative; allowed: an integer from 0 to 65535",
                "f.toml:3:9: not TOML: 0,5 is not a number; did you mean 0.5?",
                "f.toml:4:1: heartbeat_interval: belongs in [master]",
                "f.toml:6:1: master.port: belongs above the first [table]",
            ],
            Read("hostname = localhost\nport = -1\nspeed = 0,5\nheartbeat_interval = 1\n[master]\n"
                + "port = 1\n").Problems);
    }

    [Theory]
    [InlineData("{\n \"port\": 1 }",
        "1:1: this is JSON; write TOML: lines such as port = 5050")]
    [InlineData("# mine\nport: 5050\n",
        "2:1: this is YAML; write TOML: lines such as port = 5050")]
    [InlineData("hostname = “a”",
        "1:12: “ is a typographic quote; text needs \"")]
    [InlineData("port\u00A0= 1",
        "1:5: this is a non-breaking space; type a plain one")]
    [InlineData("hostname = \"a\nport = 1",
        "1:12: the text has no end: a quote is missing")]
    [InlineData("allow_task_directives = True",
        "1:25: True is not a value; did you mean true?")]
    [InlineData("allow_task_directives = yes",
        "1:25: yes is not a value; did you mean true?")]
    [InlineData("ip = 127.0.0.1",
        "1:6: 127.0.0.1 is not a value; text needs quotes: \"127.0.0.1\"")]
    [InlineData("port = ",
        "1:8: a value is missing after =")]
    [InlineData("hostname = \"a\nip = no\nport = x",
        "1:12: the text has no end: a quote is missing")]
    [InlineData("hostname = \"a”\nport = x",
        "1:14: ” is a typographic quote; text needs \"")]
    [InlineData("allow_task_directives = yes # “so”\u00A0it is",
        "1:25: yes is not a value; did you mean true?")]
    [InlineData("[log]\nfile = \"C:\\logs\"",
        "2:11: invalid escape \\l; write a path with \\ in single quotes, as in 'C:\\logs'")]
    [InlineData("[log]\nfile = \"C:\\Users\"",
        "2:11: invalid escape \\U; write a path with \\ in single quotes, as in 'C:\\logs'")]
    [InlineData("hostname = \"a\nip = \"b\"",
        "1:12: the text has no end: a quote is missing")]
    [InlineData("ip = 127.0.0.1\"",
        "1:6: the text has no beginning: a quote is missing before 127.0.0.1\"")]
    [InlineData("port = 5050 // mine",
        "1:13: a comment begins with #")]
    [InlineData("port = 5050; speed = 2",
        "1:12: a line has one key; begin a new one")]
    [InlineData("port = 5050 speed = 2",
        "1:13: a line has one key; begin a new one")]
    [InlineData("[mesos]\nresources_mem_offered = 65,536",
        "2:25: 65,536 is not a number; did you mean 65536, or 65.536?")]
    [InlineData("[mesos]\nresources_mem_offered = 64GB",
        "2:25: 64GB is not a number; it has no unit")]
    [InlineData("[[agents]]\nresources = \"[{\"name\": \"cpus\"}]\"",
        "2:13: the text ends at its second quote; put JSON in ''' quotes")]
    [InlineData("seed = 99999999999999999999",
        "1:8: the number does not fit into 64 bits")]
    [InlineData("seed = 0x8000000000000000",
        "1:8: the number does not fit into 64 bits")]
    [InlineData("[log\nlevel = \"info\"\n\n# mine\nfile = \"a\"",
        "1:5: the header has no end: ] is missing")]
    [InlineData("fault = [{ fault = \"kill.lost\"",
        "1:31: the table has no end: } is missing")]
    [InlineData("\uFEFFport = x",
        "1:8: x is not a value; text needs quotes: \"x\"")]
    [InlineData("port 1",
        "1:6: a line is KEY = VALUE, [TABLE] or # COMMENT")]
    public void Common_typos_in_a_config_file_get_a_specific_error_message(
        string text, string message) =>
        Assert.Equal(
            $"f.toml:{message}", Assert.Single(Read(text).Problems).Replace("not TOML: ", ""));

    [Theory]
    [InlineData("[[agents]]\nresources = \"{}\"",
        "is an object of JSON; resources are an array of them: [{…}]")]
    [InlineData("[[agents]]\nresources = \"[{},]\"", "is not JSON at line 1, byte 5")]
    [InlineData("[[agents]]\nresources = \"file:///a.json\"",
        "is the address of a file, which is not read; write what it holds")]
    [InlineData("[log]\nfile = \"C:\\temp\"",
        "contains a control character; write a path with \\ in single "
            + "quotes, as in 'C:\\logs'")]
    public void A_config_value_of_the_wrong_form_is_reported_with_the_allowed_values(
        string text, string message) =>
        Assert.Contains($": {message}; allowed: ", Assert.Single(Read(text).Problems));

    [Theory]
    [InlineData("[task_state]", "did you mean [emulation.task_state]?")]
    [InlineData("log_level = \"info\"", "did you mean level in [log]?")]
    [InlineData("[emulation.task_state]\ntask_failed = 0.1", "did you mean \"ratio_task_failed\"?")]
    public void Suggestions_for_an_unknown_config_key_come_from_all_TOML_tables(
        string text, string suggestion) =>
        Assert.EndsWith($"; {suggestion}", Assert.Single(Read(text).Problems));

    [Theory]
    [InlineData("[[agents]]\nresources = \"cpus:4;memory:8192\"",
        "unknown resource \"memory\"; did you mean \"mem\"?")]
    [InlineData("mesos.capacity = 'infinite'\n[emulation.resources]\nratio_lost = 0.1",
        "[emulation.resources] has no effect with capacity = \"infinite\" in [mesos]")]
    [InlineData("[keys]\nF2 = \"ratio set task_faild=0.5 for 30s\"",
        "is invalid: \"task_faild\" is not a ratio; did you mean \"task_failed\"?")]
    [InlineData("[keys]\nF2 = \"ratio set task_failed=50\"",
        "is invalid: task_failed: \"50\" is not allowed; allowed: a fraction from 0 to 1")]
    [InlineData("[[agents]]\nregion = \"eu\"\nzone = \"eu-1\"",
        "a real master without a domain ignores such agents; set [master] region and zone")]
    public void A_setting_that_is_unlikely_to_work_as_intended_gets_a_warning(
        string text, string message) =>
        Assert.EndsWith(message, Assert.Single(Read(text).Warnings));

    [Theory]
    [InlineData("--resources='cpus:4;mem:8192'")]
    [InlineData("MESOS_RESOURCES=cpus:4;mem:8192")]
    [InlineData("'cpus:4;mem:8192'")]
    public void Agent_resources_in_a_config_file_may_include_the_flag_name_and_quotes(
        string flag) => Assert.Equal(
        Read("[[agents]]\nresources = \"cpus:4;mem:8192\"").Settings!.Cluster.Agents,
        Read($"[[agents]]\nresources = \"{flag}\"").Settings!.Cluster.Agents);

    [Theory]
    [InlineData("k{0} = 1\n")]
    [InlineData("k{0} = a b\n")]
    public void Only_the_first_hundred_problems_of_a_config_file_are_listed(string line)
    {
        var text = string.Concat(Enumerable.Range(0, 3_000).Select(i => string.Format(line, i)));

        var problems = Read(text).Problems;

        Assert.Equal(101, problems.Count);
        Assert.Matches("^f.toml: and [0-9,]+ more$", problems[^1]);
    }

    [Fact]
    public void A_config_file_with_100000_empty_lines_loads() =>
        Assert.Empty(Read(new string('\n', 100_000) + "port = 1").Problems);

    [Fact]
    public void A_configured_keyboard_shortcut_that_would_do_nothing_gets_a_warning()
    {
        var loaded = Read("""
            [keys]
            F2 = "agents partition selected"
            F3 = "tasks /web"
            F4 = "agents explode"
            F40 = "panic"
            """);

        Assert.Empty(loaded.Problems);
        Assert.Equal(
            ["f.toml:4:1: keys.F4", "f.toml:5:1: keys.F40"],
            loaded.Warnings.Select(line => string.Join(": ", line.Split(": ")[..2])));
    }

    [Fact]
    public void A_config_file_means_the_same_in_whichever_encoding_it_was_saved()
    {
        const string Text = "hostname = \"a\"\r\n[log]\r\nlevel = \"debug\"\r\n";
        Encoding[] encodings =
        [
            new UTF8Encoding(true), Encoding.Unicode, Encoding.BigEndianUnicode, Encoding.UTF32,
        ];
        foreach (var encoding in encodings)
        {
            byte[] bytes = [.. encoding.Preamble, .. encoding.GetBytes(Text)];

            var loaded = ConfigurationLoader.Read("f.toml", bytes, []);

            Assert.Empty(loaded.Problems);
            Assert.Equal("a", loaded.Settings?.Cluster.Hostname);
        }
    }

    private static LoadedConfiguration Read(string text) =>
        KeyLines.Check(ConfigurationLoader.Read("f.toml", Encoding.UTF8.GetBytes(text), []));
}
