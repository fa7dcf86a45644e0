using System.Text.RegularExpressions;

namespace MesosMock.Console.Data;

/// <summary>Finds the causes of a state in the journal.</summary>
internal static class JournalTrail
{
    private const int WindowSize = 2_000;
    private const int WindowsMax = 50;
    private const int FoundMax = 12;
    private const int DepthMax = 16;
    private const string Reconciliation = "REASON_RECONCILIATION";

    private static readonly string[] Words =
        [.. Enum.GetValues<JournalKind>().Select(kind => kind.ToString().ToLowerInvariant())];

    /// <summary>The entry, its cause, the cause of that, and so on, as far as the journal goes
    /// back.</summary>
    public static IReadOnlyList<JournalEntry> CausesOf(JournalEntry entry, IClusterJournal journal)
    {
        List<JournalEntry> chain = [entry];
        while (chain.Count < DepthMax && chain[^1].Cause is > 0 and var cause
            && journal.Read(cause - 1, 1) is [var found] && found.Sequence == cause)
        {
            chain.Add(found);
        }

        return chain;
    }

    public static IReadOnlyList<JournalEntry> FindNewest(
        IClusterJournal journal, int countMax, Func<JournalEntry, bool> fits)
    {
        List<JournalEntry> found = [];
        var end = journal.Last;
        for (var i = 0; i < WindowsMax && end > 0 && found.Count < countMax; i++)
        {
            var start = Math.Max(0, end - WindowSize);
            foreach (var entry in journal.Read(start, (int)(end - start)).Reverse())
            {
                if (entry.Sequence <= end && found.Count < countMax && fits(entry))
                {
                    found.Add(entry);
                }
            }

            end = start;
        }

        return found;
    }

    /// <summary>Explains the state of a task, an agent or a framework, given its name.</summary>
    public static (string Title, string Text) Explain(string name, IClusterJournal? journal)
    {
        if (journal is null)
        {
            return ("what happened?", "no journal yet");
        }

        var question = $"what happened to {ShortId.Of(name)}?";
        var found = FindNewest(
            journal, FoundMax, entry => IsAbout(entry, name) && IsDone(entry, journal));
        if (found.Count == 0)
        {
            return (question, $"the journal has no entries about {name} any more");
        }

        var isTask = found.Any(entry => entry.Task == name);
        var decisive = FindNewest(
            journal, 1, entry => isTask
                ? IsStateOf(entry, name)
                : IsEventOf(entry, name) && IsDone(entry, journal))
            .FirstOrDefault(found[0]);
        if (isTask && decisive.State?.Replace("TASK_", "", StringComparison.Ordinal) is { } state)
        {
            question = $"why is {name} {state}?";
        }

        var chain = CausesOf(decisive, journal);
        List<string> lines = [];
        for (var i = 0; i < chain.Count; i++)
        {
            lines.Add((i == 0 ? "" : "because ".PadLeft(6 + (2 * i))) + LineOf(chain[i]));
        }

        lines.AddRange(["", "last events:", .. found.Select(LineOf)]);
        return (question, string.Join('\n', lines));
    }

    public static void WriteLine(in JournalEntry entry, string text, TextLine line)
    {
        _ = line.In(Tone.Dim).Add(TimeOf(entry.Time), "HH:mm:ss.fff").Add(' ');
        var word = WordOf(entry.Kind);
        _ = text.StartsWith(word, StringComparison.Ordinal)
            ? line
            : line.Add(word).Add(' ');
        _ = line.Add(ToneOf(entry), text);
    }

    public static string LineOf(JournalEntry entry)
    {
        var line = new TextLine();
        WriteLine(entry, StorySteps.Clip(entry.Text), line);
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
        JournalKind.Event => TaskStateText.TroubleOf(entry.State),
        _ => Tone.Text,
    };

    /// <summary>Leaves out the answers to RECONCILE, which only repeat known states.</summary>
    private static bool IsAbout(in JournalEntry entry, string name) =>
        entry.Reason != Reconciliation
        && (entry.Task == name || entry.Agent == name || entry.Framework == name
            || entry.Detail == name
            || (entry.Kind is JournalKind.Action or JournalKind.Fault
                && Mentions(entry.Text, name)));

    /// <summary>
    /// Whether a line contains the ID, not just a longer one that starts with it.
    /// </summary>
    private static bool Mentions(string line, string id) =>
        Regex.IsMatch(line, $@"(?<![\w.-]){Regex.Escape(id)}(?![\w.-])");

    /// <summary>False for a refused action. Its result is in a note that follows before any other
    /// input.</summary>
    private static bool IsDone(in JournalEntry entry, IClusterJournal journal)
    {
        if (entry.Kind != JournalKind.Action)
        {
            return true;
        }

        var next = journal.Read(entry.Sequence, WindowSize);
        foreach (var later in next)
        {
            if (ActionNote.Read(entry, later) is { } effect)
            {
                return !effect.IsRefusal;
            }

            if (later.Kind is JournalKind.Action or JournalKind.Call or JournalKind.Timer)
            {
                return false;
            }
        }

        return next.Count == WindowSize;
    }

    private static bool IsStateOf(in JournalEntry entry, string task) =>
        entry.Task == task && entry.State is not null && entry.Reason != Reconciliation;

    /// <summary>Whether the entry is about the agent or framework itself, not about its tasks or
    /// calls.</summary>
    private static bool IsEventOf(in JournalEntry entry, string name) =>
        entry.Task is null
        && IsAbout(entry, name)
        && (entry.Agent == name
            || entry.Kind is JournalKind.Action or JournalKind.Stream or JournalKind.End
            || entry.Type is "SUBSCRIBED" or "ERROR");
}
