using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using MesosMock.Observing.Lint;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Timelines;

/// <summary>The results with which a run ends, in the terminal and on its page.</summary>
public sealed class RunResultsTests
{
    private const string Fail = "tasks force task({task}) FAILED";

    private readonly RunResults _results = new();

    [Fact]
    public void A_run_without_a_failure_prints_nothing()
    {
        Update(new HandRun());

        Assert.Empty(_results.Describe(listed: []));
    }

    [Fact]
    public void A_correct_framework_gets_only_the_count_of_its_verdicts()
    {
        var run = new HandRun();
        run.Act(Fail, 30);
        Update(run);
        run.Act("master failover", 60);

        Update(run);

        Assert.Equal(["2 verdicts: 2 pass"], _results.Describe(listed: []));
    }

    [Fact]
    public void Failures_and_lint_errors_of_earlier_clusters_are_listed()
    {
        var (first, second, third) = (new HandRun(Bug.IgnoresFailed), new HandRun(), new HandRun());
        first.Act(Fail, 130);
        third.Act(Fail, 30);

        Update(first);
        Update(new HandRun(new FrameworkTraits(Bug.NeverAcknowledges), seconds: 90), cluster: 2);
        Update(second, cluster: 3);
        Update(third, cluster: 4);

        var lines = _results.Describe(listed: []).ToList();
        Assert.Equal("2 verdicts: 1 pass, 1 fail", lines[0]);
        Assert.Matches(@"^fail #\d+ fail task .*: 1 task still missing", lines[1]);
        Assert.StartsWith("error ACK-MISSING: ", lines[2]);
    }

    [Fact]
    public void A_result_keeps_its_story_without_the_excerpt()
    {
        var run = new HandRun(Bug.IgnoresFailed);
        run.Act(Fail, 130);

        Update(run);

        Assert.NotNull(Assert.Single(run.Cluster.View.Stories).Excerpt);
        Assert.True(Assert.Single(_results.All).Story is { Excerpt: null });
    }

    [Fact]
    public void The_last_replay_of_each_story_is_listed_after_the_failures()
    {
        var first = new HandRun(Bug.IgnoresFailed);
        first.Act(Fail, 130);
        Update(first);

        foreach (var (index, title) in Enumerable.Index(["kill S0", "kill S0", "kill S1"]))
        {
            var replay =
                new CheckRun(new(CheckEntry.ReplayId, title), "shop") { State = CheckState.Pass };
            _results.Update(new(new Instant(index + 2), Stories: [], [replay], LintView.Off));
        }

        Assert.Equal(
            ["pass replay of kill S0 (cluster 3)", "pass replay of kill S1 (cluster 4)"],
            _results.Describe(listed: []).Skip(2).Select(line => line.Split(':')[0]));
    }

    [Fact]
    public void A_problem_that_has_no_verdict_yet_is_listed_as_open()
    {
        var run = new HandRun(Bug.IgnoresFailed);
        run.Act(Fail, 20);

        Update(run);

        Assert.Matches("^pending #.*: 1 task still missing", _results.Describe(listed: []).Last());
    }

    [Fact]
    public void An_unclear_verdict_is_listed_with_its_reason()
    {
        var run = new HandRun();
        run.Act("agents kill all", 30);

        Update(run);

        var line = _results.Describe(listed: []).Last();
        Assert.Matches(@"^unclear #\d+ kill [^:]*: no agent is alive and active$", line);
    }

    [Fact]
    public void A_failure_outlasts_the_stories_that_the_cluster_keeps()
    {
        var failed = new HandRun(Bug.IgnoresFailed).Act(Fail, 130);
        var passed = new HandRun().Act(Fail, 30);
        var stories = Enumerable.Range(1_000, 710).Select(one => passed with { Sequence = one })
            .Prepend(failed)
            .ToList();

        for (var count = 1; count <= stories.Count; count += 10)
        {
            var kept = stories.Take(count).TakeLast(KeptStories.StoriesMax);
            _results.Update(new(Instant.Epoch, [.. kept], Checks: [], LintView.Off));
        }

        var lines = _results.Describe(listed: []).ToList();
        Assert.Equal("711 verdicts: 710 pass, 1 fail", lines[0]);
        Assert.Matches(@"^fail #\d+ fail task", lines[1]);
        Assert.Equal(KeptStories.StoriesMax + RunResults.EarlierMax, _results.All.Count());
    }

