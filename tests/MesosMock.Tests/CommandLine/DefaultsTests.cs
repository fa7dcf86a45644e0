using System.Collections;
using System.Reflection;
using System.Text.RegularExpressions;
using MesosMock.Testing;

namespace MesosMock.Tests.CommandLine;

/// <summary>A default belongs to its key, however the mock is started.</summary>
public sealed class DefaultsTests
{
    private const string Scenario = "`scenario run`";
    private const string Grade = "`grade`, `explore`";
    private const string Binding = "a test in Python, Node, Go or Java";
    private const string DotNet = "a test in .NET";
    private const string DotNetLikeMesos = "a test in .NET with `LikeMesos`";

    private static readonly Dictionary<string, string[]> Commands = new()
    {
        ["`mesosmock`"] = [],
        ["`mesosmock -- CMD`"] = ["--", "dotnet"],
        ["`mesosmock --like-mesos`"] = ["--like-mesos"],
        ["`mesosmock demo`"] = ["demo"],
    };

    private static readonly string[] AllWays =
        [.. Commands.Keys, Scenario, Grade, Binding, DotNet, DotNetLikeMesos];

    public static TheoryData<string> Ways => [.. AllWays];

    [Theory]
    [MemberData(nameof(Ways))]
    public async Task An_empty_file_gives_the_same_cluster_as_no_file(string way)
    {
        Assert.Empty(await FindChangesAsync(way, ""));
    }

    [SampledTheory(2)]
    [MemberData(nameof(Ways))]
    public async Task One_key_changes_only_itself(string way)
    {
        (string Text, string Changed)[] keys =
        [
            ("[framework]\ncalm_time = '2s'", "Design"),
            ("[mesos]\nagent_count = 7", "Count"),
            ("[mesos]\nresources_cpu_offered = 7", "cpus"),
            ("[mesos]\nresources_mem_offered = 700.5", "mem"),
            ("[master]\nheartbeat_interval = '7s'", "HeartbeatInterval"),
            ("[emulation.agent]\ndelay_agent_detected = '7s'", "Agent"),
        ];

        foreach (var (text, changed) in keys)
        {
            Assert.Equal([changed], await FindChangesAsync(way, text));
        }
    }

    [Theory]
    [InlineData("[[agents]]\nhostname = 'a'", 1, CapacityMode.Finite)]
    [InlineData("[mesos]\ncapacity = 'infinite'", 5, CapacityMode.Infinite)]
    public async Task The_demo_takes_the_agents_and_the_capacity_of_a_file(
        string text, int count, CapacityMode capacity)
    {
        var cluster = await StartAsync("`mesosmock demo`", text);

        Assert.Equal((count, capacity), (cluster.Agents.Single().Count, cluster.Capacity));
    }

    [Fact]
    public async Task The_manual_has_the_defaults_of_the_code()
    {
        var table = "| started by | agents | resources | tasks | limit of a wait "
            + "| limit of a recovery |\n|---|---|---|---|---|---|\n";
        foreach (var way in AllWays)
        {
            var cluster = await StartAsync(way, text: null);
            var capacity = cluster.Capacity.ToString().ToLowerInvariant();
            table += $"| {way} | {cluster.Agents[0].Count} | {capacity} | {TasksOf(cluster)} "
                + $"| {LimitsOf(way)} |\n";
        }

        var docs = Path.Combine(Checkout.Root, "docs");
        var path = Directory.GetFiles(docs, "COMMAND_LINE.md", SearchOption.AllDirectories)[0];
        var page = (await File.ReadAllTextAsync(path)).ReplaceLineEndings("\n");
        Golden.Rewrite(path, Regex.Replace(page, @"\| started by .*\n(\|.*\n)*", table));

        page = (await File.ReadAllTextAsync(path)).ReplaceLineEndings("\n");
        Assert.Contains(table + "\n", page);
    }

    private static string TasksOf(ClusterOptions cluster)
    {
        var rule = cluster.TaskRules.LastOrDefault(rule => rule.Match == "task(*)");
        var runTime = (rule?.RunFor ?? cluster.TaskState.DelayTaskNextState).Sample(0.5);
        return runTime.Days > 0 ? "keep running" : $"finish after {SpanText.Rough(runTime)}";
    }

    private static string LimitsOf(string way)
    {
        TimeSpan[] limits = way switch
        {
            Scenario => [Step.WithinDefault, Step.WithinDefault],
            Grade => [Steadiness.RecoveryTimeout],
            Binding => [RecoveryHandler.TimeoutDefault, RecoveryHandler.TimeoutDefault],
            DotNet or DotNetLikeMesos =>
                [MockCluster.DefaultTimeout, RecoveryHandler.TimeoutDefault],
            _ => [WaitHandler.TimeoutDefault, Steadiness.RecoveryTimeout],
        };
        var texts = string.Join(" | ", limits.Select(limit => SpanText.Rough(limit)));
        return way == Grade ? $"set by the check | {texts}" : texts;
    }

    private static async Task<string[]> FindChangesAsync(string way, string text)
    {
        var usual = FactsOf(await StartAsync(way, text: null));
        var changed = FactsOf(await StartAsync(way, text));
        return [.. changed.Except(usual).Select(fact => fact.Name)];
    }

    private static IEnumerable<(string Name, string Value)> FactsOf(ClusterOptions cluster)
    {
        const BindingFlags Members =
            BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;
        var agents = cluster.Agents.Single();
        var resources = agents.Resources.Split(';').Select(part => (part.Split(':')[0], part));
        object[] parts = [cluster with { Agents = [] }, agents with { Resources = "" }];
        var facts =
            from part in parts
            from property in part.GetType().GetProperties(Members)
            where property.Name is not ("Seed" or "ChangedKeys" or "Rerun")
            let value = property.GetValue(part)
            select (property.Name, value is IEnumerable items and not string
                ? string.Join(',', items.Cast<object>().Select(TextOf))
                : TextOf(value));
        return facts.Concat(resources);

        // An empty list of the file is of another type than that of the defaults.
        static string TextOf(object? value) =>
            Regex.Replace($"{value}", @"(System\.|<>)\S*|\S*\[\]", "");
    }

    /// <param name="way">How the mock is started.</param>
    /// <param name="text">The configuration file; null for none.</param>
    private static async Task<ClusterOptions> StartAsync(string way, string? text)
    {
        using var file = new TemporaryFile(text ?? "");
        var path = text is null ? null : file.Path;
        switch (way)
        {
            case Scenario:
                var overrides = ScenarioOverrides.None with { ConfigFile = path };
                const string Steps = "step = [{ wait = 'steady' }]";
                return ScenarioReader.Read("a.toml", Steps, overrides).Scenario!.Server.Cluster;
            case Grade:
                return GradeCluster.ServerOf(GradeCluster.Load(path, seed: null)).Cluster;
            case DotNet or DotNetLikeMesos:
                return ServerOptions.Of(
                    new() { ConfigFile = path, LikeMesos = way == DotNetLikeMesos }).Cluster;
        }

        // The bindings name a number of agents only without a file.
        string[] agents = path is null ? ["--agents", "3"] : [];
        string[] words = way == Binding
            ? ["--json", "--exit-with", "1", "--like-mesos", .. agents]
            : Commands[way];
        string[] config = path is null ? [] : ["-c", path];
        string[] line = words is ["demo"] ? [.. words, .. config] : [.. config, .. words];
        var answer = await CommandLineHarness.InvokeAsync(line);
        Assert.True(answer.Started is not null, answer.Error);
        return answer.Started.Cluster;
    }
}
