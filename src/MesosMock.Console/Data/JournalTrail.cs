using MesosMock.Protocol.V1;

namespace MesosMock.Console.Data;

/// <summary>Why a task, an agent or a framework is in its state.</summary>
/// <param name="Causes">The decisive entry and its causes, or why there are none.</param>
/// <param name="Events">The last entries about the task, agent or framework, oldest first.</param>
internal sealed record JournalExplanation(
    IReadOnlyList<string> Causes, IReadOnlyList<JournalEntry> Events);

/// <summary>Finds the causes of a state in the journal.</summary>
internal static class JournalTrail
{
    private const int WindowSize = 2_000;
    private const int WindowsMax = 50;
    private const int FoundMax = 12;
    private const int DepthMax = 16;

    private static readonly string[] Words =
        [.. Enum.GetValues<JournalKind>().Select(kind => kind.ToString().ToLowerInvariant())];

    /// <summary>The entry and its chain of causes, as far as the journal goes back. Timers are left
    /// out, since they only say that time has passed.</summary>
    public static IReadOnlyList<JournalEntry> CausesOf(JournalEntry entry, IClusterJournal journal)
    {
        List<JournalEntry> chain = [entry];
        while (chain.Count < DepthMax && chain[^1].Cause > 0
            && FindEntry(chain[^1].Cause, journal) is { } found)
        {
            chain.Add(found);
        }

        return [entry, .. chain.Skip(1).Where(cause => cause.Kind != JournalKind.Timer)];
    }

    public static IReadOnlyList<JournalEntry> FindNewest(
        IClusterJournal journal, int countMax, Func<JournalEntry, bool> fits)
    {
        List<JournalEntry> found = [];
        var end = journal.Last;
        for (var i = 0; i < WindowsMax && end > 0 && found.Count < countMax; i++)
        {
            var start = Math.Max(0, end - WindowSize);

            // If the journal has dropped entries, a read may return some from beyond the requested
            // range.
            var entries = journal.Read(start, (int)(end - start));
            var newestFirst = entries.Reverse().Where(entry => entry.Sequence <= end);
            var missingCount = countMax - found.Count;
            found.AddRange(newestFirst.Where(fits).Take(missingCount));
            end = start;
        }

        return found;
    }

    /// <summary>Explains the state of a task, an agent or a framework, given its name.</summary>
    public static JournalExplanation Explain(string name, IClusterJournal? journal)
    {
        if (journal is null)
        {
            return new(["no journal yet"], Events: []);
        }

        var found = FindNewest(
            journal, FoundMax, entry => IsAbout(entry, name) && IsDone(entry, journal));
        if (found.Count == 0)
        {
            var reason = $"the journal has no entries about {name} any more";
            return new([reason], Events: []);
        }

        var isTask = found.Any(entry => entry.Task == name);
        bool IsDecisive(JournalEntry entry) => isTask
            ? IsStateOf(entry, name)
            : IsEventOf(entry, name) && IsDone(entry, journal);

        var decisive = FindNewest(journal, countMax: 1, IsDecisive).FirstOrDefault(found[0]);
        List<string> causes = [LineOf(decisive)];
        var indent = "";
        foreach (var cause in CausesOf(decisive, journal).Skip(1))
        {
            causes.Add($"{indent}because {LineOf(cause)}");
            indent += "  ";
        }

        return new(causes, [.. found.Reverse()]);
    }

    public static void WriteLine(in JournalEntry entry, string text, TextLine line)
    {
        line.In(Tone.Dim).Add(TimeOf(entry.Time), "HH:mm:ss.fff").Add(' ');
        if (entry.Kind == JournalKind.Draw)
        {
            var outcome = entry.State ?? entry.Type;
            var subject = entry.Label?.Text ?? ShortNames.Of(entry.Subject);
            var draw = outcome == EnumNames<TaskState>.Name(TaskState.Finished)
                ? $"the run time of {subject} was over"
                : $"a ratio or a rule chose {outcome} for {subject}";
            line.Add(ToneOf(entry), draw);
            return;
        }

        var word = WordOf(entry.Kind);
        if (!text.StartsWith(word, StringComparison.Ordinal))
        {
            line.Add(word).Add(' ');
        }

        line.Add(ToneOf(entry), ShortNames.Of(text));
    }

