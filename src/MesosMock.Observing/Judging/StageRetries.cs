using System.Globalization;
using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>
/// Finds the retry of a job whose whole stage is tried again, as <c>2.2_0</c> is of <c>2.1_0</c>.
/// The next stage or iteration may have such an id, too. So the framework must first have raised
/// that number to compute an earlier stage again, and only for results on lost agents.
/// </summary>
internal sealed partial class StageRetries(JobIndex index)
{
    private const int WaitingMax = 5_000;

    // Jobs that have failed at least twice, by the stem of their id.
    private readonly Dictionary<string, Job> _waiting = [];

    // The first lost result that was computed again; null before one was.
    private (string Stage, Instant? FinishedAt)? _input;
    private bool _isDisproved;

    public void OnLost(Job job)
    {
        if (_isDisproved || _waiting.Count == WaitingMax || job.Failures < 2)
        {
            return;
        }

        var stem = WorkKey.WithoutCounter(job.Newest.Id);
        if (NextToLastNumber().IsMatch(stem))
        {
            _waiting[stem.ToString()] = job;
        }
    }

    /// <param name="task">A launch that has no sign of any job.</param>
    /// <returns>Null for a new job.</returns>
    public JobMatch? Find(TaskInfo task)
    {
        if (_waiting.Count == 0)
        {
            return null;
        }

        var id = JobLaunch.KeptPartOf(task.TaskId.Value);
        var stem = WorkKey.WithoutCounter(id).ToString();
        if (NextToLastNumber().Match(stem) is not { Success: true } number)
        {
            return null;
        }

        var stage = stem[..number.Index];
        var tryBefore = int.Parse(number.ValueSpan, CultureInfo.InvariantCulture) - 1;
        var stemBefore = $"{stage}{tryBefore}{stem[(number.Index + number.Length)..]}";
        if (_waiting.Remove(stemBefore, out var job) && job.IsLost)
        {
            var hasNewInput = _input?.Stage != stage && _input?.FinishedAt <= job.Launches[0].At;
            return hasNewInput ? new(job, IsCertain: false) : null;
        }

        Learn(stage, task with
        {
            Name = task.Name.Replace(stem, stemBefore, StringComparison.Ordinal),
            TaskId = new(stemBefore + id[stem.Length..]),
        });
        return null;
    }

    private void Learn(string stage, TaskInfo tryBefore)
    {
        var result = index.FindSame(JobSigns.Of(tryBefore))?.Finished;
        if (result is { IsAgentLost: true })
        {
            _input ??= (stage, result.EndedAt);
        }
        else if (result is not null)
        {
            _isDisproved = true;
            _waiting.Clear();
        }
    }

    // For example "1" in "2.1_0", or in "reduce-1-7".
    [GeneratedRegex("(?<=[^0-9])[0-9]{1,9}(?=[^0-9]+[0-9]+$)")]
    private static partial Regex NextToLastNumber();
}
