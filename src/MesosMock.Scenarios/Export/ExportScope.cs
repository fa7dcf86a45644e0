using Finding = MesosMock.Simulation.Lint.Finding;

namespace MesosMock.Scenarios.Export;

/// <summary>The part of the mock's history that is exported as a scenario.</summary>
/// <param name="Actions">The numbers of the exported actions; empty for all.</param>
/// <param name="Stories">The stories that the scenario tests, oldest first; empty unless the user
/// chose a story. Earlier actions then only prepare the cluster.</param>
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

    /// <summary>Whether an earlier action is exported only because its effect was still active when
    /// the chosen story began.</summary>
    public bool IsPreparation(long action) => Stories is [var first, ..] && action < first.Sequence;

    /// <summary>Counts the earlier actions' stories that the export omits. Reproducing the bug may
    /// still need them.</summary>
    public int CountEarlierLeftOut(ClusterView view) =>
        view.Stories.Count(story => IsPreparation(story.Sequence) && !Includes(story.Sequence));

    /// <summary>Finds an agent that the exported story targets, and that got its tasks through
    /// actions that are not exported. The agent would be empty when the scenario runs.</summary>
    /// <returns>The agent's short ID; null for none.</returns>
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

    /// <summary>Keeps only the lint findings of the exported stories, with their times in those
    /// stories.</summary>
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
