namespace MesosMock.Simulation.Stories;

/// <summary>Polls the judges, and passes their judgements to the undecided stories.</summary>
internal sealed class StoryPoll(KeptStories stories, Judges judges, Simulator simulator)
{
    public FrameworkEnds Ends { get; } = new(stories, judges, simulator);

    /// <param name="changedAt">When tasks or streams last changed.</param>
    /// <returns>The stories that have their verdicts now.</returns>
    public List<StoryDraft> Run(Instant changedAt)
    {
        var judgement = judges.Poll(changedAt);
        judgement = judgement with { TimeLeft = simulator.Observers.Cut(judgement.TimeLeft) };
        Ends.Update();
        stories.FindFailing();
        var running = LastLine.DescribeRunning(judges);
        var work = judges.DescribeWork();
        if (judges.TestedJudge is { } judge)
        {
            stories.Followed.ForEach(story => story.ExplainCounts(judge.Jobs));
        }

        foreach (var story in stories.Undecided)
        {
            story.OnWork(work);
            if (judges.All.FirstOrDefault() is { } tested)
            {
                story.OnJobs(tested.Jobs.Account);
            }

            story.End.WasAmidFailures |= stories.Failing.Count > 0;
            story.OnJudgement(judgement, changedAt, running, stories.Followed);
        }

        return stories.Undecided.FindAll(story => story.IsDecidedBy(judgement));
    }
}
