using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Judging;

/// <summary>Test cases for framework designs whose health cannot be inferred from their calls and
/// events.</summary>
public sealed partial class AgreementTests
{
    private const string Failover = "master failover";
    private const string Return = $"{Cut} --detect 1s --return-after 20s";
    private const string Kill = "agents kill agent({agent}) --detect 1s";
    private const string ShortJobs = "task_rule = [{ match = 'task(*)', run_for = '6s' }]";

    internal static readonly Dictionary<string, StatedDesign> Designs = new()
    {
        ["queue"] = new(
            new(Purpose: Purpose.Queue),
            "kind = 'queue'\nretries_jobs = true",
            new(Bug.DropsFailedWork, Fail),
            new(Bug.RelaunchesWhenSubscribed, Disconnect))
        {
            Rules = ShortJobs,
        },
        ["periodic jobs"] = new(
            new(Purpose: Purpose.Periodic),
            """
            healthy = '''event(UPDATE, task=work-0.*, state=FINISHED)
              and event(UPDATE, task=work-1.*, state=FINISHED)
              and event(UPDATE, task=work-2.*, state=FINISHED)'''
            """,
            new(Bug.IgnoresFailed, Fail),
            new(Bug.StopsLaunchingAfterReconnect, Failover))
        {
            Rules = ShortJobs,
        },
        ["autoscaler"] = new(
            new(Purpose: Purpose.Autoscaler) { Probe = MeetsDemand },
            Statement: "",
            new(Bug.IgnoresFailed, Fail),
            new(Bug.KeepsReplacedTasks, Return, Lasts: 21)),
        ["apps"] = new(
            new(Purpose: Purpose.Apps)
            {
                IdOf = (app, launch) =>
                    $"{app}.instance-{launch:x8}-0000-4000-8000-000000000000._app.1",
            },
            """
            healthy = '''count(task(name=web,state=RUNNING)) == 3
              and count(task(name=api,state=RUNNING)) == 2
              and count(task(name=db,state=RUNNING)) == 1'''
            """,
            new(Bug.ReplacesWithOtherApp, Fail),
            new(Bug.KillsTasksWhenSubscribed, Disconnect)),
        ["rolling restart"] = new(
            new() { UpdateEvery = 30 },
            "replicas = 3\nreplaces_healthy_tasks = true",
            new(Bug.DropsFailedWork, Fail),
            new(Bug.KeepsReplacedTasks, Return, Lasts: 21)),
        ["patient service"] = new(
            new() { Patience = 300 },
            "replicas = 3\nunreachable_wait = '5m'",
            new(Bug.WaitsForUnreachable, Kill, Lasts: 300),
            new(Bug.KeepsReplacedTasks, $"{Cut} --detect 1s --return-after 330s", Lasts: 331)),
    };

    /// <summary>The cases for each framework design: with its bug, without the bug under the same
    /// failure, and under a failover.</summary>
    public static TheoryData<string, Bug, string, int> DesignRows
    {
        get
        {
            var rows = new TheoryData<string, Bug, string, int>();
            foreach (var (name, design) in Designs)
            {
                var twins = design.Bugs.Select(planted => planted with { Bug = Bug.None });
                foreach (var row in design.Bugs.Union(twins).Union([new(Bug.None, Failover)]))
                {
                    rows.Add(name, row.Bug, row.Failure, row.Lasts);
                }
            }

            return rows;
        }
    }

    public static TheoryData<string> DesignNames => [.. Designs.Keys];

    [SampledTheory(0, VerdictCases = 4)]
    [MemberData(nameof(DesignRows))]
    public async Task With_health_criteria_or_a_probe_every_recovery_verdict_is_correct(
        string name, Bug bug, string failure, int lasts)
    {
        var row = Designs[name].RowOf(new(bug, failure, lasts), isStated: true);

        var (judgements, export) = await JudgeInAllWaysAsync(row);

        Assert.True(judgements.All(one => IsTrue(one, bug)), $"{Tell(judgements)}\n{export}");
    }

