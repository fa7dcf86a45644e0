using MesosMock.Protocol.V1;

namespace MesosMock.Hosting;

/// <summary>Plays checks for the console, outside its thread.</summary>
internal sealed class ConsoleChecks(LiveChecks live) : ICheckRunner, IAsyncDisposable
{
    // A mock that has failed never answers a check that wants to end.
    private static readonly TimeSpan EndTimeMax = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private volatile CheckList? _list;
    private volatile CheckRun? _run;
    private CancellationTokenSource? _stop;
    private Task _looking = Task.CompletedTask;
    private bool _isDisposed;

    public CheckList? List => _list;

    public CheckRun? Run => _run;

    /// <summary>Completes when the last check has ended.</summary>
    public Task Playing { get; private set; } = Task.CompletedTask;

    public void Survey(FrameworkId framework)
    {
        var earlier = _looking;
        _looking = Task.Run(async () =>
        {
            await earlier.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _list = new(framework, [.. (await live.ListAsync(framework)).Select(EntryOf)]);
        });
    }

    public void Play(CheckEntry check, FrameworkView framework)
    {
        lock (_lock)
        {
            if (_isDisposed || _run is { IsOver: false })
            {
                return;
            }

            _stop?.Dispose();
            _stop = new();
            var token = _stop.Token;
            var run = _run = new(check, framework.Info.Name);
            Playing = Task.Run(() => PlayAsync(run, framework.Id, token), CancellationToken.None);
        }
    }

    public void Cancel()
    {
        lock (_lock)
        {
            _stop?.Cancel();
        }
    }

    public async ValueTask DisposeAsync()
    {
        lock (_lock)
        {
            _isDisposed = true;
            _stop?.Cancel();
            _stop?.Dispose();
            _stop = null;
        }

        await Playing.WaitAsync(EndTimeMax, live.Time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static CheckEntry EntryOf((Check Check, string? Obstacle) row) =>
        new(row.Check.Id, row.Check.Description)
        {
            Obstacle = row.Obstacle,
            MayEndFramework = LiveChecks.MayEndFramework(row.Check),
        };

    private static CheckState StateOf(Verdict verdict) => verdict switch
    {
        Verdict.Skipped => CheckState.Cancelled,
        Verdict.Pass => CheckState.Pass,
        Verdict.Weak => CheckState.Weak,
        Verdict.Fail => CheckState.Fail,
        Verdict.NotApplicable => CheckState.NotApplicable,
        _ => CheckState.Unclear,
    };

    private async Task PlayAsync(CheckRun run, FrameworkId id, CancellationToken cancellationToken)
    {
        var (state, sentence) = (CheckState.Unclear, "");
        try
        {
            var play = new LivePlay(live, CheckCatalogue.Find(run.Entry.Id), id, story =>
                _run = run = run with { State = CheckState.Playing, Story = story ?? run.Story });
            var result = await play.RunAsync(cancellationToken);
            (state, sentence) = (StateOf(result.Verdict), ShortId.Words(result.Sentence));
        }
        catch (Exception error)
        {
            // An error in a check must not stop the mock; the console shows it.
            sentence = $"stopped by an internal error: {error.Message}";
        }

        _run = run with
        {
            State = state,
            Sentence = sentence,
            LastEntry = live.Server.Journal.Last,
        };
    }
}
