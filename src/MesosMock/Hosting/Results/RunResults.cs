namespace MesosMock.Hosting;

/// <summary>What one cluster has found so far.</summary>
/// <param name="StartedAt">Tells the cluster from the others of the run.</param>
/// <param name="Stories">Its newest stories.</param>
/// <param name="Checks">Its replay and its checks.</param>
/// <param name="Lint">The linter's findings.</param>
internal sealed record ClusterResults(
    Instant StartedAt,
    IReadOnlyList<ActionStory> Stories,
    IReadOnlyList<CheckRun> Checks,
    LintView Lint)
{
    public Instant Now { get; init; } = StartedAt;

    /// <inheritdoc cref="TestedWork.Jobs"/>
    public JobsView? Jobs { get; init; }

    /// <summary>Whether the framework's process has exited with an error, and had no reason to.
    /// </summary>
    public bool HasCrashed { get; init; }

    /// <summary>How each framework does now; empty unless the run may be a test.</summary>
    public IReadOnlyList<FrameworkHealth> Health { get; init; } = [];

    /// <summary>What is wrong now, and has no verdict yet; null for nothing.</summary>
    public string? Unjudged
    {
        get
        {
            var pending = Stories.Where(story => story.ShownVerdict == Verdict.Open).ToList();
            var ofStories = pending.Select(story => story.Judgement?.Problem).Where(IsHarm);
            var differences = Health.Where(health => pending is not [] && health.IsUnclear)
                .Select(health => health.Difference);
            var others = Health.Where(HasLostWork).Select(health => health.Problem);
            if (ofStories.Concat(differences).Concat(others).FirstOrDefault() is { } problem)
            {
                return problem.Text;
            }

            var check = Checks.FirstOrDefault(
                run => run.State is CheckState.Learning or CheckState.Playing);
            return check is null ? null : CheckText.NameOf(check.Entry);
        }
    }

    /// <summary>A verdict also waits for a framework that is as before.</summary>
    private static bool IsHarm(Problem? problem) => problem?.Kind is not (null
        or ProblemKind.RecentChange or ProblemKind.FailureNotOver or ProblemKind.JobNotOver);

    /// <summary>A real task can fail without any story. Under a ratio, some task is nearly always
    /// missing for a moment.</summary>
    private static bool HasLostWork(FrameworkHealth health) =>
        health is { Failures: > 0, IsRoutine: false, Problem.Damage: Damage.Lost }
        && Recovery.IsOwed(health.Problem, health.Doubt);
}

/// <summary>The verdict on a story, a check or a replay.</summary>
/// <param name="Name">Names it, with its cluster if that is not the first.</param>
/// <param name="Verdict">Open if the cluster ended before there was one.</param>
/// <param name="Sentence">The reason for the verdict.</param>
internal sealed record RunResult(string Name, Verdict Verdict, string Sentence)
{
    /// <summary>Whether the framework has failed, was weak, differs from before the failure, or had
    /// a problem at the end.</summary>
    public bool HasGoneWrong { get; init; }

    /// <summary>The title of the story that it plays again; null unless it is a replay.</summary>
    public string? Replayed { get; init; }

    /// <inheritdoc cref="ActionStory.Summary"/>
    public string Summary { get; init; } = Sentence;

    /// <summary>The story; for a check, its stories as one. Null if it ran no action.</summary>
    public ActionStory? Story { get; init; }

    /// <summary>The simulated time from the failure to the verdict, or until now.</summary>
    public TimeSpan Duration { get; init; }

    /// <summary>The story whose export repeats the test.</summary>
    public long Exported { get; init; }

    /// <summary>What the page keeps of a test that has gone wrong; null for nothing.</summary>
    public FailureEvidence? Evidence { get; set; }

    /// <summary>A line for each answer to its question; empty if it asks nothing.</summary>
    public IReadOnlyList<string> Answers =>
        Verdict == Verdict.Unclear && Story?.Question is { } question
            ? JudgementText.AnswersOf(question)
            : [];

