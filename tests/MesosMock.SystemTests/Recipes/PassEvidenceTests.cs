using static MesosMock.SystemTests.Recipes.OneVerdictTests;

namespace MesosMock.SystemTests.Recipes;

/// <summary>With the real program and a real framework, a pass needs evidence, and the mock's own
/// doing is not charged to the framework.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class PassEvidenceTests
{
    private const string Cut = "agents partition agent(framework=*) --mode one --detect 1s";
    private const string Fail = "tasks force task(web-0) FAILED";
    private const string Subscribed = "log(f\"subscribed as {self.id['value']}\")";
    private const string Twice = "run for the same work";

    // The last acknowledgement may have been on its way when the stream broke.
    private const string Silent = "made no call|is not acknowledged";

    [FactWith("python3", "curl", "pgrep")]
    public Task A_stall_or_a_hang_gives_no_pass()
    {
        string[] keepsCopy = ["if now() >= due]", "if False]"];
        var mockStalls = new EditedRun($"{Cut} --return-after 8s", keepsCopy)
        {
            Stated = "replicas = 3\ncalm_time = '1s'\ntimeout = '15s'",
            AfterAction = $"{Suspend("$mock", after: 0.5)} wait $!",
        };
        var frameworkStalls = new EditedRun($"{Cut} --return-after 3s", keepsCopy)
        {
            Stated = "replicas = 3\ntimeout = '15s'",
            AfterAction = Suspend("$(pgrep -P $mock -f framework.py)", after: 1.2),
        };
        var hangs = new EditedRun(
            "frameworks disconnect all",
            Subscribed,
            $"{Subscribed}\n        while self.slots[0].task: time.sleep(0.2)");

        return Task.WhenAll(
            mockStalls.WaitAsync(exitCode: null, $"{Twice}|too slow"),
            frameworkStalls.WaitAsync(exitCode: null, $"{Twice}|too slow"),
            InThreeWaysAsync(hangs, 1, Silent),
            hangs.GradeAsync("stream-closed", 1, "stopped answering|acknowledge"));
    }

    [FactWith("python3", "curl")]
    public Task A_failure_that_has_tested_little_is_unclear_or_says_so()
    {
        var declinesAll = new EditedRun(
            "master failover",
            Subscribed,
            $"{Subscribed}\n        if self.slots[0].task: self.waiting_slot = lambda: None");
        var shortage = new EditedRun("resources shortage for 5s");
        var expiringOffers = new EditedRun("fault add offer.timeout timeout=1ms")
        {
            Stated = "replicas = 3\ncalm_time = '1s'\ntimeout = '5s'",
            AfterAction = $"ctl '{Fail}'",
        };

        return Task.WhenAll(
            InThreeWaysAsync(declinesAll, 0, "that it can still launch"),
            shortage.ExpectRecoveryAsync(1, "\"verdict\":\"unclear\".*fail a task during"),
            shortage.ScenarioAsync(4, "fail a task during"),
            expiringOffers.WaitAsync(4, "unclear.*offer.timeout"));
    }

    // The times are those of the stall itself, and no wait for a result.
    private static string Suspend(string process, double after) =>
        $"(sleep {after}; kill -STOP {process}; sleep 8; kill -CONT {process}) &";
}
