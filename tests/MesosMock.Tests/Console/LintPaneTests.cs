using MesosMock.Observing.Lint;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Console;

/// <summary>Tests the Lint pane, and the console's other places that show findings.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class LintPaneTests : IDisposable
{
    private readonly KeptJournal _journal = new();
    private readonly TestCluster _cluster;
    private readonly Linter _linter;
    private readonly TestFramework _shop;
    private HeadlessConsole? _console;

    public LintPaneTests()
    {
        _cluster = new(TestCluster.Options(agents: 4), _journal);
        _linter = _cluster.Cluster.Observers.StartLinter(new() { Ignore = ["*@legacy"] });
        _shop = _cluster.Subscribe("shop");
        _shop.Acknowledges = true;
    }

    public void Dispose() => _console?.Dispose();

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Without_findings_only_the_lint_pane_mentions_the_linter()
    {
        var console = Open();

        Assert.DoesNotContain("lint", console.Screen());
        Assert.Contains("nothing found", console.Press("9", "Enter", "x", "c").Screen());
        console.App.Update(new TestCluster().Cluster.View);
        Assert.Contains("the linter is off", console.Screen());
    }

    [Fact]
    public void The_Lint_pane_lists_the_most_severe_findings_first_and_ignored_ones_last()
    {
        MakeMistakes();

        var console = Open(100, 24).Press("9");

        Assert.Matches(
            @"✖ error +CALL-STREAM-ID +shop +REVIVE +2 \d\d:\d\d:\d\d.*\n"
                + @".*! warning LAUNCH-SAME-ID +shop +web-1 +1 .*\n"
                + ".*◌ ignored CALL-STREAM-ID +legacy",
            console.Screen());
        Assert.Matches("(?s)ignored.*warning.*✖ error", console.Press("s", "S").Screen());
        Assert.Contains("1 of 3", console.Press("/").Type("sev:warning").Press("Enter").Screen());
    }

    [Theory]
    [InlineData("9")]
    [InlineData("9", "Enter")]
    public void Both_views_of_a_lint_finding_show_its_message_remedy_source_and_evidence(
        params string[] keys)
    {
        CallWithoutStreamId(_shop);

        var screen = Open().Press(keys).Screen();

        Assert.Matches(@"REVIVE of shop was refused, since it has no\W+Mesos-Stream-Id", screen);
        Assert.Matches("(?si)remedy: +Take Mesos-Stream-Id.*all\\W+other\\W+calls", screen);
        Assert.Matches("[Ss]ource: +Apache Mesos, docs/", screen);
        Assert.Matches(@"[Ee]vidence:.*\n.*\d\d:\d\d:\d\d\.\d{3} call .*REVIVE", screen);
    }

    [Fact]
    public void Jumping_to_lint_evidence_overrides_the_timeline_search_and_Esc_returns()
    {
        CallWithoutStreamId(_shop);
        var console = Open().Press("8", "/").Type("nothing").Press("Enter", "9");

        Assert.Matches("▸.* call .*REVIVE", console.Press("x", "c").Screen());
        Assert.Equal("Lint", console.Press("Esc").App.Pane.Title);
    }

    [Fact]
    public void A_finding_keeps_evidence_that_the_journal_drops_and_the_jump_goes_to_the_finding()
    {
        CallWithoutStreamId(_shop);
        var console = Open();
        _journal.Entries.RemoveAll(entry => entry.Kind != JournalKind.Lint);

        Assert.Matches("evidence:.*\n.* call .*REVIVE", console.Press("9").Screen());
        Assert.Matches("▸.* lint +error CALL-STREAM-ID", console.Press("x", "c").Screen());
        Assert.Contains("no longer has the evidence", console.Screen());
    }

    [Fact]
    public void Jumping_to_evidence_stays_in_the_Lint_pane_if_the_timeline_has_no_entry()
    {
        CallWithoutStreamId(_shop);
        var console = Open();
        _journal.Entries.Clear();

        Assert.Contains("the timeline has no entry", console.Press("9", "x", "c").Screen());
        Assert.Equal("Lint", console.App.Pane.Title);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_console_status_line_counts_new_lint_findings()
    {
        var console = Open();
        console.Screen();

        MakeMistakes();
        Refresh(console);

        Assert.Contains("lint: 1 error, 1 warning", console.Screen());
    }

    [Fact]
    public void The_console_timeline_colours_lint_findings_by_severity()
    {
        MakeMistakes();

        Assert.Matches("lint +warning LAUNCH-SAME-ID", Open().Press("8").Screen());
        Assert.Equal(
            [Tone.Changing, Tone.Failed],
            _journal.Entries.Where(entry => entry.Kind == JournalKind.Lint)
                .Select(entry => JournalTrail.ToneOf(entry)));
    }

    [Theory]
    [InlineData("4", "Enter", false)]
    [InlineData("4", "e", false)]
    [InlineData("2", "e", true)]
    public void The_explain_view_lists_the_lint_findings_of_the_selected_console_row(
        string pane, string key, bool hasAll)
    {
        MakeMistakes();

        var screen = Open().Press(pane, key).Screen();

        Assert.Contains("warning LAUNCH-SAME-ID: shop launched web-1 again", screen);
        Assert.Contains("remedy: Give each launch a new task id", screen);
        Assert.Equal(hasAll, screen.Contains("error CALL-STREAM-ID: ", StringComparison.Ordinal));
        Assert.DoesNotContain("(ignored)", screen);
    }

    [Fact]
    public void The_console_row_and_detail_of_a_task_show_its_worst_lint_finding()
    {
        var console = Open().Press("4");
        MakeMistakes();
        _shop.Launch(_shop.Offers.ElementAt(2), "web-2");
        Refresh(console);

        var screen = console.Press("/").Type("state:lint").Press("Enter").Screen();

        Assert.Matches("web-1 .* ! lint", screen);
        Assert.DoesNotContain("web-2", screen);
        Assert.Contains("warning LAUNCH-SAME-ID: shop launched web-1 again", screen);
        Assert.Contains("press l for the evidence; remedy: Give each launch a new task id", screen);
    }

    [Theory]
    [InlineData("l")]
    [InlineData("Enter", "l")]
    [InlineData("e", "l")]
    public void The_L_key_shows_only_the_lint_findings_of_the_selected_task_until_Esc(
        params string[] keys)
    {
        MakeMistakes();

        var console = Open().Press("4").Press(keys);

        Assert.Matches("(?s)1 of 3.*LAUNCH-SAME-ID.*remedy: .*evidence:", console.Screen());
        Assert.Equal("Tasks", console.Press("Esc").App.Pane.Title);
    }

    [Theory]
    [InlineData("a >b\"c", 1)]
    [InlineData("web", 80)]
    public void The_L_key_shows_the_lint_findings_of_a_task_with_an_unusual_id(
        string part, int times)
    {
        var id = string.Concat(Enumerable.Repeat(part, times));
        _shop.Launch(_shop.Offers.First(), id);
        _shop.Launch(_shop.Offers.ElementAt(1), id);
        CallWithoutStreamId(_shop);

        var console = Open().Press("4");

        Assert.Contains("✖ lint", console.Screen());
        Assert.Equal("Lint", console.Press("l").App.Pane.Title);
        Assert.Equal(1, console.App.Deck.List.Table.Count);
    }

    [Fact]
    public void The_L_key_on_a_task_without_lint_findings_points_to_those_of_its_framework()
    {
        _shop.Launch(_shop.Offers.First(), "web-1");
        CallWithoutStreamId(_shop);

        Assert.Contains("press 9 for 1 about its framework", Open().Press("4", "l").Screen());
    }

    [Fact]
    public void The_describe_view_of_a_lint_finding_has_aligned_fields_and_then_evidence()
    {
        CallWithoutStreamId(_shop);

        var screen = Open().Press("9", "d").Screen();

        Assert.Matches("(?s)Rule: {10}CALL-STREAM-ID.*Framework: {5}shop.*Evidence:", screen);
    }

    [Fact]
    public void The_Lint_pane_works_on_the_smallest_terminal_and_counts_dropped_findings()
    {
        var offer = _shop.Offers.First();
        _shop.Accept(offer, TestFramework.LaunchOf(
        [
            .. Enumerable.Range(0, 2 * (LintView.FindingsMax + 3))
                .Select(i => TestFramework.TaskOf(offer, $"t-{i / 2}", "cpus:0.001;mem:1")),
        ]));

        var console = Open(40, 10).Press("9");

        Assert.Contains($"1 finding · {_linter.View.Dropped} not kept", console.Screen());
        Assert.Matches("✖ error +LAUNCH-SAME-ID", console.Screen());
        Assert.Matches(@"t-0\W+is\W+in\W+use", console.Press("Enter").Screen());
        Assert.Contains("1,000", console.Press("Esc", "a").Screen().Split('\n')[2]);
    }

    [Theory]
    [InlineData("9")]
    [InlineData("9", "Enter")]
    [InlineData("8")]
    [InlineData("2", "End", "e")]
    public void A_lint_finding_shows_control_characters_in_a_framework_name_as_dots(
        params string[] keys)
    {
        CallWithoutStreamId(_cluster.Subscribe("a\e[2J\nb"));

        var screen = Open(100, 24).Press(keys).Screen();

        Assert.Contains("REVIVE of a·[2J·b", screen);
        Assert.DoesNotContain('\e', screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_CSV_export_of_lint_findings_has_their_message_even_if_the_pane_omits_it()
    {
        CallWithoutStreamId(_shop);

        var wish = Assert.Single(Open().Press("9", "w", "Enter").Wishes());

        Assert.Matches(
            "^id,severity,rule,framework,subject,count,last,message\n"
                + "1,error,CALL-STREAM-ID,shop,REVIVE,1,.*,\"REVIVE of shop was refused",
            Assert.IsType<Intent.Write>(wish).Text);
    }

    /// <summary>Provokes lint findings: a warning, the same error twice, and an error of an ignored
    /// rule.</summary>
    private void MakeMistakes()
    {
        _shop.Launch(_shop.Offers.First(), "web-1");
        _shop.Kill("web-1");
        _cluster.Advance(1);
        _shop.Launch(_shop.Offers.ElementAt(1), "web-1");
        CallWithoutStreamId(_cluster.Subscribe("legacy"));
        CallWithoutStreamId(_shop);
        CallWithoutStreamId(_shop);
    }

    private void CallWithoutStreamId(TestFramework framework) => _cluster.Apply(
        new Command.Scheduler(null, new() { Type = CallType.Revive, FrameworkId = framework.Id }));

    private HeadlessConsole Open(int width = 80, int height = 24)
    {
        _console = new(width, height);
        _console.App.Context.Sources.Journal = _journal;
        Refresh(_console);
        return _console;
    }

    /// <summary>Writes new findings into the journal, as the server does.</summary>
    private void Refresh(HeadlessConsole console)
    {
        foreach (var (one, _) in _linter.TakeNews())
        {
            _cluster.Apply(new Command.Report(
                one.Rule, one.Severity, one.Framework, one.Message, one.Evidence[^1]));
        }

        console.App.Update(_cluster.Cluster.View);
    }
}
