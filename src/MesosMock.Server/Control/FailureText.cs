using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using MesosMock.Observing.Stories;
using MesosMock.Protocol.V1;

namespace MesosMock.Server.Control;

/// <summary>An expectation of a test, and what happened instead.</summary>
/// <param name="Time">How long the test waited, in words.</param>
/// <param name="Expression">The expected expression.</param>
/// <param name="Unmet">What happened instead.</param>
/// <param name="After">Only calls and events after this journal entry count.</param>
internal sealed record FailedExpectation(
    string Time, string Expression, IReadOnlyList<Unmet> Unmet, long? After)
{
    /// <summary>Further lines on what happened, such as its cause.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    /// <summary>The frameworks that the test started.</summary>
    public IReadOnlyList<(string Status, IReadOnlyList<string> Output)> Started { get; init; } = [];

    /// <summary>Why frameworks get no new offer.</summary>
    public IReadOnlyList<string> NoOffers { get; init; } = [];

    /// <summary>Settings of the mock that the test may not know of.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Where the whole journal is.</summary>
    public string JournalFile { get; init; } = "";

    /// <summary>Lines that say how to run the test again.</summary>
    public IReadOnlyList<string> Repeat { get; init; } = [];
}

/// <summary>The cluster state that a report shows, in the terms of the control API.</summary>
internal sealed record ReportedCluster
{
    public required string Address { get; init; }

    public required ulong Seed { get; init; }

    public required (DateTimeOffset Now, double Speed, bool Paused) Clock { get; init; }

    public required IEnumerable<(string Name, string State)> Frameworks { get; init; }

    public required IEnumerable<(string State, bool Partitioned)> Agents { get; init; }

    public required ReportedTask[] Tasks { get; init; }

    public required (int Number, string Fault, string State, long Fired)[] Faults { get; init; }

    public required IEnumerable<string> Waits { get; init; }

    public required IEnumerable<ReportedEntry> Journal { get; init; }

    /// <summary>The remedy for each broken lint rule, the worst first.</summary>
    public IEnumerable<(string Rule, string Remedy)> Remedies { get; init; } = [];

    /// <summary>The stories of the actions, oldest first.</summary>
    public IEnumerable<ReportedStory> Stories { get; init; } = [];

    public static ReportedCluster Of(
        string address, ObservedView view, IEnumerable<JournalEntry> journal) => new()
        {
            Address = address,
            Seed = view.Options.Seed,
            Clock = (TimeOf(view.Now), view.Clock.Speed, view.Clock.IsPaused),
            Frameworks = view.Frameworks
                .Select(framework => (framework.Info.Name, StateWriter.StateOf(framework))),
            Agents = view.AllAgents.Select(
                agent => (JournalJson.NameOf(agent.Status), agent.IsPartitioned)),
            Tasks =
            [
                .. view.Frameworks.Concat(view.CompletedFrameworks)
                    .SelectMany(FrameworkModel.TasksOf).Select(Describe),
            ],
            Faults = [.. view.Faults.Select(
                rule => (rule.Number, rule.FaultId, JournalJson.NameOf(rule.State), rule.Fired))],
            Waits = view.Waits.Select(wait => WaitWords.Tell(wait, view.Now)),
            Journal = journal.Select(Describe),
            Remedies = view.Lint.From(Severity.Hint)
                .OrderByDescending(finding => finding.Severity)
                .Select(finding => (finding.Rule, finding.Remedy)),
            Stories = view.Stories.Select(Describe),
        };

    private static ReportedStory Describe(ActionStory story) => new(
        story.Title,
        story.Steps.Select(
            step => (step.After.TotalSeconds, JournalJson.NameOf(step.Kind), step.Text)),
        story.End);

    private static ReportedTask Describe(TaskView task) => new(
        task.Id.Value, task.Info.Name, EnumNames<TaskState>.Name(task.State), task.AgentId.Value);

    private static ReportedEntry Describe(JournalEntry entry) =>
        new(entry.Sequence, TimeOf(entry.Time), JournalJson.NameOf(entry.Kind), () => entry.Text);

    private static DateTimeOffset TimeOf(Instant time) =>
        DateTimeOffset.UnixEpoch.AddTicks(time.Ticks);
}

internal sealed record ReportedTask(string Id, string Name, string State, string AgentId);

internal sealed record ReportedStory(
    string Title, IEnumerable<(double After, string Kind, string Text)> Steps, string End);

/// <summary>The fields that a report needs from a journal entry of either the simulator or the
/// client. Only the few entries that are shown need their texts.</summary>
internal sealed record ReportedEntry(
    long Sequence, DateTimeOffset Time, string Kind, Func<string> Text);

