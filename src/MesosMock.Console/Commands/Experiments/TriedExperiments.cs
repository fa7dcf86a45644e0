namespace MesosMock.Console.Commands;

/// <summary>A framework as the subject of experiments. Its name outlives a fresh cluster.</summary>
/// <param name="Name">The framework's name.</param>
/// <param name="Bug">The bug that is planted in the demo, which makes it another framework; null
/// for none.</param>
internal sealed record TriedFramework(string Name, BugChoice? Bug);

/// <summary>Which experiments were tried, and how they ended. It reads the stories, so a failure
/// counts whoever has caused it.</summary>
internal sealed class TriedExperiments
{
    /// <summary>The most failures that are kept; the oldest is forgotten.</summary>
    private const int TrialsMax = 5 * KeptStories.StoriesMax;

    private readonly OrderedDictionary<StoryId, Trial> _trials = [];
    private readonly Dictionary<(TriedFramework, Experiment), CheckState> _played = [];
    private readonly Dictionary<TriedFramework, Dictionary<Key, CheckState>> _results = [];

    public bool IsEmpty => _trials.Count == 0;

    /// <param name="view">The cluster.</param>
    /// <param name="entries">Its verdicts.</param>
    /// <param name="bug">The bug that is planted now; null for none.</param>
    public void Update(ObservedView view, IReadOnlyList<StoryEntry> entries, BugChoice? bug)
    {
        // A check has a verdict of its own.
        var stories = entries.Where(entry => entry.Run is null or { Entry.IsReplay: true })
            .SelectMany(entry => entry.Parts)
            .OrderBy(story => story.Sequence);
        var wasPending = _trials.Count > 0
            && _trials.GetAt(_trials.Count - 1).Value.State == CheckState.Playing;
        foreach (var story in stories)
        {
            if (story is not { Failure: { } kind, Kind: StoryKind.Disturbance })
            {
                continue;
            }

            var isNew = !_trials.TryGetValue(story.Id, out var known);
            known ??= new(kind, story.Apps, view.StartedAt, bug) { BeganEarly = wasPending };
            var state = Experiment.StateOf(story);
            wasPending = isNew ? state == CheckState.Playing : wasPending;
            if (isNew || known.State != state || known.Hit.Count != story.Frameworks.Count)
            {
                _trials[story.Id] = known with { State = state, Hit = story.Frameworks };
                _results.Clear();
            }
        }

        while (_trials.Count > TrialsMax)
        {
            _trials.RemoveAt(0);
        }
    }

    /// <summary>Notes the end of an experiment that the console has played. The stories do not show
    /// one that has ended early.</summary>
    public void Add(TriedFramework framework, Experiment experiment, CheckState state) =>
        _played[(framework, experiment)] = state;

    /// <summary>The experiments that the console has played on a framework.</summary>
    public IEnumerable<Experiment> ListPlayed(TriedFramework framework) =>
        _played.Keys.Where(key => key.Item1 == framework).Select(key => key.Item2);

    /// <summary>How an experiment has ended the last time; null if it was not tried.</summary>
    public CheckState? Find(TriedFramework framework, Experiment experiment)
    {
        if (!_results.TryGetValue(framework, out var results))
        {
            results = CollectResults(framework);
            _results[framework] = results;
        }

        var key = new Key(experiment.Failure.Kind)
        {
            IsRepeated = experiment.IsRepeated,
            App = experiment.App,
            Second = experiment.Second?.Kind,
        };
        return results.TryGetValue(key, out var state)
            || _played.TryGetValue((framework, experiment), out state)
            ? state
            : null;
    }

    private Dictionary<Key, CheckState> CollectResults(TriedFramework framework)
    {
        var own = _trials.Values
            .Where(trial => trial.Bug == framework.Bug)
            .Where(trial => trial.Hit.Any(hit => hit.Name == framework.Name));
        Dictionary<Key, CheckState> results = [];
        foreach (var cluster in own.GroupBy(trial => trial.Cluster))
        {
            Trial[] trials = [.. cluster];
            foreach (var (place, trial) in trials.Index())
            {
                foreach (var key in FindKeys(trials, place))
                {
                    var state = key.Second is null
                        ? trial.State
                        : Experiment.Combine(trials[place - 1].State, trial.State);
                    if (state != CheckState.Playing)
                    {
                        results[key] = state;
                    }
                }
            }
        }

        return results;
    }

    /// <summary>The experiments that end with one of a cluster's failures.</summary>
    private static IEnumerable<Key> FindKeys(Trial[] trials, int place)
    {
        var trial = trials[place];
        var before = place > 0 ? trials[place - 1] : null;
        if (before is null || before.Kind != trial.Kind)
        {
            if (before is not null && trial.BeganEarly)
            {
                yield return new(before.Kind) { Second = trial.Kind };
            }
            else if (trials.ElementAtOrDefault(place + 1) is not { BeganEarly: true })
            {
                yield return new(trial.Kind);
            }

            yield break;
        }

        // The user may have fixed the bug meanwhile.
        if (before.State == CheckState.Fail && trial.State != CheckState.Fail)
        {
            yield return new(trial.Kind);
        }

        // Nobody repeats a failure that the framework has not survived.
        var times = trial.State == CheckState.Fail ? 2 : Experiment.Repetitions;
        var row = trials.Take((Math.Max(0, place + 1 - times))..(place + 1)).ToList();
        if (row.Count == times && row.TrueForAll(other => other.Kind == trial.Kind))
        {
            var apps = trial.Apps.Where(app => row.TrueForAll(other => other.Apps.Contains(app)));
            foreach (var app in apps.Append(null))
            {
                yield return new(trial.Kind) { IsRepeated = true, App = app };
            }
        }
    }

    /// <summary>One failure, and its verdict.</summary>
    private sealed record Trial(
        FailureKind Kind, IReadOnlyList<string> Apps, Instant Cluster, BugChoice? Bug)
    {
        public CheckState State { get; init; }

        public IReadOnlyList<StoryFramework> Hit { get; init; } = [];

        /// <summary>Whether the failure before it had no verdict yet.</summary>
        public bool BeganEarly { get; init; }
    }

    /// <summary>An <see cref="Experiment"/> as stories show it.</summary>
    private sealed record Key(FailureKind Kind)
    {
        public bool IsRepeated { get; init; }

        public string? App { get; init; }

        public FailureKind? Second { get; init; }
    }
}
