using MesosMock.Simulation.Judging;

namespace MesosMock.Console.Data;

/// <summary>Formats the stories of actions as coloured lines.</summary>
internal static class StoryText
{
    public const string NoneYet = "nothing has been broken yet";

    public static ToneText HeadOf(ActionStory story, Instant now) => new TextLine()
        .Add(Tone.Title, story.Title)
        .Add(Tone.Dim, $"  {SpanText.Rough(now - story.Time)} ago").Finish();

    public static ToneText LineOf(StoryStep step)
    {
        if (step.Kind == StoryStepKind.Output)
        {
            return OutputLineOf(step.Text);
        }

        if (step.IsDetail)
        {
            return ToneText.Of(Tone.Dim, $"    {step.Text}");
        }

        var time = $"{SpanText.Offset(step.After),8}";
        var link = step.IsCaused ? " → " : " · ";
        var tone = step.Kind switch
        {
            StoryStepKind.Did => Tone.Accent,
            StoryStepKind.Recovered => Tone.Running,
            StoryStepKind.Finding => Tone.Failed,
            _ => Tone.Text,
        };
        return new TextLine().Add(Tone.Dim, time).Add(link).Add(tone, step.Text).Finish();
    }

    public static ToneText OutputLineOf(string text) =>
        new TextLine().Add(Tone.Dim, "  output │ ").Add(Tone.Text, text).Finish();

    public static CheckState StateOf(ActionStory story) => story.ShownVerdict switch
    {
        Verdict.Pass => CheckState.Pass,
        Verdict.Weak => CheckState.Weak,
        Verdict.Fail => CheckState.Fail,
        Verdict.Unclear => CheckState.Unclear,
        _ => CheckState.Playing,
    };

    /// <summary>The story's verdict in one line.</summary>
    public static VerdictLine VerdictOf(ActionStory story)
    {
        var text = $"{VerdictWords.Of(story.ShownVerdict)}: {story.Summary}";
        return new(StateOf(story), text, story.Countdown);
    }

    /// <summary>The outcome with all that the line of the verdict leaves out; null if that is
    /// nothing.</summary>
    public static ToneText? DetailsOf(ActionStory story, ClusterView view)
    {
        var overlaps = StoryOverlaps.Describe(story, view) is { } others
            ? $"; overlaps with {others}"
            : "";
        var text = story.End + overlaps;
        return text == story.Summary ? null : ToneText.Of(Tone.Dim, $"    {text}");
    }

    /// <summary>Chooses the story steps that fit on the screen: the cause, a crashed framework's
    /// last words, and then the most important and the newest.</summary>
    public static IEnumerable<StoryStep> Choose(ActionStory story, int count)
    {
        var newestFirst = story.Steps.Where(step => !step.IsDetail).Index().Reverse().ToList();

        // The frames of a stack trace are indented, and may follow the message.
        var lastWords = newestFirst
            .Where(step => step.Item.Kind == StoryStepKind.Output)
            .Where(step => step.Item.Text is [not (' ' or '\t'), ..])
            .Take(1)
            .ToList();

        // The first of a ratio's many failures says nothing about the present.
        var told = newestFirst.Where(
            step => step.Item is { Kind: StoryStepKind.Told, IsCaused: true, IsMinor: false });
        var firstCount = story.VerdictSoFar is null && count > 1 ? 1 : 0;
        var cause = lastWords is [] ? told.TakeLast(firstCount) : told.Take(1);
        var others = newestFirst.OrderBy(step => step.Item.IsMinor);
        var chosen = lastWords.Union(cause).Union(others).Take(count);
        return chosen.OrderBy(step => step.Index).Select(step => step.Item);
    }

    /// <summary>A finding whose message is the verdict's reason keeps only its rule.</summary>
    public static StoryStep BesideVerdict(StoryStep step, ActionStory story) =>
        step.Finding is { } finding && finding.Message == story.Summary
            ? step with { Text = finding.Title }
            : step;
}
