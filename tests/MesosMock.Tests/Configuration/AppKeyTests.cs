using System.Text;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Configuration;

/// <summary>The keys <c>[framework] apps.NAME.KEY</c> in files, actions and exports.</summary>
public sealed class AppKeyTests
{
    private static readonly AppDesign AllKeys = new()
    {
        Replicas = AppReplicas.PerAgent,
        Versions = AppVersions.Rolling,
        KeepsUnhealthyTasks = true,
        GangSize = 2,
        ReplacesHealthyTasks = false,
        UnreachableWait = TimeSpan.FromSeconds(90),
        RetriesJobs = true,
        RepeatsJobs = false,
        MaxAttempts = AppDesign.AnyAttempts,
        ConstantFlow = true,
    };

    public static TheoryData<string> Names => ["web", "my-app_x", "*", "a-*-b", "größe"];

    [Theory]
    [InlineData("[framework]\napps.web.replicas = 0")]
    [InlineData("[framework.apps.web]\nreplicas = 0")]
    [InlineData("[framework]\napps = { 'web' = { replicas = 0 }, db = { replicas = 'auto' } }")]
    public void Each_form_of_toml_states_the_same(string text) => Assert.Equal(
        [new AppStatement("web", new() { Replicas = new(0) })], Load(text).Design.Apps);

    [Theory]
    [InlineData("apps.web.replica = 3", "framework.apps.web.replica: is unknown", "\"replicas\"?")]
    [InlineData("apps.web.replicas = 'peragent'", "apps.web.replicas: ", "mean \"per-agent\"?")]
    [InlineData("apps.web.max_attempts = 0", "max_attempts: 0 is below 1", "\"any\"")]
    [InlineData("apps.web-1.replicas = 3", "\"web-1\" is not the name of an app", "mean \"web\"?")]
    [InlineData("apps.'a.b.shop'.replicas = 3", "not the name of an app", "mean \"a_b_shop\"?")]
    [InlineData("apps.replicas = 3", "apps.replicas: is an integer", "apps.web.replicas = 3")]
    [InlineData("apps.web.timeout = '9s'", "apps.web.timeout: ", "belongs in [framework]")]
    [InlineData("versions = 'fixed'", "framework.versions: ", "write apps.NAME.versions")]
    public void A_mistake_gets_one_line_with_its_place(string line, string problem, string advice)
    {
        var found = Assert.Single(Read($"[framework]\n{line}").Problems);

        Assert.StartsWith("a.toml:2:", found);
        Assert.Contains(problem, found);
        Assert.Contains(advice, found);
    }