    public string Word => VerdictWords.Of(Verdict);
}

/// <summary>The verdicts and lint findings of a run, over all its clusters. A cluster keeps only
/// its newest stories, so this class keeps those that it has dropped.</summary>
internal sealed class RunResults
{
    /// <summary>The most results that are kept beside those of the newest cluster. Good ones are
    /// dropped first, and all stay counted.</summary>
    public const int EarlierMax = 500;

    /// <summary>The most clusters whose jobs are kept: the first, and the newest ones.</summary>
    public const int AccountsMax = 5;

    private static readonly Verdict[] CountedVerdicts =
        [Verdict.Pass, Verdict.Weak, Verdict.Fail, Verdict.Unclear, Verdict.Open];

    private readonly List<RunResult> _earlier = [];
    private readonly Dictionary<Verdict, int> _dropped = [];
    private readonly SortedDictionary<int, JobsView> _jobs = [];
    private OrderedDictionary<(bool IsCheck, long Number), RunResult> _current = [];
    private IReadOnlyList<Finding> _earlierFindings = [];
    private string? _unjudgedEarlier;
    private ClusterResults? _cluster;

    /// <summary>The number of the newest cluster, from 1; 0 before the first.</summary>
    public int Clusters { get; private set; }

    /// <summary>Whether the process of the last cluster is down after a crash.</summary>
    public bool HasCrashed => _cluster is { HasCrashed: true };

    /// <summary>What was wrong when a cluster ended, and had no verdict; null for nothing.
    /// </summary>
    public string? Unjudged => _unjudgedEarlier ?? _cluster?.Unjudged;

    public IEnumerable<RunResult> All => _earlier.Concat(Current);

    /// <summary>The results that the newest cluster still has.</summary>
    public IEnumerable<RunResult> Current => _current.Values;

    /// <summary>The accounts of jobs, by the number of their cluster.</summary>
    public IReadOnlyDictionary<int, JobsView> Jobs => _jobs;

    /// <summary>The findings of all clusters, the worst first.</summary>
    public LintView Lint => Join(_earlierFindings, NewestLint);

    /// <summary>The findings of the newest cluster.</summary>
    public LintView NewestLint => _cluster?.Lint ?? LintView.Off;

    /// <summary>The worst findings of earlier clusters and of a later one, the worst first.
    /// </summary>
    public static LintView Join(IReadOnlyList<Finding> earlier, LintView later) => new(
        [
            .. earlier.Concat(later.Findings)
                .OrderBy(finding => finding.IsIgnored)
                .ThenByDescending(finding => finding.Severity)
                .Take(LintView.FindingsMax),
        ],
        Dropped: 0,
        IsEnabled: true);

    /// <returns>Whether a verdict, a finding or the number of lost or repeated jobs has changed, or
    /// a story has gone on.</returns>
    public bool Update(ClusterResults cluster)
    {
        var isNew = cluster.StartedAt != _cluster?.StartedAt;
        if (isNew)
        {
            // A replay takes over the verdict that the story before it was waiting for.
            var isReplay = cluster.Checks is [{ Entry.IsReplay: true }, ..];
            _unjudgedEarlier = isReplay ? _unjudgedEarlier : Unjudged;
            _earlierFindings = Lint.Findings;
            Keep(_current.Values);
            _current = [];
            Clusters++;
        }

        var before = _current;
        var hasNewFinding = !cluster.Lint.Findings.SequenceEqual(_cluster?.Lint.Findings ?? []);
        _cluster = cluster;
        _current = new(ResultsOf(cluster));
        var hasChanged = isNew || hasNewFinding || before.Count != _current.Count;
        hasChanged |= KeepJobs(cluster.Jobs);
        foreach (var (key, result) in _current)
        {
            var old = before.GetValueOrDefault(key);
            result.Evidence = old?.Evidence;
            hasChanged |= old?.Verdict != result.Verdict || old.Duration != result.Duration;
        }

        // Below these limits a story only vanishes if the next move of a slider replaces it.
        var isFull = cluster.Stories.Count >= KeptStories.StoriesMax
            || cluster.Checks.Count >= CheckRun.KeptMax;
        if (isFull)
        {
            Keep(before.Where(old => !_current.ContainsKey(old.Key)).Select(old => old.Value));
        }

        return hasChanged;
    }

