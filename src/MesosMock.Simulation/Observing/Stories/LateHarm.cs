namespace MesosMock.Simulation.Stories;

/// <summary>Notices that a framework's jobs come to harm soon after they seemed to recover, so that
/// the last story can be opened again.</summary>
internal sealed class LateHarm(Judges judges)
{
    private StoryDraft? _last;
    private TimeSpan _overAt;

    /// <param name="story">A story whose recording stops.</param>
    /// <param name="now">The real time.</param>
    public void OnStoryOver(StoryDraft story, TimeSpan now)
    {
        _last = story;
        _overAt = now;
    }

    /// <returns>The story to open again; null for none.</returns>
    public StoryDraft? FindStory(TimeSpan now)
    {
        if (_last is not { } story || now - _overAt >= Steadiness.RecoveryTimeout)
        {
            return null;
        }

        var known = story.End.Weakness is null ? Verdict.Pass : Verdict.Weak;
        return judges.All.Any(judge => HasGivenUp(judge) || HasRepeatedJob(judge)) ? story : null;

        static bool HasGivenUp(Judge judge) => !judge.Framework.IsConnected && judge.HasWorkUndone;

        bool HasRepeatedJob(Judge judge) => story.End.Judgement.HasRecovered
            && Verdicts.RankOf(judge.Jobs.JudgeRepeats()) > Verdicts.RankOf(known);
    }
}
