using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Stories;

/// <summary>A story is about the frameworks that its failure has hit. The tested framework,
/// <c>shop</c>, has a task on S0 and on S1, and <c>blog</c> has one on S1 and on S2.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class SeveralFrameworksTests
{
    private const string FailShop = "tasks force task(web-0.1,framework=shop) FAILED";
    private const string FailBlog = "tasks force task(web-0.1,framework=blog) FAILED";

    private readonly TestCluster _cluster;
    private readonly List<Tenant> _tenants = [];
    private readonly Tenant _shop;
    private readonly Tenant _blog;

    public SeveralFrameworksTests()
    {
        var options = TestCluster.Options(agents: 4).KeepingTasksRunning() with
        {
            Design = new() { Timeout = TimeSpan.FromSeconds(40) },
        };
        _cluster = new(options, new KeptJournal());
        _cluster.Cluster.Observers.StartLinter(new());
        _shop = Start("shop", 0, 1);
        _blog = Start("blog", 1, 2);
        Wait(20);
    }

    private ActionStory Story => _cluster.Cluster.View.Stories[^1];

    [SampledTheory(1)]
    [Trait(Tier.Name, Tier.Fast)]
    [InlineData(FailShop, "shop")]
    [InlineData(FailBlog, "blog")]
    [InlineData("agents gone agent:S0", "shop")]
    [InlineData("agents gone agent:S1", "blog shop")]
    [InlineData("agents partition agent:S2 --return-after 2m", "blog")]
    [InlineData("frameworks disconnect framework:blog", "blog")]
    [InlineData("fault add conn.reset --target framework:blog", "blog")]
    [InlineData("fault add framework.duel --target framework:blog", "blog")]
    [InlineData("fault add master.failover", "blog shop")]
    public void A_story_lists_the_frameworks_that_its_failure_has_hit(string line, string names)
    {
        Act(line, 150);

        Assert.Equal(names, string.Join(' ', Story.Frameworks.Select(one => one.Name).Order()));
        Assert.DoesNotContain(Story.Frameworks, one => one.IsBlamed);
        Assert.Equal(Verdict.Pass, Story.Verdict);
    }

    [SampledTheory(1)]
    [Trait(Tier.Name, Tier.Fast)]
    [InlineData(FailBlog)]
    [InlineData("agents gone agent:S1")]
    [InlineData("agents kill agent:S2")]
    [InlineData("ratio set failed=1 --every 10s")]
    public void The_bug_of_a_second_framework_fails_the_story_that_has_hit_it(string line)
    {
        _blog.IsLazy = true;

        Act(line, 500);

        Assert.Equal(Verdict.Fail, Story.Verdict);
        Assert.Equal("blog", Assert.Single(Story.Frameworks, one => one.IsBlamed).Name);
    }

    [Theory]
    [InlineData(FailShop, "blog", Verdict.Pass)]
    [InlineData(FailBlog, "shop", Verdict.Pass)]
    [InlineData("agents gone agent:S0", "blog", Verdict.Pass)]
    [InlineData("agents gone agent:S1", "blog", Verdict.Fail)]
    internal void A_stopped_framework_fails_only_the_story_that_has_hit_it(
        string line, string stopped, Verdict expected)
    {
        Act(line, 3);

        _tenants.Single(tenant => tenant.Name == stopped).Stop();
        Wait(expected == Verdict.Pass ? 10 : 60);

        Assert.Equal(expected, Story.Verdict);
        var health = _cluster.Cluster.ViewForConsole().Health.Single(one => one.Name == stopped);
        Assert.Equal(ProblemKind.NotSubscribed, health.Problem?.Kind);
    }

    [Fact]
    public void A_framework_that_crashes_at_the_loss_of_another_s_agent_fails_the_story()
    {
        _blog.CrashesAtFailure = true;

        Act("agents gone agent:S0", 60);

        Assert.Equal(Verdict.Fail, Story.Verdict);
        Assert.Equal("blog", Assert.Single(Story.Frameworks, one => one.IsBlamed).Name);
    }

    [Theory]
    [InlineData("newcomer", Verdict.Pass)]
    [InlineData("blog", Verdict.Pass)]
    [InlineData("shop", Verdict.Fail)]
    internal void A_lint_error_fails_only_the_story_of_its_framework(string name, Verdict expected)
    {
        Act(FailShop, 1);
        var culprit = _tenants.Find(tenant => tenant.Name == name) ?? Start(name);

        culprit.LaunchesWithoutCommand = true;
        Wait(15);

        Assert.Contains(_cluster.Cluster.View.Lint.Findings, one => one.Framework == name);
        Assert.Equal(expected, Story.Verdict);
    }

    [Fact]
    public void A_newcomer_that_hears_of_the_lost_agent_does_not_fail_its_story()
    {
        Act("agents partition agent:S0 --detect 5s --return-after 30s", 4.75);

        var newcomer = Start("newcomer");
        Wait(0.5);
        newcomer.LaunchesWithoutCommand = true;
        Wait(60);

        Assert.Contains(_cluster.Cluster.View.Lint.Findings, one => one.Framework == "newcomer");
        Assert.Equal(Verdict.Pass, Story.Verdict);
    }

    [Fact]
    public void A_lint_error_finds_its_story_behind_a_newer_one_of_another_framework()
    {
        Act(FailShop, 0.5);
        Act(FailBlog, 0.5);

        _shop.LaunchesWithoutCommand = true;
        Wait(15);

        Assert.Equal([Verdict.Fail, Verdict.Pass], Verdicts());
        Assert.StartsWith("LAUNCH-INVALID of shop: ", _cluster.Cluster.View.Stories[0].Summary);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Stories_of_different_frameworks_do_not_share_their_verdict()
    {
        _blog.IsLazy = true;
        Act(FailBlog, 2);

        Act(FailShop, 20);
        var meanwhile = Verdicts();
        Wait(60);

        Assert.Equal([Verdict.Open, Verdict.Pass], meanwhile);
        Assert.Equal([Verdict.Fail, Verdict.Pass], Verdicts());
    }

    [Theory]
    [InlineData(false, Verdict.Pass)]
    [InlineData(true, Verdict.Fail)]
    internal void A_framework_may_shrink_during_another_s_story(bool isLazy, Verdict expected)
    {
        _shop.IsLazy = true;
        _blog.IsLazy = isLazy;
        Act(FailShop, 3);
        _blog.GiveUp("web-1");
        Wait(12);

        Act(FailBlog, 60);

        Assert.Equal(expected, Story.Verdict);
    }

    [Theory]
    [InlineData(false, "Pass")]
    [InlineData(true, "Fail")]
    public void A_failed_story_does_not_fail_the_next_beside_an_open_one(bool isLazy, string next)
    {
        _shop.IsLazy = true;
        _blog.IsLazy = true;
        Act(FailBlog, 30);
        Act(FailShop, 20);
        Assert.Equal([Verdict.Fail, Verdict.Open], Verdicts());
        _blog.IsLazy = isLazy;

        Act("tasks force task(web-1.1,framework=blog) FAILED", 60);

        Assert.Equal(["Fail", "Fail", next], Verdicts().Select(one => $"{one}"));
    }

    [Fact]
    public void The_title_the_verdict_and_the_timeline_name_the_owner_of_a_task()
    {
        _blog.IsLazy = true;
        Act(FailShop, 20);
        var passed = Story;

        Act(FailBlog, 60);

        Assert.Equal("recovered, 2 of 2 running in shop", passed.Summary);
        Assert.Equal("fail task web-0.1 of blog", Story.Title);
        Assert.Equal("blog: 1 task still missing: web-0", Story.Summary);
        var timeline = _cluster.Observers.Timeline!.Read(); // there is a journal
        var rows = new PictureRows(timeline, new(0, timeline.Seconds)).Arrange(countMax: 10);
        Assert.StartsWith("missing", rows.Single(row => row.Label == "web-0 of blog").Note);
        Assert.StartsWith("back", rows.Single(row => row.Label == "web-0 of shop").Note);
    }

    [Fact]
    public void A_framework_that_comes_back_under_a_new_id_stays_in_its_story()
    {
        Act(FailBlog, 2);

        _blog.Stop();
        Start("blog", 3);
        Wait(60);

        Assert.Equal(Verdict.Fail, Story.Verdict);
    }

    [Fact]
    public void Another_framework_earns_no_pass_for_one_that_was_away()
    {
        _blog.Stop();
        Wait(5);

        Act(FailBlog, 10);

        Assert.Equal(Verdict.Unclear, Story.ShownVerdict);
        Assert.Equal("blog was not subscribed, so it was not tested", Story.Summary);
    }

    [Fact]
    public void The_story_of_a_framework_that_was_stopped_amid_another_s_story_ends()
    {
        Act(FailBlog, 1);
        _shop.Stop();
        Wait(1);

        Act(FailShop, 20);

        Assert.Equal([Verdict.Pass, Verdict.Unclear], Verdicts());
        Assert.NotNull(Story.EndedAt);
    }

    [Theory]
    [InlineData(FailShop, Verdict.Pass)]
    [InlineData("agents gone agent:S1", Verdict.Fail)]
    internal void A_wait_agrees_with_the_story(string line, Verdict expected)
    {
        Ask(new() { PrecedesAction = true });
        var action = _cluster.Simulator.Journal.Last + 1;
        Act(line, 3);
        _blog.Stop();

        var judgement = Ask(new() { Action = action });

        Assert.Equal((expected, expected), (judgement.Verdict, Story.Verdict));
    }

    [Fact]
    public void A_wait_is_weak_if_a_second_framework_has_recovered_slowly()
    {
        Ask(new() { PrecedesAction = true });
        var action = _cluster.Simulator.Journal.Last + 1;
        _blog.Delay = TimeSpan.FromSeconds(20);
        Act("agents gone agent:S1", 0);

        var judgement = Ask(new() { Action = action });

        Assert.Equal((Verdict.Weak, Verdict.Weak), (judgement.Verdict, Story.Verdict));
        Assert.Equal("blog", Assert.Single(Story.Frameworks, one => one.IsBlamed).Name);
    }

    [Fact]
    public void A_copied_framework_is_tested_only_once_it_has_subscribed()
    {
        var cluster = Import.RunningTaskTests.Start(out _);
        var observers = cluster.Observers;
        var atStart = observers.Tested;

        cluster.Subscribe("mine");

        Assert.Contains(cluster.Simulator.FrameworkTable.Known, one => one.IsCopied);
        Assert.Null(atStart);
        Assert.Equal("mine", observers.Tested?.Info.Name);
    }

    private Verdict[] Verdicts() =>
        [.. _cluster.Cluster.View.Stories.Select(story => story.Verdict)];

    private Tenant Start(string name, params int[] agents)
    {
        _tenants.Add(new(_cluster, name, agents));
        return _tenants[^1];
    }

    private void Act(string line, double seconds)
    {
        var reply = _cluster.Apply(new Command.Act(line));
        Assert.True(reply.IsSuccess, reply.Body);
        Wait(seconds);
    }

    private void Wait(double seconds)
    {
        const double Stride = 0.25;
        for (var passed = 0.0; passed < seconds; passed += Stride)
        {
            _cluster.Observers.RealTime.Now += TimeSpan.FromSeconds(Stride);
            _cluster.Advance(Stride);
            _tenants.ForEach(tenant => tenant.Tick());
        }
    }

    private Judgement Ask(SteadyQuestion question)
    {
        var steady = WaitExpression.Of(question with { Timeout = TimeSpan.FromSeconds(40) });
        for (var i = 0; i < 1_000 && !steady.IsMet(_cluster.Observers) && !steady.HasFailed; i++)
        {
            Wait(0.25);
        }

        return steady.Steady!.Judgement; // the expression has one
    }

    /// <summary>Keeps its services <c>web-0</c>, <c>web-1</c> … running. Each starts on its own
    /// agent, and is replaced on S3.</summary>
    private sealed class Tenant
    {
        private const int SpareAgent = 3;

        private readonly TestCluster _cluster;
        private readonly List<Service> _services;
        private readonly FrameworkId _id;
        private TestFramework _client;
        private int _seen;
        private bool _isStopped;

        public Tenant(TestCluster cluster, string name, int[] agents)
        {
            _cluster = cluster;
            Name = name;
            _services = [.. agents.Select((agent, i) => new Service($"web-{i}") { Agent = agent })];
            _client = Subscribe(id: null);
            _id = _client.Id;
        }

        public string Name { get; }

        public bool IsLazy { get; set; }

        public bool CrashesAtFailure { get; set; }

        public bool LaunchesWithoutCommand { get; set; }

        public TimeSpan Delay { get; set; }

        public void Stop()
        {
            _isStopped = true;
            _client.Close();
        }

        public void GiveUp(string name)
        {
            var service = _services.Single(one => one.Name == name);
            _services.Remove(service);
            _client.Kill(service.Task!); // it runs
        }

        public void Tick()
        {
            if (!_isStopped && (_client.IsEnded || _client.Events is []))
            {
                _client = Subscribe(_id);
                _seen = 0;
            }

            while (!_isStopped && _seen < _client.Events.Count)
            {
                Handle(_client.Events[_seen++]);
            }
        }

        private TestFramework Subscribe(FrameworkId? id)
        {
            var info = TestCluster.InfoOf(Name, null, FrameworkInfoCapabilityType.PartitionAware);
            var client = _cluster.Subscribe(
                info with { Id = id, FailoverTimeout = 3600, Checkpoint = true });
            client.Acknowledges = true;
            client.Call(new Call { Type = CallType.Reconcile, Reconcile = new() });
            return client;
        }

        private void Handle(Event message)
        {
            if (message.Failure is not null && CrashesAtFailure)
            {
                Stop();
            }

            foreach (var offer in message.Offers?.Offers ?? [])
            {
                Answer(offer);
            }

            if (message.Update?.Status is not { } status)
            {
                return;
            }

            var service = _services.Find(one => one.Task == status.TaskId.Value);
            if (service is null && status.State == TaskState.Running)
            {
                _client.Kill(status.TaskId.Value);
            }
            else if (service is not null && status.State.IsFailure() && !IsLazy)
            {
                service.Task = null;
                service.Agent = SpareAgent;
                service.DueAt = _cluster.Now + Delay;
            }
        }

        private void Answer(WireOffer offer)
        {
            var service = _services.Find(one => one.Task is null
                && one.DueAt <= _cluster.Now
                && offer.AgentId == _cluster.AgentId(one.Agent));
            if (service is null && !LaunchesWithoutCommand)
            {
                _client.Decline(offer, refuseSeconds: 1);
                return;
            }

            var id = service is null ? "bad" : $"{service.Name}.{++service.Launches}";
            var task = TestFramework.TaskOf(offer, id, "cpus:0.5;mem:64");
            task = task with { Name = service?.Name ?? id };
            task = service is null ? task with { Command = null } : task;
            service?.Task = id;
            LaunchesWithoutCommand &= service is not null;
            _client.Accept([offer.Id], [TestFramework.LaunchOf(task)], refuseSeconds: 1);
        }
    }

    private sealed record Service(string Name)
    {
        public int Agent { get; set; }

        public string? Task { get; set; }

        public int Launches { get; set; }

        public Instant DueAt { get; set; }
    }
}
