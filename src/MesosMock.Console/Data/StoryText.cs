using System.Globalization;
using MesosMock.Simulation.Judging;

namespace MesosMock.Console.Data;

/// <summary>Formats the stories of actions as coloured lines.</summary>
internal static class StoryText
{
    /// <summary>A story is red only once it has failed; a warning of the linter makes it weak.
    /// </summary>
    public static Tone ToneOf(ActionStory story) => story.Outcome switch
    {
        StoryOutcome.Recovered or StoryOutcome.Unharmed => Tone.Running,
        StoryOutcome.Failed => IsWeak(story) ? Tone.Lost : Tone.Failed,
        _ => Tone.Changing,
    };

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

    /// <summary>The story's outcome with its symbol, the time left to recover, and the overlapping
    /// actions.</summary>
    public static string EndOf(ActionStory story)
    {
        var sign = story.Outcome switch
        {
            StoryOutcome.Recovered or StoryOutcome.Unharmed => "✓",
            StoryOutcome.Failed => IsWeak(story) ? "!" : "✖",
            _ => "◐",
        };
        var left = story.TimeLeft is { } time ? $"; {SpanText.Countdown(time)} left" : "";
        var overlaps = story.Overlaps.Count > 0
            ? $"; overlaps with #{string.Join(", #", story.Overlaps)}"
            : "";
        return $"{sign} {story.End}{left}{overlaps}";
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

    private static bool IsWeak(ActionStory story) => story.Judgement?.Verdict == Verdict.Weak;
}