/// <summary>Formats the report of a wait that timed out, for the control API and the test
/// library.</summary>
internal static partial class FailureText
{
    public const string CannotRecover = "the framework can no longer recover";
    public const int OutputLinesMax = 10;

    private const int EntriesPerKindMax = 5;
    private const int MessagesMax = 20;
    private const int NamesMax = 8;
    private const int StoriesMax = 3;
    private const int WaitsMax = 3;

    // Timers, random draws and events for operators rarely help to understand a failed test.
    private static readonly string[] Kinds =
        ["call", "stream", "operator", "action", "fault", "event", "end", "note", "lint"];

    public static string OfExit(int code) => $"the framework exited with code {code}";

    public static string Format(FailedExpectation failed, ReportedCluster state)
    {
        var text = new StringBuilder();
        text.Append(CultureInfo.InvariantCulture, $"Expectation not met {failed.Time} ");
        text.Append(CultureInfo.InvariantCulture, $"(cluster {state.Address}, ");
        text.Append(CultureInfo.InvariantCulture, $"seed {state.Seed})").Append('\n');
        var expected = failed.After is > 0
            ? $"{failed.Expression} (calls and events after {failed.After})"
            : failed.Expression;
        Add(text, "expected", expected);
        var ownStart = text.Length;
        foreach (var unmet in failed.Unmet)
        {
            Add(text, "seen", unmet.Seen);
            if (unmet.Nearest is { } nearest)
            {
                Add(text, "nearest", ShortId.Shorten(nearest));
            }
        }

        AddLines(text, title: "", failed.Details);
        AddLines(text, "note", failed.Notes);
        AddLines(text, "repeat", failed.Repeat);

        // The journal is read after the state, and simulated time runs on in between.
        var entries = state.Journal
            .Where(entry => Kinds.Contains(entry.Kind) && entry.Time <= state.Clock.Now).ToArray();
        AddLast(text, "actions", entries.Where(entry => entry.Kind == "action"));
        foreach (var story in state.Stories.TakeLast(StoriesMax))
        {
            AddStory(text, story);
        }

        AddLast(text, "findings", entries.Where(entry => entry.Kind == "lint"));
        var remedies = state.Remedies.DistinctBy(item => item.Rule).Take(EntriesPerKindMax);
        AddLines(text, "remedies", remedies.Select(item => $"{item.Rule}: {item.Remedy}"));
        AddState(text, state);
        AddLines(text, "offers", failed.NoOffers);
        NameTasks(text, ownStart, state.Tasks);
        foreach (var (status, output) in failed.Started)
        {
            var lines = output.TakeLast(OutputLinesMax).Select(line => $"| {line}");
            AddLines(text, "started", lines.Prepend(status));
        }

        var messagesStart = text.Length;
        AddMessages(text, entries);
        NameTasks(text, messagesStart, state.Tasks);
        Add(text, "journal", failed.JournalFile);
        return text.ToString().TrimEnd();
    }

    /// <summary>Adds the task's name to each random task ID in the report that lacks it, from the
    /// given position on.</summary>
    private static void NameTasks(StringBuilder text, int start, ReportedTask[] tasks)
    {
        var named = RandomId().Replace(text.ToString(start, text.Length - start), match =>
        {
            var id = match.Value;

            // Also look the task up by prefix, since a story has only the first digits of a task
            // ID.
            var found = Array.Find(tasks, task => task.Id == id) ?? FindByStart(tasks, id);
            var name = found?.Name ?? "";
            var hasName = name == found?.Id
                || match.Groups["prefix"].Value.Contains(name, StringComparison.Ordinal);
            return hasName ? id : $"{id} ({Printable(name)})";
        });
        text.Length = start;
        text.Append(named);
    }

    /// <returns>Null unless exactly one task ID has this prefix.</returns>
    private static ReportedTask? FindByStart(ReportedTask[] tasks, string start)
    {
        var found =
            Array.FindAll(tasks, task => task.Id.StartsWith(start, StringComparison.Ordinal));
        return found is [var only] ? only : null;
    }

    /// <summary>Adds the last journal entries of one kind to the report, where routine calls and
    /// events would crowd them out.</summary>
    private static void AddLast(
        StringBuilder text, string title, IEnumerable<ReportedEntry> entries)
    {
        var lines = entries.TakeLast(EntriesPerKindMax).Select(entry => string.Create(
            CultureInfo.InvariantCulture,
            $"{entry.Time:HH:mm:ss.fff}  {ShortId.Shorten(entry.Text())}"));
        AddLines(text, title, lines);
    }

