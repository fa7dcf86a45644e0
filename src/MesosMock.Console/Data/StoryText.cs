using MesosMock.Simulation.Judging;

namespace MesosMock.Console.Data;

/// <summary>Formats the stories of actions as coloured lines.</summary>
internal static class StoryText
{
    public static ToneText HeadOf(ActionStory story, Instant now) => new TextLine()
        .Add(Tone.Dim, $"#{story.Sequence} ").Add(Tone.Title, story.Title)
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
        new TextLine().Add(Tone.Dim, "  │ ").Add(Tone.Text, text).Finish();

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
        var text = $"{TextTypes.WordOf(story.ShownVerdict)}: {story.Summary}";
        return new(StateOf(story), text, story.Countdown);
    }

    /// <summary>The outcome with all that the line of the verdict leaves out.</summary>
    public static ToneText DetailsOf(ActionStory story)
    {
        var overlaps = story.Overlaps.Count > 0
            ? $"; overlaps with #{string.Join(", #", story.Overlaps)}"
            : "";
        return ToneText.Of(Tone.Dim, $"    {story.End}{overlaps}");
    }

    /// <summary>Chooses the story steps that fit on the screen, preferring the most important and
    /// then the newest.</summary>
    public static IEnumerable<StoryStep> Choose(ActionStory story, int count)
    {
        var newestFirst = story.Steps.Where(step => !step.IsDetail).Index().Reverse().ToList();
        var major = newestFirst.Where(step => !step.Item.IsMinor);
        var minor = newestFirst.Where(step => step.Item.IsMinor);
        var chosen = major.Concat(minor).Take(count);
        return chosen.OrderBy(step => step.Index).Select(step => step.Item);
    }

    /// <summary>A finding whose message is the verdict's reason keeps only its rule.</summary>
    public static StoryStep BesideVerdict(StoryStep step, ActionStory story)
    {
        var message = $": {story.Summary}";
        return step.Text.EndsWith(message, StringComparison.Ordinal)
            ? step with { Text = step.Text[..^message.Length] }
            : step;
    }
}
