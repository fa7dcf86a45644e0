namespace MesosMock.Simulation.Stories;

/// <summary>What a story keeps of the histories that later traffic overwrites. Immutable.</summary>
/// <param name="Output">The framework's first and last lines during the story, after the line
/// before it. Only the mock's owner may see them.</param>
/// <param name="Picture">The cluster's timeline at the story's verdict; null if it is not kept.
/// </param>
internal sealed record StoryExcerpt(IReadOnlyList<OutputLine> Output, Timeline? Picture);

/// <summary>Takes the excerpt of one story.</summary>
internal sealed class ExcerptDraft(ActionStory head, Simulator simulator)
{
    /// <summary>A story keeps this many lines from its start, and as many from its end.</summary>
    public const int LinesPerEnd = 50;

    /// <summary>The most stories that keep a picture. Failed ones lose theirs last.</summary>
    public const int PicturesMax = 50;

    // The first of these is the line before the story, which proves that none is missing.
    private OutputLine[] _first = [];
    private bool _isOfFailure;

    /// <summary>Null before the story's first verdict.</summary>
    public StoryExcerpt? Taken { get; private set; }

    /// <summary>A story may outlast its first lines, and a failed one goes on while its ratio hits.
    /// </summary>
    public void OnJudgement(StoryDraft story)
    {
        if (story.End.Judgement.Verdict == Verdict.Fail)
        {
            Take(story);
        }
        else if (head.Source != StorySource.Configuration && _first.Length <= LinesPerEnd)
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
        var since = LinesSince((head with { Hits = story.Hits.Views }).FirstEntry);
        var lines = FindFirst(since).UnionBy(since.TakeLast(LinesPerEnd), line => line.Number);
        Taken = new([.. lines], simulator.Observers.Timeline?.Read());

        var pictured = simulator.Observers.Stories.Drafts.Select(other => other.Excerpt)
            .Where(excerpt => excerpt.Taken?.Picture is not null)
            .OrderBy(excerpt => excerpt._isOfFailure);
        foreach (var excerpt in pictured.SkipLast(PicturesMax))
        {
            excerpt.Taken = new(excerpt.Taken?.Output ?? [], Picture: null);
        }
    }

    private OutputLine[] FindFirst(List<OutputLine> since) =>
        [.. _first.UnionBy(since, line => line.Number).Take(LinesPerEnd + 1)];

    /// <summary>The lines since a journal entry, after the last line before it.</summary>
    private List<OutputLine> LinesSince(long entry)
    {
        var output = simulator.Observers.Scheduler.View?.Output ?? [];
        var start = output.Count - 1;
        while (start > 0 && output[start].At.LastEntry >= entry)
        {
            start--;
        }

        return [.. output.Skip(start)];
    }
}
