using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>Pairs the services that have gone since a baseline with those that have come. The right
/// number of tasks is not enough: <c>mail</c> may have been deployed while <c>web-1</c> stays down.
/// </summary>
internal sealed class Replacements
{
    private static readonly WorkSign[] OwnSigns = [WorkSign.Id, WorkSign.IdStem, WorkSign.NameStem];

    private readonly List<ClusterTask> _baseline;

    // The tasks that have no partner yet.
    private readonly List<ClusterTask> _gone;
    private readonly HashSet<ClusterTask> _come;

    /// <param name="baseline">The services of the baseline.</param>
    /// <param name="present">The live services.</param>
    /// <param name="isUpgrade">Whether an upgrade explains that an app has a new command.</param>
    public Replacements(List<ClusterTask> baseline, List<ClusterTask> present, bool isUpgrade)
    {
        _baseline = baseline;

        // The baseline may have a returned task beside its replacement, and one of them may go.
        var kept = baseline.Intersect(present).Select(task => task.Replica).ToHashSet();
        var gone = baseline.Where(task => !kept.Contains(task.Replica));
        _gone = [.. gone.OrderByDescending(NeedsReplacement)];
        _come = [.. present.Except(baseline)];
        Pair(task => WorkSigns.Of(task, WorkSign.Name).ToString());
        if (_gone is [] || _come.Count == 0)
        {
            return;
        }

        PairByOwnSigns();
        PairRenamed(isUpgrade);
        PairAlike();
        Missing = [.. _gone.Where(NeedsReplacement).Take(_come.Count)];
    }

    /// <summary>The lost services in whose place other work runs.</summary>
    public List<ClusterTask> Missing { get; } = [];

    /// <summary>Lost services, each with a new task that may or may not do its work.</summary>
    public List<(ClusterTask Old, ClusterTask New)> Uncertain { get; } = [];

    /// <summary>A framework may end one app and begin another one, as its user asks.</summary>
    private static bool NeedsReplacement(ClusterTask task) =>
        task.State != TaskState.Finished && !Upgrade.WasKilledWhileWell(task);

    /// <summary>For example, the ids <c>db.7</c> and <c>db.8</c> share a stem that no other service
    /// has. Beside a single <c>task-1</c>, any app may get the id <c>task-2</c>.</summary>
    private void PairByOwnSigns()
    {
        foreach (var sign in _baseline.Count > 1 ? OwnSigns : [])
        {
            var counts = _baseline.CountBy(TextOf).ToDictionary();
            Pair(TextOf, old => TextOf(old) is not "" && counts[TextOf(old)] == 1);

            string TextOf(ClusterTask task) => WorkSigns.Of(task, sign).ToString();
        }
    }

    /// <summary>For a framework that gives each launch a new name.</summary>
    private void PairRenamed(bool isUpgrade)
    {
        if (isUpgrade)
        {
            Pair(WorkLikeness.AppOf);
        }

        // For example, worker-4 with "run --id 4" replaces worker-1 with "run --id 1".
        var byName = _baseline.ToLookup(task => task.Info.Name);
        Pair(task => $"{WorkLikeness.AppOf(task)} {WorkLikeness.PatternOf(task)}", MayBeRenamed);

        // The command of an inherited task is unknown, so its app and its image must do.
        Pair(
            task => $"{WorkLikeness.AppOf(task)} {WorkLikeness.ImageOf(task)}",
            old => old.IsInherited && MayBeRenamed(old));

        // Any name will do with "serve web", but not if web and api both run "sleep 1000".
        var ofOneApp = _baseline.GroupBy(WorkLikeness.ProgramOf, WorkLikeness.AppOf)
            .Where(apps => apps.Key is not "" && apps.Distinct().Count() == 1)
            .Select(apps => apps.Key)
            .ToHashSet();
        Pair(
            WorkLikeness.ProgramOf,
            old => MayBeRenamed(old) && ofOneApp.Contains(WorkLikeness.ProgramOf(old)));

        bool MayBeRenamed(ClusterTask old) => byName[old.Info.Name].Count() == 1
            && old.Framework.Succession.LastingSign != WorkSign.Name;
    }

    private void PairAlike()
    {
        var pairs = Pair(WorkLikeness.FirstWordOf);
        pairs.AddRange(Pair(WorkLikeness.PatternOf));

        // If two tasks share a name, names stand for apps, and "run mail" is not like "run web".
        if (_baseline.DistinctBy(task => task.Info.Name).Count() == _baseline.Count)
        {
            pairs.AddRange(Pair(WorkLikeness.WithoutOwnName));
        }

        pairs.AddRange(Pair(
            WorkLikeness.ImageOf, old => old.IsInherited, WorkLikeness.MayHaveHadCommandOf));
        Uncertain.AddRange(pairs.Where(pair => NeedsReplacement(pair.Old)));
    }

    /// <summary>Takes out the tasks that find a partner with the same key.</summary>
    private List<(ClusterTask Old, ClusterTask New)> Pair(
        Func<ClusterTask, string> keyOf,
        Func<ClusterTask, bool>? appliesTo = null,
        Func<ClusterTask, ClusterTask, bool>? fits = null)
    {
        var come = _come.OrderBy(task => task.LaunchedAt).ToLookup(keyOf);
        var pairs = _gone.Where(old => appliesTo is null || appliesTo(old))
            .GroupBy(keyOf)
            .SelectMany(gone => gone.Zip(
                come[gone.Key].Where(task => fits is null || fits(gone.First(), task))))
            .ToList();
        _gone.RemoveAll(pairs.Select(pair => pair.First).ToHashSet().Contains);
        _come.ExceptWith(pairs.Select(pair => pair.Second));
        return pairs;
    }
}
