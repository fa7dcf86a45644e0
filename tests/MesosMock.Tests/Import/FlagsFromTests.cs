using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace MesosMock.Tests.Import;

/// <summary><c>--flags-from</c>: the flags of a real master.</summary>
public sealed class FlagsFromTests
{
    private const string OfAgent =
        "the flags of an agent; take those of a master, and describe agents by [[agents]]";

    private const string Domain =
        """{"fault_domain": {"region": {"name": "eu"}, "zone": {"name": "eu-1"}}}""";

    private const string Acls = """
        permissive: false
        register_frameworks {
          principals {
            values: "a\"b"
            values: "j\303\274rgen"
          }
          roles {
            type: ANY
          }
        }
        register_frameworks {
          principals {
            type: NONE
          }
          roles {
          }
        }

        """;

    [SampledTheory(8)]
    [InlineData("""{"flags": {"cluster": "My Prod", "offer_timeout": "2mins"}}""")]
    [InlineData("""{"cluster": "My Prod", "offer_timeout": 120, "quiet": false}""")]
    [InlineData("""{"id": "x", "flags": {"cluster": "My Prod", "offer_timeout": "2mins"}}""")]
    [InlineData("""
        {"type": "GET_FLAGS", "get_flags": {"flags": [
         {"name": "cluster", "value": "My Prod"}, {"name": "offer_timeout", "value": "2mins"}]}}
        """)]
    [InlineData("HOME=/root\nMESOS_CLUSTER=My Prod\nLESS=--cluster=x\nMESOS_OFFER_TIMEOUT=2mins")]
    [InlineData("MESOS_CLUSTER='My Prod'\r\nMESOS_OFFER_TIMEOUT=2mins # why\r\n\r\n")]
    [InlineData("export MESOS_CLUSTER=\"My Prod\"\n#MESOS_CLUSTER=x\n MESOS_OFFER_TIMEOUT=120 ")]
    [InlineData("Environment=\"MESOS_CLUSTER=My Prod\"\nEnvironment=MESOS_OFFER_TIMEOUT=2mins")]
    [InlineData("HOME=/\0MESOS_CLUSTER=My Prod\0MESOS_OFFER_TIMEOUT=2mins\0")]
    [InlineData("mesos-master\0--cluster=My Prod\0--offer_timeout=2mins\0")]
    [InlineData("--cluster=My Prod\n# --cluster=x\n--offer_timeout=2mins\nMESOS_CLUSTER=x\n")]
    [InlineData("/bin/mesos-master --quiet --cluster='My Prod' \\\n  --offer_timeout=2mins \\\n")]
    [InlineData("ExecStart=/bin/mesos-master --offer_timeout=2mins \"--cluster=My Prod\"")]
    [InlineData("Environment='MESOS_CLUSTER=My Prod' 'MESOS_OFFER_TIMEOUT=2mins'")]
    [InlineData("Environment=A=b MESOS_OFFER_TIMEOUT=2mins \"MESOS_CLUSTER=My Prod\"")]
    [InlineData("FROM m\nENV MESOS_CLUSTER=\"My Prod\" \\\n    MESOS_OFFER_TIMEOUT=2mins\n")]
    [InlineData("ENV MESOS_CLUSTER My Prod\nCMD [\"--quiet\", \"--offer_timeout=2mins\"]")]
    [InlineData("MESOS_OFFER_TIMEOUT=2mins /bin/mesos-master --cluster='My Prod'")]
    [InlineData("nohup mesos-master --cluster='My Prod' --offer_timeout=2mins > log 2>&1 &")]
    [InlineData("sh -c \"mesos-master --cluster='My Prod' --offer_timeout=2mins\"; echo done")]
    [InlineData("root 7 0.1 /usr/sbin/mesos-master --cluster=My Prod --offer_timeout=2mins")]
    [InlineData("""
        sudo docker run -d --net=host --name mesos-master --ip=10.0.0.1 \
          -e MESOS_OFFER_TIMEOUT=2mins example/mesos:1.11 --cluster="My Prod"
        """)]
    [InlineData("docker run --rm --env='MESOS_CLUSTER=My Prod' -e MESOS_OFFER_TIMEOUT=2mins any")]
    [InlineData("""
        x-all: &all {MESOS_OFFER_TIMEOUT: 2mins, MESOS_CLUSTER: other}
        services:
          agent:
            environment: [MESOS_MASTER=m:5050, MESOS_CLUSTER=x]
          m:
            environment:
              <<: *all
              MESOS_CLUSTER: My Prod # why
        """)]
    [InlineData("""
        master:
          command: >
            --cluster="My Prod"
            --quiet
          environment:
            - MESOS_OFFER_TIMEOUT=2mins
        """)]
    [InlineData("""
        I0302 master.cpp:443] Flags at startup: --cluster="old"
        I0303 master.cpp:443] Flags at startup: --acls="run_tasks {
          principals {
            values: "a"
          }
          users {
          }
        }
        " --cluster="My Prod" --offer_timeout="2mins"
        I0303 master.cpp:450] Master allowing --cluster="x"
        """)]
    [InlineData("HTTP/1.1 200 OK\nServer: a-proxy\nContent-Type: application/json\n"
        + """{"flags": {"cluster": "My Prod", "offer_timeout": "2mins"}}""")]
    [InlineData("HTTP/1.1 307 X\r\n\r\nHTTP/1.1 200 OK\r\nA: b\r\n\r\n"
        + """{"flags": {"cluster": "My Prod", "offer_timeout": "2mins"}}""")]
    [InlineData("MESOS_CLUSTER=My Prod\nMESOS_OFFER_TIMEOUT=2mins\n;Environment=MESOS_CLUSTER=x")]
    [InlineData("sh -c \"sleep 5 && mesos-master --cluster='My Prod' --offer_timeout=2mins\"")]
    [InlineData("MESOS_OFFER_TIMEOUT=2mins nohup mesos-master --cluster='My Prod'")]
    [InlineData("a:\n- b: c\n  command:\n  - --cluster=My Prod\n  - --offer_timeout=2mins")]
    [InlineData("""
        docker run --mount type=bind,source=a -e MESOS_OFFER_TIMEOUT=2mins m --cluster='My Prod'
        docker run -e MESOS_MASTER=m:5050 -e MESOS_CLUSTER=x agent
        docker run marathon --master zk://m/mesos
        """)]
    public async Task Every_format_of_master_flags_gives_the_same_settings(string text)
    {
        var cluster = (await StartAsync(text)).Cluster;

        Assert.Equal(("My Prod", TimeSpan.FromMinutes(2)), (cluster.Name, cluster.OfferTimeout));
    }