    private static void AddStory(StringBuilder text, ReportedStory story)
    {
        // Leave the framework's output out of the story, since the failure report shows it
        // separately.
        var steps = story.Steps.Where(step => step.Kind != JournalJson.NameOf(StoryStepKind.Output))
            .Select(step => $"{SpanText.Offset(TimeSpan.FromSeconds(step.After)),8}  {step.Text}");
        AddLines(text, "story", [story.Title, .. steps, story.End]);
    }

    private static void AddState(StringBuilder text, ReportedCluster state)
    {
        var frameworks =
            state.Frameworks.Select(framework => $"{framework.Name} {framework.State}");
        var agentStates = state.Agents.Select(
            agent => agent.Partitioned ? $"{agent.State} (partitioned)" : agent.State);
        Add(text, "frameworks", FormatList(frameworks));
        Add(text, "agents", FormatCounts(agentStates));
        Add(text, "tasks", FormatCounts(state.Tasks.Select(task => task.State)));
        if (state.Tasks.Length is > 0 and <= NamesMax)
        {
            var tasks = state.Tasks.Select(task =>
                $"{task.Id} {task.State} on {ShortId.Of(task.AgentId)}");
            Add(text, title: "", FormatList(tasks));
        }

        if (state.Faults.Length > 0)
        {
            var faults = state.Faults.Select(
                rule => $"{rule.Number} {rule.Fault} {rule.State}, fired {rule.Fired}");
            Add(text, "faults", FormatList(faults));
        }

        AddLines(text, "waits", state.Waits.Take(WaitsMax).Select(ShortId.Shorten));
        var clock = string.Create(
            CultureInfo.InvariantCulture,
            $"{state.Clock.Now:HH:mm:ss.fff} in simulated time, {state.Clock.Speed}x");
        if (state.Clock.Paused)
        {
            clock += ", paused";
        }

        Add(text, "clock", clock);
    }

    private static void AddMessages(StringBuilder text, ReportedEntry[] entries)
    {
        var shownCount = Math.Min(entries.Length, MessagesMax);
        var summary = entries.Length == 0 ? "none" : $"{shownCount} of {entries.Length}";
        Add(text, "last messages", summary);
        foreach (var entry in entries.TakeLast(MessagesMax))
        {
            text.Append(CultureInfo.InvariantCulture, $"    {entry.Sequence,6}  ");
            text.Append(CultureInfo.InvariantCulture, $"{entry.Time:HH:mm:ss.fff}  ");
            text.Append(CultureInfo.InvariantCulture, $"{Arrow(entry.Kind)} {entry.Kind,-8} ");
            text.Append(Printable(ShortId.Shorten(entry.Text()))).Append('\n');
        }
    }

    private static string Arrow(string kind) => kind switch
    {
        "call" => "->",
        "event" => "<-",
        _ => "  ",
    };

    /// <summary>Adds lines to the report, with the title in front of the first one only.</summary>
    private static void AddLines(StringBuilder text, string title, IEnumerable<string> lines)
    {
        foreach (var (i, line) in lines.Index())
        {
            var lineTitle = i == 0 ? title : "";
            Add(text, lineTitle, line);
        }
    }

    private static void Add(StringBuilder text, string title, string content)
    {
        var label = title.Length > 0 ? title + ":" : "";
        text.Append(CultureInfo.InvariantCulture, $"  {label,-14} ");
        text.Append(Printable(content)).Append('\n');
    }

    /// <summary>Sanitizes a framework's output and names, so that they cannot control the terminal
    /// or break an XML report.</summary>
    public static string Printable(string text)
    {
        var plain = EscapeFilter.Strip(text).Replace('\t', ' ');
        return ControlCharacter().Replace(plain, "·");
    }

    private static string FormatCounts(IEnumerable<string> words)
    {
        var counts = words.GroupBy(word => word, StringComparer.Ordinal)
            .OrderByDescending(group => group.Count())
            .ThenBy(group => group.Key, StringComparer.Ordinal)
            .Select(group => $"{group.Count()} {group.Key}");
        var text = string.Join(", ", counts);
        return text.Length > 0 ? text : "none";
    }

    private static string FormatList(IEnumerable<string> words)
    {
        var all = words.ToArray();
        if (all.Length == 0)
        {
            return "none";
        }

        var shown = string.Join(", ", all.Take(NamesMax));
        return all.Length > NamesMax ? $"{shown} and {all.Length - NamesMax} more" : shown;
    }

    // Matches a word with a UUID or its first digits, such as task.a3fc38ee-bb37.
    [GeneratedRegex(@"(?<![\w.-])(?<prefix>[\w.-]*?)[0-9a-f]{8}[\w.-]*")]
    private static partial Regex RandomId();

    // Matches control characters, and those that change the writing direction.
    [GeneratedRegex(@"[\p{Cc}\u202A-\u202E\u2066-\u2069]")]
    private static partial Regex ControlCharacter();
}
