using System.Runtime.InteropServices;

namespace MesosMock.Hosting;

/// <summary>
/// Reloads the configuration after its file has changed and stayed unchanged for a moment, because
/// editors write in several steps. SIGHUP reloads it at once in headless runs; with a console it
/// has another meaning. It polls, since notifications miss what happens behind links and mounts.
/// </summary>
internal sealed class ConfigurationWatcher : IDisposable
{
    /// <summary>The time between two polls of the file.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// The number of polls before an empty configuration file is reloaded. With <c>program &gt;
    /// file</c>, a shell empties the file before the program that fills it has started.
    /// </summary>
    public const int PollsWhileEmpty = 50;

    private readonly SemaphoreSlim _reloadLock = new(1);
    private readonly Lock _pollLock = new();
    private readonly string _path;
    private readonly ITimer? _timer;
    private readonly Func<Task> _reload;
    private readonly PosixSignalRegistration? _signal;
    private (DateTime Time, long Length)? _loadedStamp;
    private (DateTime Time, long Length)? _polledStamp;
    private int _unchangedPolls;

    /// <summary>Starts to watch the configuration file.</summary>
    /// <param name="path">The file.</param>
    /// <param name="reloadsOnHangUp">Whether SIGHUP reloads the file as well.</param>
    /// <param name="time">Clock for the polls.</param>
    /// <param name="reload">Reloads the file.</param>
    public ConfigurationWatcher(
        string path, bool reloadsOnHangUp, TimeProvider time, Func<Task> reload)
    {
        _path = Path.GetFullPath(path);
        _reload = reload;

        // A configuration from a pipe or a device is not watched, since it can be read only once.
        if (!StreamPaths.IsStream(_path))
        {
            _polledStamp = FindStamp();
            _loadedStamp = _polledStamp;
            _timer = time.CreateTimer(_ => Poll(), state: null, Interval, Interval);
        }

        if (reloadsOnHangUp && !OperatingSystem.IsWindows())
        {
            _signal = PosixSignalRegistration.Create(PosixSignal.SIGHUP, OnSignal);
        }
    }

    public void Dispose()
    {
        _signal?.Dispose();
        _timer?.Dispose();
    }

    /// <returns>Null while there is no such file.</returns>
    private (DateTime Time, long Length)? FindStamp()
    {
        try
        {
            var linkTarget = File.ResolveLinkTarget(_path, returnFinalTarget: true);
            var file = new FileInfo(linkTarget?.FullName ?? _path);
            return (file.LastWriteTimeUtc, file.Length);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The configuration file is briefly unreadable while an editor replaces it.
            return null;
        }
    }

    private void Poll()
    {
        lock (_pollLock)
        {
            var stamp = FindStamp();
            if (stamp != _polledStamp)
            {
                _polledStamp = stamp;
                _unchangedPolls = 0;
                return;
            }

            _unchangedPolls++;
            if (stamp is null || stamp == _loadedStamp)
            {
                return;
            }

            if (stamp.Value.Length == 0 && _unchangedPolls < PollsWhileEmpty)
            {
                return;
            }

            _loadedStamp = stamp;
        }

        _ = ReloadAsync();
    }

    private void OnSignal(PosixSignalContext context)
    {
        context.Cancel = true;
        _ = ReloadAsync();
    }

    private async Task ReloadAsync()
    {
        await _reloadLock.WaitAsync().ConfigureAwait(false);
        try
        {
            await _reload().ConfigureAwait(false);
        }
        finally
        {
            _reloadLock.Release();
        }
    }
}
