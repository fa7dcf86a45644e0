using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>A framework's line agrees with the stories and with a wait for <c>steady</c>, for each
/// design and each bug of the test framework, under random failures.</summary>
[LongTests]
public sealed class HealthLawTests
{
    private const int Actions = 6;

    private static readonly double[] Pauses = [1, 4, 15, 40, 140];

    public static TheoryData<string> Designs => [.. DesignTests.Designs.Keys];

    public static TheoryData<Bug> Bugs => [.. Enum.GetValues<Bug>()];

    [SampledTheory(0, VerdictCases = 2)]
    [MemberData(nameof(Designs))]
    public void The_line_of_each_design_agrees_with_its_judges(string design)
    {
        var seen = Enumerable.Range(1, 3)
            .SelectMany(seed => Play(DesignTests.Designs[design], seed))
            .ToHashSet();

        Assert.Contains(seen, one => one.IsSteady);
        Assert.Contains(seen, one => one.HasOpenProblem);
    }

    [SampledTheory(1, WithBug = nameof(Bug.IgnoresLost), VerdictCases = 4)]
    [MemberData(nameof(Bugs))]
    public void The_line_of_each_bug_agrees_with_its_judges(Bug bug)
    {
        var designs = DesignTests.Designs.Values.ToArray();
        var design = designs[(int)bug % designs.Length];

        var seen = Play(new(bug), seed: (int)bug).Union(Play(design with { Bug = bug }, (int)bug));

        Assert.NotEmpty(seen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void The_line_of_a_broken_framework_is_red_during_its_story_and_after_it()
    {
        var seen = Play(new(Bug.NeverResubscribes), seed: 1);

        Assert.Contains((HealthState.Failing, false, true), seen);
        Assert.Contains((HealthState.Failing, false, false), seen);
    }

    [SampledTheory(1)]
    [InlineData(Bug.IgnoresLost, 2)]
    [InlineData(Bug.KeepsReplacedTasks, 3)]
    [InlineData(Bug.NeverResubscribes, 1)]
    public void A_reader_of_the_line_changes_no_verdict(Bug bug, int seed)
    {
        var read = PlayFailures(new(bug), seed, run => run.Cluster.ViewForConsole());
        var unread = PlayFailures(new(bug), seed, _ => { });

        Assert.Equal(unread.Select(story => story.Verdict), read.Select(story => story.Verdict));
        Assert.Contains(read, story => story.Verdict != Verdict.Open);
    }

    /// <returns>The states that the line has had, with what the judges said meanwhile.</returns>
    private static HashSet<(HealthState State, bool IsSteady, bool HasOpenProblem)> Play(
        FrameworkTraits traits, int seed)
    {
        HashSet<(HealthState, bool, bool)> seen = [];
        PlayFailures(traits, seed, run =>
        {
            var observers = run.Cluster.Observers;
            observers.PollForWait();
            var isSteady = observers.Awaited.Judge is { Problem: null };
            var view = run.Cluster.ViewForConsole();
            foreach (var health in view.Health)
            {
                var trouble = view.Stories.FirstOrDefault(story => HasOpenProblem(story, health));
                seen.Add((health.State, isSteady, trouble is not null));
                Assert.False(
                    health.State == HealthState.Steady && trouble is not null,
                    $"green beside {trouble?.End}\n{Describe(view, seed)}");
                Assert.False(
                    health.State == HealthState.Failing && isSteady,
                    $"red while steady: {HealthText.Of(health, view)}\n{Describe(view, seed)}");
            }
        });
        return seen;
    }

    private static IReadOnlyList<ActionStory> PlayFailures(
        FrameworkTraits traits, int seed, Action<HandRun> look)
    {
        var random = new Random(seed);
        var run = new HandRun(traits, SimulatedGrade.Full(seed).Server, seconds: 0);
        Watch(30 + traits.Boot + traits.WarmUp);
        for (var i = 0; i < Actions; i++)
        {
            // An action that finds no target is refused, which is one more case.
            run.Cluster.Apply(new Command.Act(random.GetItems(RandomActionTests.Lines, 1)[0]));
            Watch(random.GetItems(Pauses, 1)[0]);
        }

        Watch(150);
        return run.Stories;

        void Watch(double seconds)
        {
            for (var second = 0; second < seconds; second++)
            {
                look(run);
                run.Runner.Wait(1);
            }
        }
    }

    private static bool HasOpenProblem(ActionStory story, FrameworkHealth health) =>
        story is { EndedAt: null, Verdict: not Verdict.Fail, Judgement.Problem: { } problem }
        && problem.Kind != ProblemKind.RecentChange
        && problem.Framework == health.Name;

    private static string Describe(ObservedView view, int seed) => $"seed {seed}\n" + string.Join(
        '\n',
        view.Stories.Select(one => $"{(view.Now - one.Time).TotalSeconds} {one.Line}: {one.End}"));
}
