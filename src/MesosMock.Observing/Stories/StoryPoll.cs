namespace MesosMock.Observing.Stories;

/// <summary>Polls the judges, and gives each undecided story the judgement on the frameworks that
/// its failure has hit.</summary>
internal sealed class StoryPoll(KeptStories stories, Judges judges, Observers observers)
{
    public FrameworkEnds Ends { get; } = new(stories, judges, observers);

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
        var areSeveral = judges.AreSeveral;
        List<StoryDraft> decided = [];
        foreach (var story in stories.Undecided)
        {
            var frameworks = story.Frameworks;
            var judgement = frameworks.Judge(judgements, story.Cause);
            var timeLeft = observers.Cut(judgement.TimeLeft, frameworks.Includes);
            judgement = judgement with { TimeLeft = timeLeft };
            judgement = areSeveral ? ProblemOwners.Name(judgement) : judgement;
            story.End.NamesOwner |= areSeveral;
            if (all is [var tested, ..])
            {
                story.OnJobs(tested.Jobs.Account);
            }

            story.End.WasAmidFailures |= IsAmidFailures(story);
            var running = LastLine.DescribeRunning(all.FindAll(frameworks.Includes), areSeveral);
            story.OnJudgement(judgement, changedAt, running, stories.Followed);
            story.OnWork(work);
            if (story.IsDecidedBy(judgement))
            {
                decided.Add(story);
            }
        }

        return decided;
    }

    /// <summary>The judgements of the stories that have a problem.</summary>
    public List<Judgement> FindProblems() =>
    [
        .. stories.Followed.Where(story => story.End.Problem is not null)
            .Select(story => story.End.Judgement),
    ];

    /// <summary>Gives the stories the judgement from before an action, so that they show a recovery
    /// if the action ends an earlier problem at once.</summary>
    public void Repeat(List<Judgement> problems)
    {
        foreach (var story in stories.Followed)
        {
            var earlier = problems.Find(
                one => one.Problem is { } problem && story.Frameworks.Includes(problem.Framework));
            if (earlier is not null)
            {
                story.OnJudgement(earlier, observers.Cluster.Now, running: null, stories.Followed);
            }
        }
    }

    /// <summary>The open stories keep only the baselines of their own frameworks.</summary>
    public void RenewSpared()
    {
        if (stories.Undecided is not [])
        {
            judges.Spare(judge => !IsHit(judge));
            judges.RenewSpared(_ => true);
        }
    }

    /// <returns>Null unless a ratio or a fault keeps hitting a framework of the story.</returns>
    public OngoingFailures? FindOngoing(StoryDraft story)
    {
        if (!IsAmidFailures(story))
        {
            return null;
        }

        var ongoing = judges.Lines.FindLastingProblem(story.Frameworks.Includes);
        return ongoing.Problem is { } problem && judges.AreSeveral
            ? ongoing with { Problem = ProblemOwners.Name(problem) }
            : ongoing;
    }

    private bool IsAmidFailures(StoryDraft story) =>
        stories.Failing.Exists(other => other.Frameworks.Overlaps(story.Frameworks));

    /// <summary>Without an open story, a poll is for all frameworks.</summary>
    private bool IsHit(Judge judge) => stories.Undecided is []
        || stories.Undecided.Exists(story => story.Frameworks.Includes(judge));
}
