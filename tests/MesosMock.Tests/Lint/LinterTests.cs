using MesosMock.Observing.Lint;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Lint;

/// <summary>Tests properties that hold for all lint rules.</summary>
public class LinterTests
{
    private const string OwesAcknowledgement =
        "F subscribes; F acknowledges nothing; F launches web-1; 1s pass";

    private const string UnknownAcknowledgement = """
        F ACKNOWLEDGE "acknowledge":{"agent_id":{"value":"S0"},"task_id":{"value":"t-$"},
        "uuid":"AAECAwQFRgeICQoLDA0ODw=="}
        """;

    [Theory]
    [InlineData("ctl time speed 100")]
    [InlineData("ctl time speed 0.1")]
    [InlineData("ctl time pause")]
    [InlineData("ctl time pause; ctl time step 1h")]
    public void Linter_time_limits_use_wall_clock_time_rather_than_simulated_time(string clock)
    {
        var story = Play(OwesAcknowledgement, clock, "10s pass");
        Assert.Empty(story.Findings);

        story.Do("1s pass");

        Assert.Equal(["ACK-MISSING"], RulesOf(story));
    }

    [Theory]
    [InlineData("stream of F closes; 60s pass; F subscribes again")]
    [InlineData("the mock hangs for 60s")]
    [InlineData("F stops reading; 60s pass; F reads again")]
    public void Lint_time_limits_restart_after_a_disconnect_or_a_stalled_stream_or_mock(string gap)
    {
        var story = Play("F subscribes; F keeps offers; 50s pass", gap, "F keeps offers; 60s pass");
        Assert.Empty(story.Findings);

        story.Do("1s pass");

        Assert.Equal(["OFFER-HELD"], RulesOf(story));
    }

    [Theory]
    [InlineData("F launches  as web on S0")]
    [InlineData("10 times: F kills ")]
    public void A_lint_finding_about_a_task_with_an_empty_id_has_a_placeholder_as_subject(
        string mistake)
    {
        var story = Play("F subscribes", mistake);

        Assert.Equal("(empty id)", Assert.Single(story.Findings).Subject);
    }

    [Fact]
    public void Frameworks_that_faults_simulate_get_no_lint_findings()
    {
        var story = Play(
            "fault offer.hoard-pressure; F subscribes; F launches web-1; 400s pass",
            "fault framework.duel max=1; 400s pass");

        Assert.Contains(
            story.Cluster.Journal.Entries,
            entry => entry is { Kind: JournalKind.Fault, Type: "framework.duel" });
        Assert.Contains(story.Cluster.Test.Simulator.FrameworkTable.Known, one => one.IsPhantom
            && one.Metrics.OffersSent > 0);
        Assert.Empty(story.Findings);
    }

    [Fact]
    public void Calls_without_a_stream_for_an_unknown_framework_get_no_lint_findings()
    {
        var story = Play("F subscribes; 20s pass");
        var call = new Call { Type = CallType.Revive, FrameworkId = new("nobody") };

        for (var i = 0; i < 40; i++)
        {
            Assert.Equal(400, story.Cluster.Test.Apply(new Command.Scheduler(null, call)).Status);
        }

        Assert.Empty(story.Findings);
    }

    [Theory]
    [InlineData("F subscribes", 1)]
    [InlineData("""F subscribes {"id":{"value":"older-0007"}}""", 0)]
    public void Ids_that_a_framework_kept_from_an_earlier_mock_cause_no_lint_finding(
        string start, int count)
    {
        var story = Play(
            start,
            "3s pass",
            UnknownAcknowledgement,
            """F ACCEPT "accept":{"offer_ids":[{"value":"older-O1"}],"operations":[{}]}""",
            "F kills older-1; 130s pass");

        Assert.Equal(count, story.Findings.Count);
    }

    [Fact]
    public void A_repeated_lint_finding_is_counted_and_reported_again_at_powers_of_ten()
    {
        var story = Play("F subscribes", "1001 times: F calls without a stream id; 0.1s pass");

        var finding = Assert.Single(story.Findings);
        Assert.Equal(1001, finding.Count);
        Assert.Equal(TimeSpan.FromSeconds(100), finding.Last - finding.First);
        Assert.Equal(
            [(1, false), (10, true), (100, true), (1000, true)],
            story.News.Select(news => (news.Finding.Count, news.IsRepetition)));
    }

    [Fact]
    public void Each_combination_of_lint_rule_framework_and_subject_has_its_own_finding()
    {
        var story = Play(
            """F subscribes; G subscribes {"name":"other"}""",
            "for F G F: $ calls without a stream id",
            $"for 1 2 1: {UnknownAcknowledgement}");

        Assert.Equal(
            [
                "CALL-STREAM-ID demo REVIVE 2", "CALL-STREAM-ID other REVIVE 1",
                "ACK-UNKNOWN demo t-1 2", "ACK-UNKNOWN demo t-2 1",
            ],
            story.Findings.Select(one => $"{one.Rule} {one.Framework} {one.Subject} {one.Count}"));
    }

    [Fact]
    public void A_lint_finding_whose_severity_rises_is_updated_and_reported_again()
    {
        var story = Play(OwesAcknowledgement, "31s pass");

        Assert.Equal((Severity.Error, 1), (story.Findings[0].Severity, story.Findings.Count));
        Assert.Equal(
            [Severity.Warning, Severity.Error], story.News.Select(news => news.Finding.Severity));
    }

