namespace MesosMock.Simulation.Stories;

/// <summary>The last line of an action's story, which states the outcome.</summary>
internal sealed record LastLine(string Text)
{
    /// <inheritdoc cref="ActionStory.Summary"/>
    public string Summary { get; init; } = Text;

    /// <inheritdoc cref="ActionStory.Awaits"/>
    public StoryWait? Awaits { get; init; }

    /// <inheritdoc cref="ActionStory.Missed"/>
    public StoryWait? Missed { get; init; }

    /// <summary>Only the summary counts down, since reports and exports keep the text.</summary>
    public LastLine Await(string wait, StoryWait? end = null) =>
        this with { Summary = $"{Summary}; {wait}", Awaits = end };

    public LastLine With(params IReadOnlyList<string> clauses) => this with
    {
        Text = JudgementText.Join(Text, clauses),
        Summary = JudgementText.Join(Summary, clauses),
    };
}
