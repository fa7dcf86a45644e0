namespace MesosMock.Simulation.Stories;

/// <summary>
/// Works out the story of each action from the journal's entries and the frameworks' tasks. Like
/// the linter it only observes: it sets no timer and writes no entry, so a run is the same without
/// it. It does nothing before the first action.
/// </summary>
internal sealed class StoryRecorder(Simulator simulator)
{
    /// <summary>Stories that are kept; older ones are dropped.</summary>
    public const int StoriesMax = 200;

    // Entries whose effects can still be traced to an action; older ones are forgotten.
    private const int CausesMax = 100_000;

    // With more, only the numbers of tasks are compared: a census would delay the cluster.
    private const int CensusTasksMax = 5_000;
    private const int CensusFrameworksMax = 8;

    // At most so many stories are followed; later ones show how the oldest ends.
    private const int FollowedMax = 8;

    // A look costs about a microsecond for each task, so that this pause limits it to 1 %.
    private static readonly TimeSpan PausePerTask = TimeSpan.FromMicroseconds(200);
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(1);

    // A framework that has not recovered by then is taken as it is.
    private static readonly TimeSpan RecoveryTimeMax = TimeSpan.FromMinutes(10);

    private readonly List<StoryDraft> _stories = [];
    private readonly List<StoryDraft> _followed = [];

    // The numbers of actions by the entries that they caused.
    private readonly Dictionary<long, long> _causes = [];
    private readonly Queue<long> _causeOrder = new();
    private readonly Dictionary<int, StoryDraft> _rules = [];
    private readonly Dictionary<string, RecoveryCheck> _checks = [];
    private readonly List<ClusterTask> _launches = [];

    // The entries of the action that runs now; its story begins when it has succeeded.
    private List<JournalEntry>? _ofAction;
    private int _lastRule;
    private bool _wereAgentsReachable;

    private bool _hasChanged;
    private Instant _changedAt;
    private Instant _checkedAt;
    private TimeSpan _pause;

    /// <summary>Whether the recorder needs the entries of the journal.</summary>
    public bool IsOn => _stories.Count > 0 || _ofAction is not null;

    /// <summary>The stories, the oldest first.</summary>
    public IReadOnlyList<ActionStory> Views
    {
        get
        {
            if (_stories.Count == 0)
            {
                return [];
            }

            // While the clock is paused, the interval between two checks never ends.
            if (_followed.Count > 0 && _hasChanged && simulator.Clock.IsPaused)
            {
                CheckSteadiness();
            }

            var now = simulator.Now;
            var owed = (simulator.Linter?.FindOwed() ?? [])
                .ToLookup(owed => FindByEntry(owed.Entry), owed => owed.Text);
            return _stories.ConvertAll(story => story.View(owed[story].FirstOrDefault(), now));
        }
    }

    private double Speed => simulator.Clock.Speed;

    /// <summary>An action is about to run, and may change what it is compared with.</summary>
    public void BeforeAction(ActionInfo info)
    {
        if (!simulator.Journal.IsKept || !StoryStart.HasStory(info))
        {
            return;
        }

        if (_followed.Count > 0)
        {
            CheckSteadiness();
        }

        if (!_followed.Exists(story => story.Trouble is not null))
        {
            Learn(AllowsCensus(CountTasks()));
        }

        _ofAction = [];
        _wereAgentsReachable = simulator.AgentTable.All
            .All(agent => agent.IsReachable || !agent.IsPresent);
        _lastRule = simulator.Faults.Rules is [.., var last] ? last.Number : 0;
    }

    /// <param name="action">The action that has run.</param>
    /// <param name="result">What it did; null if it was refused.</param>
    public void AfterAction(ParsedAction action, ActionResult? result)
    {
        var entries = _ofAction;
        _ofAction = null;
        if (entries is null || result is null)
        {
            return;
        }

        FaultRule[] rules = [.. simulator.Faults.Rules.Where(rule => rule.Number > _lastRule)];
        var story = new StoryStart(action, result, simulator).Begin(rules);
        var earlier = _followed.Find(followed => followed.Trouble is not null)?.Trouble;
        story.ForbidsCopies = earlier is null && Lapses.ForbidsCopies(action.Action.Info, rules)
            && simulator.FrameworkTable.Known
                .All(framework => framework.UnreachableTasks.Count == 0)
            && _wereAgentsReachable;
        Add(story);
        Array.ForEach(rules, rule => _rules[rule.Number] = story);
        Remember(result.Sequence, story);
        Follow(story);
        if (earlier is not null)
        {
            // If this action ends an earlier problem at once, its story also shows a recovery.
            _followed.ForEach(followed => followed.See(earlier, simulator.Now, _followed));
        }

        foreach (var check in _checks.Values.Where(_ => StoryStart.Removes(action.Action.Info)))
        {
            check.NoteRemovalByAction();
        }

        entries.ForEach(entry => Observe(entry));
        CheckSteadiness();
    }

