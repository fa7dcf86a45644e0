namespace MesosMock.Console.Panes;

/// <summary>Says in one line what the board's cursor is on, since rows and tiles leave out much of
/// what a card has.</summary>
internal sealed class CursorText(ObservedView view)
{
    private readonly TextLine _line = new();

    /// <returns>Null unless the cursor is on a group, an agent, or something on an agent.</returns>
    public ToneText? Describe(BoardPicture picture, BoardLayout layout)
    {
        var cursor = picture.Cursor;
        if (cursor.Agent is not { } agent)
        {
            var group = layout.Groups.FirstOrDefault(one => BoardTarget.Of(one) == cursor);
            return group is null ? null : Describe(group);
        }

        if (picture.FindSelectedTask(agent) is { } task)
        {
            return Describe(task, agent);
        }

        _line.Add(Tone.Title, agent.Name).Add(Tone.Dim, $" {agent.View.Hostname}");
        if (agent.OfferNote?.RefusedTask is { } refused)
        {
            AddFact(Tone.Failed, $"refused {refused}");
        }

        if (cursor.Kind == BoardKind.Offers)
        {
            AddOffers(agent);
        }
        else
        {
            AddState(agent.View);
        }

        return _line.Finish();
    }

    /// <summary>Counts the tasks of some agents, and those agents that are not well.</summary>
    public ToneText SumUp(BoardAgent[] agents)
    {
        var tasks = agents.Sum(agent => agent.View.Tasks.Count + agent.View.UnknownTaskCount);
        _line.Add(Tone.Dim, $"  {Counts.Of(tasks, "task")}");
        var conditions = agents.CountBy(agent => agent.View.Condition)
            .Where(pair => pair.Key != AgentCondition.Well)
            .OrderByDescending(pair => pair.Key);
        foreach (var (condition, count) in conditions)
        {
            var word = AgentConditions.WordOf(condition);
            AddFact(ActiveChangeText.ToneOf(condition), $"{Counts.Of(count, "agent")} {word}");
        }

        return _line.Finish();
    }

    private ToneText Describe(BoardGroup group)
    {
        _line.Add(Tone.Title, group.Title);
        return SumUp(group.Agents);
    }

    private ToneText Describe(TaskView task, BoardAgent agent)
    {
        var look = TaskLook.Of(task, agent);
        _line.Add(look.Tone, look.Sign).Add(' ').Add(Tone.Title, task.Label.Text)
            .Add(Tone.Dim, $" on {agent.Name}");
        if (UnconfirmedTasks.Explain(task, view) is { } doubt)
        {
            AddFact(look.NameTone, doubt);
        }
        else if (view.IsUnknown(task))
        {
            AddFact(Tone.Dim, TaskStateText.UnknownToMaster);
        }
        else
        {
            AddFact(look.NameTone, look.State ?? TaskLook.AgeOf(task, view.Now));
        }

        AddFact(Tone.Text, $"{task.Resources.Cpus:0.##} cpu, {task.Resources.Mem:0} MB");
        AddFact(Tone.Text, view.FindFrameworkName(task.FrameworkId) ?? "");
        return _line.Finish();
    }

    private void AddOffers(BoardAgent agent)
    {
        var offers = agent.View.Offers;
        if (offers.Count == 0)
        {
            AddFact(Tone.Text, agent.OfferNote?.Reasons is [var reason, ..] ? reason : "no offer");
            return;
        }

        var count = offers.Count == 1 ? "offer" : Counts.Of(offers.Count, "offer");
        var cpus = AgentLoad.TextOf(offers.Sum(offer => offer.Resources.Cpus));
        var gigabytes = AgentLoad.TextOf(offers.Sum(offer => offer.Resources.Mem) / 1024);
        var frameworks = offers.Select(offer => view.FindFrameworkName(offer.FrameworkId));
        AddFact(Tone.Accent, count);
        _line.Add(Tone.Text, $" of {cpus} cpu, {gigabytes} GB to ")
            .Add(string.Join(", ", frameworks.Distinct()));
    }

    private void AddState(AgentView agent)
    {
        if (agent.Condition == AgentCondition.Well)
        {
            AddFact(Tone.Text, $"{AgentLoad.OfCpus(agent, view).UseText} cpu");
            AddFact(Tone.Text, Counts.Of(agent.Tasks.Count, "task"));
        }
        else
        {
            var word = AgentConditions.WordOf(agent.Condition);
            AddFact(ActiveChangeText.ToneOf(agent.Condition), word);
            AddFact(Tone.Text, UnconfirmedTasks.OutlookOf(agent, view).FirstOrDefault(""));
        }

        AddFact(Tone.Dim, AgentFacts.AttributesOf(agent));
    }

    private void AddFact(Tone tone, string text)
    {
        if (text.Length > 0)
        {
            _line.Add(Tone.Dim, " · ").Add(tone, text);
        }
    }
}
