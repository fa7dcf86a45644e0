using System.Globalization;
using System.Text.RegularExpressions;
using Serilog.Core;
using Serilog.Events;

namespace MesosMock.Hosting;

/// <summary>The dated files of <c>[log] file</c>. As a sink it deletes the oldest ones, because
/// Serilog's own retention goes by names alone, and would delete other programs' logs.</summary>
/// <param name="path">The value of <c>[log] file</c>.</param>
/// <param name="time">Real time.</param>
internal sealed partial class LogFiles(string path, TimeProvider time) : ILogEventSink
{
    public const int KeptMax = 31;

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    private readonly string _folder = Path.GetDirectoryName(Path.GetFullPath(path)) ?? ".";
    private readonly Lock _lock = new();
    private long? _deletedAt;

    /// <summary>Why the log cannot be written; null if it can. Serilog opens its file late, and
    /// hides errors.</summary>
    public string? FindProblem()
    {
        var today = time.GetLocalNow().ToString("yyyyMMdd", CultureInfo.InvariantCulture);
        var refusals =
            from file in FindFiles()
            where file.Date == today
            let refusal = UserFile.FindRefusal(file.Path, OutputKind.Log)
            where refusal is not null
            select $"{Path.GetFileName(file.Path)}: {refusal}";
        return UserFile.FindFolderProblem(_folder) ?? refusals.FirstOrDefault();
    }

    public void Emit(LogEvent logEvent)
    {
        lock (_lock)
        {
            if (_deletedAt is { } last && time.GetElapsedTime(last) < Interval)
            {
                return;
            }

            _deletedAt = time.GetTimestamp();
        }

        // A link leads to a file that the user has moved away in order to keep it.
        var own = FindFiles()
            .OrderByDescending(file => (file.Date, file.Number))
            .Select(file => file.Path)
            .Where(file => new FileInfo(file).LinkTarget is null)
            .Where(file => UserFile.Holds(file, OutputKind.Log));
        foreach (var old in own.Skip(KeptMax))
        {
            Delete(old);
        }
    }

    private static void Delete(string file)
    {
        try
        {
            UserFile.Delete(file, OutputKind.Log);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // An old log that stays harms no run, and the next round tries again.
        }
    }

    // Matches what Serilog adds to a name, as in mock20260131_001.log.
    [GeneratedRegex(@"\A(?<date>[0-9]{8})(_(?<number>[0-9]{3,9}))?\z")]
    private static partial Regex DateAndNumber();

    private IEnumerable<(string Path, string Date, int Number)> FindFiles()
    {
        var stem = Path.GetFileNameWithoutExtension(path);
        var extension = Path.GetExtension(path);
        var all = new EnumerationOptions { AttributesToSkip = FileAttributes.None };
        var files = Directory.Exists(_folder)
            ? Directory.GetFiles(_folder, $"{stem}*{extension}", all)
            : [];
        foreach (var file in files)
        {
            var middle = Path.GetFileName(file)[stem.Length..^extension.Length];
            if (DateAndNumber().Match(middle) is { Success: true, Groups: var parts })
            {
                var number = int.Parse($"0{parts["number"]}", CultureInfo.InvariantCulture);
                yield return (file, parts["date"].Value, number);
            }
        }
    }
}