    [Theory]
    [InlineData("apps.web.replica=3", "did you mean \"replicas\"?")]
    [InlineData("apps.web.versions=roling", "did you mean \"rolling\"?")]
    [InlineData("apps.web-1.replicas=3", "did you mean \"web\"?")]
    [InlineData("apps..replicas=3", "not the name of an app")]
    [InlineData("apps.replicas=3", "write apps.NAME.replicas")]
    [InlineData("max_attempts=3", "write apps.NAME.max_attempts")]
    public void The_action_explains_a_mistake(string pair, string expected)
    {
        var reply = new TestCluster().Apply(new Command.Act($"expect set {pair}"));

        Assert.False(reply.IsSuccess);
        Assert.Contains(expected, reply.Body);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Printed_lines_work_in_a_file_and_in_the_action(string app)
    {
        var statement = new AppStatement(app, AllKeys);
        var pasted = new TestCluster();
        var typed = new TestCluster();

        var inFile = Load($"[framework]\n{string.Join('\n', statement.Lines)}").Design;
        pasted.Act($"expect set {string.Join(' ', statement.Lines)}");
        typed.Act(SetExpectation.LineOf(statement));

        Assert.Equal([statement], inFile.Apps);
        Assert.Equal(inFile, pasted.Simulator.Options.Design);
        Assert.Equal(inFile, typed.Simulator.Options.Design);
        Assert.Equal(statement.Lines, DesignReader.LinesOf(inFile));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void The_effective_configuration_can_be_read_again(string app)
    {
        var statement = new AppStatement(app, new() { MaxAttempts = 3 });

        var shown = ConfigurationExplanation.Write(Read($"[framework]\n{statement.Line}").Rows);

        Assert.Equal([statement], Load(shown).Design.Apps);
    }

    [Fact]
    public void Auto_takes_back_one_key_of_the_file()
    {
        var configured = Load("[framework.apps.web]\nreplicas = 3\ngang_size = 2").Design;
        var cluster = new TestCluster();

        var answer = cluster.Act("expect set apps.web.replicas=auto");

        var design = cluster.Simulator.Options.Changes.ApplyTo(configured);
        Assert.Equal(["apps.web.gang_size = 2"], DesignReader.LinesOf(design));
        Assert.EndsWith("web, number of services: not set", answer);
    }

    [Fact]
    public void The_number_of_apps_is_bounded()
    {
        var lines = Enumerable.Range(1, AppDesign.AppsMax + 1)
            .Select(length => $"apps.{new string('x', length)}.replicas = 1")
            .ToList();
        var cluster = new TestCluster();
        lines[..^1].ForEach(line => cluster.Act($"expect set {line}"));

        var reply = cluster.Apply(new Command.Act($"expect set {lines[^1]}"));
        var problems = Read($"[framework]\n{string.Join('\n', lines)}").Problems;

        Assert.Contains("at most 200 apps and patterns", reply.Body);
        Assert.Contains("has 201 apps; allowed: up to 200", Assert.Single(problems));
    }

    [Theory]
    [InlineData("")]
    [InlineData("[framework]\napps.web.replicas = 1\napps.db.gang_size = 5\n")]
    [InlineData("[framework.apps.db]\ngang_size = 5\n")]
    [InlineData("framework = { apps = { db = { gang_size = 5 } } }\n")]
    public void Saved_keys_are_read_again_and_count_as_no_edit(string text)
    {
        using var file = new TemporaryFile(text);
        var saved = new SavedSettings(file.Path);
        var before = ConfigurationLoader.Load(file.Path, []).Rows;
        var cluster = new TestCluster();
        cluster.Act("expect set apps.web.replicas=any apps.*.versions=mixed timeout=9s "
            + "apps.db.gang_size=auto");

        saved.SaveExpectation(cluster.Simulator.Options.Changes);

        var after = ConfigurationLoader.Load(file.Path, []);
        var expected = saved.ConsumeSavedValues(before);
        var edits = ConfigurationChanges.Between(expected, after.Rows, before);
        Assert.Equal(cluster.Simulator.Options.Design, after.Settings?.Cluster.Design);
        Assert.Empty(edits.Restart.Concat(edits.Live));
    }

    [Fact]
    public void An_export_keeps_the_statements_and_adds_no_count_of_all_tasks()
    {
        var run = new HandRun(Bug.None);
        var story = run.Act("tasks force task({task}) FAILED", 20);
        run.Act("expect set apps.web.replicas=per-agent apps.*.max_attempts=4", 1);

        var text = run.Export(story.Sequence);

        var scenario = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Scenario;
        var design = scenario?.Server.Cluster.Design;
        Assert.Contains("apps.\"*\".max_attempts = 4\napps.web.replicas = \"per-agent\"\n", text);
        Assert.Equal(run.Cluster.View.Options.Design.Apps, design?.Apps);
        Assert.Null(design?.Replicas);
    }

    private static LoadedConfiguration Read(string text) =>
        ConfigurationLoader.Read("a.toml", Encoding.UTF8.GetBytes(text), []);

    private static ClusterOptions Load(string text)
    {
        var loaded = Read(text);
        Assert.Empty(loaded.Problems);
        return loaded.Settings!.Cluster; // there is no problem
    }
}
