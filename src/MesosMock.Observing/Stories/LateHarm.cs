using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Stories;

/// <summary>Follows a framework's jobs after they seemed to recover, since a second run may end
/// much later. The last story then says so, or is opened again.</summary>
internal sealed class LateHarm(Judges judges, Observers observers)
{
    private StoryDraft? _last;
    private FrameworkId? _framework;
    private TimeSpan _overAt;

    /// <param name="story">A story whose recording stops.</param>
    /// <param name="now">The real time.</param>
    public void OnStoryOver(StoryDraft story, TimeSpan now)
    {
        _last = story;
        _framework = judges.FindFirst(story.Frameworks.Includes)?.Framework.Id;
        _overAt = now;
    }

    /// <summary>Keeps the last story's reasons in step with the account of jobs.</summary>
    public void UpdateReasons()
    {
        if (judges.FindFirst(judge => judge.Framework.Id == _framework) is { } own)
        {
            _last?.ExplainCounts(own.Jobs);
        }
    }

    /// <returns>The story to open again; null for none.</returns>
    public StoryDraft? FindStory(TimeSpan now)
    {
        if (_last is not { EndedAt: { } endedAt } story
            || now - _overAt >= Steadiness.RecoveryTimeout)
        {
            return null;
        }

        var known = story.End.Difference is null ? Verdict.Pass : Verdict.Unclear;
        var hit = judges.All.Where(story.Frameworks.Includes);
        return hit.Any(judge => HasGivenUp(judge) || HasHarmedJob(judge)) ? story : null;

        // Its user may stop a framework that has passed.
        bool HasGivenUp(Judge judge) => !judge.Framework.IsConnected && judge.HasWorkUndone
            && !(known == Verdict.Pass && observers.ManualStops.IsStoppedByUser);

        bool HasHarmedJob(Judge judge) => story.End.Judgement.HasRecovered
            && Verdicts.RankOf(judge.Jobs.JudgeNow(endedAt)) > Verdicts.RankOf(known);
    }
}
