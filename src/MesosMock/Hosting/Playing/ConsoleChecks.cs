using MesosMock.Protocol.V1;
using MesosMock.Server.Control;

namespace MesosMock.Hosting;

/// <summary>Plays the checks of <c>grade</c> for the local console and the control API, outside
/// their threads.</summary>
internal sealed class ConsoleChecks(LiveChecks live) : ICheckRunner, ICheckHost, IAsyncDisposable
{
    // Limits the wait for a cancelled check, which never ends if the mock has failed.
    private static readonly TimeSpan EndTimeMax = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private volatile CheckList? _list;
    private volatile CheckRun[] _runs = [];
    private string? _refusal;
    private CancellationTokenSource? _stop;
    private Action? _cancelTest;
    private Task _survey = Task.CompletedTask;
    private bool _isDisposed;

    public CheckList? List => _list;

    public IReadOnlyList<CheckRun> Runs => _runs;

    /// <summary>Completes when the most recently started <c>grade</c> check has ended.</summary>
    public Task Playing { get; private set; } = Task.CompletedTask;

    public void Survey(FrameworkId framework)
    {
        // Queries for the applicable grade checks run one after the other, so that an older result
        // cannot overwrite a newer one.
        var earlier = _survey;
        _survey = Task.Run(async () =>
        {
            await earlier.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _list = new CheckList(framework, await ListAsync(framework));
        });
    }

    public async Task<IReadOnlyList<CheckEntry>> ListAsync(FrameworkId framework)
    {
        var rows = await live.ListAsync(framework);
        return [.. rows.Select(EntryOf)];
    }

    public void Play(CheckEntry check, FrameworkView framework)
    {
        var started = Begin(check, framework);
        if (started is null)
        {
            _refusal = "another check has just begun";
        }
    }

    public bool StopsProcess(CheckEntry check) =>
        LiveChecks.StopsProcess(CheckCatalogue.Find(check.Id));

    public string? TakeRefusal() => Interlocked.Exchange(ref _refusal, null);

    public CheckRun? Begin(CheckEntry check, FrameworkView framework)
    {
        var run = new CheckRun(check, framework.Info.Name) { FrameworkId = framework.Id };
        return Begin(run, async token =>
        {
            var known = CheckCatalogue.Find(check.Id);
            var play = new LivePlay(live, known, framework.Id, ShowProgress) { OnWait = ShowWait };
            var result = await play.RunAsync(token);
            var sentence = result.WithQuestion(result.Sentence);
            End(new(check.Id, result.Judgement, sentence) { OwnSummary = result.Summary });
        });
    }

    /// <summary>Plays a <c>grade</c> check or a scenario for a user's test, which waits for its
    /// verdict.</summary>
    public async Task<PlayOutcome> RunAsync(
        CheckRun planned,
        Func<CancellationToken, Task<PlayOutcome>> play,
        CancellationToken cancellationToken)
    {
        var played = new TaskCompletionSource<PlayOutcome>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        var run = Begin(planned, async token =>
        {
            var playing = play(token);
            try
            {
                End(await playing);
            }
            finally
            {
                played.SetFromTask(playing);
            }
        });
        if (run is null)
        {
            return PlayOutcome.Refuse("another check or scenario still plays; wait for it");
        }

        await using var cancellation = cancellationToken.Register(() => Cancel(run.Number));
        return await played.Task;
    }

    /// <summary>Replays the actions of a story on a cluster that has just started.</summary>
    /// <param name="title">Names the story.</param>
    /// <param name="play">Plays the story, and returns its verdict.</param>
    /// <param name="onEnd">Receives the run with the story's verdict.</param>
    public void BeginReplay(
        string title, Func<CancellationToken, Task<PlayOutcome>> play, Action<CheckRun> onEnd)
    {
        Begin(CreateFirstRun(new CheckEntry(CheckEntry.ReplayId, title)), async token =>
        {
            EndFirst(await play(token));
            onEnd(_runs[0]);
        });
    }

    /// <summary>Lists the check or scenario started with <c>--console</c> as the first check run.
    /// The caller plays it, since it may need several clusters.</summary>
    public void BeginTest(CheckEntry entry, Action cancel)
    {
        lock (_lock)
        {
            var run = CreateFirstRun(entry);
            _runs = [run with { Number = 1, State = CheckState.Playing, IsOfCommand = true }];
            _cancelTest = cancel;
        }
    }

