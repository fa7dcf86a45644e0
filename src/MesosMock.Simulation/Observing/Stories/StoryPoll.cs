namespace MesosMock.Simulation.Stories;

/// <summary>Polls the judges, and gives each undecided story the judgement on the frameworks that
/// its failure has hit.</summary>
internal sealed class StoryPoll(KeptStories stories, Judges judges, Simulator simulator)
{
    public FrameworkEnds Ends { get; } = new(stories, judges, simulator);

    /// <param name="changedAt">When tasks or streams last changed.</param>
    /// <returns>The stories that have their verdicts now.</returns>
    public List<StoryDraft> Run(Instant changedAt)
    {
        judges.Poll();
        var all = judges.All.ToList();
        stories.Undecided.ForEach(story => story.Frameworks.OnPoll(all, story.Cause));
        var judgements = judges.Decide(IsHit, changedAt);
        Ends.Update();
        stories.FindFailing();
        foreach (var story in stories.Followed)
        {
            if (judges.FindFirst(story.Frameworks.Includes) is { } first)
            {
                story.ExplainCounts(first.Jobs);
            }
        }

        var work = judges.DescribeWork();
        List<StoryDraft> decided = [];
        foreach (var story in stories.Undecided)
        {
            var frameworks = story.Frameworks;
            var judgement = frameworks.Judge(judgements, story.Cause);
            var timeLeft = simulator.Observers.Cut(judgement.TimeLeft, frameworks.Includes);
            judgement = judgement with { TimeLeft = timeLeft };
            story.OnWork(work);
            if (all is [var tested, ..])
            {
                story.OnJobs(tested.Jobs.Account);
            }

            story.End.WasAmidFailures |=
                stories.Failing.Exists(other => other.Frameworks.Overlaps(frameworks));
            var running = LastLine.DescribeRunning(all.FindAll(frameworks.Includes));
            story.OnJudgement(judgement, changedAt, running, stories.Followed);
            if (story.IsDecidedBy(judgement))
            {
                decided.Add(story);
            }
        }

        return decided;
    }

    /// <summary>Without an open story, a poll is for all frameworks.</summary>
    private bool IsHit(Judge judge) => stories.Undecided is []
        || stories.Undecided.Exists(story => story.Frameworks.Includes(judge));
}
