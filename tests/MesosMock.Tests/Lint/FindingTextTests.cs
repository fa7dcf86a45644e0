using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Lint;

/// <summary>Lint findings quote the master's errors, so neither may contain the default text of a
/// C# record.</summary>
public sealed class FindingTextTests
{
    internal const string PrintedRecord =
        @"[A-Z]\w+ \{ ([A-Z]\w+ = |\})|MesosMock\.\w+\.|System\.\w+|\w`\d\[";

    [Theory]
    [InlineData("mem:32;cpus:0.1", "768", "runs with another command.value than the launch has")]
    [InlineData("cpus:0.1;mem:64", "512", "mem:32, but the launch has cpus:0.1; mem:64")]
    public void The_lint_finding_for_a_changed_ExecutorInfo_names_the_field_that_differs(
        string resources, string command, string expected)
    {
        var cluster = new LintedCluster(TestCluster.Options(), new());
        var framework = cluster.Test.Subscribe();

        Launch("first", "cpus:0.1;mem:32", "512");
        Launch("second", resources, command);

        var finding = Assert.Single(cluster.Test.Cluster.View.Lint.Findings);
        Assert.Contains(expected, finding.Message);
        Assert.Contains("new executor_id", finding.Remedy);
        Assert.DoesNotMatch(
            PrintedRecord, framework.Updates.Single(one => one.State == TaskState.Error).Message);

        void Launch(string id, string size, string value)
        {
            var offer = framework.Offers.Last();
            var executor = TaskStory.CustomExecutor with
            {
                Command = new() { Value = value },
                Resources = TestFramework.ResourcesOf(size),
            };
            var task = TestFramework.TaskOf(offer, id) with { Command = null, Executor = executor };
            framework.Accept([offer.Id], [TestFramework.LaunchOf(task)], refuseSeconds: 0);
            cluster.Pass(TimeSpan.FromSeconds(2), () => { });
        }
    }

    [Fact]
    public void The_lint_finding_for_a_changed_ExecutorInfo_ignores_the_order_of_URIs()
    {
        var running = ExecutorOf("old", ["a", "b"]);

        var text = ExecutorDifference.Describe(running, ExecutorOf("new", ["b", "a"]));

        Assert.Contains("another command.user than", text);

        static ExecutorInfo ExecutorOf(string user, string[] uris) => TaskStory.CustomExecutor with
        {
            Command = new()
            {
                User = user,
                Uris = [new() { Value = uris[0] }, new() { Value = uris[1] }],
            },
        };
    }

    [Fact]
    public void The_lint_finding_for_a_changed_ExecutorInfo_names_a_variable_but_not_its_value()
    {
        var text = ExecutorDifference.Describe(ExecutorOf("old"), ExecutorOf("new"));

        Assert.EndsWith(" runs with another variable DB than the launch has", text);

        static ExecutorInfo ExecutorOf(string value) => TaskStory.CustomExecutor with
        {
            Command = new()
            {
                Environment = new() { Variables = [new() { Name = "DB", Value = value }] },
            },
        };
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fuzz)]
    public void No_lint_finding_or_message_for_random_schedulers_has_a_raw_object_dump()
    {
        List<World> worlds = [];
        for (var seed = 1; seed <= 60; seed++)
        {
            var result = SeedRun.Execute(seed, new() { Steps = 500, HasLinter = true }, world =>
            {
                worlds.Add(world);
                return new PlainMessages(world);
            });
            Assert.False(result.HasFailed, $"seed {seed}");
        }

        var findings = worlds.SelectMany(world => world.Cluster.View.Lint.Findings).ToList();
        Assert.NotEmpty(findings);
        Assert.All(findings, finding => Assert.DoesNotMatch(PrintedRecord, finding.Message));
    }

    private sealed class PlainMessages(World world) : MesosMock.Fuzz.Invariants.Rule(world)
    {
        public override void OnReply(Command command, CallReply reply) => Check(reply.Body);

        public override void OnEffect(Effect effect)
        {
            if (effect is Effect.Send { Event: var sent })
            {
                Check(sent.Error?.Message);
                Check(sent.Update?.Status.Message);
                Check(sent.UpdateOperationStatus?.Status.Message);
            }
        }

        private static void Check(string? text) => Assert.DoesNotMatch(PrintedRecord, text ?? "");
    }
}
