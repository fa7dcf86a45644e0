using System.Collections.Concurrent;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using MesosMock.Client.Files;
using MesosMock.Server.Control;

namespace MesosMock.Testing;

/// <summary>Waits for what a test expects, and reports what happened instead.</summary>
internal sealed class ClusterWaits(ControlClient control, Uri url)
{
    // The mock has just answered. If a busy computer ran into this limit, the test would get a
    // cancellation in place of its report.
    private static readonly TimeSpan ReportTimeoutMin = TimeSpan.FromMinutes(2);

    /// <summary>Default timeout of a wait, in real time.</summary>
    public TimeSpan DefaultTimeout => StatedTimeout ?? MockCluster.DefaultTimeout;

    /// <summary>The option <c>Timeout</c>; null unless the test has set it.</summary>
    public TimeSpan? StatedTimeout { get; init; }

    /// <summary>Folder for journals; null for the system's temporary folder.</summary>
    public string? JournalFolder { get; init; }

    /// <summary>Expectations count only the calls and events after this journal entry.</summary>
    public long Start { get; set; }

    /// <summary>Gives a task that completes on an internal error of the mock's current cluster;
    /// null for a remote mock.</summary>
    public Func<Task<Exception>>? FindInternalError { get; init; }

    /// <summary>The test that made the cluster; null if none did, as in a fixture.</summary>
    public string? Test { get; init; }

    /// <summary>The frameworks that the cluster started. The report of a failed expectation shows
    /// their output.</summary>
    public ConcurrentQueue<RunningFramework> Frameworks { get; } = new();

    public Task EndFrameworksAsync() =>
        Task.WhenAll(Frameworks.Select(started => started.DisposeAsync().AsTask()));

    /// <summary>Ends the frameworks, and leaves them out of the reports on a fresh cluster.
    /// </summary>
    public async Task EndClusterAsync()
    {
        try
        {
            await EndFrameworksAsync().ConfigureAwait(false);
        }
        finally
        {
            Frameworks.Clear();
        }
    }