    /// <summary>Updates the first listed check run: the story replay or the <c>--console</c> test
    /// with which this cluster began.</summary>
    public void ChangeFirst(Func<CheckRun, CheckRun> change)
    {
        lock (_lock)
        {
            _runs = Array.ConvertAll(_runs, run => run.Number == 1 ? change(run) : run);
        }
    }

    public void EndFirst(PlayOutcome outcome) => ChangeFirst(run => WithEnd(run, outcome));

    public void Cancel(long number)
    {
        lock (_lock)
        {
            if (_runs is [.., var last] && last.Number == number)
            {
                _stop?.Cancel();
                if (last is { IsOfCommand: true, IsOver: false })
                {
                    _cancelTest?.Invoke();
                }
            }
        }
    }

    public void NoteUserAction(long sequence)
    {
        if (_runs is [.., var last] && last.Owns(sequence))
        {
            ChangeLast(run => WithOtherAction(run, sequence));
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

    private static CheckRun CreateFirstRun(CheckEntry entry) => new(entry, "the framework")
    {
        FrameworkId = new FrameworkId(""),
        Note = "the framework is starting",
    };

    private static CheckRun WithOtherAction(CheckRun run, long sequence)
    {
        var kept = run.OtherActions.TakeLast(KeptStories.StoriesMax - 1);
        return run with { OtherActions = [.. kept, sequence] };
    }

    private static CheckEntry EntryOf((Check Check, string? Obstacle) row) =>
        new(row.Check.Id, DescriptionOf(row.Check))
        {
            Obstacle = row.Obstacle,
            MayEndFramework = LiveChecks.MayEndFramework(row.Check),
        };

    private static string DescriptionOf(Check check) =>
        check.IsFromStart ? $"{check.Description} It starts a fresh cluster." : check.Description;

    public static CheckState StateOf(Verdict verdict) => verdict switch
    {
        Verdict.Skipped => CheckState.Cancelled,
        Verdict.Pass => CheckState.Pass,
        Verdict.Weak => CheckState.Weak,
        Verdict.Fail => CheckState.Fail,
        Verdict.NotApplicable => CheckState.NotApplicable,
        _ => CheckState.Unclear,
    };

    /// <returns>The run with its number; null while another one plays.</returns>
    private CheckRun? Begin(CheckRun planned, Func<CancellationToken, Task> play)
    {
        lock (_lock)
        {
            var last = _runs.LastOrDefault();
            var isAnotherPlaying = last is { IsOver: false };
            if (_isDisposed || isAnotherPlaying)
            {
                return null;
            }

            _stop?.Dispose();
            _stop = new CancellationTokenSource();
            var token = _stop.Token;
            var run = planned with
            {
                Number = last is null ? 1 : last.Number + 1,
                StartEntry = live.Server.Journal.Last,
            };
            _runs = [.. _runs.TakeLast(CheckRun.KeptMax - 1), run];
            Playing = Task.Run(() => PlayAsync(play, token), CancellationToken.None);
            return run;
        }
    }

    private async Task PlayAsync(
        Func<CancellationToken, Task> play, CancellationToken cancellationToken)
    {
        try
        {
            await play(cancellationToken);
        }
        catch (Exception error)
        {
            // An error in a check must not stop the mock; the console shows it.
            End(new(Title: "", Verdicts.Broken, $"stopped by an internal error: {error.Message}"));
        }
    }

    public void ShowProgress(long? story) =>
        ChangeLast(run => run with { State = CheckState.Playing, Story = story ?? run.Story });

    private void ShowWait(string? wait) =>
        ChangeLast(run => run.IsOver ? run : run with { Note = wait });

    private void End(PlayOutcome outcome) => ChangeLast(run => WithEnd(run, outcome));

    private CheckRun WithEnd(CheckRun run, PlayOutcome outcome) => run with
    {
        State = StateOf(outcome.Verdict),
        Sentence = StorySteps.Keep(outcome.Sentence),
        OwnSummary = outcome.OwnSummary is { } summary ? StorySteps.Keep(summary) : null,
        Note = null,
        LastEntry = Math.Min(run.LastEntry, live.Server.Journal.Last),
    };

    private void ChangeLast(Func<CheckRun, CheckRun> change)
    {
        lock (_lock)
        {
            _runs = [.. _runs.SkipLast(1), change(_runs[^1])];
        }
    }
}