    [Fact]
    public void At_its_findings_limit_the_linter_drops_the_newest_of_the_least_severe()
    {
        var story = Play(
            "F subscribes",
            "for KILL REVIVE: F still waits for $",
            $"{LintView.FindingsMax - 1} times: {UnknownAcknowledgement}");
        Assert.Equal((LintView.FindingsMax, 1, "KILL"), Kept());

        story.Do("F still waits for ACCEPT");
        Assert.Equal((LintView.FindingsMax, 2, "KILL"), Kept());

        story.Do($"for a b: {UnknownAcknowledgement.ReplaceLineEndings("")}");
        Assert.Equal((LintView.FindingsMax, 4, "KILL"), Kept());

        (int, long, string) Kept() =>
            (story.Findings.Count, story.Cluster.Linter!.View.Dropped, story.Findings[^1].Subject);
    }

    [Fact]
    public void A_full_linter_still_keeps_the_first_finding_for_a_new_lint_rule()
    {
        var story = Play("F subscribes", $"{LintView.FindingsMax} times: {UnknownAcknowledgement}");

        story.Do("F still waits for KILL");

        Assert.Equal(LintView.FindingsMax, story.Findings.Count);
        Assert.Equal("CALL-NO-TIMEOUT", story.Findings[^1].Rule);
        Assert.Equal("CALL-NO-TIMEOUT", story.News[^1].Finding.Rule);
    }

    [Fact]
    public void The_linter_stops_tracking_a_framework_that_sends_very_long_ids()
    {
        var story = Play("F subscribes", $"20 times: F kills {new string('x', 1001)}");

        Assert.Empty(story.Findings);
        Assert.False(story.Cluster.Linter!.IsWatching); // a story has a linter
    }

    [Theory]
    [InlineData("CALL-STREAM-ID", "demo other")]
    [InlineData("call-*", "demo other")]
    [InlineData("CALL-*@oth*", "other")]
    [InlineData("SUB-*", "")]
    public void An_ignored_lint_finding_is_counted_but_not_announced_and_fails_nothing(
        string pattern, string ignored)
    {
        var story = new LintStory("", new() { Ignore = [pattern] });

        story.Do("""F subscribes; G subscribes {"name":"other"}""");
        story.Do("for F G: $ calls without a stream id");

        var others = story.Findings.Where(one => !one.IsIgnored).ToArray();
        Assert.Equal(2, story.Findings.Count);
        Assert.Equal(
            ignored, string.Join(' ', story.Findings.Except(others).Select(one => one.Framework)));
        Assert.Equal(others, story.Cluster.Linter!.View.From(Severity.Hint));
        Assert.Equal(others, story.News.Select(news => news.Finding));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fuzz)]
    public void The_linter_forgets_old_ended_tasks_and_offers_and_bases_no_finding_on_them()
    {
        const int Many = 25_000;
        var cluster = new LintedCluster(TestCluster.Options(agents: 500), new());
        var framework = cluster.Test.Subscribe();
        framework.Acknowledges = true;
        var first = framework.Offers.First();
        TaskStatusInfo? oldest = null;
        for (var launched = 0; launched < Many;)
        {
            var offers = framework.Offers.ToArray();
            framework.Events.Clear();
            cluster.Test.Effects.Clear();
            cluster.Journal.Entries.Clear();
            foreach (var offer in offers)
            {
                var task = TestFramework.TaskOf(offer, $"t-{launched++}");
                framework.Accept([offer.Id], [TestFramework.LaunchOf(task)], refuseSeconds: 0);
                framework.Kill(task.TaskId.Value);
            }

            cluster.Pass(TimeSpan.FromSeconds(1), () => { });
            oldest ??= framework.Updates.First(status => status.Uuid is not null);
        }

        framework.Acknowledge(oldest!); // set in the first round
        framework.Launch(first, "t-0");

        var books = cluster.Linter!.Find(framework.Id)!; // it has subscribed
        Assert.InRange(books.Tasks.All.Count(), 1, 4000);
        Assert.All(framework.Record.Offers, offer => Assert.NotNull(books.Offers.Find(offer)));
        Assert.Null(books.Offers.Find(first.Id));
        Assert.Empty(cluster.Linter.View.Findings);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void Finished_jobs_do_not_push_a_crash_loop_out_of_the_memory_of_the_linter()
    {
        // The memory is also limited in characters, so long names need fewer jobs.
        var name = new string('x', 1_000);
        var ids = string.Join(' ', Enumerable.Range(0, 4_100).Select(i => $"j{i}x"));
        var story = new LintStory("# with resources=cpus:100;mem:200000", new());
        story.Do($"F subscribes; F launches {ids} as {name} on S0");
        story.Do("fault task.crash-loop after=1s target=task(web*)");
        story.Do("10 times: 4s pass; F launches web.$");
        Assert.Empty(story.Findings);

        story.Do("ctl tasks force task(j*) FINISHED; 4s pass");

        Assert.Equal(["LAUNCH-NO-PAUSE"], RulesOf(story));
    }

    private static IEnumerable<string> RulesOf(LintStory story) =>
        story.Findings.Select(finding => finding.Rule);

    private static LintStory Play(params string[] lines)
    {
        var story = new LintStory("", new());
        Array.ForEach(lines, line => story.Do(line.ReplaceLineEndings("")));
        return story;
    }
}
