namespace MesosMock.SystemTests.Recipes;

/// <summary>The results of a run of the real program, whose framework replaces no task.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class RunReportTests
{
    private const string FailOnce = $"""
        {EditedRun.Start}
        ctl wait steady --timeout 2m && ctl tasks force 'task(web-1)' FAILED || exit 2
        await() {"{"} until grep -q "$1" "$2"; do kill -0 $mock || exit 2; sleep 0.2; done; {"}"}
        await 'badge bad">fail' run.html
        """;

    private readonly EditedRun _run =
        new("", SampleBug.ReplacesNoTask.Condition, SampleBug.ReplacesNoTask.Replacement)
        {
            Options = ["--html", "run.html"],
        };

    [FactWith("python3")]
    public Task A_signal_ends_a_run_with_the_verdicts_and_totals_of_all_its_clusters() =>
        _run.AssertAsync(
            $"""
            {FailOnce}
            ctl scheduler replay || exit 2
            await 'replay, fail' log
            kill $mock; wait $mock; code=$?; trap - EXIT
            tail -n 6 log; exit $code
            """,
            exitCode: 1,
            @"2 verdicts: 2 fail fail #\d+ fail task web-1.1: .* fail replay of "
                + @"fail task .*\(cluster 2\).* report: run.html ran .* tasks: 6 launched");

    [FactWith("python3")]
    public Task A_killed_run_leaves_a_page_whose_scenario_and_command_repeat_the_failure() =>
        _run.AssertAsync(
            $"""
            {FailOnce}
            kill -9 $mock; wait; trap - EXIT
            python3 - > again.sh <<'END'
            import html, re
            page = open("run.html").read()
            scenario = re.search(r"(?s)scenario as (\S+)</summary><pre>(.*?)</pre>", page)
            open(scenario[1], "w").write(html.unescape(scenario[2]))
            print(html.unescape(re.search(r"(?s)Again: <code>(.*?)</code>", page)[1]))
            END
            sh again.sh
            """,
            exitCode: 1,
            "2 tasks running, not 3");
}
