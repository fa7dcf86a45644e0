using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace MesosMock.Testing;

/// <summary>Waits for what a test expects, and reports what happened instead.</summary>
internal sealed class Expectations(ControlClient control, Uri url)
{
    private static readonly TimeSpan GraceToTell = TimeSpan.FromSeconds(5);

    /// <summary>Default timeout of a wait, in real time.</summary>
    public required TimeSpan Patience { get; init; }

    /// <summary>Folder for journals; null for the system's temporary folder.</summary>
    public string? JournalFolder { get; init; }

    /// <summary>Only calls and events after this journal entry count.</summary>
    public long Start { get; init; }

    /// <summary>Completes on an internal error of the mock; null for a remote mock.</summary>
    public Task<Exception>? Broken { get; init; }

    /// <summary>The test that made the cluster; null if none did, as in a fixture.</summary>
    public string? Test { get; init; }

    /// <summary>The frameworks that the cluster started. A failure shows their output.</summary>
    public ConcurrentQueue<RunningFramework> Frameworks { get; } = new();

    /// <summary>Waits until an expression holds.</summary>
    /// <returns>The number of the journal's newest entry when it held.</returns>
    /// <exception cref="ExpectationException">It did not hold in time.</exception>
    public async Task<long> HoldsAsync(
        string expression, TimeSpan? within, long? after, CancellationToken cancellationToken)
    {
        // After the first await the test is no longer on the stack.
        var test = TestRun.FindName();
        var patience = within ?? Patience;
        var report = await WaitAsync(expression, patience, after, cancellationToken)
            .ConfigureAwait(false);
        return report.IsMet
            ? report.Sequence.Value
            : throw await FailAsync(
                new(
                    $"within {patience.TotalSeconds:0.###} s",
                    expression,
                    report.Nearest,
                    after),
                test,
                cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Waits and checks that an expression does not hold.</summary>
    /// <exception cref="ExpectationException">It held, or the journal is incomplete.</exception>
    public async Task NeverHoldsAsync(
        string expression, TimeSpan during, long? after, CancellationToken cancellationToken)
    {
        var test = TestRun.FindName();
        var report = await WaitAsync(expression, during, after, cancellationToken)
            .ConfigureAwait(false);
        if (report.IsMet || report.Forgotten)
        {
            throw await FailAsync(
                new(
                    $"within {during.TotalSeconds:0.###} s",
                    $"never {expression}",
                    report.IsMet ? [$"it held at journal entry {report.Sequence}"] : report.Nearest,
                    after),
                test,
                cancellationToken).ConfigureAwait(false);
        }
    }

    private async Task<WaitReport> WaitAsync(
        string expression, TimeSpan time, long? after, CancellationToken cancellationToken)
    {
        if (Broken is null)
        {
            return await control.WaitAsync(expression, time, after ?? Start, cancellationToken)
                .ConfigureAwait(false);
        }

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var wait = control.WaitAsync(expression, time, after ?? Start, stop.Token);
        if (await Task.WhenAny(wait, Broken).ConfigureAwait(false) == wait)
        {
            return await wait.ConfigureAwait(false);
        }

        await stop.CancelAsync().ConfigureAwait(false);
        var error = await Broken.ConfigureAwait(false);
        throw new InvalidOperationException(
            $"internal error in the mock: {error.Message}", error);
    }

    private async Task<ExpectationException> FailAsync(
        FailedExpectation failed, string? test, CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        stop.CancelAfter(Patience > GraceToTell ? Patience : GraceToTell);
        var state = await control.GetStateAsync(
            "seed,clock,agents,frameworks,tasks,faults,waits", cancellationToken: stop.Token)
            .ConfigureAwait(false);
        var journal = await control.GetJournalAsync(
            limit: JournalFile.EntriesMax, cancellationToken: stop.Token).ConfigureAwait(false);
        var file = JournalFile.Write(JournalFolder, url.Port, journal);
        var command = TestRun.CommandFor(test ?? Test, Broken is null ? null : state.Seed);
        failed = failed with
        {
            After = failed.After ?? Start,
            Frameworks = [.. Frameworks],
            Repeat = Broken is null
                ? [command, $"after a new start of the mock with --seed {state.Seed}"]
                : [command],
        };
        return new(FailureText.Of(failed, url, state, journal, file), journal);
    }
}

/// <summary>
/// The cluster did not do what a test expects. The message shows the expectation, what happened
/// instead, the state of the cluster and the last messages.
/// </summary>
public sealed class ExpectationException : Exception
{
    /// <summary>Creates an exception.</summary>
    /// <param name="message">The full report.</param>
    /// <param name="journal">The journal, oldest first.</param>
    public ExpectationException(string message, IReadOnlyList<MockJournalEntry> journal)
        : base(message) => Journal = journal;

    /// <summary>The journal of the cluster, oldest first.</summary>
    public IReadOnlyList<MockJournalEntry> Journal { get; }
}

/// <summary>An expectation of a test, and what happened instead.</summary>
/// <param name="Time">How long the test waited, in words.</param>
/// <param name="Expression">The expected expression.</param>
/// <param name="Misses">What happened instead.</param>
/// <param name="After">Only calls and events after this journal entry count.</param>
internal sealed record FailedExpectation(
    string Time, string Expression, IReadOnlyList<string> Misses, long? After)
{
    /// <summary>The frameworks that the cluster started.</summary>
    public IReadOnlyList<RunningFramework> Frameworks { get; init; } = [];

    /// <summary>Lines that say how to run the test again.</summary>
    public IReadOnlyList<string> Repeat { get; init; } = [];
}

/// <summary>Formats the report of a failed expectation.</summary>
internal static partial class FailureText
{
    private const int ActionsMax = 5;
    private const int MessagesMax = 20;
    private const int NamesMax = 8;
    private const int OutputLinesMax = 10;
    private const int WaitsMax = 3;
    private const string Nearest = "; nearest: ";

    // Timers, random draws and events for operators rarely help to understand a failed test.
    private static readonly string[] Kinds =
        ["call", "stream", "operator", "action", "fault", "event", "end", "note", "lint"];

    /// <summary>The full report.</summary>
    public static string Of(
        FailedExpectation failed,
        Uri url,
        MockState state,
        IReadOnlyList<MockJournalEntry> journal,
        string file)
    {
        var text = new StringBuilder();
        text.Append(CultureInfo.InvariantCulture, $"Expectation not met {failed.Time} ");
        text.Append(CultureInfo.InvariantCulture, $"(cluster {url.Authority}, ");
        text.AppendLine(CultureInfo.InvariantCulture, $"seed {state.Seed})");
        Add(text, "expected", failed.After is > 0
            ? $"{failed.Expression} (calls and events after {failed.After})"
            : failed.Expression);
        foreach (var miss in failed.Misses)
        {
            var parts = miss.Split(Nearest, 2);
            Add(text, "seen", SpelledAs(failed.Expression, parts[0]));
            if (parts.Length == 2)
            {
                Add(text, "nearest", ShortId.Shorten(parts[1]));
            }
        }

        for (var i = 0; i < failed.Repeat.Count; i++)
        {
            Add(text, i == 0 ? "repeat" : "", failed.Repeat[i]);
        }

        // The journal is read after the state, and simulated time runs on in between.
        var told = journal
            .Where(entry => Kinds.Contains(entry.Kind) && entry.Time <= state.Clock.Now).ToArray();
        AddActions(text, told);
        AddState(text, state);
        foreach (var framework in failed.Frameworks)
        {
            AddOutput(text, framework);
        }

        AddMessages(text, told);
        Add(text, "journal", file);
        return text.ToString().TrimEnd();
    }

    /// <summary>The mock writes <c>task(web-*)</c> as <c>task:web-*</c>.</summary>
    private static string SpelledAs(string expression, string miss) => ShortCount().Replace(
        miss,
        count => expression.Contains(count.Value, StringComparison.Ordinal)
            ? count.Value
            : count.Result("count(${kind}(${matches}))"));

    /// <summary>A framework's routine soon pushes them out of the last messages.</summary>
    private static void AddActions(StringBuilder text, MockJournalEntry[] told)
    {
        var actions = told.Where(entry => entry.Kind == "action").TakeLast(ActionsMax).ToArray();
        for (var i = 0; i < actions.Length; i++)
        {
            Add(text, i == 0 ? "actions" : "", string.Create(
                CultureInfo.InvariantCulture,
                $"{actions[i].Time:HH:mm:ss.fff}  {ShortId.Shorten(actions[i].Text)}"));
        }
    }

    private static void AddState(StringBuilder text, MockState state)
    {
        Add(text, "frameworks", List(state.Frameworks.Select(one => $"{one.Name} {one.State}")));
        Add(text, "agents", Counts(state.Agents.Select(
            one => one.Partitioned ? $"{one.State} (partitioned)" : one.State)));
        Add(text, "tasks", Counts(state.Tasks.Select(one => EnumNames<TaskState>.Name(one.State))));
        if (state.Tasks.Count is > 0 and <= NamesMax)
        {
            Add(text, "", List(state.Tasks.Select(one =>
                $"{one.Id} {EnumNames<TaskState>.Name(one.State)} on {ShortId.Of(one.AgentId)}")));
        }

        if (state.Faults.Count > 0)
        {
            Add(text, "faults", List(state.Faults.Select(
                one => $"{one.Number} {one.Fault} {one.State}, fired {one.Fired}")));
        }

        for (var i = 0; i < state.Waits.Count && i < WaitsMax; i++)
        {
            Add(text, i == 0 ? "waits" : "", ShortId.Shorten(state.Waits[i].Text));
        }

        Add(text, "clock", string.Create(
            CultureInfo.InvariantCulture,
            $"{state.Clock.Now:HH:mm:ss.fff} in simulated time, {state.Clock.Speed}x")
            + (state.Clock.Paused ? ", paused" : ""));
    }

    private static void AddOutput(StringBuilder text, RunningFramework framework)
    {
        Add(text, "started", $"{framework.Name} {framework.Status}");
        foreach (var line in framework.Output.TakeLast(OutputLinesMax))
        {
            Add(text, "", $"| {line}");
        }
    }

    private static void AddMessages(StringBuilder text, MockJournalEntry[] told)
    {
        Add(text, "last messages", told.Length == 0
            ? "none"
            : $"{Math.Min(told.Length, MessagesMax)} of {told.Length}");
        foreach (var entry in told.TakeLast(MessagesMax))
        {
            text.Append(CultureInfo.InvariantCulture, $"    {entry.Sequence,6}  ");
            text.Append(CultureInfo.InvariantCulture, $"{entry.Time:HH:mm:ss.fff}  ");
            text.Append(CultureInfo.InvariantCulture, $"{Arrow(entry.Kind)} {entry.Kind,-8} ");
            text.AppendLine(Printable(ShortId.Shorten(entry.Text)));
        }
    }

    private static string Arrow(string kind) => kind switch
    {
        "call" => "->",
        "event" => "<-",
        _ => "  ",
    };

    private static void Add(StringBuilder text, string title, string content)
    {
        var label = title.Length > 0 ? title + ":" : "";
        text.Append(CultureInfo.InvariantCulture, $"  {label,-14} ");
        text.AppendLine(Printable(content));
    }

    /// <summary>
    /// A framework's output and names must not steer the terminal, nor break a report in XML.
    /// </summary>
    private static string Printable(string text) =>
        Control().Replace(Colour().Replace(text, "").Replace('\t', ' '), "·");

    private static string Counts(IEnumerable<string> words)
    {
        var counts = words.GroupBy(word => word, StringComparer.Ordinal)
            .OrderByDescending(group => group.Count())
            .ThenBy(group => group.Key, StringComparer.Ordinal)
            .Select(group => $"{group.Count()} {group.Key}");
        return string.Join(", ", counts) is { Length: > 0 } text ? text : "none";
    }

    private static string List(IEnumerable<string> words)
    {
        var all = words.ToArray();
        return all.Length == 0
            ? "none"
            : string.Join(", ", all.Take(NamesMax))
                + (all.Length > NamesMax ? $" and {all.Length - NamesMax} more" : "");
    }

    [GeneratedRegex(@"^count\((?<kind>[a-z]+):(?<matches>.*)\)(?= is [0-9])")]
    private static partial Regex ShortCount();

    [GeneratedRegex(@"\e\[[0-9;]*m")]
    private static partial Regex Colour();

    // Also the characters that change the writing direction.
    [GeneratedRegex(@"[\p{Cc}\u202A-\u202E\u2066-\u2069]")]
    private static partial Regex Control();
}

/// <summary>Writes a journal to a file that remains after the test.</summary>
internal static class JournalFile
{
    /// <summary>Maximum number of entries: as many as a mock keeps.</summary>
    public const int EntriesMax = 100_000;

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Writes entries as JSON lines.</summary>
    /// <param name="folder">Folder; null for the system's temporary folder.</param>
    /// <param name="port">Port of the cluster, used in the file name.</param>
    /// <param name="entries">The entries.</param>
    /// <returns>Path of the file, or why it was not written.</returns>
    public static string Write(
        string? folder, int port, IReadOnlyList<MockJournalEntry> entries)
    {
        var last = entries.Count == 0 ? 0 : entries[^1].Sequence;
        var name = $"mesosmock-{Environment.ProcessId}-{port}-{last}.jsonl";
        var path = Path.Combine(folder ?? Path.GetTempPath(), name);
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path) ?? ".");
            File.WriteAllLines(
                path, entries.Select(entry => JsonSerializer.Serialize(entry, Json)));
            return path;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The failed expectation matters more than its journal file.
            return $"not written: {error.Message}";
        }
    }
}
