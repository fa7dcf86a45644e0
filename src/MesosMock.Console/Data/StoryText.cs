using MesosMock.Observing.Judging;

namespace MesosMock.Console.Data;

/// <summary>Formats the stories of actions as coloured lines.</summary>
internal static class StoryText
{
    public const string Legend = "(→ due to the action, · later)";

    public const string NoneYet = "nothing has been broken yet";

    public static ToneText HeadOf(ActionStory story, Instant now) => new TextLine()
        .Add(Tone.Title, story.Title)
        .Add(Tone.Dim, $"  {SpanText.Rough(now - story.Time)} ago").Finish();

    public static ToneText LineOf(StoryStep step) => LineOf(step, followsGap: false);

    /// <summary>A mark in the margin stands for the steps that are left out before this one.
    /// </summary>
    public static ToneText LineOf(StoryStep step, bool followsGap)
    {
        if (step.Kind == StoryStepKind.Output)
        {
            return OutputLineOf(step.Text);
        }

        if (step.IsDetail)
        {
            return ToneText.Of(Tone.Dim, $"    {step.Text}");
        }

        var offset = SpanText.Offset(step.After);
        var time = followsGap ? $"…{offset,7}" : $"{offset,8}";
        var link = step.IsCaused ? " → " : " · ";
        var tone = step.Kind switch
        {
            StoryStepKind.Did or StoryStepKind.Evidence => Tone.Accent,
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
    public static ToneText? DetailsOf(ActionStory story, ObservedView view)
    {
        var overlaps = StoryOverlaps.Describe(story, view) is { } others
            ? $"; overlaps with {others}"
            : "";

        // The answers to a question have lines of their own.
        var text = (story.Question is null ? story.End : story.Summary) + overlaps;
        return text == story.Summary ? null : ToneText.Of(Tone.Dim, $"    {text}");
    }

    /// <summary>Chooses the story steps that fit on the screen: the cause, a crashed framework's
    /// last words, the evidence, and then the most important and the newest.</summary>
    public static ShortStory Choose(ActionStory story, int count)
    {
        var newestFirst = story.Steps.Where(step => !step.IsDetail).Index().Reverse().ToList();

        // The frames of a stack trace are indented, and may follow the message.
        var lastWords = newestFirst
            .Where(step => step.Item.Kind == StoryStepKind.Output)
            .Where(step => step.Item.Text is [not (' ' or '\t'), ..])
            .Take(1)
            .ToList();

        // The first of a ratio's many failures says nothing about the present.
        var told = newestFirst.Where(step => step.Item
            is { Kind: StoryStepKind.Told, IsCaused: true, IsMinor: false, IsRoutine: false });
        var firstCount = story.VerdictSoFar is null && count > 1 ? 1 : 0;
        var cause = lastWords is [] ? told.TakeLast(firstCount) : told.Take(1);
        var evidence = newestFirst.Where(step => step.Item.Kind == StoryStepKind.Evidence).Take(1);
        var others = newestFirst.OrderBy(step => RankOf(step.Item, story));
        var chosen = lastWords.Union(evidence).Union(cause).Union(others).Take(count).ToList();
        var places = chosen.Select(step => step.Index).ToHashSet();
        var steps = chosen.OrderBy(step => step.Index).Select(
            step => (step.Item, FollowsGap: step.Index > 0 && !places.Contains(step.Index - 1)));
        return new([.. steps], LeftOut: newestFirst.Count - chosen.Count);
    }

    /// <summary>A finding whose message is the verdict's reason keeps only its rule.</summary>
    public static StoryStep BesideVerdict(StoryStep step, ActionStory story) =>
        step.Finding is { } finding && finding.Message == story.Summary
            ? step with { Text = finding.Title }
            : step;

    /// <summary>A lower rank stays longer. Amid a ratio's failures, only the newest steps matter.
    /// </summary>
    private static int RankOf(StoryStep step, ActionStory story) => step switch
    {
        { IsRoutine: true } => 6,
        { IsMinor: true } => 5,
        { Kind: StoryStepKind.Evidence or StoryStepKind.Finding or StoryStepKind.Output } => 0,
        { Kind: StoryStepKind.Told, IsCaused: false } => 4,
        _ when story.VerdictSoFar is not null => 2,
        { IsKill: true } or { Kind: StoryStepKind.Cluster } => 1,
        { Kind: StoryStepKind.Did } => 2,
        _ => 3,
    };
}

/// <summary>The steps of a story that fit on the screen.</summary>
/// <param name="Steps">Each step, and whether the one before it is left out.</param>
/// <param name="LeftOut">How many steps do not fit.</param>
internal sealed record ShortStory(
    IReadOnlyList<(StoryStep Step, bool FollowsGap)> Steps, int LeftOut);