    [Theory]
    [InlineData("mesos-master --quorum=2 --offer-timeout=3secs", "offer-timeout (did you mean")]
    [InlineData("--quorum=2\nexport MESOS_ROLES=\"${TEAM}\"", "of the shell: roles (line 2)")]
    [InlineData("--quorum=2\nexec \"$BIN\" --offer_timeout=3secs", ": offer_timeout (line 2)")]
    [InlineData("--quorum=2\n- name: MESOS_ROLES\n  value: web", "own flags: roles (line 2)")]
    [InlineData("--quorum=2\n$BIN --authenticate_http_readonly", "http_readonly (line 2)")]
    [InlineData("MESOS_QUORUM=1\n$BIN --quorum=2", "own flags: quorum (line 2)")]
    [InlineData("m:\n  environment: [MESOS_QUORUM=2, MESOS_ROLES]", "own flags: roles (line 2)")]
    public async Task Text_that_looks_like_a_flag_but_is_not_imported_is_reported(
        string text, string words)
    {
        var answer = await InvokeAsync(text);

        Assert.Contains(words, answer.Error);
        Assert.True(answer.Started?.Cluster is { Roles.Count: 0, OfferTimeout: null });
    }

    [LinuxFact(Linux.Processes)]
    public async Task Master_flags_are_imported_from_a_Debian_style_folder_with_a_file_per_flag()
    {
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(Path.Combine(folder.Path, "cluster"), "north\n");
        await File.WriteAllTextAsync(Path.Combine(folder.Path, "?no-root_submissions"), "");

        var cluster = (await CommandLineHarness.InvokeAsync(["--flags-from", folder.Path]))
            .Started?.Cluster;

        Assert.Equal(("north", false), (cluster?.Name, cluster?.AllowRootSubmissions));
    }

    [Fact]
    public async Task The_flag_import_understands_old_names_boolean_switches_and_multiline_JSON()
    {
        var cluster = (await StartAsync(
            $"MESOS_DOMAIN={Domain.Replace(" ", "\n")}\nMESOS_SLAVE_REREGISTER_TIMEOUT=1hrs\n"
            + "MESOS_FILTER_GPU_RESOURCES=0\n--no-publish_per_framework_metrics")).Cluster;

        Assert.Equal(("eu", "eu-1"), (cluster.Region, cluster.Zone));
        Assert.Equal(TimeSpan.FromHours(1), cluster.AgentReregisterTimeout);
        Assert.False(cluster.FilterGpuResources || cluster.PublishPerFrameworkMetrics);
    }

    [Fact]
    public async Task The_flags_that_the_mock_serves_can_be_imported_unchanged()
    {
        var flags = MasterFlags.Of(new()
        {
            Region = "eu",
            Zone = "eu-1",
            Weights = [new("a", 2), new("b", 0.5)],
            FairSharingExcludedResourceNames = ["disk", "gpus"],
            CompletedFrameworksMax = 7,
        });

        var settings = await StartAsync(JsonSerializer.Serialize(new { flags }));

        Assert.Equal(flags, MasterFlags.Of(settings.Cluster));
    }

