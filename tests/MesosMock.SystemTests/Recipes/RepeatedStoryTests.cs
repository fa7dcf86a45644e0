namespace MesosMock.SystemTests.Recipes;

/// <summary>Takes edited samples through the loop with the real program, and states nothing about
/// their work. Each has its bug until a file <c>mended</c> exists. The tests are in several
/// classes, so that they run side by side.</summary>
public abstract class RepeatedStoryTests
{
    protected const string Commands = $$"""
        {{EditedRun.Start}}
        end=$(($(date +%s) + 240))
        pause() {
          kill -0 $mock && test $(date +%s) -lt $end || { cat stories log; exit 2; }
          sleep 0.3
        }
        story() {
          url=http://127.0.0.1:$port/mesosmock/v1/stories
          until grep -Eqs "$1" stories; do
            pause
            curl -s $url | grep -o '"outcome":"[a-z]*","end":"[^"]*"' | tr -d '"' > stories
          done
          cat stories
        }
        running() { ctl wait "count(task(state=RUNNING)) == $1" --timeout 2m || exit 2; }
        replay() {
          ctl scheduler replay || exit 2
          until test "$(grep -c 'replay, ' log)" -ge $1; do pause; done
          grep 'replay, ' log | tail -n 1
        }
        loop() { story outcome:failed; replay 1; touch mended; replay 2; }
        """;

    protected const string Times = "calm_time = '2s'\ntimeout = '16s'\n";
    protected const string Mended = "os.path.exists('mended')";
    protected const string NextLaunch = "None, None, now() + slot.pause";

    protected const string ShortJobs = "[[task_rule]]\nmatch = 'task(*)'\nrun_for = '4s'";
}

[Trait(Tier.Name, Tier.System)]
public sealed class RepeatedRatioTests : RepeatedStoryTests
{
    [FactWith("python3")]
    public Task A_replay_repeats_all_failures_of_a_ratio_that_a_retry_limit_has_counted() =>
        new EditedRun(
            "",
            NextLaunch,
            $"None, None, now() + (slot.pause if slot.launches < 2 or {Mended} else 1e9)")
        {
            Stated = Times + "[emulation.task_state]\nratio_task_failed = 1\n"
                + "every_task_failed = 'never'\n"
                + "[[task_rule]]\nmatch = 'task(web-1*)'\nrun_for = '4s'",
        }.AssertAsync(
            $"{Commands}\nstory 'recovered.*after 2 tries'; replay 1; touch mended; replay 2",
            exitCode: 0,
            "replay, unclear: .*web-1 did not run again after 2 tries.* replay, pass");

    [FactWith("python3")]
    public Task A_ratio_of_the_file_hits_services_and_the_sample_recovers() =>
        new EditedRun("") { Stated = $"{Times}[emulation.task_state]\nratio_task_failed = 0.2" }
            .AssertAsync(
                $"{Commands}\nstory 'end:[1-9] of [1-9] recovered|:failed'",
                exitCode: 0,
                "outcome:recovered,end:[0-9]+ of [0-9]+ recovered, .*ratio task_failed goes on");

    [FactWith("python3")]
    public Task A_ratio_of_the_file_fails_a_sample_that_never_launches_a_service_again() =>
        new EditedRun("", NextLaunch, "None, None, now() + 1e9")
        {
            Stated = $"{Times}[emulation.task_state]\nratio_task_failed = 0.2",
        }.AssertAsync($"{Commands}\nstory ':failed'", exitCode: 0, "outcome:failed");

    [FactWith("python3")]
    public Task A_ratio_passes_once_retries_with_a_counter_in_their_ids_have_mended_it() =>
        new EditedRun(
            "",
            "f\"{slot.name}.{slot.launches}\"",
            "f\"train.{__import__('uuid').UUID(int=id(slot))}-retry{99 - slot.launches}\"",
            "\"name\": slot.name, **",
            "\"name\": f\"executor-{task_id}\", **")
        {
            Stated = $"{Times}[emulation.task_state]\nratio_task_failed = 1\n{ShortJobs}",
        }.AssertAsync(
            $"{Commands}\nstory 'end:[6-9] of |:failed'",
            exitCode: 0,
            "outcome:recovered,end:[0-9]+ of [0-9]+ recovered, .*ratio task_failed goes on");

    [FactWith("python3")]
    public Task The_partitions_of_a_ratio_do_not_overlap_in_its_replay() =>
        new EditedRun("")
        {
            Stated = Times + """
                [emulation.agent]
                interval = '8s'
                delay_agent_detected = '1s'
                delay_agent_return = '4s'
                ratio_agent_partitioned = 0.4
                """,
            Options = ["--seed", "1"],
        }.AssertAsync(
            $"{Commands}\nstory 'end:[3-9] of |:failed'; replay 1",
            exitCode: 0,
            "outcome:recovered.* replay, pass");
}

[Trait(Tier.Name, Tier.System)]
public sealed class RepeatedSlowStartTests : RepeatedStoryTests
{
    [TheoryWith("python3")]
    [InlineData("web-0")]
    [InlineData("web-2")]
    public Task A_replay_waits_for_a_task_that_starts_late(string dropped) =>
        new EditedRun(
            "",
            "self.load()\n\n",
            "self.load()\n        self.slots[2].due = now() + 15\n\n",
            NextLaunch,
            $"None, None, now() + (slot.pause if {Mended} else 1e9)")
        {
            Stated = Times,
        }.AssertAsync(
            $"{Commands}\nrunning 3; ctl tasks force task:{dropped} DROPPED; loop",
            exitCode: 0,
            $"replay, fail: .*{dropped}.* replay, pass");
}

[Trait(Tier.Name, Tier.System)]
public sealed class RepeatedCopyAndJobTests : RepeatedStoryTests
{
    [FactWith("python3")]
    public Task A_second_copy_under_a_new_name_is_red_early_in_a_run_and_is_played_once() =>
        new EditedRun(
            "",
            "f\"{slot.name}.{slot.launches}\"",
            "f\"web.{__import__('uuid').uuid4()}\"",
            "\"name\": slot.name, **",
            "\"name\": task_id, **",
            "        else:\n            self.strays.setdefault",
            $"        elif {Mended}:\n            self.strays.setdefault")
        {
            Stated = Times,
        }.AssertAsync(
            $"""
            {Commands}
            running 3; ctl agents partition task:replica=1 --return-after 6s; loop
            echo "starts: $(grep -c 'subscribed as' log)"
            """,
            exitCode: 0,
            "outcome:failed.*twice.* replay, fail: .*same work.* replay, pass.* starts: 3");

    [TheoryWith("python3")]
    [InlineData("ctl tasks force task:web-1 FAILED; story ':recovered|:failed'",
        "outcome:recovered.* replay, pass")]
    [InlineData("", "replay, pass")]
    public Task A_job_that_exits_with_0_after_its_work_passes(string failure, string pattern) =>
        new EditedRun(
            "",
            "        self.save()  # before the acknowledgement",
            "        if slot and state == 'TASK_FINISHED':\n"
                + "            slot.due = float('inf')\n"
                + "            self.stopping = all(s.due == slot.due for s in self.slots)\n"
                + "        self.save()  # before the acknowledgement")
        {
            Stated = Times + ShortJobs,
        }.AssertAsync(
            $"""
            {Commands}
            running 3
            {failure}
            until grep -q 'exited with code 0' log; do pause; done
            replay 1
            """,
            exitCode: 0,
            pattern);
}
