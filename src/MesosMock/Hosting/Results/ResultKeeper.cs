namespace MesosMock.Hosting;

/// <summary>A cluster whose results are kept, in this process or in another.</summary>
/// <param name="ReadAsync">Reads the results at little cost; null if there are none yet.</param>
/// <param name="TakeViewAsync">Takes a snapshot with the timeline.</param>
internal sealed record ResultSource(
    Func<Task<ClusterResults?>> ReadAsync, Func<Task<ObservedView?>> TakeViewAsync);

/// <summary>Collects the results of a run while it goes on, and keeps the page of <c>--html</c> up
/// to date, so that a killed run leaves what it had found.</summary>
/// <param name="path">The file of <c>--html</c>; null for none.</param>
/// <param name="time">Real time.</param>
internal sealed class ResultKeeper(string? path, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    // The pause after the page was written, as a multiple of the time that took, so that a large
    // cluster's page takes a small part of a processor. A new failure does not wait for it.
    private const int PausePerCost = 20;

    private Exception? _internalError;
    private long _writtenAt;
    private TimeSpan _pause;
    private bool _isPageStale;
    private bool _hasUnwrittenFailure;
    private Task _writing = Task.CompletedTask;

    public RunResults Results { get; } = new();

    /// <summary>The files of the run that could not be written, the page among them.</summary>
    public WriteFailures Failures { get; } = new();

    private ResultsPage Page => field ??= new(Results);

    /// <summary>Follows a cluster, and reads it a last time when it is about to end.</summary>
    /// <param name="source">The cluster.</param>
    /// <param name="end">Completes when the cluster is about to end.</param>
    public async Task FollowAsync(ResultSource source, Task end)
    {
        while (!end.IsCompleted)
        {
            await StartUpdateAsync(source, isLast: false);
            await Task.WhenAny(_writing, end);
            await end.WaitAsync(Interval, time)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        // A fresh cluster must not wait for the file. Its first update writes that, or Finish does.
        await StartUpdateAsync(source, isLast: true);
    }

    /// <summary>Writes the page for the last time. A pipe or a device gets only this one.</summary>
    /// <param name="listed">Findings that the caller prints itself.</param>
    /// <param name="outcome">The run's outcome if the page can be written; null for none.</param>
    /// <returns>The lines for the terminal.</returns>
    public List<string> Finish(IEnumerable<Finding> listed, RunOutcome? outcome)
    {
        List<string> lines = [.. Results.Describe(listed)];
        if (path is not null)
        {
            _writing.Wait();
            if (TryWrite(path, Page.Prepare(outcome)))
            {
                lines.Add(SafeText.Of($"report: {path}"));
            }
        }

        lines.AddRange(Failures.All.Select(failure => failure.Text));
        if (_internalError is { } error)
        {
            lines.Add(SafeText.Of($"the report is incomplete: {error.GetType().Name}"));
        }

        return lines;
    }

    /// <summary>Reads the results, and writes the page if that is due.</summary>
    public async Task UpdateAsync(ResultSource source, bool isLast)
    {
        await StartUpdateAsync(source, isLast);
        await _writing;
    }

    private async Task StartUpdateAsync(ResultSource source, bool isLast)
    {
        if (await source.ReadAsync() is not { } cluster)
        {
            return;
        }

        _isPageStale |= Results.Update(cluster);
        _isPageStale |= path is not null && Failures.Has(RunFile.Report, path);
        var hasNewFailure = Results.Current.Any(
            result => result.HasGoneWrong && result.Evidence?.Verdict != result.Verdict);
        var isUrgent = hasNewFailure || _hasUnwrittenFailure;
        var isDue = _isPageStale && (isUrgent || time.GetElapsedTime(_writtenAt) >= _pause);
        if (path is null || !(isDue || isLast))
        {
            return;
        }

        var start = time.GetTimestamp();

        // A remote mock may have started a fresh cluster in between.
        if (await source.TakeViewAsync() is { } view && view.StartedAt == cluster.StartedAt)
        {
            UpdatePage(view, isLast);
        }

        if (isLast || !_writing.IsCompleted)
        {
            _hasUnwrittenFailure |= hasNewFailure;
            return;
        }

        _isPageStale = false;
        _hasUnwrittenFailure = false;
        var write = Page.Prepare();
        _writing = Task.Run(() =>
        {
            Write(path, write);
            _writtenAt = time.GetTimestamp();
            _pause = time.GetElapsedTime(start) * PausePerCost;
        });
    }

    private void Write(string file, Action<Stream> write)
    {
        try
        {
            if (!StreamPaths.IsStream(file))
            {
                TryWrite(file, write);
            }
        }
        catch (Exception error)
        {
            // A mistake in the page must not lose the run's verdicts; the end reports it.
            _internalError = error;
        }
    }

    private bool TryWrite(string file, Action<Stream> write)
    {
        if (!UserFile.TryWrite(file, OutputKind.HtmlReport, write, out var cause))
        {
            Failures.Add(new(RunFile.Report, file, cause));
            return false;
        }

        Failures.Remove(RunFile.Report, file);
        return true;
    }

    private void UpdatePage(ObservedView view, bool isLast)
    {
        try
        {
            Page.Update(view, isLast);
        }
        catch (Exception error)
        {
            // A mistake in an export must not end the run or lose its verdicts; the end reports it.
            _internalError = error;
        }
    }
}