    [Fact]
    public async Task The_flag_import_skips_and_lists_site_specific_and_ineffective_flags()
    {
        var answer = await InvokeAsync("""
            --zk=zk://me:secret@127.0.0.1:1/mesos --ip=127.0.0.9 --advertise_ip=127.0.0.9
            --advertise_port=1 --hostname=m1 --port=1 --log_dir=/var/log/mesos
            --version=false --quiet=false --role_sorter=random --rate_limits={} --count=3
            """);

        var (server, usual) = (answer.Started!.Server, new MasterServerOptions());
        Assert.Null(server.ZooKeeper);
        Assert.Equal((usual.Address, usual.Port), (server.Address, server.Port));
        Assert.Equal(MasterFlags.Of(usual.Cluster), MasterFlags.Of(server.Cluster));
        Assert.Equal(
            "--flags-from: left out, as they belong to the real cluster: zk, ip, advertise_ip, "
                + "advertise_port, hostname, port, log_dir\n"
                + "--flags-from: no effect here: role_sorter, rate_limits, count, "
                + "2 at Mesos's default\n",
            answer.Error);
    }

    [Fact]
    public async Task The_config_file_overrides_imported_flags_and_explain_shows_each_source()
    {
        using var flags = new TemporaryFile("--cluster=real\n--offer_timeout=1mins");
        using var file = new TemporaryFile("[master]\ncluster = 'mine'");

        var answer = await CommandLineHarness.InvokeAsync(
            ["config", "explain", file.Path, "--flags-from", flags.Path]);

        Assert.Contains("cluster = \"mine\"", answer.Output);
        var path = Regex.Escape(flags.Path);
        Assert.Matches($"offer_timeout = \"1m\" +# {path}:2: offer_timeout", answer.Output);
    }

    [Fact]
    public async Task An_imported_flag_that_names_a_missing_file_is_an_error_unless_overridden()
    {
        const string Flags = "MESOS_AUTHENTICATE_HTTP=true\nMESOS_CREDENTIALS=file:///no/such";
        using var credentials = new TemporaryFile("me secret");
        using var file = new TemporaryFile($"[master]\ncredentials = '{credentials.Path}'");

        var refused = await InvokeAsync(Flags);
        var settings = await StartAsync(Flags, "-c", file.Path);

        Assert.Equal(ExitCodes.Usage, refused.Code);
        Assert.Equal(
            "FILE:2: credentials: /no/such is not on this computer; copy it to that path, or set "
                + "credentials in [master] of a configuration file (-c FILE)\n",
            refused.Error);
        Assert.True(settings.Server.Authentication.AuthenticatesReadWrite);
    }

    [LinuxFact(Linux.Shell)]
    public async Task The_value_of_an_imported_master_flag_can_be_read_from_a_file()
    {
        using var domain = new TemporaryFile(Domain);
        using var name = new TemporaryFile("prod\n");

        var settings = await StartAsync($"--domain={domain.Path} --cluster=file://{name.Path}");

        Assert.Equal(("eu", "prod"), (settings.Cluster.Region, settings.Cluster.Name));
    }

    [Theory]
    [InlineData("", 2)]
    [InlineData("[master]\nports = [5050, 5060]", 1)]
    public async Task An_imported_quorum_of_two_gives_three_masters_unless_the_config_sets_ports(
        string configuration, int followers)
    {
        using var file = new TemporaryFile(configuration);

        var settings = await StartAsync("--quorum=2", "-c", file.Path);

        Assert.Equal(followers, settings.Cluster.FollowerPorts.Count);
    }

    [Fact]
    public async Task TLS_flags_are_imported_and_missing_certificates_are_generated()
    {
        var answer = await InvokeAsync(
            "LIBPROCESS_SSL_ENABLED=1\nLIBPROCESS_SSL_REQUIRE_CERT=1\n"
            + "LIBPROCESS_SSL_CERT_FILE=/no/cert\nLIBPROCESS_SSL_KEY_FILE=/no/key\n"
            + "LIBPROCESS_SSL_VERIFY_DEPTH=2\nSSL_CA_FILE=/no/ca");

        Assert.Equal(
            "--flags-from: not on this computer: /no/cert, /no/key. The mock makes its own "
                + "certificates instead, unless [tls] of a configuration file (-c FILE) has "
                + "cert_file, key_file\n"
                + "--flags-from: no effect here: LIBPROCESS_SSL_VERIFY_DEPTH\n",
            answer.Error);
        Assert.True(answer.Started!.Server.Tls.IsEnabled);
        Assert.Contains(
            answer.Started.Rows, row => row is { Key: "require_client_cert", Value: "true" });
    }

