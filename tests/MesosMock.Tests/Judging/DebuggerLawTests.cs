using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>With <c>timeout = "never"</c>, a stop of any length at any line costs no verdict.
/// </summary>
public sealed class DebuggerLawTests
{
    // Longer than any limit of the linter or the judge.
    private const double LongStop = 16 * 60;

    // The stop comes before each of so many calls after the failure.
    private const int CallsMax = 8;

    private static readonly Dictionary<string, FrameworkTraits> Frameworks = new()
    {
        ["service"] = new(),
        ["suppressing"] = new() { Suppresses = true },
        ["pods"] = new() { Design = Design.Pod },
        ["queue"] = new(Purpose: Purpose.Queue),
    };

    private static readonly string[] Failures =
    [
        "tasks force task({task}) FAILED",
        "agents partition agent({agent}) --detect 1s --return-after 20s",
        "agents kill agent({agent})",
        "master failover",
        "frameworks disconnect all",
    ];

    public static TheoryData<string, string> Cases
    {
        get
        {
            var cases = new TheoryData<string, string>();
            foreach (var framework in Frameworks.Keys)
            {
                Array.ForEach(Failures, failure => cases.Add(framework, failure));
            }

            return cases;
        }
    }

    private static IEnumerable<int> Moments => Enumerable.Range(-1, CallsMax + 2);

    [SampledTheory(0, VerdictCases = 1)]
    [MemberData(nameof(Cases))]
    public void A_correct_framework_passes_wherever_it_stops(string framework, string failure)
    {
        var stops = 0;
        foreach (var moment in Moments)
        {
            var run = Start(framework, DebuggerTests.Off);

            stops += Play(run, failure, moment) ? 1 : 0;

            var story = Assert.Single(run.Stories);
            var findings = run.Cluster.View.Lint.Findings.Select(finding => finding.Message);
            Assert.Equal($"{moment}: ", $"{moment}: {string.Join("; ", findings)}");
            Assert.True(story.Verdict == Verdict.Pass, $"{moment}: {story.Verdict}: {story.End}");
        }

        Assert.True(stops >= 4, $"only {stops} stops");
    }

    [SampledTheory(1, VerdictCases = 4)]
    [MemberData(nameof(Cases))]
    public void Some_of_the_same_stops_fail_with_the_limits_on(string framework, string failure)
    {
        var verdicts = Moments.Select(moment =>
        {
            var run = Start(framework, "expect set timeout=auto");
            Play(run, failure, moment);
            return Assert.Single(run.Stories).Verdict;
        });

        Assert.Contains(Verdict.Fail, verdicts);
    }

    private static HandRun Start(string framework, string statement)
    {
        var run = new HandRun(Frameworks[framework], seconds: 0);
        run.Act(framework == "queue" ? $"{statement} run_for=20s" : statement, 30);
        run.AwaitRunningTask();
        return run;
    }

    /// <param name="run">The cluster.</param>
    /// <param name="failure">An action.</param>
    /// <param name="moment">The number of the call before which the framework stops. With 0 it
    /// stops before the failure, and with -1 its timers then fire before it reads on.</param>
    /// <returns>Whether the framework has stopped.</returns>
    private static bool Play(HandRun run, string failure, int moment)
    {
        var calls = 0;
        run.Runner.BeforeCall = () =>
        {
            if (++calls == moment)
            {
                run.Runner.StopInDebugger(LongStop);
            }
        };

        run.Act(failure, 0);
        if (moment <= 0)
        {
            run.Runner.StopInDebugger(LongStop);
        }

        if (moment < 0)
        {
            run.Runner.RunTimers();
        }

        run.Wait(60);
        run.Runner.BeforeCall = null;
        run.Wait(150);
        return calls >= moment;
    }
}