    public int CountOf(Verdict verdict) =>
        _dropped.GetValueOrDefault(verdict) + All.Count(result => result.Verdict == verdict);

    /// <summary>Such as <c>5 verdicts: 3 pass, 2 fail</c>.</summary>
    public string Count()
    {
        var counts = CountedVerdicts
            .Select(verdict => (Verdict: verdict, Count: CountOf(verdict)))
            .Where(one => one.Count > 0)
            .ToList();
        var parts = counts.Select(one => $"{one.Count:N0} {VerdictWords.Of(one.Verdict)}");
        return counts is []
            ? "no verdict"
            : $"{Counts.Of(counts.Sum(one => one.Count), "verdict")}: {string.Join(", ", parts)}";
    }

    /// <summary>The lines for the terminal; none if nothing was judged, counted or found.</summary>
    /// <param name="listed">Findings that the caller prints itself.</param>
    public IEnumerable<string> Describe(IEnumerable<Finding> listed)
    {
        List<string> lines = All.Any() ? [Count()] : [];
        var shown = All.Where(one => one is { HasGoneWrong: true } or { Verdict: Verdict.Unclear }
            or { Story.VerdictSoFar: not null }).ToList();
        if (shown is not [])
        {
            // The last replay of a story tells whether its failure is mended.
            var lastReplays = All.Where(one => one.Replayed is not null)
                .GroupBy(one => one.Replayed, (_, replays) => replays.Last());
            shown = [.. shown.Union(lastReplays)];
        }

        lines.AddRange(shown.SelectMany(LinesOf));
        foreach (var (cluster, jobs) in _jobs)
        {
            var text = JobsText.WithNames(jobs);
            lines.Add(Clusters > 1 ? $"{text} (cluster {cluster})" : text);
        }

        var listedRules = listed.Select(finding => finding.Rule).ToHashSet();
        var errors = Lint.From(Severity.Error).Where(error => !listedRules.Contains(error.Rule));
        foreach (var rule in errors.GroupBy(finding => finding.Rule))
        {
            var count = rule.Sum(finding => finding.Count);
            var times = count > 1 ? $" ({count:N0} times)" : "";
            lines.Add($"error {rule.Key}: {rule.First().Message}{times}");
        }

        return lines.Select(SafeText.Of);
    }

    private static IEnumerable<string> LinesOf(RunResult result) => result.Answers
        .Select(answer => $"  {answer}")
        .Prepend($"{result.Word} {result.Name}: {result.Summary}");

    private static Verdict VerdictOf(CheckState state) => state switch
    {
        CheckState.Pass => Verdict.Pass,
        CheckState.Weak => Verdict.Weak,
        CheckState.Fail => Verdict.Fail,
        CheckState.Unclear => Verdict.Unclear,
        _ => Verdict.Open,
    };

    private static TimeSpan DurationOf(ActionStory story, ClusterResults cluster) =>
        (story.EndedAt ?? cluster.Now) - story.FailedAt;