    [Fact]
    public async Task The_flag_import_converts_ACLs_from_the_text_format_of_a_master_to_JSON()
    {
        var settings = await StartAsync(JsonSerializer.Serialize(new { acls = Acls }));

        Assert.Equal(
            """
            {"permissive":false,"register_frameworks":[
            {"principals":{"values":["a\u0022b","j\u00FCrgen"]},"roles":{"type":"ANY"}},
            {"principals":{"type":"NONE"},"roles":{}}]}
            """.ReplaceLineEndings(""),
            settings.Cluster.Acls);
    }

    [Theory]
    [InlineData("a {")]
    [InlineData("a { } }")]
    [InlineData("a { b { c { } } }")]
    [InlineData("a: 1 ?")]
    public void Malformed_ACL_text_is_not_converted_to_JSON(
        string text) => Assert.Null(AclsText.ToJson(text));

    [Theory]
    [InlineData("", "it has no flags of a master")]
    [InlineData("<html>401 secret</html>", "it has no flags of a master")]
    [InlineData("""{"id": "x", "hostname": "m1"}""", "it has no flags of a master")]
    [InlineData("{\n\"zk\": secret", "line 2 is not JSON")]
    [InlineData("""{"flags": [1]}""", "its flags are not names with values")]
    [InlineData("\nMESOS_ZK='secret", "line 2 has a quote without an end")]
    [InlineData("a:\n  command: [secret", "is not YAML")]
    [InlineData("--master=zk://a/b --port=5051", "these are the flags of an agent")]
    [InlineData("mesos-slave --master=m:5050 --log_dir=/log --resources=cpus:2", OfAgent)]
    [InlineData("export MESOS_LOG_DIR=/log\nexec /usr/sbin/mesos-agent --work_dir=/w $@", OfAgent)]
    [InlineData("[Service]\nExecStart=/usr/sbin/mesos-agent --ip=10.0.0.1", OfAgent)]
    [InlineData("MESOS_MASTER=$(cat /etc/zk)\nMESOS_LOG_DIR=/log", OfAgent)]
    [InlineData("MESOS_RESOURCES=cpus:2\nMESOS_PORT=5051", OfAgent)]
    [InlineData("\n--offer_timeout=soon", "FILE:2: offer_timeout: \"soon\" is not a duration")]
    [InlineData("--domain={}", "FILE:1: domain: is not JSON with")]
    [InlineData(
        """--domain='{"fault_domain":{"region":{"name":"r"},"zone":{"name":""}}}'""",
        "FILE:1: domain: is not JSON with")]
    [InlineData("--quorum=0", "FILE:1: quorum: 0 is below 1")]
    public async Task A_flag_import_error_is_one_line_without_secrets(string text, string words)
    {
        var answer = await InvokeAsync(text);

        Assert.Equal(ExitCodes.Usage, answer.Code);
        Assert.Contains(words, Assert.Single(answer.Error.TrimEnd().Split('\n')));
        Assert.DoesNotContain("secret", answer.Error);
    }

    [Fact]
    public async Task Master_flags_are_imported_from_a_UTF_16_file()
    {
        using var file = new TemporaryFile(null);
        await File.WriteAllTextAsync(file.Path, "MESOS_CLUSTER=prod\r\n", Encoding.Unicode);

        var answer = await CommandLineHarness.InvokeAsync(["--flags-from", file.Path]);

        Assert.Equal("prod", answer.Started?.Cluster.Name);
    }

    [Theory]
    [InlineData("mesos-agent --master=mesos-master --resources=cpus:2 --offer_timeout=1secs")]
    [InlineData("docker run agent --master=m --resources=cpus:2 --offer_timeout=1secs")]
    public async Task A_script_that_also_starts_an_agent_names_the_skipped_flags(string agent)
    {
        var answer = await InvokeAsync($"mesos-master --cluster=prod\n{agent}\n");

        Assert.NotNull(answer.Started);
        Assert.Contains(
            "own flags: master (line 2), resources (line 2), offer_timeout (line 2)\n",
            answer.Error);
    }

    private static async Task<CommandLineAnswer> InvokeAsync(string text, params string[] more)
    {
        using var file = new TemporaryFile(text);
        var answer = await CommandLineHarness.InvokeAsync(["--flags-from", file.Path, .. more]);
        return answer with { Error = answer.Error.Replace(file.Path, "FILE") };
    }

    private static async Task<Settings> StartAsync(string text, params string[] more)
    {
        var answer = await InvokeAsync(text, more);
        Assert.True(answer.Started is not null, answer.Error);
        return answer.Started;
    }
}
