using MesosMock.Protocol.V1.Master;

namespace MesosMock.Observing.Stories;

/// <summary>Begins the stories of failures that no action has asked for: those of the
/// configuration, and of the operator API.</summary>
internal sealed class SourceStories(Observers observers)
{
    /// <param name="source">A part of the configuration.</param>
    /// <param name="entry">The journal entry that announces it.</param>
    public StoryDraft Begin(ConfiguredSource source, long entry)
    {
        var text = StorySteps.Clip(source.Text);
        var head = new ActionStory(entry, observers.Cluster.Now, text, text)
        {
            Title = StorySteps.Clip($"configuration: {source.Text}"),
            Source = StorySource.Configuration,
        };
        var isOfAgents = source.Fault?.Definition.Target == FaultTargetKind.Agent;
        var cause = new StoryCause(observers.Cluster)
        {
            Rules = source.Fault is { } fault ? [fault] : [],
            Ratios = source.Ratios,
            HasTaskRules = source.HasRules,
            Outages = [],
            Scheduled = [],
            IsRepair = false,
            NeedsTask = isOfAgents
                || source.HasRules
                || source.Ratios.Any(ratio => !ratio.Key.IsOfResources),
            NeedsDemand = false,
        };
        return new(head, cause, observers);
    }

    /// <param name="call">A call that the master has carried out.</param>
    /// <param name="hit">What it has hit.</param>
    /// <param name="entry">The call's journal entry.</param>
    /// <returns>Null if the call has values that no action takes.</returns>
    public StoryDraft? Begin(Call call, FailureHit hit, long entry)
    {
        if (ActionLineParser.Parse(hit.Line ?? "", out var action) is not null)
        {
            return null;
        }

        var type = EnumNames<CallType>.Name(call.Type ?? CallType.Unknown);
        TouchedTarget[] touched =
            [.. hit.Agents.Select(agent => new TouchedTarget(TargetKind.Agent, agent.Id.Value))];
        var line = ActionFormatter.Of(action!); // not refused, so parsed
        var result = new ActionResult(entry, line, type, touched, UndoKind.None, UndoAction: null);
        var start = new StoryStart(action!, result, observers); // as above
        var story = start.Begin(rules: [], moment: null);
        story.Cause.HasReachedTask = hit.Tasks.Count > 0;
        var targets = hit.Agents is [] ? "" : $" of {AgentAction.Names(hit.Agents)}";
        var head = story.Head with
        {
            Title = $"operator API: {type}{targets}",
            Source = StorySource.Operator,
        };
        return new(head, story.Cause, observers);
    }
}
