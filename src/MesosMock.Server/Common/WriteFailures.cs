using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.Server.Common;

/// <summary>The files of a run that lack something. The log, the consoles, the web page and the
/// run's last lines all tell of them from here. It outlives a cluster, and is thread-safe.
/// </summary>
internal sealed class WriteFailures
{
    /// <summary>Each <c>record start</c> can add a file. Beyond this many, the oldest journal file
    /// leaves the list.</summary>
    public const int JournalFilesMax = 16;

    private readonly Lock _lock = new();
    private volatile ImmutableList<WriteFailure> _all = [];

    /// <summary>Gets one line when a file joins the list.</summary>
    public ILogger Logger { get; set; } = NullLogger.Instance;

    /// <summary>The failures, oldest first, each with its latest cause.</summary>
    public IReadOnlyList<WriteFailure> All => _all;

    public bool Has(RunFile file, string path) => Find(file, path) is not null;

    public void Add(WriteFailure failure)
    {
        lock (_lock)
        {
            if (Find(failure.File, failure.Path) is { } known)
            {
                _all = _all.Replace(known, failure);
                return;
            }

            var all = _all.Add(failure);
            var journals = all.FindAll(one => one.File == RunFile.Journal);
            _all = journals.Count > JournalFilesMax ? all.Remove(journals[0]) : all;
        }

        // The line may fail in the log file, which then calls this method again.
        Logger.WriteFailed(failure.Text);
    }

    /// <summary>Forgets the failure of a file that is whole again, or begins anew.</summary>
    public void Remove(RunFile file, string path)
    {
        lock (_lock)
        {
            _all = _all.RemoveAll(failure => failure.File == file && failure.Path == path);
        }
    }

    private WriteFailure? Find(RunFile file, string path) =>
        _all.Find(failure => failure.File == file && failure.Path == path);
}
