namespace MesosMock.Observing.Stories;

/// <summary>How the tested framework has ended.</summary>
/// <param name="ExitCode">Null if it has only sent TEARDOWN.</param>
/// <param name="IsAllowed">Whether a correct framework of its kind may end like that.</param>
internal sealed record FrameworkEnd(int? ExitCode, bool IsAllowed);

/// <summary>Tells the stories that no framework is left, so that none waits for a step of its
/// failure which nobody would see.</summary>
internal sealed class FrameworkEnds(KeptStories stories, Judges judges, Observers observers)
{
    private FrameworkEnd? _end;

    private SchedulerWatch Scheduler => observers.Scheduler;

    private IClusterFacts Cluster => observers.Cluster;

    public void Update()
    {
        var end = Scheduler.HasSubscriber ? null : FindEnd() ?? _end;
        if (end == _end)
        {
            return;
        }

        _end = end;
        stories.All.ForEach(story => story.OnFrameworkEnd(end));

        // While a story is undecided, the judges see the exit themselves.
        if (end is { IsAllowed: false, ExitCode: { } code and not 0 } && stories.Undecided is [])
        {
            var exit = new Problem(ProblemKind.ProcessEnded, Scheduler.Name ?? "")
            {
                Found = code,
                IsFinal = true,
            };
            var waiting = stories.All.FindLast(
                story => story.End.Judgement.HasRecovered && story.Cause.IsRestAwaited());
            waiting?.OnJudgement(Recovery.Failed(exit).Judgement, Cluster.Now, running: null, []);
        }
    }

    private FrameworkEnd? FindEnd()
    {
        if (judges.TestedJudge is not { } judge)
        {
            return null;
        }

        var mayFinish = judge.Expectation.MayFinish;
        if (Scheduler.FactsFor(judge).ExitCode is { } code)
        {
            return new(code, IsAllowed: judge.AllowsExit(code) || (code == 0 && mayFinish));
        }

        return judge.Framework.HasLeft ? new(ExitCode: null, IsAllowed: mayFinish) : null;
    }
}