    /// <summary>Waits until an expression holds.</summary>
    /// <returns>The number of the journal's newest entry when the expression held.</returns>
    /// <exception cref="ExpectationException">The expression did not hold in time.</exception>
    public async Task<long> HoldsAsync(
        string expression, TimeSpan? within, long? after, CancellationToken cancellationToken)
    {
        // Looks up the test's name now: after the first await the test method is no longer on the
        // call stack.
        var test = TestRun.FindName();
        var timeout = within ?? DefaultTimeout;
        var report = await WaitAsync(expression, timeout, after, cancellationToken)
            .ConfigureAwait(false);
        if (report.IsMet)
        {
            ShowNotes(report);
            return report.Sequence.Value;
        }

        var unmet = UnmetOf(report);
        var time = report is { IsFinal: true, NotMet: { } reason }
            ? reason
            : $"within {timeout.TotalSeconds:0.###} s";
        var failed = new FailedExpectation(time, expression, unmet, after)
        {
            NoOffers = report.NoOffers ?? [],
            Notes = report.Notes ?? [],
        };
        throw await CreateFailureAsync(failed, test, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Waits, and checks that a wait expression stays false.</summary>
    /// <exception cref="ExpectationException">The expression held, or the journal is
    /// incomplete.</exception>
    public async Task NeverHoldsAsync(
        string expression, TimeSpan during, long? after, CancellationToken cancellationToken)
    {
        var test = TestRun.FindName();
        var report = await WaitAsync(expression, during, after, cancellationToken)
            .ConfigureAwait(false);
        if (report.IsMet || report.Forgotten)
        {
            var unmet = report.IsMet
                ? [new Unmet($"it held at journal entry {report.Sequence}")]
                : UnmetOf(report);
            var failed = new FailedExpectation(
                $"within {during.TotalSeconds:0.###} s", $"never {expression}", unmet, after);
            throw await CreateFailureAsync(failed, test, cancellationToken).ConfigureAwait(false);
        }

        ShowNotes(report);
    }

    /// <exception cref="ExpectationException">The framework was not steady in time.</exception>
    public Task IsSteadyAsync(TimeSpan? within, CancellationToken cancellationToken) =>
        JudgeAsync(action: null, within ?? StatedTimeout, cancellationToken);

    /// <exception cref="ExpectationException">The framework has not recovered, or the action hit no
    /// target.</exception>
    public async Task RecoversAsync(
        string action, TimeSpan? within, CancellationToken cancellationToken)
    {
        // Rejects a null action: the mock would inject no failure, and the test would wrongly pass.
        ArgumentNullException.ThrowIfNull(action);
        await JudgeAsync(action, within, cancellationToken).ConfigureAwait(false);
    }

    /// <exception cref="ExpectationException">The linter has a finding.</exception>
    public async Task HasNoFindingsAsync(string severity, CancellationToken cancellationToken)
    {
        var test = TestRun.FindName();
        var lint = await control.GetLintAsync(
            severity, after: Start, cancellationToken: cancellationToken).ConfigureAwait(false);
        var counted = lint.Findings.Where(finding => !finding.Ignored);
        Unmet[] found =
        [
            .. counted.Select(finding => new Unmet(
                $"{finding.Severity} {finding.Rule}: {finding.Message}. {finding.Remedy}")),
        ];
        if (found.Length > 0)
        {
            var failed = new FailedExpectation(
                "so far", $"not lint({severity})", found, After: null);
            throw await CreateFailureAsync(failed, test, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Creates the exception for a failed scenario, with its report, the journal, and how
    /// to rerun it.</summary>
    public async Task<ExpectationException> FailAsync(string report, ulong seed)
    {
        var journal = await control.GetJournalAsync(limit: JournalFile.EntriesMax)
            .ConfigureAwait(false);
        var file = JournalFile.Write(JournalFolder, url.Port, journal);
        return new($"{report}\njournal: {file}\nagain: {TestRun.CommandFor(Test, seed)}", journal);
    }

    private static void ShowNotes(WaitReport report)
    {
        foreach (var clause in report.Unverified ?? [])
        {
            // Writes to standard output, the only channel that all test runners support.
            System.Console.WriteLine($"not verified: {clause}");
        }

        if (report.Weakness is { } weakness)
        {
            System.Console.WriteLine($"weak: {weakness}");
        }
    }

    private static Unmet[] UnmetOf(WaitReport report)
    {
        return [.. report.Nearest.Zip(report.Unmet ?? [], Combine)];

        static Unmet Combine(string text, UnmetCondition parts) =>
            new(text) { Seen = parts.Seen, Nearest = parts.Nearest };
    }

    /// <exception cref="ExpectationException">The verdict is not a pass.</exception>
    private async Task JudgeAsync(
        string? action, TimeSpan? timeout, CancellationToken cancellationToken)
    {
        var test = TestRun.FindName();
        var report = await AskAsync(
            token => control.JudgeRecoveryAsync(action, timeout, Start, token), cancellationToken)
            .ConfigureAwait(false);
        if (!report.IsMet)
        {
            // Each answer that is no pass has both texts.
            var failed = new FailedExpectation(
                report.NotMet!, report.Expected!, UnmetOf(report), After: null)
            {
                NoOffers = report.NoOffers ?? [],
                Notes = report.Notes ?? [],
            };
            throw await CreateFailureAsync(failed, test, cancellationToken).ConfigureAwait(false);
        }

        ShowNotes(report);
    }

    private Task<WaitReport> WaitAsync(
        string expression, TimeSpan time, long? after, CancellationToken cancellationToken) =>
        AskAsync(
            token => control.WaitAsync(expression, time, after ?? Start, token), cancellationToken);

    /// <summary>Waits for a control API response, or fails if the mock has an internal error and so
    /// will never respond.</summary>
    private async Task<T> AskAsync<T>(
        Func<CancellationToken, Task<T>> ask, CancellationToken cancellationToken)
    {
        if (FindInternalError?.Invoke() is not { } internalError)
        {
            return await ask(cancellationToken).ConfigureAwait(false);
        }

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var wait = ask(stop.Token);
        var first = await Task.WhenAny(wait, internalError).ConfigureAwait(false);
        if (first == wait)
        {
            return await wait.ConfigureAwait(false);
        }

        await stop.CancelAsync().ConfigureAwait(false);
        var error = await internalError.ConfigureAwait(false);
        throw new InvalidOperationException(
            $"internal error in the mock: {error.Message}", error);
    }

    private async Task<ExpectationException> CreateFailureAsync(
        FailedExpectation failed, string? test, CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        stop.CancelAfter(DefaultTimeout > ReportTimeoutMin ? DefaultTimeout : ReportTimeoutMin);
        var state = await control.GetStateAsync(
            "seed,clock,agents,frameworks,tasks,faults,waits", cancellationToken: stop.Token)
            .ConfigureAwait(false);
        var journal = await control.GetJournalAsync(
            limit: JournalFile.EntriesMax, cancellationToken: stop.Token).ConfigureAwait(false);
        var file = JournalFile.Write(JournalFolder, url.Port, journal);
        var isRemote = FindInternalError is null;
        var command = TestRun.CommandFor(test ?? Test, isRemote ? null : state.Seed);
        failed = failed with
        {
            After = failed.After ?? Start,
            Started =
                [.. Frameworks.Select(item => ($"{item.Name} {item.Status}", item.MaskedOutput))],
            Repeat = isRemote
                ? [command, $"after a new start of the mock with --seed {state.Seed}"]
                : [command],
        };
        var stories = await control.GetStoriesAsync(stop.Token).ConfigureAwait(false);
        var lint = await ReadLintAsync(stop.Token).ConfigureAwait(false);
        return new(FailureReport.Of(failed, url, state, journal, file, stories, lint), journal);
    }

    /// <returns>Null if the linter is off.</returns>
    private async Task<LintReport?> ReadLintAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await control.GetLintAsync(cancellationToken: cancellationToken)
                .ConfigureAwait(false);
        }
        catch (ControlException)
        {
            return null;
        }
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
        var name = $"mesosmock-{Environment.ProcessId}-{port}-{last}";
        var stem = Path.Combine(folder ?? Path.GetTempPath(), name);

        // After a reset, the journal of another test may end with the same number.
        var path = $"{stem}.jsonl";
        for (var copy = 2; File.Exists(path); copy++)
        {
            path = $"{stem}-{copy}.jsonl";
        }

        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path) ?? ".");
            var lines = entries.Select(entry => $"{JsonSerializer.Serialize(entry, Json)}\n");
            UserFile.Write(path, OutputKind.Empty, Encoding.UTF8.GetBytes(string.Concat(lines)));
            return path;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // An error in writing the journal file must not hide the failed expectation.
            return $"not written: {error.Message}";
        }
    }
}
