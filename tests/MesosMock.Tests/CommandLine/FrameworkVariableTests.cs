namespace MesosMock.Tests.CommandLine;

/// <summary>Tests <c>--env</c> and <c>--cwd</c>, and how printed commands repeat them.</summary>
public sealed class FrameworkVariableTests
{
    [Theory]
    [InlineData("MESOS_MASTER={address}")]
    [InlineData("LISTEN=:{free_port}")]
    [InlineData("API=http://localhost:{free_port}/api")]
    [InlineData("TLS_KEY={key_file}")]
    [InlineData("DB={state_dir}/db.sqlite")]
    [InlineData("MESOS_URL={url}/api/v1/scheduler")]
    [InlineData("PATH=/opt/py3/bin:/usr/bin:/bin")]
    [InlineData("ZK=zk://zk1:2181,zk2:2181/mesos")]
    [InlineData("API=https://api2.example.com/")]
    [InlineData("PEERS=[::1]:80,10.0.0.2:80")]
    [InlineData(@"LIB=C:\py3\lib;..\lib")]
    [InlineData("KEY_FILE=file:///etc/k8s.pem")]
    [InlineData("MAPPING=0.5")]
    [InlineData("REDIS=127.0.0.1:6379")]
    [InlineData("INTERVAL=15s")]
    [InlineData("PASSWORD=")]
    public void A_plain_setting_is_printed_with_its_value(string argument) =>
        Assert.Equal(argument, FrameworkVariable.Parse(argument).Shown);

    [Theory]
    [InlineData("MESOS_PASSWORD", "swordfish")]
    [InlineData("api_token", "abc{port}")]
    [InlineData("PIN", "1234")]
    [InlineData("USER", "admin:swordfish")]
    [InlineData("DB", "postgres://me:swordfish@localhost/db{port}")]
    [InlineData("JAVA_OPTS", "-Dpassword=swordfish")]
    [InlineData("DB", "Swordfish")]
    [InlineData("BASIC", "admin:12345")]
    [InlineData("BASIC", "john.doe:12345")]
    [InlineData("BASIC", "1000:12345")]
    [InlineData("ZK", "zk1:2181")]
    [InlineData("PSK", "correct-horse-battery-staple")]
    [InlineData("X", "open sesame")]
    [InlineData("X", "sesame{port}")]
    [InlineData("X", "/bin/db -p sesame")]
    [InlineData("X", "{url}/api?sig=sesame")]
    [InlineData("X", "https://chat.example.com/hooks/sesame")]
    [InlineData("X", "4111111111111111")]
    [InlineData("X", "wss://feed.example.com/v3/sesame")]
    [InlineData("X", "hunter2")]
    [InlineData("X", "slack://T0A1/B0B2/x9Yz8")]
    [InlineData("X", "/k3Jx9+Qw7")]
    [InlineData("LICENSE", "48213")]
    [InlineData("X", "{swordfish}")]
    [InlineData("X", "c55c8e4d-0a1b-4c2d-9e3f-13a98655ab01")]
    public void A_value_that_may_be_a_secret_is_left_out(string name, string value) =>
        Assert.Equal(name, FrameworkVariable.Parse($"{name}={value}").Shown);

    [Fact]
    public void Every_command_that_starts_a_framework_takes_a_folder_and_variables()
    {
        var commands = WithDescendants(CommandLineHarness.CreateRoot()).ToList();

        Assert.Equal(["run", "run", "grade", "explore"], NamesWith("--supervise").Skip(1));
        Assert.Equal(NamesWith("--supervise"), NamesWith("--env"));
        Assert.Equal(NamesWith("--supervise"), NamesWith("--cwd"));

        IEnumerable<string> NamesWith(string flag) => commands
            .Where(command => command.Options.Any(option => option.Name == flag))
            .Select(command => command.Name);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_name_alone_passes_the_callers_variable_on_and_is_printed_as_a_name()
    {
        var (_, _, _, settings) = await CommandLineHarness.InvokeAsync(
            ["--cwd", "/bin", "--env", "PATH", "--env", "TOKEN=abc", "--", "./sh"]);

        Assert.NotNull(settings);
        Assert.Equal(["./sh"], settings.Framework);
        Assert.Equal(
            ["--cwd", "/bin", "--env", "PATH", "--env", "TOKEN"],
            settings.FrameworkFlags.ToWords());
        Assert.Equal(
            [Environment.GetEnvironmentVariable("PATH"), "abc"],
            settings.FrameworkVariables.Select(variable => variable.Value));
    }

    [Theory]
    [InlineData("=abc", "--env: has no name; allowed: NAME=VALUE, or NAME\n")]
    [InlineData("NOT_SET", "--env: NOT_SET is not set; export it, or give it as NOT_SET=VALUE\n")]
    [InlineData("DB=me:abc@{zk}", "{zk} needs --zk URL\n")]
    public async Task A_variable_that_cannot_be_set_is_refused_without_its_value(
        string argument, string expected)
    {
        var (code, _, errors, _) =
            await CommandLineHarness.InvokeAsync(["grade", "--env", argument, "--", "true"]);

        Assert.Equal((ExitCodes.Usage, expected), (code, errors));
    }

    [Theory]
    [InlineData("--password=***", "--password")]
    [InlineData("zk://***@host/a", "zk://")]
    [InlineData("***", "the argument after dotnet")]
    public async Task A_pasted_command_that_still_has_a_mask_is_refused(string word, string name)
    {
        var (code, _, errors, _) = await CommandLineHarness.InvokeAsync(["--", "dotnet", word]);

        Assert.Equal(
            (ExitCodes.Usage, $"--: replace *** with the secret of {name}\n"), (code, errors));
    }

    [Fact]
    public async Task A_secret_in_place_of_the_program_is_masked()
    {
        var (_, _, errors, _) = await CommandLineHarness.InvokeAsync(["--", "TOKEN=abc", "fw"]);

        Assert.Contains("cannot start TOKEN=***", errors);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("--password=hunter2", "'--password=***'")]
    [InlineData("--api-key -a=b run", "--api-key '***' run")]
    [InlineData("--auth --secret a", "--auth --secret '***'")]
    [InlineData("-DdbPasswordOld=a=b", "'-DdbPasswordOld=***'")]
    [InlineData("--conf=mesos.secret=a", "'--conf=mesos.secret=***'")]
    [InlineData("-e PGPASSWORD=a", "-e 'PGPASSWORD=***'")]
    [InlineData("--zk=zk://me:a/@b@host/c", "'--zk=zk://***@host/c'")]
    [InlineData("db://me:a@host?token=b", "'db://***@host?token=***'")]
    [InlineData("--db=db://me:aB3pw9xQ==@host", "'--db=db://***@host'")]
    [InlineData("--no-auth a --auth=false --spin 5", "--no-auth a --auth=false --spin 5")]
    [InlineData("--key {key_file} --auth {url}/v1", "--key '{key_file}' --auth '{url}/v1'")]
    [InlineData("--secret-file a --keyspace b token c", "--secret-file a --keyspace b token c")]
    public void Only_an_argument_that_is_named_like_a_secret_is_masked(string given, string shown)
    {
        var plan = HostedCluster.PlanOf(given.Split(' '), FrameworkFlags.None);

        Assert.Equal(shown, plan.CommandLine);
        Assert.Equal(given.Split(' '), plan.Command);
    }

    private static IEnumerable<System.CommandLine.Command> WithDescendants(
        System.CommandLine.Command command) =>
        command.Subcommands.SelectMany(WithDescendants).Prepend(command);
}