    public void Observe(in JournalEntry entry)
    {
        if (_ofAction is not null)
        {
            _ofAction.Add(entry);
            return;
        }

        if (entry is { Kind: JournalKind.Stream or JournalKind.End or JournalKind.Note }
            or { Kind: JournalKind.Event, Type: "UPDATE" or "SUBSCRIBED" })
        {
            (_hasChanged, _changedAt) = (true, entry.Time);
        }

        WatchForLapses(entry);
        var cause = FindCause(entry);
        if (cause is not null
            && entry is { Kind: JournalKind.Timer or JournalKind.Fault or JournalKind.Draw }
                or { Kind: JournalKind.Note, Type: ProcessEntries.Type })
        {
            Remember(entry.Sequence, cause);
        }

        if ((cause is not null || MayBeRelevant(entry)) && StepOf(entry) is { } text)
        {
            Tell(entry, text, cause);
        }
    }

    public void OnLaunch(ClusterTask task)
    {
        if (_followed.Count > 0 && !task.Framework.IsPhantom)
        {
            _launches.Add(task);
        }
    }

    /// <param name="finding">A finding that is new, or has happened again.</param>
    /// <param name="entry">The newest entry of its evidence; 0 for none.</param>
    public void OnFinding(Finding finding, long entry)
    {
        if (!finding.IsIgnored)
        {
            FindByEntry(entry > 0 ? entry : simulator.Journal.Last)?.Add(finding, simulator.Now);
        }
    }

    /// <summary>A command or a timer has been handled, or time has passed.</summary>
    public void EndTurn()
    {
        if (_stories.Count == 0)
        {
            return;
        }

        RecordLaunches();
        var wait = _hasChanged ? _pause : PauseMax;
        if (simulator.Now - _checkedAt < wait * Speed)
        {
            return;
        }

        if (_followed.Count > 0)
        {
            CheckSteadiness();
        }
        else if (_hasChanged)
        {
            // An action may take effect much later, so what it is compared with stays current.
            Learn(takesCensus: false);
        }
    }

    private void Add(StoryDraft story)
    {
        // Each step of a slider is an action, and only the last one matters.
        if (_stories is [.., { Ratios.Count: > 0, Steps.Count: 0 } last]
            && last.Ratios.All(old => story.Ratios.Any(ratio => ratio.Key == old.Key)))
        {
            Drop(last);
        }

        foreach (var earlier in _followed.Union(_stories.TakeLast(1)).ToArray())
        {
            earlier.OnNextAction();
            if (earlier is { IsFollowed: true, Trouble: null })
            {
                StopFollowing(earlier);
            }
        }

        _stories.Add(story);
        if (_stories.Count > StoriesMax)
        {
            Drop(_stories[0]);
        }
    }

    private void Drop(StoryDraft story)
    {
        _stories.Remove(story);
        _followed.Remove(story);
        foreach (var (number, _) in _rules.Where(rule => rule.Value == story).ToArray())
        {
            _rules.Remove(number);
        }
    }

    private void Remember(long entry, StoryDraft story)
    {
        _causes[entry] = story.Head.Sequence;
        _causeOrder.Enqueue(entry);
        if (_causeOrder.Count > CausesMax)
        {
            _causes.Remove(_causeOrder.Dequeue());
        }
    }

    private void Follow(StoryDraft story)
    {
        if (!story.IsFollowed)
        {
            _followed.Add(story);
        }

        story.Follow(simulator.Now);
        if (_followed.Count > FollowedMax)
        {
            _followed[0].LeaveToLaterStories();
            StopFollowing(_followed[0]);
        }
    }

    private void StopFollowing(StoryDraft story)
    {
        story.StopFollowing(simulator.Journal.Last);
        _followed.Remove(story);
    }

