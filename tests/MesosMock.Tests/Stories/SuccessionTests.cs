using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>All parts of the mock agree on which task replaced which, for each style of names and
/// ids. The truth is the work for which the framework has made an id.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class SuccessionTests
{
    private const string Victim = "work-1";

    // {n} counts all launches, and {try} those of one work. {job} lasts, and {uuid} is always new.
    private static readonly Dictionary<string, (string Name, string Id)> Styles = new()
    {
        ["own names"] = ("{work}", "{work}.{n}"),
        ["own names, numbers as ids"] = ("{work}", "{n}"),
        ["one name, own stems"] = ("web", "{work}.{n}"),
        ["a hash before the stem"] = ("web", "{uuid}.{work}.web"),
        ["the id as name"] = ("{id}", "{work}.{uuid}"),
        ["a counter in the name"] = ("{work}_{n}", "{uuid}"),
        ["a retry counter"] = ("executor-{id}", "train.{job}-retry{try}"),
        ["a new name at each launch"] = ("{id}", "web.{uuid}"),
        ["nothing of its own"] = ("web", "{uuid}"),
    };

    private readonly Dictionary<string, string> _workOfId = [];

    public static TheoryData<string> StyleNames => [.. Styles.Keys];

    public static TheoryData<string> StylesWithSigns => [.. Styles.Keys.SkipLast(2)];

    [Theory]
    [MemberData(nameof(StyleNames))]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_story_the_lanes_and_the_cursor_find_the_same_replacement(string style)
    {
        var run = new HandRun(TraitsOf(style));
        var old = RunningTaskOf(Victim, run);
        var cursor = new TaskFollower();
        cursor.Follow(old, run.Cluster.View);

        var story = run.Act($"tasks force task:{old.Id.Value} FAILED", 20);

        var next = RunningTaskOf(Victim, run);
        var timeline = run.Cluster.Observers.Timeline!.Read();
        var lanes = timeline.Lanes.Where(lane => lane.Kind == LaneKind.Task);
        Assert.Equal(StoryOutcome.Recovered, story.Outcome);
        Assert.Equal(old.Replica, next.Replica);
        Assert.Equal(next.Id, cursor.Follow(old, run.Cluster.View)?.Id);
        Assert.Equal([old.Id.Value, next.Id.Value], lanes.Select(lane => lane.Name));
        Assert.Single(lanes.DistinctBy(lane => lane.Work));
    }

    [Theory]
    [MemberData(nameof(StyleNames))]
    public void A_crash_loop_stays_with_its_work_and_the_linter_sees_it(string style)
    {
        var run = new HandRun(TraitsOf(style) with { Bug = Bug.RelaunchesWithoutPause }, Quick());
        var target = RunningTaskOf(Victim, run).Id.Value;

        var story = run.Act($"tasks crash-loop task:{target} after=1s", 40);

        Assert.InRange(story.Told.Count, 10, 100);
        Assert.All(story.Told, told => Assert.Equal(Victim, _workOfId[told.Task]));
        Assert.Contains("LAUNCH-NO-PAUSE", story.Findings.Select(finding => finding.Rule));
    }

    [Theory]
    [MemberData(nameof(StyleNames))]
    public void A_replaced_task_that_comes_back_is_a_second_copy_also_early_in_a_run(string style)
    {
        var run = new HandRun(TraitsOf(style) with { Bug = Bug.KeepsReplacedTasks }, seconds: 8);
        var agent = RunningTaskOf(Victim, run).AgentId.Value;

        var story = run.Act($"agents partition agent:{agent} --return-after 12s", 150);

        var problem = story.Judgement?.Problem;
        Assert.Equal(StoryOutcome.Failed, story.Outcome);
        Assert.Equal(ProblemKind.WorkTwice, problem?.Kind);
        Assert.Equal([Victim, Victim], problem!.Tasks.Select(id => _workOfId[id]));
    }

    [SampledTheory(2)]
    [MemberData(nameof(StylesWithSigns))]
    [Trait(Tier.Name, Tier.Fast)]
    public void Of_two_failed_tasks_the_one_without_a_replacement_is_missing(string style)
    {
        var run = new HandRun(TraitsOf(style) with { ForgottenWork = Victim });
        var lost = RunningTaskOf(Victim, run);
        var other = RunningTaskOf("work-2", run);

        var story = run.Act($"tasks force task:{lost.Id.Value},{other.Id.Value} FAILED", 130);

        Assert.Equal(StoryOutcome.Failed, story.Outcome);
        Assert.Equal([lost.Id.Value], story.OpenTasks);
        Assert.Equal(other.Replica, RunningTaskOf("work-2", run).Replica);
    }

    [Theory]
    [InlineData("a new name at each launch")]
    [InlineData("nothing of its own")]
    public void If_two_failed_tasks_fit_a_launch_equally_neither_is_named(string style)
    {
        var run = new HandRun(TraitsOf(style) with { ForgottenWork = Victim });
        var ids = new[] { Victim, "work-2" }.Select(work => RunningTaskOf(work, run).Id.Value);

        var story = run.Act($"tasks force task:{string.Join(',', ids)} FAILED", 130);

        Assert.Equal(StoryOutcome.Failed, story.Outcome);
        Assert.Equal(ProblemKind.WorkMissing, story.Judgement?.Problem?.Kind);
        Assert.Empty(story.Judgement!.Problem!.Tasks);
    }

    private static MasterServerOptions Quick() => SimulatedGrade.Full().Server;

    private TaskView RunningTaskOf(string work, HandRun run) =>
        run.Cluster.View.Frameworks[0].Tasks.Last(
            task => task.State == TaskState.Running && _workOfId[task.Id.Value] == work);

    private FrameworkTraits TraitsOf(string style)
    {
        var (nameForm, idForm) = Styles[style];
        var random = new Random(1);
        Dictionary<string, string> jobs = [];
        var id = "";
        var launch = 0;
        return new()
        {
            IdOf = (work, number) =>
            {
                launch = number;
                id = Fill(idForm, work);
                _workOfId[id] = work;
                return id;
            },
            NameOf = work => Fill(nameForm, work),
        };

        string Fill(string form, string work)
        {
            jobs.TryAdd(work, NextUuid());
            return form.Replace("{work}", work)
                .Replace("{n}", $"{launch}")
                .Replace("{try}", $"{_workOfId.Values.Count(other => other == work)}")
                .Replace("{job}", jobs[work])
                .Replace("{uuid}", NextUuid())
                .Replace("{id}", id);
        }

        string NextUuid()
        {
            var bytes = new byte[16];
            random.NextBytes(bytes);
            return $"{new Guid(bytes)}";
        }
    }
}
