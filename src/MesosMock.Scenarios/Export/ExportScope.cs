using Finding = MesosMock.Simulation.Lint.Finding;

namespace MesosMock.Scenarios.Export;

/// <summary>The part of a run that an export takes.</summary>
/// <param name="Actions">The numbers of its actions; empty for all.</param>
/// <param name="Stories">The stories that it tests, the oldest first; empty unless the user chose
/// a story. Earlier actions then only prepare the cluster.</param>
internal sealed record ExportScope(IReadOnlySet<long> Actions, IReadOnlyList<ActionStory> Stories)
{
    public bool IsWholeRun => Actions.Count == 0;

    public static ExportScope Of(ActionStory story, ClusterView view)
    {
        var stories = StoryChoice.WithOverlapping(story, view);
        var actions = stories.SelectMany(chosen => chosen.Related.Append(chosen.Sequence));
        return new ExportScope(actions.ToHashSet(), stories);
    }

    public bool Includes(long action) => IsWholeRun || Actions.Contains(action);

    /// <summary>Whether an action is only there because it was active.</summary>
    public bool IsPreparation(long action) => Stories is [var first, ..] && action < first.Sequence;

    /// <summary>Counts the earlier stories that are left out. A bug may still need them.</summary>
    public int CountEarlierLeftOut(ClusterView view) =>
        view.Stories.Count(story => IsPreparation(story.Sequence) && !Includes(story.Sequence));

    /// <summary>An agent that the story has hit, and whose tasks came there through actions that
    /// are left out. It would be empty next time.</summary>
    /// <returns>Its short id; null for none.</returns>
    public string? FindAgentWithMovedTasks(PastRun run, ClusterView view)
    {
        if (run.HasGaps || CountEarlierLeftOut(view) == 0)
        {
            return null;
        }

        var hitAgents = from action in run.Actions
                        let sequence = action.Entry.Sequence
                        where Includes(sequence) && !IsPreparation(sequence)
                        where action.Facts.TasksHit > 0
                        select action.Facts.Agent;
        return hitAgents.OfType<string>().FirstOrDefault(agent => !run.FirstAgents.Contains(agent));
    }

    /// <summary>Keeps the findings of the chosen stories, with the times that they had there.
    /// </summary>
    public IEnumerable<Finding> Narrow(IEnumerable<Finding> findings)
    {
        if (Stories.Count == 0)
        {
            return findings;
        }

        var inStories = Stories.SelectMany(story => story.Findings).ToLookup(seen => seen.Rule);
        return from finding in findings
               where inStories.Contains(finding.Rule)
               let time = inStories[finding.Rule].Max(seen => seen.Time)
               select finding with { First = time, Last = time };
    }
}