    private void WatchForLapses(in JournalEntry entry)
    {
        if (entry.Kind == JournalKind.Event && Lapses.AllowsCopies(entry))
        {
            _stories.ForEach(story => story.ForbidsCopies = false);
        }
        else if (entry is { Kind: JournalKind.Stream, Type: "closed by client" }
            && entry.Framework is { } name
            && simulator.FrameworkTable.Known.FirstOrDefault(known => known.Info.Name == name)
                is { } framework)
        {
            var now = simulator.Now;
            foreach (var rule in simulator.Faults.Rules)
            {
                if (Lapses.ForbidsClosing(rule, framework, now)
                    && _rules.TryGetValue(rule.Number, out var story))
                {
                    story.Add(Lapses.OfClosing(now - story.Head.Time));
                }
            }
        }
    }

    /// <summary>The action that the journal gives as an entry's cause; null for none.</summary>
    private StoryDraft? FindCause(in JournalEntry entry) => entry switch
    {
        { Kind: JournalKind.Call or JournalKind.Lint } => null,
        { Kind: JournalKind.Fault } when _rules.TryGetValue(entry.Count, out var adder)
            && !_causes.ContainsKey(entry.Cause) => adder,
        { Kind: JournalKind.Draw, State: { } state and not "TASK_FINISHED" } =>
            FindByRatio(key => key.Name.Equals(state, StringComparison.OrdinalIgnoreCase)),
        { Kind: JournalKind.Timer, Type: nameof(AgentEmulation) } =>
            FindByRatio(key => key.IsOfAgents),
        _ => FindCauseOf(entry.Cause),
    };

    private StoryDraft? FindCauseOf(long entry) => _causes.TryGetValue(entry, out var action)
        ? FindStory(action)
        : null;

    private StoryDraft? FindStory(long action) =>
        _stories.FindLast(story => story.Head.Sequence == action);

    private StoryDraft? FindByRatio(Func<EmulationSetting, bool> isMeant) => _stories.FindLast(
        story => story.Ratios.Count > 0
            && story.Ratios
                .Any(ratio => isMeant(ratio.Key) && StoryStart.IsInEffect(ratio, simulator)));

    /// <summary>The action that caused an entry, else the newest that was followed then.</summary>
    private StoryDraft? FindByEntry(long entry) => FindCauseOf(entry)
        ?? _stories.FindLast(story => story.Head.Sequence <= entry && entry <= story.LastEntry);

    /// <summary>Rules out the usual life of tasks early, since that is most of the journal.
    /// </summary>
    private bool MayBeRelevant(in JournalEntry entry)
    {
        foreach (var story in _followed)
        {
            if (entry is not { Kind: JournalKind.Event, Task: { } task }
                || IsRelevant(entry, story.Knows(task)))
            {
                return true;
            }
        }

        return false;
    }

    private StepText? StepOf(in JournalEntry entry)
    {
        var name = entry.Framework;
        var isSilent = entry.Kind == JournalKind.Event && !simulator.Faults.Shapes.IsEmpty
            && simulator.FrameworkTable.Known.Any(
                known => known.Info.Name == name
                    && simulator.Faults.Shapes.IsSilent(known.StreamId));
        return StepText.Of(entry, arrives: !isSilent);
    }

    private void Tell(in JournalEntry entry, StepText text, StoryDraft? cause)
    {
        var task = entry.Kind == JournalKind.Event ? entry.Task : null;
        if (cause is not null)
        {
            if (task is null || cause.TryChange(task, entry.State))
            {
                Follow(cause);
                cause.Add(entry.Time, text, isCaused: true);
            }

            return;
        }

        // A repeated update belongs to the story that has the first copy.
        var isOfOne = task is not null
            && _stories.TakeLast(FollowedMax).Any(recent => recent.Knows(task));
        foreach (var story in _followed.Where(story => !isOfOne || story.Knows(task ?? "")))
        {
            var isNews = task is null
                ? text.Kind != StoryStepKind.Cluster && entry.Type != "RESCIND"
                : IsRelevant(entry, story.Knows(task)) && story.TryChange(task, entry.State);
            if (isNews)
            {
                story.Add(entry.Time, text, isCaused: false);
                if (entry is { Type: "KILL", Task: { } killed })
                {
                    story.TryChange(killed, null);
                }
            }
        }
    }

