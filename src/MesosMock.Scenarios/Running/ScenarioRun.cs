using MesosMock.Simulation.Journal;

namespace MesosMock.Scenarios.Running;

/// <summary>The state that the steps of a running scenario share, and its result.</summary>
internal sealed class ScenarioRun(
    Scenario scenario, IScenarioHost host, IClusterJournal journal, TestedFramework subject)
{
    // Maps the id of a scenario step to the sequence number of its journal entry.
    private readonly Dictionary<string, long> _marks = [];
    private LintView _findingsBefore = LintView.Off;
    private TimeSpan? _origin;

    // The last journal entry written during earlier scenarios on this mock; 0 in the first
    // scenario.
    private long _firstEntry;

    public Scenario Scenario { get; } = scenario;

    public IScenarioHost Host { get; } = host;

    public IClusterJournal Journal { get; } = journal;

    public TestedFramework Subject { get; } = subject;

    public ScenarioVariables Variables { get; } = new(scenario.Variables, subject);

    public ProcessControl Process { get; } = new(host);

    public ManualRestart ByHand => field ??= new(this);

    public StepResults Results { get; } = new(host, journal, subject);

    public UserStops Stops { get; } = new();

    public OfferSteering Steering => field ??= new(this);

    /// <summary>What the steps with <c>together</c>, and the refused steps, have hit.</summary>
    public List<StepHit> Hits { get; } = [];

    /// <summary>The failures that the framework was told of in this scenario.</summary>
    public IEnumerable<ToldFailure> Told => Cluster.Observers.Stories.Told
        .After(StartEntry)
        .Where(failure => failure.Framework == Subject.Name);

    public ObservedCluster Cluster { get; private set; } = null!; // set by BeginTurn

    public WaitFacts Facts => WaitFacts.Of(Cluster.Simulator, Subject);

    /// <summary>Real time since the scenario began, excluding the time in which the user had paused
    /// the cluster.</summary>
    public TimeSpan Now { get; private set; }

    /// <summary>The part of <see cref="Now"/> in which the time limits were on.</summary>
    public TimeSpan TimedNow { get; private set; }

    /// <summary>The clock of the waits that give up by design: <see cref="Now"/> without the time
    /// in which the limits were off, and the framework did not answer.</summary>
    public TimeSpan AnsweringNow { get; private set; }

    public TimeLimits TimeLimits => Cluster.Observers.TimeLimits;

    /// <summary>The cluster's time when the framework was found subscribed; null before.</summary>
    public Instant? SubscribedAt { get; set; }

    /// <inheritdoc cref="ScenarioResult.SubscribeTime"/>
    public TimeSpan SubscribeTime { get; set; }

    /// <summary>The running step; null while the scenario waits for the framework.</summary>
    public Step? CurrentStep { get; set; }

    /// <summary>The value of <see cref="Now"/> when the current step began.</summary>
    public TimeSpan StepBegan { get; set; }

    /// <summary>When the <c>after</c> or the <c>at</c> of the current step is over.</summary>
    public Instant StepDueAt { get; set; }

    /// <summary>The lint rule for which that pause is prolonged; null for none.</summary>
    public string? AwaitedRule { get; set; }

    /// <summary>What the current step waits for; null for nothing.</summary>
    public Watch? CurrentWatch { get; set; }

    /// <summary>Further details for the result of the current step.</summary>
    public StepNotes Notes { get; set; } = new();

    /// <summary>The journal entry of the latest <c>do</c> step; expressions count only events after
    /// it.</summary>
    public long NewestDo { get; set; }

    /// <summary>The journal's last entry before the scenario's first action line; null until one
    /// has run.</summary>
    public long? FirstDo { get; set; }

    /// <summary>Whether a failure was injected, and no <c>expect</c> has ended since.</summary>
    public bool HasUnjudgedFailure { get; set; }

    /// <summary>The same for an <c>expect</c> that has <c>steady</c>.</summary>
    public bool HasUnjudgedRecovery { get; set; }

    /// <summary>The journal's last entry when the newest wait ended.</summary>
    public long AwaitedUpTo { get; set; }

    /// <summary>The steps with <c>every</c> that have rounds left.</summary>
    public List<(Step Step, IEnumerator<bool> Rounds)> BackgroundSteps { get; } = [];

    public bool HasBackgroundSteps => BackgroundSteps.Count > 0;

    /// <summary>The journal's last entry when the scenario began.</summary>
    public long StartEntry { get; private set; }

    public bool IsFirstOnMock => _firstEntry == 0;

    /// <summary>The scenario's result; null until the scenario has ended.</summary>
    public ScenarioResult? Result { get; private set; }

    public bool IsOver => Result is not null;

    /// <summary>Updates the scenario's time, the framework's process and the facts about the
    /// framework, as a turn of the scenario begins.</summary>
    public void BeginTurn(ObservedCluster cluster)
    {
        var now = cluster.Observers.RealTime.Now;
        if (_origin is null)
        {
            _origin = now;
            var isMockUnused = Subject.Name is null;
            _firstEntry = isMockUnused ? 0 : Journal.Last;
            NewestDo = _firstEntry;
            _findingsBefore = cluster.Observers.Linter?.View ?? LintView.Off;
            Subject.Begin(Scenario.Assumptions, cluster.Observers);
            StartEntry = Journal.Last;
            cluster.Observers.TimeLimits.AreEnforced =
                !Scenario.Assumptions.AllowsDebugger;
        }

        Cluster = cluster;
        PollForStop();
        AdvanceClocks(now - _origin.Value - Stops.Total);
        Process.Advance(Now);
        var obstacle = ByHand.Advance();
        Subject.Observe(Host.IsStopped || ByHand.IsDown, Stops.IsStopped);
        Steering.Advance();
        if (obstacle is not null)
        {
            End(obstacle);
        }
    }

    /// <summary>Detects whether a watching user has paused the cluster to inspect it.</summary>
    public void PollForStop()
    {
        if (Host.IsWatched)
        {
            Subject.Skip(Stops.Poll(Cluster));
        }
    }

    /// <returns>Null if the value of a variable has made the expression invalid.</returns>
    public Watch? StartWatch(Step step, long? from = null)
    {
        var text = Variables.FillExpression(step.Expression ?? "");
        if (!WaitExpression.TryParse(text, isOfScenario: true, out var expression, out var error))
        {
            Conclude(step, Verdicts.Broken, [error], Journal.Last);
            return null;
        }

        var since = step.Since is { } id ? _marks[id] : NewestDo;
        return new Watch(step, expression!, Journal, from ?? since, Now) // valid, so parsed
        {
            // An event that an earlier step waited for must not fail a later "never" step.
            SkippedUpTo = step is { Verb: Verb.Never, Since: null } ? AwaitedUpTo : 0,
            AnsweringBegan = AnsweringNow,
        };
    }

    public void Mark(string id, long sequence)
    {
        _marks[id] = sequence;
        Variables.Set(id, sequence);
    }

    /// <summary>Records the verdict of a step. A step that cannot be judged ends the run.</summary>
    public void Conclude(
        Step step,
        Judgement judgement,
        IReadOnlyList<string> details,
        long since = 0,
        Watch? watch = null)
    {
        judgement = judgement with { Unverified = [.. judgement.Unverified, .. Notes.Unverified] };
        Results.Record(ResultOf(step, judgement, StepBegan) with
        {
            Facts = [.. Notes.Facts],
            Missing = FindMostFailed(judgement.Problem ?? judgement.Difference),
            Watched = watch?.Watched ?? TimeSpan.Zero,
            EntryCount = watch?.EntryCount,
            BrokenRule = watch?.BrokenRule,
            IsLeftOut = step.IsOptional && HasDoneNothing(step, details),
            Details = [.. details, .. Notes.Texts],
            Evidence = judgement.Verdict == Verdict.Pass ? [] : Results.EvidenceSince(since),
        });
        if (judgement is { Verdict: Verdict.Unclear or Verdict.NotApplicable, IsAsked: false })
        {
            End();
        }
    }

    public StepResult ResultOf(Step step, Judgement judgement, TimeSpan began) =>
        new(step, Variables.Fill(step.Text), judgement)
        {
            Duration = Now - began,
            Because = step.Because is { } because ? Variables.Fill(because) : null,
        };

    public void Abort(string why)
    {
        if (CurrentStep is { } step)
        {
            Results.Record(ResultOf(step, Verdicts.Broken, StepBegan) with
            {
                IsAborted = true,
                Details = [why, .. CurrentWatch?.Unmet ?? []],
                Evidence = Results.EvidenceSince(CurrentWatch?.Since ?? NewestDo),
            });
        }

        End(why);
    }

    public void AbortWithoutFramework(string why)
    {
        End(why);
        Result = Result! with { HasNoFramework = true }; // just ended
    }

    public void End(string? abortReason = null)
    {
        _ = Process.ContinueAsync(); // the host awaits it
        Steering.OfferAll();
        if (IsOver)
        {
            return;
        }

        TimeLimits.AreEnforced = false;
        var result = Results.Close(
            Scenario, _firstEntry, skip: step => ResultOf(step, Verdicts.Skipped, Now));
        var findings = Cluster.Observers.Linter?.View.Findings ?? [];
        result = result with
        {
            AbortReason = abortReason,
            Duration = Now,
            ByHand = ByHand.Describe(),
            SubscribeTime = SubscribeTime,
            Findings = new JournalCursor(Journal, _firstEntry).Prove(findings, _findingsBefore),
            Wire = WireLog.Read(new JournalCursor(Journal, _firstEntry), Cluster.Observers, result),
        };
        Result = abortReason is null
            ? result.With(StoryComparison.Compare(Scenario, [.. Told], Hits, result.Steps))
            : result;
    }

    private void AdvanceClocks(TimeSpan now)
    {
        var passed = now - Now;
        Now = now;
        if (ByHand.AwaitsUser)
        {
            return;
        }

        if (!TimeLimits.AreOff)
        {
            TimedNow += passed;
        }

        if (!TimeLimits.AreOff || !Subject.IsSilent)
        {
            AnsweringNow += passed;
        }
    }

    private MissingWork? FindMostFailed(Problem? problem)
    {
        if (Scenario.Told.Count == 0)
        {
            return null;
        }

        var told = Cluster.Observers.Stories.Told;
        var works = from task in Subject.FindMissing(problem)
                    let failures = told.CountFailedLaunches(task, StartEntry)
                    select new MissingWork(TaskTraits.NameOf(task), failures);
        return works.MaxBy(work => work.Failures);
    }

    /// <summary>Whether an optional step achieved nothing: it has a problem, or each of its action
    /// lines failed.</summary>
    private bool HasDoneNothing(Step step, IReadOnlyList<string> problems) =>
        problems.Count > 0 || (Notes.FailureCount > 0 && Notes.FailureCount >= step.Lines.Count);
}

/// <summary>Further details for the result of a step. Only some are about failures.</summary>
internal sealed class StepNotes
{
    public List<string> Texts { get; } = [];

    /// <inheritdoc cref="Judgement.Unverified"/>
    public List<string> Unverified { get; } = [];

    /// <inheritdoc cref="StepResult.Facts"/>
    public List<ActionFacts> Facts { get; } = [];

    /// <summary>How many of the step's action lines were refused, plus how many of its waits were
    /// given up.</summary>
    public int FailureCount { get; private set; }

    public void Add(string text) => Texts.Add(text);

    public void AddFailure(string text)
    {
        Texts.Add(text);
        FailureCount++;
    }
}