    [Fact]
    public void The_page_has_the_picture_the_seed_and_a_scenario_that_repeats_the_failure()
    {
        var run = new HandRun(Bug.IgnoresFailed);
        run.Act(Fail, 130);
        var moment = new ClusterMoment(run.Stories[0].Time, run.Stories[0].Sequence);
        run.Cluster.Observers.Scheduler.Update(SchedulerConsoleTests.Running with
        {
            Output = [new(1, OutputSource.Stdout, "<script>alert(1)</script>") { At = moment }],
        });
        var page = new ResultsPage(_results);
        Update(run);
        using var stream = new MemoryStream();

        page.Update(run.Cluster.ViewForConsole(), isLast: true);
        page.Prepare()(stream);

        var html = Encoding.UTF8.GetString(stream.ToArray());
        var text = WebUtility.HtmlDecode(html);
        Assert.Contains($"Seed {run.Cluster.View.Options.Seed}", text);
        Assert.Contains("""<rect class="damage" x=""", html[html.IndexOf("<section")..]);
        Assert.Matches(@"Again: <code>\s*mesosmock scenario run failure-1-\d+.toml -- ./fw", text);
        Assert.Contains("<script>alert(1)</script>", text);
        Assert.DoesNotContain("<script", html);
        var scenario = Regex.Match(text, "(?s)<pre>\n(# Exported.*?)</pre>").Groups[1].Value;
        Assert.Empty(ScenarioReader.Read("a.toml", scenario, ScenarioOverrides.None).Problems);
        Assert.Contains("do = \"tasks force", scenario);
    }

    [Fact]
    public async Task A_new_failure_reaches_the_page_at_once_even_if_the_page_is_slow_to_make()
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "run.html");
        var time = new FakeTimeProvider();
        var run = new HandRun(Bug.IgnoresFailed);
        var keeper = new ResultKeeper(file, time);
        var source = new ResultSource(ReadAsync, TakeViewAsync);
        await keeper.UpdateAsync(source, isLast: false);
        run.Act(Fail, 130);

        await keeper.UpdateAsync(source, isLast: false);

        Assert.Contains("1 verdict: 1 fail", await File.ReadAllTextAsync(file));

        Task<ClusterResults?> ReadAsync() => Task.FromResult<ClusterResults?>(
            new(run.Cluster.View.StartedAt, run.Stories, Checks: [], LintView.Off));

        Task<ObservedView?> TakeViewAsync()
        {
            time.Advance(TimeSpan.FromSeconds(1));
            return Task.FromResult<ObservedView?>(run.Cluster.ViewForConsole());
        }
    }

    [Fact]
    public async Task A_page_that_could_not_be_written_is_a_failure_until_the_next_try_succeeds()
    {
        using var folder = new TemporaryFolder();
        var file = folder.PathOf("later/run.html");
        var run = new HandRun(Bug.IgnoresFailed);
        var keeper = new ResultKeeper(file, new FakeTimeProvider());
        var results = new ClusterResults(run.Cluster.View.StartedAt, [], Checks: [], LintView.Off);
        var source = new ResultSource(
            () => Task.FromResult<ClusterResults?>(results),
            () => Task.FromResult<ObservedView?>(run.Cluster.ViewForConsole()));
        await keeper.UpdateAsync(source, isLast: false);
        var failures = keeper.Failures.All;

        Directory.CreateDirectory(folder.PathOf("later"));
        await keeper.UpdateAsync(source, isLast: false);

        Assert.Equal([new(RunFile.Report, file, "the folder does not exist")], failures);
        Assert.Empty(keeper.Failures.All);
        Assert.True(File.Exists(file));
    }

    private void Update(HandRun run, int cluster = 1)
    {
        var view = run.Cluster.View;
        _results.Update(new(new Instant(cluster), view.Stories, Checks: [], view.Lint));
    }
}