    /// <summary>Whether an update without a known cause is more than a task's usual life.</summary>
    private static bool IsRelevant(in JournalEntry update, bool isKnown) => update.State switch
    {
        "TASK_STAGING" or "TASK_STARTING" or "TASK_KILLING" => false,
        "TASK_RUNNING" or "TASK_KILLED" or "TASK_FINISHED" => isKnown,
        _ => true,
    };

    /// <summary>Only now is it known how long the tasks of this turn will run.</summary>
    private void RecordLaunches()
    {
        foreach (var task in _launches)
        {
            var isService = RecoveryCheck.IsService(task, simulator);
            foreach (var story in _followed)
            {
                if (isService || story.MayBeReplacedBy(task))
                {
                    story.TryChange(task.Id.Value, null);
                    story.Add(task.LaunchedAt, StepText.OfLaunch(task), isCaused: false);
                }
            }

            (_hasChanged, _changedAt) = (true, task.LaunchedAt);
        }

        _launches.Clear();
    }

    private int CountTasks() => simulator.FrameworkTable.Known.Sum(
        framework => framework.Tasks.Count + framework.UnreachableTasks.Count
            + framework.CompletedTasks.Count + 1);

    private bool AllowsCensus(int tasks) =>
        tasks <= CensusTasksMax && simulator.FrameworkTable.Known.Count <= CensusFrameworksMax;

    private void Learn(bool takesCensus)
    {
        _checks.Clear();
        AddChecks(takesCensus);
        ScheduleNextCheck(CountTasks());
    }

    private void AddChecks(bool takesCensus)
    {
        foreach (var framework in simulator.FrameworkTable.Known)
        {
            if (framework is { IsConnected: true, IsPhantom: false }
                && !_checks.ContainsKey(framework.Id.Value))
            {
                _checks.Add(framework.Id.Value, new(framework, simulator, takesCensus));
            }
        }
    }

    private void ScheduleNextCheck(int tasks)
    {
        _pause = PausePerTask * tasks < PauseMax ? PausePerTask * tasks : PauseMax;
        (_hasChanged, _checkedAt) = (false, simulator.Now);
    }

    /// <summary>Tells the followed stories whether the frameworks are steady.</summary>
    private void CheckSteadiness()
    {
        var tasks = CountTasks();
        var takesCensus = AllowsCensus(tasks);
        foreach (var (id, check) in _checks.Where(entry => entry.Value.TryTakeNewId()).ToArray())
        {
            _checks.Remove(id);
            _checks[check.Id.Value] = check;
        }

        AddChecks(takesCensus: false);
        var trouble = _checks.Values.Select(check => check.CheckSteadiness(takesCensus))
            .FirstOrDefault(found => found is not null);
        if (trouble is { IsForced: false } && IsRecoveryBlocked())
        {
            trouble = trouble with { IsForced = true };
        }

        var (now, running) = (simulator.Now, DescribeRunning());
        foreach (var story in _followed.ToArray())
        {
            if (trouble is null)
            {
                story.SeeSteady(_hasChanged ? _changedAt : now, running);
            }
            else
            {
                story.See(trouble, now, _followed);
            }
        }

        var limit = trouble is { IsFinal: false } ? RecoveryTimeMax : Steadiness.CalmTime;
        foreach (var story in _followed.FindAll(story => now - story.CalmSince >= limit * Speed))
        {
            StopFollowing(story);
        }

        ScheduleNextCheck(tasks);
        if (_followed.Count == 0)
        {
            Learn(takesCensus: false);
        }
    }

    /// <summary>Whether the cluster itself may keep every framework from recovering.</summary>
    private bool IsRecoveryBlocked() =>
        simulator.Masters.IsRecovering
        || !simulator.Faults.Shapes.IsEmpty
        || simulator.Faults.Rules.Any(rule => rule is { State: FaultState.Armed, Fired: > 0 })
        || !simulator.AgentTable.All.Any(
            agent => agent is { IsReachable: true, IsDeactivated: false, IsWithheld: false });

    private string DescribeRunning()
    {
        var level = _checks.Values.Sum(check => check.Level);
        var kind = _checks.Values.Any(check => check.HasJobs) ? " services" : "";
        return _checks.Count == 0 ? "; no framework is subscribed"
            : level == 0 ? ""
            : $", {level:N0} of {level:N0}{kind} running";
    }
}
