namespace MesosMock.Snapshots.Views;

/// <summary>Chooses the part of a timeline that a picture shows.</summary>
internal static class TimeWindows
{
    // These lengths are in real seconds, so they grow with the speed of simulated time.
    private const double LengthMin = 20;
    private const double RecentLength = 120;
    private const double StoryLengthMax = 2 * RecentLength;
    private const double MarginMin = 3;

    // The share of a story's length that its window adds at each end.
    private const double MarginShare = 0.1;

    public static double SecondsOf(Instant time, ClusterView view) =>
        Math.Max(0, (time - view.StartedAt).TotalSeconds);

    /// <summary>The last two minutes, from shortly before their first story. The newest story is
    /// shown from its start for up to four minutes.</summary>
    public static TimeWindow Recent(ObservedView view)
    {
        var now = SecondsOf(view.Now, view);
        var from = Math.Max(0, now - (RecentLength * SpeedOf(view)));
        var stories = view.Stories.Where(story => story.HasFailure)
            .Select(story => Of(story, view))
            .Where(window => window.To > from)
            .ToList();
        if (stories.Count > 0)
        {
            from = Math.Max(from, stories.Min(window => window.From));
        }

        if (stories is [.., var newest] && now - newest.From <= StoryLengthMax * SpeedOf(view))
        {
            from = Math.Min(from, newest.From);
        }

        return Create(from, now, view);
    }

    /// <summary>A story from its failure to its verdict, with a margin.</summary>
    public static TimeWindow Of(ActionStory story, ClusterView view)
    {
        var start = SecondsOf(story.FailedAt, view);
        var end = Math.Max(start, SecondsOf(story.EndedAt ?? view.Now, view));
        var margin = Math.Max(MarginMin * SpeedOf(view), (end - start) * MarginShare);
        var to = Math.Min(end + margin, SecondsOf(view.Now, view));
        return Create(Math.Max(0, start - margin), to, view);
    }

    /// <summary>The window for an earlier moment: that of the newest story that had begun and not
    /// ended then, unless that is too long for its details; else a fixed part of the run.</summary>
    public static TimeWindow Around(Instant moment, ObservedView view)
    {
        var story = view.Stories.LastOrDefault(
            story => story.HasFailure && story.FailedAt <= moment && !(story.EndedAt < moment));
        if (story is not null && Of(story, view) is var own
            && own.Length <= StoryLengthMax * SpeedOf(view))
        {
            return own;
        }

        // The journal may be ahead of the snapshot.
        var at = Math.Min(SecondsOf(moment, view), SecondsOf(view.Now, view));
        var recent = Recent(view);
        if (recent.Contains(at))
        {
            return recent;
        }

        var length = RecentLength * SpeedOf(view);
        var from = Math.Floor(at / length) * length;
        return Create(from, Math.Min(from + length, SecondsOf(view.Now, view)), view);
    }

    private static double SpeedOf(ClusterView view) => Math.Max(1, view.Clock.Speed);

    private static TimeWindow Create(double from, double to, ClusterView view) =>
        new(from, Math.Max(to, from + (LengthMin * SpeedOf(view))));
}
