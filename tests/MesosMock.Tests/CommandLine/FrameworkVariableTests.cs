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
    [InlineData("LOG_LEVEL=DEBUG")]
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
    [InlineData("X", "hunter2")]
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

    private static IEnumerable<System.CommandLine.Command> WithDescendants(
        System.CommandLine.Command command) =>
        command.Subcommands.SelectMany(WithDescendants).Prepend(command);
}
