namespace MesosMock.SystemTests.Recipes;

/// <summary>Plays a failure again with the real program, before and after its bug is mended. The
/// framework has one name for all tasks and Marathon's ids, and never replaces its second task
/// until a file <c>mended</c> exists.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ReplayLoopTests
{
    private const string Replays = """
        replay() {
          ctl scheduler replay || exit 2
          until test "$(grep -c 'replay, ' log)" -ge $1; do kill -0 $mock || exit 2; sleep 0.2; done
        }
        until ctl stories | grep -Eq 'missing after (1[6-9] s|[2-9]. s|.* min)'; do
          kill -0 $mock || exit 2; sleep 0.5
        done
        replay 1
        touch mended
        replay 2
        grep 'replay, ' log
        """;

    private const string RedThenGreen = "replay, fail: .*2 tasks running, not 3.* replay, pass";

    private static readonly string[] Edits =
    [
        "f\"{slot.name}.{slot.launches}\"",
        "f\"shop_web.instance-{__import__('uuid').uuid1()}._app.1\"",
        "\"name\": slot.name, **",
        "\"name\": \"web.shop\", **",
        "None, None, now() + slot.pause",
        "None, None, now() + (slot.pause if slot is not self.slots[1] "
            + "or __import__('os').path.exists('mended') else 1e9)",
    ];

    [FactWith("python3")]
    public Task A_failure_by_key_plays_again_on_the_same_replica() =>
        new EditedRun("", Edits).AssertAsync(
            $"""
            {EditedRun.Start}
            ctl wait steady --timeout 2m || exit 2
            id=$(grep -o 'shop_web[^ ]* launching' log | sed -n '2s/ .*//p')
            ctl tasks force "task:$id" FAILED || exit 2
            {Replays}
            """,
            exitCode: 0,
            RedThenGreen);

    [FactWith("python3")]
    public Task A_failure_by_a_ratio_of_the_file_plays_again_at_once()
    {
        // With this seed, the ratio drops the second task alone.
        var run = new EditedRun("", Edits) { Options = ["--seed", "5"] };
        run = run with { Stated = $"{run.Stated}\n[emulation.task_state]\nratio_task_dropped=0.5" };
        return run.AssertAsync($"{EditedRun.Start}\n{Replays}", exitCode: 0, RedThenGreen);
    }
}
