namespace MesosMock.Observing.Stories;

/// <summary>The last line of an action's story, which states the outcome.</summary>
internal sealed record LastLine(string Text)
{
    /// <inheritdoc cref="ActionStory.Summary"/>
    public string Summary { get; init; } = Text;

    /// <inheritdoc cref="ActionStory.Awaits"/>
    public StoryWait? Awaits { get; init; }

    /// <inheritdoc cref="ActionStory.Missed"/>
    public StoryWait? Missed { get; init; }

    /// <summary>The end of a line that counts the tasks.</summary>
    /// <returns>Null without a framework.</returns>
    public static string? DescribeRunning(List<Judge> all, bool namesOwners)
    {
        if (all.Count == 0)
        {
            return null;
        }

        if (all[0].HasAllowedExit)
        {
            return $"; {JudgementText.AllowedExit}";
        }

        if (all[0].HasStatedHealth)
        {
            var remark = all[0].Unhealthy is { } unhealthy ? $"; {unhealthy.Text}" : "";
            return $", healthy as stated{remark}";
        }

        var replicas = all.Sum(judge => judge.Steady?.Replicas ?? 0);
        var kind = all.Exists(judge => judge.HasJobs) ? " services" : "";
        var names = all.Select(judge => judge.Framework.Info.Name).Distinct();
        var owners = namesOwners ? $" in {JudgementText.List([.. names])}" : "";
        return replicas == 0 ? "" : $", {replicas:N0} of {replicas:N0}{kind} running{owners}";
    }

    /// <summary>Only the summary counts down, since reports and exports keep the text.</summary>
    public LastLine Await(string wait, StoryWait? end = null) =>
        this with { Summary = $"{Summary}; {wait}", Awaits = end };

    public LastLine With(params IReadOnlyList<string> clauses) => this with
    {
        Text = JudgementText.Join(Text, clauses),
        Summary = JudgementText.Join(Summary, clauses),
    };
}
