using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>Tests the verdicts on thirty random actions, some of which overlap.</summary>
[LongTests]
public sealed class RandomActionTests
{
    private const string Any = "--mode one";
    private const int Runs = 20;

    private static readonly double[] Pauses = [0, 1, 4, 15, 40, 140];

    internal static readonly string[] Lines =
    [
        $"tasks force task(state=RUNNING) FAILED {Any}",
        $"tasks force task(state=RUNNING) LOST {Any}",
        $"tasks kill task(state=RUNNING) {Any}",
        $"tasks crash-loop task(state=RUNNING) {Any} --for 30s",
        $"agents kill all {Any}",
        $"agents partition all {Any}",
        $"agents partition all {Any} --detect 5s --return-after 20s",
        $"agents restart all {Any}",
        $"agents new-id all {Any}",
        $"agents gone all {Any}",
        $"agents drain all {Any}",
        $"agents black-hole all {Any} --for 30s",
        "agents add",
        "frameworks disconnect all",
        "frameworks silence all",
        "frameworks expire all",
        "frameworks no-offers all --for 3m",
        "master failover",
        "master failover --agents-back 20s",
        "fault add update.duplicate --for 30s",
        "fault add launch.lost --for 30s",
        "fault add kill.lost --for 30s",
        "fault add call.status-noise --for 20s",
        "heal",
    ];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, Runs)];

    [SampledTheory(0, VerdictCases = 2)]
    [MemberData(nameof(Seeds))]
    public void Under_random_failures_only_a_broken_framework_gets_a_failing_verdict(int seed)
    {
        var correct = Play(Bug.None, seed);
        var broken = Play(Bug.NeverResubscribes, seed);

        Assert.True(!correct.Any(HasFailed), Describe(correct));
        Assert.Contains(correct, story => story.Outcome == StoryOutcome.Recovered);
        Assert.Contains(broken, HasFailed);
    }

    [SampledTheory(0, VerdictCases = 1)]
    [InlineData(Bug.IgnoresFailed, nameof(Damage.Lost), 2)] // a short run of the next row
    [InlineData(Bug.IgnoresFailed, nameof(Damage.Lost), 14)]
    [InlineData(Bug.IgnoresLost, nameof(Damage.Lost), 9)]
    [InlineData(Bug.KeepsReplacedTasks, nameof(Damage.Twice), 6)]
    [InlineData(Bug.RelaunchesWhenSubscribed, nameof(Damage.Twice), 19)]
    public void The_verdict_on_a_buggy_framework_says_if_it_lost_or_duplicated_tasks(
        Bug bug, string damage, int runsMin)
    {
        // Only some seeds must show the damage: not every seed draws an action that triggers the
        // bug, and a later action may undo its harm.
        var runs = Enumerable.Range(1, Runs).Where(seed => Play(bug, seed).Any(HasDamage));

        Assert.Equal(runsMin, runs.Take(runsMin).Count());

        bool HasDamage(ActionStory story) =>
            $"{HarmOf(story)?.Damage}" == damage;

        // Copies that a later failure has ended may have been a rolling restart, so the story asks.
        static Problem? HarmOf(ActionStory story) => HasFailed(story)
            ? story.Judgement?.Problem
            : story.Judgement?.Differences.FirstOrDefault(
                one => one.Kind == ProblemKind.HealthyTaskCopied);
    }

    private static bool HasFailed(ActionStory story) => story.Judgement?.Verdict == Verdict.Fail;

    /// <summary>The first story that has failed, and those around it.</summary>
    private static string Describe(IReadOnlyList<ActionStory> stories)
    {
        var count = stories.TakeWhile(story => !HasFailed(story)).Count() + 3;
        return string.Join('\n', stories.Take(count).TakeLast(5).Select(
            story => $"{(story.Time - stories[0].Time).TotalSeconds} {story.Line}: {story.End}"));
    }

    private static IReadOnlyList<ActionStory> Play(Bug bug, int seed)
    {
        var random = new Random(seed);
        var run = new HandRun(new(bug), SimulatedGrade.Full(seed).Server);
        while (run.Stories.Count < 30)
        {
            // An action that finds no target is refused, and another one is drawn.
            if (run.Cluster.Apply(new Command.Act(Lines[random.Next(Lines.Length)])).IsSuccess)
            {
                run.Wait(Pauses[random.Next(Pauses.Length)]);
            }
        }

        run.Wait(150);
        return run.Stories;
    }
}
