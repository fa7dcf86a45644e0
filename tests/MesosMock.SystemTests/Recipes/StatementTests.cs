namespace MesosMock.SystemTests.Recipes;

/// <summary>With the real program and a real framework, a statement of health means what it reads
/// like, and <c>grade</c> names a cause only with evidence.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class StatementTests
{
    private const string Fail = "tasks force task(web-0) FAILED";
    private const string Times = "calm_time = '1s'\ntimeout = '8s'";
    private const string Jobs = "[[task_rule]]\nmatch = 'task(*)'\nrun_for = '6s'";
    private const string Queue = "kind = 'queue'\nhealthy = 'event(UPDATE, state=FINISHED)'";

    private static readonly string[] NeverReplaces =
        ["if not slot.task and now() >= slot.due)", "if not slot.launches)"];

    private static readonly string[] AsQueueThatForgetsItsJobs =
    [
        "crashed = state",
        "if state == \"TASK_FINISHED\": slot.name = f\"job-{int(slot.name[4:]) + 3}\"\n"
            + "            crashed = state",
        "self.silence_max = 5",
        "for slot in self.slots: slot.task, slot.due = None, 0\n        self.silence_max = 5",
    ];

    [FactWith("python3")]
    public Task A_condition_means_what_it_reads_like()
    {
        var sample = new EditedRun(Fail);
        var besideCompetitor = new EditedRun(Fail, NeverReplaces)
        {
            Stated = $"healthy = 'count(task(state=RUNNING)) >= 3'\n{Times}\n"
                + "[emulation.resources]\ncompetitors = 1\ncompetitor_cpus = 1",
        };

        return Task.WhenAll(
            sample.ScenarioAsync(2, "state=FAILED", Never("count(task(FAILED)) > 0")),
            sample.ScenarioAsync(
                0, "did you mean name=web-0", Never("event(UPDATE, task=web-0, state=FAILED)")),
            sample.ScenarioAsync(1, "", Never("event(UPDATE, name=web-0, state=FAILED)")),
            besideCompetitor.ScenarioAsync(1, "not healthy"));

        static string Never(string condition) => $"{{ never = '{condition}' }},";
    }

    [FactWith("python3", "sh")]
    public Task The_probe_of_the_manual_finds_a_task_that_the_framework_only_believes_in()
    {
        var blocks = Pages.Blocks.Where(block => block.OtherTest == nameof(StatementTests));
        var probe = blocks.Single(block => block.IsPython).Text;
        var command = blocks.Single(block => !block.IsPython).Text;
        var ignoresFailure = new SampleBug(
            "\"TASK_FINISHED\", \"TASK_FAILED\",", "\"TASK_FINISHED\",",
            @"only\s+believed:\s+.'web-");

        return RecipeRun.AssertFindsAsync(ignoresFailure, run =>
        {
            run.Save("beliefs.py", probe);
            return run.RunAsync("sh", "-c", run.Shorten(command, " -- ", " --timeout 16s -- "));
        });
    }

    [FactWith("python3", "curl")]
    public Task A_verdict_blames_what_the_framework_has_done_and_nothing_else()
    {
        var launchesOtherApp = new EditedRun(
            Fail, "\"name\": slot.name,", "\"name\": slot.name if slot.launches == 1 else \"api\",")
        {
            Stated = $"healthy = 'count(task(name=web*,state=RUNNING)) == 3'\n{Times}",
        };
        var queue = new EditedRun(Fail) { Stated = $"{Queue}\ntimeout = '1m'\n{Jobs}" };
        var forgetsJobs = new EditedRun("master failover --gap 8s", AsQueueThatForgetsItsJobs)
        {
            Stated = $"{Queue}\nretries_jobs = true\ncalm_time = '2s'\n{Jobs}",
        };
        var lacksProbe = new EditedRun(Fail) { Stated = Times, Options = ["--probe", "./none"] };

        return Task.WhenAll(
            launchesOtherApp.GradeAsync(
                "task-failed,agent-returns --jobs 2",
                1,
                "^(?!.*cause 2).*it launched api in place of web-"),
            queue.GradeAsync("unknown-event", 0, "1 pass"),
            forgetsJobs.ExpectRecoveryAsync(1, "job-\\d+"),
            lacksProbe.AssertAsync($"{EditedRun.Start}\nctl wait steady", 4, "probe"));
    }
}
