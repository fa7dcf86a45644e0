using System.Globalization;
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

        var time = string.Create(
            CultureInfo.InvariantCulture, $"{step.After.TotalSeconds,7:+0.0}s");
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

    public static CheckState StateOf(ActionStory story) => story.Verdict switch
    {
        Verdict.Pass => CheckState.Pass,
        Verdict.Weak => CheckState.Weak,
        Verdict.Fail => CheckState.Fail,
        Verdict.Unclear when story.EndedAt is not null => CheckState.Unclear,
        _ => CheckState.Playing,
    };

    /// <summary>The story's verdict in one line.</summary>
    public static VerdictLine VerdictOf(ActionStory story)
    {
        var left = CountdownOf(
            story.Outcome == StoryOutcome.Disturbed ? story.TimeLeft : null,
            isWeakAtWorst: story.Judgement?.Problem?.AtWorst is not null);
        var hasMore = story.Judgement is { Unverified.Count: > 0 } or { Doubt.EndLine: not null }
            || story is { Overlaps.Count: > 0 } or { Verdict: Verdict.Pass, OpenTasks.Count: > 0 }
            || story.Steps.Any(step => step.IsDetail);
        var text = $"{TextTypes.WordOf(story.Verdict)}: {story.Summary}";
        return new(StateOf(story), text, hasMore, left);
    }

    /// <returns>Empty if no time limit runs.</returns>
    public static string CountdownOf(TimeSpan? left, bool isWeakAtWorst = false)
    {
        var verdict = isWeakAtWorst ? "weak" : "fails";
        return left is { } time ? $"; {verdict} in {SpanText.Countdown(time)}" : "";
    }

    /// <summary>The outcome with all that the line of the verdict leaves out.</summary>
    public static ToneText DetailsOf(ActionStory story)
    {
        var left = story.TimeLeft is { } time ? $"; {SpanText.Countdown(time)} left" : "";
        var overlaps = story.Overlaps.Count > 0
            ? $"; overlaps with #{string.Join(", #", story.Overlaps)}"
            : "";
        return ToneText.Of(Tone.Dim, $"    {story.End}{left}{overlaps}");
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
}