    public static string LineOf(JournalEntry entry)
    {
        var line = new TextLine();
        WriteLine(entry, StorySteps.Clip(entry.WithLabel().Text), line);
        return line.ToString();
    }

    public static DateTime TimeOf(Instant time) => DateTime.UnixEpoch.AddTicks(time.Ticks);

    public static string WordOf(JournalKind kind) => Words[(int)kind];

    public static Tone ToneOf(in JournalEntry entry) => entry.Kind switch
    {
        JournalKind.Fault or JournalKind.Refusal => Tone.Failed,
        JournalKind.Lint => FindingText.ToneOf(Severities.Find(entry.State)),
        JournalKind.Action => Tone.Accent,
        JournalKind.Operator => Tone.Key,
        JournalKind.Draw => Tone.Changing,
        JournalKind.End or JournalKind.Stream => Tone.Lost,
        JournalKind.Event => TaskStateText.ProblemToneOf(entry.State),
        _ => Tone.Text,
    };

    /// <summary>The entry with a number; null if the journal no longer has it.</summary>
    private static JournalEntry? FindEntry(long sequence, IClusterJournal journal)
    {
        var entries = journal.Read(after: sequence - 1, 1);
        return entries is [var entry] && entry.Sequence == sequence ? entry : null;
    }

    /// <summary>
    /// Whether a journal entry belongs to the history of a task, agent or framework. Heartbeats and
    /// answers to RECONCILE, which only repeat states, never do; acknowledgements only for a task.
    /// </summary>
    private static bool IsAbout(in JournalEntry entry, string name)
    {
        var isRoutine = entry.Type is "ACKNOWLEDGE" or "HEARTBEAT" && entry.Task != name;
        if (isRoutine || entry.IsReconciliation)
        {
            return false;
        }

        if (entry.Task == name || entry.Agent == name || entry.Framework == name
            || entry.Detail == name)
        {
            return true;
        }

        return (entry.Kind is JournalKind.Action or JournalKind.Fault)
            && Mentions(entry.Text, name);
    }

    /// <summary>
    /// Whether a line contains the ID, not just a longer one that starts with it:
    /// <c>kill web-1</c> mentions <c>web-1</c>, but <c>kill web-10</c> does not.
    /// </summary>
    private static bool Mentions(string line, string id)
    {
        for (var start = 0; start + id.Length <= line.Length; start++)
        {
            var isWholeWord = !IsOfId(start - 1) && !IsOfId(start + id.Length);
            if (isWholeWord && line.AsSpan(start).StartsWith(id))
            {
                return true;
            }
        }

        return false;

        bool IsOfId(int at) => at >= 0
            && at < line.Length
            && (char.IsLetterOrDigit(line[at]) || line[at] is '_' or '.' or '-');
    }

    /// <summary>Whether an action was carried out, not refused. The journal has its result in a
    /// note before the next input.</summary>
    private static bool IsDone(in JournalEntry entry, IClusterJournal journal)
    {
        if (entry.Kind != JournalKind.Action)
        {
            return true;
        }

        var next = journal.Read(entry.Sequence, WindowSize);
        foreach (var later in next)
        {
            if (ActionSummary.Find(entry, later) is { } effect)
            {
                return !effect.IsRefusal;
            }

            if (later.Kind is JournalKind.Action or JournalKind.Call or JournalKind.Timer)
            {
                return false;
            }
        }

        // If the action's effects fill the whole window of journal entries, the note with its
        // result lies beyond it, so assume that the action succeeded.
        var isAssumedDone = next.Count == WindowSize;
        return isAssumedDone;
    }

    private static bool IsStateOf(in JournalEntry entry, string task) =>
        entry.Task == task && entry.State is not null && !entry.IsReconciliation;

    /// <summary>Whether the entry is about the agent or framework itself, not about its tasks or
    /// calls.</summary>
    private static bool IsEventOf(in JournalEntry entry, string name)
    {
        if (entry.Task is not null || !IsAbout(entry, name))
        {
            return false;
        }

        return entry.Agent == name
            || entry.Kind is JournalKind.Action or JournalKind.Stream or JournalKind.End
            || entry.Type is "SUBSCRIBED" or "ERROR";
    }
}
