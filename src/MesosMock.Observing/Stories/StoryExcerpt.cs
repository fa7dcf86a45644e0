namespace MesosMock.Observing.Stories;

/// <summary>What a story keeps of the histories that later traffic overwrites. Immutable.</summary>
/// <param name="Output">The framework's first and last lines during the story, after the line
/// before it. Only the mock's owner may see them.</param>
/// <param name="Picture">The cluster's timeline at the story's verdict; null if it is not kept.
/// </param>
internal sealed record StoryExcerpt(IReadOnlyList<OutputLine> Output, Timeline? Picture);

/// <summary>Takes the excerpt of one story.</summary>
internal sealed class ExcerptDraft(ActionStory head, Observers observers)
{
    /// <summary>A story keeps this many lines from its start, and as many from its end.</summary>
    public const int LinesPerEnd = 1_000;

    /// <summary>The most stories that keep a picture and <see cref="LinesPerEnd"/> lines. The
    /// excerpts of the others are shortened, those of failed stories last.</summary>
    public const int PicturesMax = 50;

    private const int LinesPerEndShortened = 50;

    // The story's first lines. They begin with the last line before the story, so that a console
    // can tell that no line of the story's start was dropped.
    private OutputLine[] _first = [];
    private bool _isOfFailure;
    private bool _isShortened;

    /// <summary>Null before the story's first verdict.</summary>
    public StoryExcerpt? Taken { get; private set; }

    private IReadOnlyList<OutputLine> Output => observers.Scheduler.View?.Output ?? [];

    /// <summary>Saves the story's first lines early, since the log may drop them before the
    /// verdict. Takes the excerpt as soon as the story fails, since a failed story stays open for
    /// as long as its ratio causes failures.</summary>
    public void OnJudgement(StoryDraft story)
    {
        if (story.End.Judgement.Verdict == Verdict.Fail)
        {
            Take(story);
            return;
        }

        var hasNewLines = Output is [.., var newest] && newest != _first.LastOrDefault();
        if (head.Source != StorySource.Configuration && _first.Length <= LinesPerEnd && hasNewLines)
        {
            _first = FindFirst(LinesSince(head.Sequence));
        }
    }

    /// <summary>Takes the excerpt at a verdict. A late effect may open a story again, but the
    /// excerpt of a failure stays.</summary>
    public void Take(StoryDraft story)
    {
        if (_isOfFailure)
        {
            return;
        }

        _isOfFailure = story.HasFailed;
        _isShortened = false;
        var since = LinesSince((head with { Hits = story.Hits.Views }).FirstEntry);
        var lines = FindFirst(since).UnionBy(since.TakeLast(LinesPerEnd), line => line.Number);
        Taken = new([.. lines], observers.Timeline?.Read());

        var whole = observers.Stories.Drafts.Select(other => other.Excerpt)
            .Where(excerpt => excerpt is { Taken: not null, _isShortened: false })
            .OrderBy(excerpt => excerpt._isOfFailure);
        foreach (var excerpt in whole.SkipLast(PicturesMax))
        {
            excerpt.Shorten();
        }
    }

    private void Shorten()
    {
        var lines = Taken?.Output ?? [];
        _isShortened = true;
        _first = [.. _first.Take(LinesPerEndShortened + 1)];
        var ends = lines.Take(LinesPerEndShortened + 1).Union(lines.TakeLast(LinesPerEndShortened));
        Taken = new([.. ends], Picture: null);
    }

    private OutputLine[] FindFirst(List<OutputLine> since) =>
        [.. _first.UnionBy(since, line => line.Number).Take(LinesPerEnd + 1)];

    /// <summary>The lines since a journal entry, after the last line before it.</summary>
    private List<OutputLine> LinesSince(long entry)
    {
        var output = Output;
        var start = output.Count - 1;
        while (start > 0 && output[start].At.LastEntry >= entry)
        {
            start--;
        }

        return [.. output.Skip(start)];
    }
}
