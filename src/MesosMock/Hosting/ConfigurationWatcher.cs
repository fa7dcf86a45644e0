using System.Runtime.InteropServices;

namespace MesosMock.Hosting;

/// <summary>
/// Reloads the configuration after its file has changed and stayed unchanged for a moment, because
/// editors write in several steps. SIGHUP reloads it at once in headless runs; with a console it
/// has another meaning. It polls, since notifications miss what happens behind links and mounts.
/// </summary>
internal sealed class ConfigurationWatcher : IDisposable
{
    /// <summary>The time between two looks at the file.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    /// <summary>A shell empties a file before the program that fills it has started.</summary>
    public const int LooksWhileEmpty = 50;

    private readonly SemaphoreSlim _turn = new(1);
    private readonly Lock _looking = new();
    private readonly string _path;
    private readonly ITimer? _timer;
    private readonly Func<Task> _reload;
    private readonly PosixSignalRegistration? _signal;
    private (DateTime Time, long Length)? _loaded;
    private (DateTime Time, long Length)? _seen;
    private int _equalLooks;

    /// <summary>Starts to watch.</summary>
    /// <param name="path">The file.</param>
    /// <param name="listens">Whether SIGHUP reloads the file as well.</param>
    /// <param name="time">Clock for the looks.</param>
    /// <param name="reload">Reloads the file.</param>
    public ConfigurationWatcher(string path, bool listens, TimeProvider time, Func<Task> reload)
    {
        (_path, _reload) = (Path.GetFullPath(path), reload);

        // Pipes and devices can only be read once.
        if (!UserFile.IsDevice(_path))
        {
            _loaded = _seen = FindStamp();
            _timer = time.CreateTimer(_ => Look(), null, Interval, Interval);
        }

        _signal = listens && !OperatingSystem.IsWindows()
            ? PosixSignalRegistration.Create(PosixSignal.SIGHUP, OnSignal)
            : null;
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
            var file = new FileInfo(
                File.ResolveLinkTarget(_path, returnFinalTarget: true)?.FullName ?? _path);
            return (file.LastWriteTimeUtc, file.Length);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // An editor is replacing it.
            return null;
        }
    }

    private void Look()
    {
        lock (_looking)
        {
            var stamp = FindStamp();
            (_equalLooks, _seen) = (stamp == _seen ? _equalLooks + 1 : 0, stamp);
            if (stamp is null || stamp == _loaded
                || _equalLooks < (stamp.Value.Length == 0 ? LooksWhileEmpty : 1))
            {
                return;
            }

            _loaded = stamp;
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
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            await _reload().ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }
    }
}
