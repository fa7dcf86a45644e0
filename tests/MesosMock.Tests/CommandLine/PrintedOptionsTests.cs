using MesosMock.Tests.Journal;

namespace MesosMock.Tests.CommandLine;

/// <summary>The command of an export has the options that its run needs.</summary>
public sealed class PrintedOptionsTests
{
    private const string SecretUrl = "zk://me:hush@127.0.0.1:1/mesos";

    [Fact]
    public void Every_option_of_a_command_that_starts_a_cluster_is_classified_once()
    {
        var root = CommandLineHarness.CreateRoot();
        var commands = root.Subcommands.SelectMany(one => one.Subcommands.Append(one)).Append(root);

        var names = commands
            .Where(one => one.Name == "demo" || one.Options.Any(flag => flag.Name == "--work"))
            .SelectMany(command => command.Options.Select(option => option.Name));

        Assert.Equal(
            names.Distinct().Order(), PrintedOptions.Table.SelectMany(row => row.Names).Order());
    }

    [Fact]
    public void Every_option_for_the_command_is_printed_and_scenario_run_takes_it()
    {
        var root = CommandLineHarness.CreateRoot();
        var words = PrintedOptions.Table
            .Where(row => row.Use is OptionUse.Printed or OptionUse.Variables)
            .SelectMany(row => row.Names)
            .SelectMany(WithValue)
            .ToArray();

        var printed = PrintedOptions.Of(root.Parse(words), "file://url", framework: null).Words;

        Assert.Equal([.. words, "--zk", "file://url"], printed);
        var again = root.Parse(["scenario", "run", "a.toml", .. printed]);
        Assert.Equal("a.toml", Assert.Single(again.GetRequiredValue<string[]>("FILE")));

        string[] WithValue(string name) =>
            root.Options.Single(option => option.Name == name).ValueType == typeof(bool)
                ? [name]
                : [name, "A=1"];
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData("--zk zk://127.0.0.1:1/a", "", " --zk zk://127.0.0.1:1/a -- ")]
    [InlineData("", "master.zk = 'zk://127.0.0.1:1/a'", " --zk zk://127.0.0.1:1/a -- ")]
    [InlineData($"--zk {SecretUrl}", "", "# In --zk, replace *** with the password")]
    [InlineData("", "master.zk = 'file://url'", " --zk file://FOLDER/url -- ")]
    [InlineData("--env KEY=hush", "", "# First export KEY:")]
    [InlineData("--run-tasks --task-env SIZE=3 --task-env KEY=hush", "", "SIZE=3")]
    [InlineData("--run-tasks --task-env DB=hush", "", "# First export DB:")]
    [InlineData("", "", "# Replace *** with the secret of --token.")]
    [InlineData("", "", "# Paths, and arguments without ***, are printed whole")]
    [InlineData("--agent-port 0", "", "# A scenario has no --agent-port")]
    [InlineData("", "master.credentials = 'users'", "to [cluster]:\n#   master.credentials\n")]
    [InlineData("", "master.zk_relay_port = 0", "[cluster.master]\nzk_relay_port = 0")]
    [InlineData("", "master.count = 3", "[cluster.master]\ncount = 3")]
    [InlineData("", "tls.enabled = true", "[cluster.tls]\nenabled = true")]
    public async Task An_export_has_a_setting_or_says_what_to_add_and_has_no_secret(
        string options, string configuration, string expected)
    {
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(folder.PathOf("url"), SecretUrl);
        await File.WriteAllTextAsync(folder.PathOf("users"), "me hush");
        await File.WriteAllTextAsync(folder.PathOf("c.toml"), configuration);
        var words = options.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var (_, _, errors, settings) = await CommandLineHarness.InvokeAsync(
            ["-c", folder.PathOf("c.toml"), .. words, "--", "sh", "--token=hush"]);
        Assert.True(settings is not null, errors);
        var world =
            new WorkWorld(settings.Cluster with { ChangedKeys = ChangedKeys.Of(settings.Rows) });
        world.Act("heal");
        var remote = new Journey().Send(new() { View = world.Cluster.Cluster.View }).View;

        var (export, _) =
            ScenarioWriter.Write(new("a.toml", remote, new HashSet<long>()));

        Assert.Contains(expected.Replace("FOLDER", folder.Path), export?.Text);
        Assert.DoesNotContain("hush", export?.Text);
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_plain_run_warns_of_a_placeholder_for_ZooKeeper_without_one()
    {
        var (_, _, errors, _) = await CommandLineHarness.InvokeAsync(["--", "sh", "{zk}"]);

        Assert.Equal("{zk} needs --zk URL\n", errors);
    }
}
