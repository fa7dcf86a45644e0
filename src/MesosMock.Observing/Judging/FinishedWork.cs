using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>What finished tasks have shown about tasks that the mock would keep running. A real
/// task that finishes by itself is a job, and so are the tasks that are like it.</summary>
internal sealed class FinishedWork(IClusterFacts cluster)
{
    private const int FrameworksMax = 64;
    private const int SignsMax = 1_000;

    private readonly LinkedDictionary<FrameworkId, OfFramework> _frameworks = new();

    /// <summary>Grows whenever a task that was taken for a service may have become a job.</summary>
    public long Lessons { get; private set; }

    /// <summary>Whether a task keeps running, as far as the run has shown.</summary>
    public bool IsService(ClusterTask task) => task.KeepsRunning(cluster) && !IsLikeJob(task);

    /// <summary>Whether a task was made to finish, and the framework went on with other work. A
    /// service would have launched the same work again.</summary>
    public bool IsFollowedByOtherWork(Framework framework)
    {
        if (_frameworks.Find(framework.Id) is not { Finished: { } finished, Next: [_, ..] next })
        {
            return false;
        }

        // Without a sign that a replacement is known to keep, a new name alone may be a counter.
        WorkSign[] signs = framework.Succession.LastingSign is { } lasting
            ? [lasting]
            : [WorkSign.Name, WorkSign.Command];
        return !next.Any(task => signs.Any(sign => HaveSame(sign, finished, task)));
    }

    public void OnFinishedByItself(ClusterTask task)
    {
        var known = Find(task.Framework);
        if (!IsLikeJob(task) && known.Signs.Count < SignsMax)
        {
            known.Signs.UnionWith(SignsOf(task));
            Lessons++;
        }
    }

    public void OnTaskChanged(ClusterTask task)
    {
        if (task.State != TaskState.Finished || !IsService(task))
        {
            return;
        }

        var known = Find(task.Framework);
        if (!task.HasFinishedByItself && task != known.Finished)
        {
            known.Finished = task;
            known.Next.Clear();
        }
    }

    public void OnLaunch(ClusterTask task)
    {
        const int NextMax = 16;
        if (_frameworks.Count == 0
            || _frameworks.Find(task.Framework.Id) is not { Finished: { } finished } known)
        {
            return;
        }

        var replacesOther = task.Replaces is { IsCertain: true } old && old.Id != finished.Id;
        if (!replacesOther && IsService(task) && known.Next.Count < NextMax)
        {
            known.Next.Add(task);
        }
    }

    private static bool HaveSame(WorkSign sign, ClusterTask first, ClusterTask second) =>
        WorkSigns.Of(first, sign).SequenceEqual(WorkSigns.Of(second, sign));

    /// <summary>The task's name without its numbers and hashes, and its command if it has one.
    /// </summary>
    private static IEnumerable<(WorkSign, string)> SignsOf(ClusterTask task)
    {
        yield return (WorkSign.NameStem, NamePattern.Of(task.Info.Name));
        if (WorkSigns.Of(task, WorkSign.Command).ToString() is { Length: > 0 } command)
        {
            yield return (WorkSign.Command, command);
        }
    }

    private bool IsLikeJob(ClusterTask task) => _frameworks.Count > 0
        && task.Process is not null
        && _frameworks.Find(task.Framework.Id) is { Signs: { Count: > 0 } signs }
        && SignsOf(task).Any(signs.Contains);

    private OfFramework Find(Framework framework)
    {
        if (_frameworks.Find(framework.Id) is { } known)
        {
            return known;
        }

        if (_frameworks.Count >= FrameworksMax && _frameworks.First is { } oldest)
        {
            _frameworks.Remove(oldest.Id);
        }

        var added = new OfFramework(framework.Id);
        _frameworks.Add(framework.Id, added);
        return added;
    }

    private sealed record OfFramework(FrameworkId Id)
    {
        /// <summary>The signs of the tasks that have finished by themselves.</summary>
        public HashSet<(WorkSign, string)> Signs { get; } = [];

        /// <summary>The last service that was made to finish; null for none.</summary>
        public ClusterTask? Finished { get; set; }

        /// <summary>The first launches since then that may be the answer to it.</summary>
        public List<ClusterTask> Next { get; } = [];
    }
}
