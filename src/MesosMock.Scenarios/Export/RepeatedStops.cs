using MesosMock.Simulation.Journal;

namespace MesosMock.Scenarios.Export;

/// <summary>Turns the stops by hand of the exported stories into the action that does the same to
/// a framework after <c>--</c>.</summary>
internal static class RepeatedStops
{
    // The time in which the master notices that a killed process has lost its stream.
    public static readonly TimeSpan Lead = TimeSpan.FromSeconds(1);

    /// <param name="exported">The exported actions, the oldest first.</param>
    /// <param name="scope">The part that is exported.</param>
    /// <param name="framework">The name of the tested framework; null without one.</param>
    /// <param name="view">The cluster.</param>
    public static IEnumerable<DoneAction> Find(
        List<DoneAction> exported, ExportScope scope, string? framework, ObservedView view)
    {
        if (exported.Find(action => !scope.IsPreparation(action.Entry.Sequence)) is not { } first)
        {
            return [];
        }

        var stories = scope.Stories is []
            ? [.. view.Stories.Where(story => scope.Includes(story.Sequence))]
            : scope.Stories;

        var stops = stories.SelectMany(story => StopsOf(story, first.Entry.Sequence))
            .Where(stop => stop.Framework == framework)
            .DistinctBy(stop => stop.Sequence);
        return [.. stops.Select(stop => ActionOf(stop, exported[0]))];
    }

    /// <summary>Gives the step before a stop the problem until then, and the stop what followed.
    /// So a restart that mends a lasting problem cannot hide it.</summary>
    public static void SplitStory(
        WrittenStep before, WrittenStep restart, ManualStop stop, ObservedView view)
    {
        if (before.Story is not { } story || story.EndedAt < stop.Time)
        {
            return;
        }

        var distance = stop.Time - story.Time;
        before.Story = story with { OpenProblem = Shift(FindMended(story, stop, view), distance) };
        restart.Story = new(stop.Sequence, stop.Time, story.Line, story.Effect)
        {
            Outcome = story.Outcome,
            End = story.End,
            Summary = story.Summary,
            Judgement = story.Judgement,
            CauseAtStop = story.CauseAtStop,
            OpenProblem = Shift(story.OpenProblem, -distance),
        };

        static LastingProblem? Shift(LastingProblem? problem, TimeSpan span) => problem is null
            ? null
            : problem with { From = Durations.Max(problem.From + span, TimeSpan.Zero) };
    }

    /// <summary>An export awaits the end of a lasting problem before it restarts, and so misses a
    /// bug that needs the restart amid the recovery. That is right only if the restart has ended
    /// the problem. A framework that stood in a debugger has not shown that it can end it.
    /// </summary>
    private static LastingProblem? FindMended(ActionStory story, ManualStop stop, ObservedView view)
    {
        if (stop.OpenProblem is not { } problem)
        {
            return null;
        }

        if (DebuggerStop.Sum(view.DebuggerStops, stop.Time + problem.From, stop.Time).Ticks > 0)
        {
            var lasting = LastingProblem.LengthMin * view.Clock.Speed;
            return problem with { Length = Durations.Max(problem.Length, lasting) };
        }

        var hasOutlasted = story.Judgement?.Problem is { EndsByItself: false, IsFinal: false };
        return hasOutlasted ? null : problem;
    }

    /// <summary>A restart that was over before the failure matters only as the possible cause of a
    /// bug. A framework with a new id has nothing left of the time before.</summary>
    private static IEnumerable<ManualStop> StopsOf(ActionStory story, long firstFailure)
    {
        var start = Math.Max(story.Sequence, firstFailure);
        var over = story.Stops.Where(stop => stop.Return?.Sequence < start).ToList();
        var isSuspect = StoryChoice.HasGoneWrong(story) && over is [.., { Return.HasSameId: true }];
        return story.Stops.Skip(isSuspect ? over.Count - 1 : over.Count);
    }

    private static DoneAction ActionOf(ManualStop stop, DoneAction first)
    {
        // Nothing has happened between a stop and the first failure, however long that took.
        var time = stop.Covers(first.Entry.Sequence) ? first.Entry.Time + Lead.Negate() : stop.Time;
        var entry = new JournalEntry { Sequence = stop.Sequence, Time = time };
        var kill = ActionLines.Parse(SchedulerActions.Kill)!; // the line is a constant
        return new(entry, kill, ActionFacts.None) { Stop = stop };
    }
}