    [SampledTheory(0, VerdictCases = 4)]
    [MemberData(nameof(DesignRows))]
    public async Task Without_health_criteria_or_a_probe_no_wrong_verdict_is_marked_as_certain(
        string name, Bug bug, string failure, int lasts)
    {
        var row = Designs[name].RowOf(new(bug, failure, lasts), isStated: false);

        var (judgements, export) = await JudgeInAllWaysAsync(row);

        Assert.True(
            judgements.All(one => IsTrue(one, bug) || !IsCertain(one)),
            $"{Tell(judgements)}\n{export}");
    }

    [SampledTheory(0, VerdictCases = 1)]
    [MemberData(nameof(DesignNames))]
    public async Task With_health_criteria_a_correct_framework_has_no_failed_or_unclear_check(
        string name)
    {
        var row = Designs[name].RowOf(new(Bug.None, Failover), isStated: true);
        var plan = SimulatedGrade.Full() with { Server = row.Options };

        var grade = await SimulatedGrade.RunAsync(row.Traits, plan);

        // The keys of periodic jobs do not say that a job repeats, and gets no retry.
        var asked = grade.Checks.Where(check => check.IsAsked && name == "periodic jobs").ToList();
        var answers = asked.Select(check => check.Judgement.Question!.Yes);
        var answered = answers.Aggregate(plan.Design, (design, yes) => design.With(yes));
        var again = plan.Stating(answered) with { Checks = [.. asked.Select(one => one.Check)] };
        var rest = asked is [] ? [] : (await SimulatedGrade.RunAsync(row.Traits, again)).Checks;
        var bad = grade.Checks.Except(asked).Concat(rest)
            .Where(check => check.Verdict is Verdict.Fail or Verdict.Unclear);
        Assert.Empty(bad.Select(check => $"{check.Check.Id}: {check.Sentence}"));
        Assert.True(grade.Count(Verdict.Pass) + grade.Count(Verdict.Weak) > 70);
    }

    private static bool IsTrue(Judgement judgement, Bug bug) =>
        bug == Bug.None ? judgement.HasRecovered : judgement.Verdict == Verdict.Fail;

    private static bool IsCertain(Judgement judgement) => judgement
        is { Verdict: not Verdict.Unclear, Unverified: [] }
        && (judgement.Problem ?? judgement.Difference) is null or { Guess: Guess.None };

    internal static string Tell(Judgement[] judgements) => string.Join(
        " | ", judgements.Select(one => $"{one.Verdict} {one.Problem?.Text} {one.Doubt?.Text}"));

    private static ProbeState? MeetsDemand(SimulatedRunner runner)
    {
        var running = runner.Cluster.Simulator.FrameworkTable.Known
            .Where(framework => !framework.IsPhantom)
            .Sum(framework => framework.TaskCounts.Tracked(TaskState.Running));
        var isMet = running == FlawedFramework.DemandAt(runner.Now.TotalSeconds);
        return isMet ? ProbeState.Healthy : ProbeState.Unhealthy;
    }

    internal sealed record StatedDesign(
        FrameworkTraits Traits, string Statement, params PlantedBug[] Bugs)
    {
        public string Rules { get; init; } = "";

        public Row RowOf(PlantedBug planted, bool isStated)
        {
            var cluster = $"{Roomy}\n{Rules}\n[framework]\n{(isStated ? Statement : "")}";
            var waitsForEver = planted.Bug == Bug.WaitsForUnreachable;
            return new(planted.Bug, planted.Failure, Expected: "", cluster)
            {
                Lasts = planted.Lasts,
                Design = Traits with
                {
                    Probe = isStated ? Traits.Probe : null,
                    Patience = waitsForEver ? 0 : Traits.Patience,
                },
            };
        }
    }
}

internal sealed record PlantedBug(Bug Bug, string Failure, int Lasts = 0);
