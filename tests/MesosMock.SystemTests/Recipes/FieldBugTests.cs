namespace MesosMock.SystemTests.Recipes;

/// <summary>Bugs of public frameworks, planted in the Python sample: the check that is named for
/// such a bug finds it, and agrees with a scenario. The runs mostly wait, so they run side by side.
/// </summary>
[Trait(Tier.Name, Tier.System)]
public sealed class FieldBugTests
{
    private const string Expire = "frameworks expire all";
    private const string OnUpdate = "    def on_update(self, status):\n";
    private const string OnError = "    def on_error(self, message):\n";
    private const string OnCall = "        call = {\"type\": kind,";
    private const string Missing = "did not run again|[02] tasks running";

    // During a failover, the sample's random pauses grow to 8 s. That must not count as slow.
    private const string Patient = "replicas = 3\ncalm_time = '2s'\ntimeout = '60s'";

    [FactWith("python3", "sh", "curl")]
    public Task A_check_gives_no_help_and_has_the_verdict_of_a_scenario() =>
        Task.WhenAll(ReplaceTwiceAsync(), LoseAgentAsync(), RemoveIdAsync());

    [FactWith("python3", "sh")]
    public Task A_bug_after_a_failover_or_a_rare_event_is_found_and_its_fix_fits() =>
        Task.WhenAll(ReconcileOnceAsync(), NameFixesAsync(), FailWithoutLeaderAsync());

    /// <summary>Stated health does not hide a task that is replaced twice.</summary>
    private static Task ReplaceTwiceAsync()
    {
        const string Healthy = "healthy = 'count(task(state=RUNNING)) >= 3'\ntimeout = '15s'";
        var twice = new EditedRun(
            "tasks force task(web-0) FAILED",
            OnUpdate,
            OnUpdate + """
                    if status["state"] == "TASK_FAILED":
                        self.slots.append(Slot(status["task_id"]["value"][:5], launches=10))

            """)
        {
            Stated = Healthy,
        };
        var rolling = twice with { Stated = $"{Healthy}\nreplaces_healthy_tasks = true" };

        return Task.WhenAll(
            twice.GradeAsync("task-failed", 1, "run for the same work"),
            twice.WaitAsync(1, "run for the same work"),
            rolling.ScenarioAsync(1, "run for the same work"),
            (twice with { Edits = [] }).WaitAsync(0, "the condition is met"));
    }

    /// <summary>A check adds an agent before its verdict only if there is no room.</summary>
    private static Task LoseAgentAsync()
    {
        var neverRevives = new EditedRun(
            "agents gone task(web-0)",
            "\"refuse_seconds\": 60",
            "\"refuse_seconds\": 1209600",
            "if not slot.task and now() >= slot.due)",
            "if not slot.task)",
            "self.call(\"REVIVE\")",
            "pass");
        var withRoom = neverRevives with { Options = ["--agents", "4"] };

        return Task.WhenAll(
            withRoom.GradeAsync("agent-gone", 1, "Send REVIVE"),
            withRoom.ScenarioAsync(1, Missing),
            (neverRevives with { Options = ["--agents", "1"], Edits = [] })
                .GradeAsync("agent-gone", 0, "survived 1 of 1"));
    }

    private static Task RemoveIdAsync()
    {
        var keepsTasks = new EditedRun(
            Expire,
            "        self.slots = [Slot(slot.name) for slot in self.slots]\n",
            "",
            "        if asked:",
            "        if False:");
        var exits = new EditedRun(Expire, OnError, $"{OnError}        sys.exit(message)\n");
        var succeeds = new EditedRun(Expire, OnError, $"{OnError}        sys.exit(0)\n");

        return Task.WhenAll(
            keepsTasks.GradeAsync("id-removed", 1, "Forget the tasks of a removed id"),
            keepsTasks.ScenarioAsync(1, Missing),
            exits.GradeAsync("id-removed", 0, "has exited, as it may"),
            OneVerdictTests.InThreeWaysAsync(exits, 0, ""),
            succeeds.GradeAsync("id-removed", 1, "exited with code 0"),
            succeeds.ScenarioAsync(1, "exited with code 0"));
    }

    private static Task ReconcileOnceAsync()
    {
        const string Count = "        self.streams = getattr(self, 'streams', 0) + 1\n";
        const string Skip = "        if kind == 'RECONCILE' and self.streams > 2: return True\n";
        const string OnSubscribed = "        self.id = subscribed[";
        var once = new EditedRun("", OnSubscribed, Count + OnSubscribed, OnCall, Skip + OnCall)
        {
            Stated = Patient,
        };

        return once.GradeAsync("twice-failover", 0, "weak twice-failover it did not reconcile");
    }

    private static Task NameFixesAsync()
    {
        const string OnEvent = "    def on_event(self, event):\n";
        var idles = new EditedRun("", OnError, $"{OnError}        time.sleep(600)\n");

        // The framework reads the answers to its first RECONCILE only after a late second one.
        const string SecondReconcile = "self.reconcile_at = now() + RECONCILE_EVERY";
        var crashesAtUnknown = new EditedRun(
            "",
            OnUpdate,
            $"{OnUpdate}        assert status[\"state\"] != \"TASK_UNKNOWN\"\n",
            SecondReconcile,
            $"{SecondReconcile}; time.sleep(0.3)");
        var crashesAtRescind = new EditedRun(
            "", OnEvent, $"{OnEvent}        assert event[\"type\"] != \"RESCIND\"\n");

        return Task.WhenAll(
            idles.GradeAsync("id-removed", 1, "fix Subscribe without an id"),
            crashesAtUnknown.GradeAsync("away-agent-new-id", 1, "fix Fix [^.]*TASK_UNKNOWN"),
            crashesAtRescind.GradeAsync("offer-rescinded", 1, "<- RESCIND"));
    }

    private static Task FailWithoutLeaderAsync()
    {
        const string Failover = "{ do = 'master failover' },";
        var correct = new EditedRun("tasks force task(name=web-1) FAILED") { Stated = Patient };
        var deaf = correct with { Edits = ["\"TASK_FAILED\", ", ""] };

        return Task.WhenAll(
            correct.ScenarioAsync(0, "pass", Failover),
            deaf.ScenarioAsync(1, Missing, Failover),
            correct.GradeAsync("away-no-leader,down-sigterm", 0, "survived 2 of 2 2 passed"));
    }
}
