using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Judging;

namespace MesosMock.Tests.Stories;

/// <summary>The story of a missing task says what the framework did instead of replacing it.
/// </summary>
public sealed class EvidenceTests
{
    private TestCluster _cluster;
    private TestFramework _shop;

    public EvidenceTests() => Start(TestCluster.Options(agents: 3));

    private ActionStory Story => _cluster.Cluster.View.Stories[^1];

    private IEnumerable<string> Evidence =>
        Story.Steps.Where(step => step.Kind == StoryStepKind.Evidence).Select(step => step.Text);

    [Theory]
    [InlineData(10, "Open")]
    [InlineData(130, "Fail")]
    public void It_counts_the_declined_offers_that_fit(int seconds, string verdict)
    {
        Fail();

        DeclineFor(seconds);

        Assert.Equal(verdict, $"{Story.Verdict}");
        Assert.Matches(
            @"^shop declined \d+ offers that fit cache-0 \(S0, S1, S2\)$", Assert.Single(Evidence));
    }

    [Fact]
    public void An_accept_without_operations_is_a_decline()
    {
        Fail();
        _cluster.Advance(2);

        _shop.Accept(_shop.Offers.Last());
        _cluster.Advance(5);

        Assert.Contains(Evidence, text => text.StartsWith(
            "shop declined 1 offer that fits cache-0 (S", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("cpus:1;mem:4096;ports:[31000-32000]")]
    [InlineData("cpus:4;mem:4096;ports:[31000-31000]")]
    public void An_offer_that_is_too_small_does_not_count(string resources)
    {
        var options = TestCluster.Options(agents: 3);
        var small = options.Agents[0] with { Count = 1, Resources = resources };
        Start(options with { Agents = [.. options.Agents, small] });
        Fail();

        DeclineFor(seconds: 10);

        Assert.Contains(_shop.Offers, offer => offer.AgentId == _cluster.AgentId(3));
        Assert.EndsWith("(S0, S1, S2)", Assert.Single(Evidence));
    }

    [Fact]
    public void It_names_a_suppress_from_before_the_failure_until_the_revive()
    {
        _shop.Send(CallType.Suppress);
        DeclineFor(seconds: 5);
        Fail();

        _cluster.Advance(10);
        Assert.Equal(["shop has suppressed offers; REVIVE ends that"], Evidence);

        _shop.Send(CallType.Revive);
        DeclineFor(seconds: 5);
        Assert.StartsWith("shop declined", Assert.Single(Evidence));
    }

    [Fact]
    public void It_names_long_filters_from_before_the_failure()
    {
        DeclineFor(seconds: 5, refuseSeconds: 3600);
        Fail();

        _cluster.Advance(10);

        // The filter of S0 does not cover the resources that the task has freed.
        Assert.Contains("shop keeps filters of 60 min (S1, S2); REVIVE ends them", Evidence);
    }

    [Fact]
    public void It_names_unanswered_offers()
    {
        Fail();

        _cluster.Advance(10);

        Assert.Equal(["shop holds 3 offers without an answer (S0, S1, S2)"], Evidence);
    }

    [Fact]
    public void It_counts_the_offers_that_have_expired()
    {
        Start(TestCluster.Options(agents: 3) with { OfferTimeout = TimeSpan.FromSeconds(2) });
        Fail();

        _cluster.Advance(10);

        Assert.Matches(@"^shop did not answer \d+ offers that fit", Assert.Single(Evidence));
    }

    [Fact]
    public void It_says_that_no_offer_came()
    {
        _cluster.Act("offers withhold all");
        DeclineFor(seconds: 10);
        Fail();

        _cluster.Advance(10);

        Assert.StartsWith("shop got no offer", Assert.Single(Evidence));
    }

    [Fact]
    public void A_recovery_needs_no_evidence()
    {
        Fail();
        DeclineFor(seconds: 6);
        Assert.NotEmpty(Evidence);

        _cluster.Advance(2);
        var offer = _shop.Offers.Last();
        var task = TestFramework.TaskOf(offer, "cache-0") with { TaskId = new("cache-0.2") };
        _shop.Accept(offer, TestFramework.LaunchOf(task));
        DeclineFor(seconds: 10);

        Assert.Empty(Evidence);
    }

    [Fact]
    public void A_lost_job_has_evidence_too()
    {
        var run = new ScriptedRun("kind = 'queue'\nretries_jobs = true");

        run.Play("launch a.1=a; wait 15; fail a.1; wait 10");

        Assert.Contains(run.Story.Steps, step => step.Text.Contains("offers that fit a ("));
    }

    [MemberNotNull(nameof(_cluster), nameof(_shop))]
    private void Start(ClusterOptions options)
    {
        _cluster = new(options.KeepingTasksRunning(), new KeptJournal());
        _shop = _cluster.Subscribe("shop");
        _shop.Acknowledges = true;
        _cluster.Advance(1);
        var offer = _shop.Offers.First(one => one.AgentId == _cluster.AgentId(0));
        _shop.Launch(offer, "cache-0", "cpus:2;mem:64;ports:[31000-31001]");
        DeclineFor(seconds: 20);
    }

    private void Fail() => _cluster.Act("tasks force task:cache-0 FAILED");

    private void DeclineFor(int seconds, double refuseSeconds = 1)
    {
        for (var i = 0; i < seconds; i++)
        {
            _cluster.Advance(1);
            var open = _shop.Record.Offers.Select(offer => offer.Id).ToHashSet();
            foreach (var offer in _shop.Offers.Where(one => open.Contains(one.Id)).ToList())
            {
                _shop.Decline(offer, refuseSeconds);
            }
        }
    }
}