    /// <summary>The actions of a check or a replay have no verdicts of their own. That the
    /// configuration has failed nothing counts once, and not again with each cluster.</summary>
    private IEnumerable<KeyValuePair<(bool, long), RunResult>> ResultsOf(ClusterResults cluster)
    {
        var stories = cluster.Stories
            .Where(story => !cluster.Checks.Any(run => run.Owns(story.Sequence)))
            .Where(story => story.IsListed && (story.HasFailure || Clusters == 1))
            .Select(one => KeyValuePair.Create((false, one.Sequence), ResultOf(one, cluster)));
        var checks = cluster.Checks
            .Where(run => run.State != CheckState.NotApplicable && !run.IsMiss)
            .Select(run => KeyValuePair.Create((true, run.Number), ResultOf(run, cluster)));
        return stories.Concat(checks).OrderBy(one => one.Value.Exported);
    }

    private string InCluster(string name) => Clusters > 1 ? $"{name} (cluster {Clusters})" : name;

    private RunResult ResultOf(ActionStory story, ClusterResults cluster)
    {
        var verdict = story.VerdictSoFar ?? story.Verdict;
        var sentence = story.VerdictSoFar is null ? story.End : story.Summary;
        return new(InCluster($"#{story.Sequence} {story.Title}"), verdict, sentence)
        {
            HasGoneWrong = story.VerdictSoFar is not null
                ? story.IsRemarkable
                : verdict != Verdict.Pass && StoryChoice.HasGoneWrong(story),
            Summary = story.Summary,
            Story = WithoutExcerpt(story),
            Duration = DurationOf(story, cluster),
            Exported = story.Sequence,
        };
    }

    private RunResult ResultOf(CheckRun run, ClusterResults cluster)
    {
        var verdict = VerdictOf(run.State);
        var failure = CheckStory.FindFailure(run, cluster.Stories);
        var name = CheckText.NameOf(run.Entry);
        var title = run.Entry.IsReplay ? $"{name} of {run.Entry.Description}" : name;
        var isOpen = verdict == Verdict.Open;
        var sentence = isOpen ? failure?.End ?? "it ended before its failure" : run.Sentence;
        var hasProblem = isOpen && failure is not null && StoryChoice.HasGoneWrong(failure);
        var story = CheckStory.Of(run, cluster.Stories);
        return new(InCluster(title), verdict, sentence)
        {
            HasGoneWrong = verdict is Verdict.Fail or Verdict.Weak || hasProblem
                || (verdict == Verdict.Unclear && failure is { Judgement.IsAsked: true }),
            Replayed = run.Entry.IsReplay ? run.Entry.Description : null,
            Summary = verdict == Verdict.Pass
                ? CheckText.FindReasonOfPass(run) ?? CheckText.Survived
                : sentence,
            Story = story is null
                ? null
                : WithoutExcerpt(story) with
                {
                    Judgement = failure?.Judgement,
                    EndedAt = failure?.EndedAt,
                },
            Duration = failure is null ? TimeSpan.Zero : DurationOf(failure, cluster),
            Exported = failure?.Sequence ?? run.StartEntry,
        };
    }

    /// <summary>A result outlives its cluster, whose bound on excerpts then no longer holds.
    /// </summary>
    private static ActionStory WithoutExcerpt(ActionStory story) => story with { Excerpt = null };

    /// <returns>Whether the number of lost or repeated jobs has changed.</returns>
    private bool KeepJobs(JobsView? jobs)
    {
        if (jobs is null)
        {
            return false;
        }

        var before = _jobs.GetValueOrDefault(Clusters);
        _jobs[Clusters] = jobs;
        if (_jobs.Count > AccountsMax)
        {
            _jobs.Remove(_jobs.Keys.Skip(1).First());
        }

        return (before?.Overdue, before?.Twice) != (jobs.Overdue, jobs.Twice);
    }

    private void Keep(IEnumerable<RunResult> results)
    {
        _earlier.AddRange(results);
        while (_earlier.Count > EarlierMax)
        {
            var place = Math.Max(0, _earlier.FindIndex(result => !result.HasGoneWrong));
            var verdict = _earlier[place].Verdict;
            _dropped[verdict] = _dropped.GetValueOrDefault(verdict) + 1;
            _earlier.RemoveAt(place);
        }
    }
}
