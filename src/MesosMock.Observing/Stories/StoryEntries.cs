using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Stories;

/// <summary>Classifies journal entries for the stories that record what followed each
/// action.</summary>
internal static class StoryEntries
{
    /// <summary>Whether a journal entry may mean that tasks or event streams have
    /// changed.</summary>
    public static bool IsChange(in JournalEntry entry) => entry.Kind switch
    {
        JournalKind.Stream or JournalKind.End or JournalKind.Note => true,
        JournalKind.Event => entry.EventType is EventType.Update or EventType.Subscribed,
        _ => false,
    };

    /// <summary>Whether the effects of a journal entry count as effects of that entry's own
    /// cause.</summary>
    public static bool PassesCauseOn(in JournalEntry entry) => entry.Kind switch
    {
        JournalKind.Timer or JournalKind.Fault or JournalKind.Draw => true,
        JournalKind.Note => entry.Type == ProcessEntries.Type,
        _ => false,
    };

    /// <summary>Whether a status update without a known cause belongs in a story: a failure always
    /// does, and running, killed or finished only for a task that a story tracks.</summary>
    public static bool IsRelevant(in JournalEntry update, bool isKnown) => update.TaskState switch
    {
        TaskState.Staging or TaskState.Starting or TaskState.Killing => false,
        _ when update.Healthy is false => true,
        TaskState.Running or TaskState.Killed or TaskState.Finished => isKnown,
        _ => true,
    };

    /// <summary>The step that an entry stands for; null if it is no step.</summary>
    public static StepText? StepOf(in JournalEntry entry, IClusterFacts cluster)
    {
        var isSilent =
            entry.Kind == JournalKind.Event && HasSilentStream(entry.Framework, cluster);
        return StepText.Of(entry, arrives: !isSilent);
    }

    private static bool HasSilentStream(string? frameworkName, IClusterFacts cluster)
    {
        var faults = cluster.Faults;
        return faults.ShapesStreams && cluster.FrameworkTable.Known.Any(
            known => known.Info.Name == frameworkName && faults.IsSilent(known.StreamId));
    }
}
