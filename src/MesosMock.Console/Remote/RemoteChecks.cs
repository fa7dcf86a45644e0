using System.Text.Json;
using MesosMock.Client.Control;
using MesosMock.Protocol.V1;
using MesosMock.Testing;

namespace MesosMock.Console.Remote;

/// <summary>Controls the <c>grade</c> checks of a remote mock, which runs them in its own
/// process.</summary>
/// <param name="control">Sends the user's requests.</param>
/// <param name="address">The mock.</param>
/// <param name="post">Runs a request after the console's earlier ones.</param>
internal sealed class RemoteChecks(
    ControlClient control, RemoteAddress address, Action<Func<CancellationToken, Task>> post)
    : ICheckRunner
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(15);

    private volatile CheckList? _list;
    private volatile CheckRun[] _runs = [];
    private volatile string? _unavailable;
    private string? _refusal;

    public CheckList? List => _list;

    public IReadOnlyList<CheckRun> Runs => _runs;

    public string? Unavailable => _unavailable;

    public void Survey(FrameworkId framework) => post(async cancellation =>
    {
        try
        {
            // Only the list of checks is wanted here, so the request skips all check runs.
            var listing = await control
                .GetChecksAsync(framework.Value, after: long.MaxValue, cancellation)
                .ConfigureAwait(false);
            var entries = listing.Checks?.Select(EntryOf) ?? [];
            _list = new CheckList(framework, [.. entries]);
        }
        catch (Exception error) when (IsFailedRequest(error))
        {
            // The framework or the mock has gone. Ignore the error, since the snapshots show that.
        }
    });

    public void Play(CheckEntry check, FrameworkView framework) =>
        Send(cancellation => control.PlayCheckAsync(
            CheckIds.InFiles(check.Id), framework.Id.Value, cancellation));

    public void Cancel(long number) =>
        Send(cancellation => control.CancelCheckAsync(number, cancellation));

    public string? TakeRefusal() => Interlocked.Exchange(ref _refusal, null);

    /// <summary>Does nothing: the remote mock's control API already records each user
    /// action.</summary>
    public void NoteUserAction(long sequence)
    {
    }

    /// <summary>Resets the check state, because the remote mock was restarted.</summary>
    public void BeginRun()
    {
        _list = null;
        _runs = [];
        _unavailable = null;
    }

    /// <summary>Reads the check runs that are new or still running. Uses the snapshot client, whose
    /// connection survives a certificate fault.</summary>
    public async Task RefreshAsync(ControlClient snapshots, CancellationToken cancellation)
    {
        if (_unavailable is not null)
        {
            return;
        }

        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(RequestTimeout);

        // Always fetch a test run with --console again: even after its end, its result may change
        // to report a mistake in its file.
        CheckRun[] ended = _runs is [{ IsOfCommand: true }]
            ? []
            : Array.FindAll(_runs, run => run.IsOver);
        var after = ended is [.., var last] ? last.Number : 0;
        try
        {
            var listing = await snapshots.GetChecksAsync(framework: null, after, timeout.Token)
                .ConfigureAwait(false);
            var newer = listing.Runs?.Select(RunOf) ?? [];
            _runs = [.. ended.Concat(newer).TakeLast(CheckRun.KeptMax)];
            _unavailable = listing.Unavailable;
        }
        catch (Exception error) when (IsFailedRequest(error))
        {
            // If the error persists, the request for the next snapshot reports it.
        }
    }

    private static bool IsFailedRequest(Exception error) =>
        error is ControlException || IsConnectionError(error);

    private static bool IsConnectionError(Exception error) =>
        error is HttpRequestException or JsonException or IOException or OperationCanceledException;

    private static CheckEntry EntryOf(ListedCheck check) => new(
        CheckIds.Current(check.Id), check.Description)
    {
        Obstacle = check.Obstacle,
        MayEndFramework = check.MayEndFramework,
    };

    private static CheckRun RunOf(ListedRun run) =>
        new(new CheckEntry(CheckIds.Current(run.Check), run.Description), run.Framework)
        {
            Number = run.Number,
            FrameworkId = new(run.FrameworkId),
            State = StateOf<CheckState>(run.State),
            Sentence = run.Explanation,
            OwnSummary = run.HasOwnSummary ? run.Summary : null,
            Story = run.Story,
            StartEntry = run.StartSeq,
            LastEntry = run.EndSeq ?? long.MaxValue,
            OtherActions = run.OtherActions,
            Note = run.Note,
            TimeLeft = run.SecondsLeft is { } left ? TimeSpan.FromSeconds(left) : null,
            IsOfCommand = run.OfCommand,
            Steps = [.. run.Steps.Select(StepOf)],
        };

    private static StepView StepOf(ListedStep step) =>
        new(step.Step, step.Text, StateOf<StepState>(step.State), step.Detail);

    private static T StateOf<T>(string word)
        where T : struct, Enum =>
        Enum.Parse<T>(word.Replace("_", "", StringComparison.Ordinal), ignoreCase: true);

    private void Send(Func<CancellationToken, Task> request) => post(async cancellation =>
    {
        try
        {
            await request(cancellation).ConfigureAwait(false);
        }
        catch (ControlException refused)
        {
            _refusal = refused.Message;
        }
        catch (Exception error) when (IsConnectionError(error))
        {
            _refusal = address.Explain(error);
        }
    });
}
