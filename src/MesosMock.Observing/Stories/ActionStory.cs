namespace MesosMock.Observing.Stories;

/// <summary>
/// The consequences of an action: the events that frameworks got, their calls, and the outcome.
/// Immutable. The console, the web page, the control API and the export all show this record.
/// </summary>
/// <param name="Sequence">The number of the action in the journal.</param>
/// <param name="Time">When the action ran.</param>
/// <param name="Line">The action, with short ids; a long list of targets is cut.</param>
/// <param name="Effect">What the action did, in the words of its answer.</param>
internal sealed record ActionStory(long Sequence, Instant Time, string Line, string Effect)
{
    /// <summary>The steps that followed the action, the oldest first.</summary>
    public IReadOnlyList<StoryStep> Steps { get; init; } = [];

    public StoryOutcome Outcome { get; init; }

    /// <summary>The outcome in words, such as <c>recovered after 7.1 s, 8 of 8 running</c>.
    /// </summary>
    public string End { get; init; } = "";

    /// <summary>What happened, with at most one reason and without times.</summary>
    public string Summary { get; init; } = "";

    /// <summary>The verdict at this moment.</summary>
    public Verdict Verdict => Judgement is null ? Verdict.Open : StoryVerdict.ShownFor(Judgement);

    /// <summary>When the frameworks first recovered; null if they have not.</summary>
    public TimeSpan? RecoveredAfter { get; init; }

    /// <summary>The numbers of the other actions whose stories were being recorded during the same
    /// disturbance.</summary>
    public IReadOnlyList<long> Overlaps { get; init; } = [];

    /// <summary>Another action to suggest to the user, because this story's action affects nothing;
    /// null for none.</summary>
    public Suggestion? Suggestion { get; init; }

    /// <summary>
    /// A problem that lasted until the next action, or until now, although nothing kept the
    /// framework from recovering; null for none.
    /// </summary>
    public LastingProblem? OpenProblem { get; init; }

    /// <summary>A mistake of the framework that fails the story even after a recovery; null for
    /// none.</summary>
    public Lapse? Lapse { get; init; }

    /// <summary>The judgement from which the story's outcome and last line are derived; null until
    /// the story is judged.</summary>
    public Judgement? Judgement { get; init; }

    /// <summary>The other actions that a test exported from this story needs; see
    /// <see cref="RelatedActions"/>.</summary>
    public IReadOnlyList<long> Related { get; init; } = [];

    /// <summary>The linter's findings during the story.</summary>
    public IReadOnlyList<StoryFinding> Findings { get; init; } = [];

    /// <summary>The story's title: what the user did.</summary>
    public string Title { get; init; } = Effect;

    /// <summary>What kind of failure the action is; null for a story without an action.</summary>
    public FailureKind? Failure { get; init; }

    /// <summary>The apps of the tasks that the action has named, or of those on its agents.
    /// </summary>
    public IReadOnlyList<string> Apps { get; init; } = [];

    /// <summary>The repair that has ended the action; null for none.</summary>
    public StoryUndo? Repair { get; init; }

    /// <summary>The number of the repair that ended the story, or else of the story's own action.
    /// </summary>
    public long LastAction => Repair?.Sequence ?? Sequence;

    public StorySource Source { get; init; }

    /// <summary>The journal's next entry when the story's ratio, rule or fault first failed
    /// something; 0 before, and for other stories.</summary>
    public long FirstHit { get; init; }

    /// <summary>The single failures that a test of this story repeats. Empty if the story is about
    /// one action.</summary>
    public IReadOnlyList<StoryHit> Hits { get; init; } = [];

    /// <summary>The id of the story's first task without a replacement, after those of the tasks
    /// that may lack one in its place.</summary>
    public IReadOnlyList<string> OpenTasks { get; init; } = [];

    /// <summary>When the story got its verdict; null while it goes on.</summary>
    public Instant? EndedAt { get; init; }

    /// <summary>The tested framework's work; null without a framework, and if the user has stated
    /// it.</summary>
    public SeenWork? Work { get; init; }

    /// <summary>The failures that frameworks were told of, the oldest first.</summary>
    public IReadOnlyList<ToldFailure> Told { get; init; } = [];

    /// <summary>Whether the story has too many failures for <see cref="Hits"/>.</summary>
    public bool HasMoreHits { get; init; }

    /// <summary>How many jobs had finished when the story began.</summary>
    public int JobsBefore { get; init; }

    /// <summary>Whether jobs have run twice. The verdict then depends on what they did before.
    /// </summary>
    public bool HasRepeatedJobs { get; init; }

    public StoryKind Kind { get; init; }

    public bool IsHeal => Kind == StoryKind.Heal;

    /// <summary>Whether people see the story and its verdict. A repair earns no pass, but what
    /// returns with it may reveal a bug.</summary>
    public bool IsListed => Kind switch
    {
        StoryKind.Disturbance => true,
        StoryKind.Repair => Judgement is { IsRemarkable: true }
            || OpenProblem?.Length >= LastingProblem.LengthMin,
        _ => false,
    };

    /// <summary>Whether the outcome may rest on the delivery, the edit or the drop of one held
    /// message, which no scenario can repeat.</summary>
    public bool NeedsMessageChange { get; init; }

    /// <summary>How many tasks the failure has ended or made unreachable, or whose launch it has
    /// lost.</summary>
    public int TasksHit { get; init; }

    /// <summary>The time from the failure until the work that it has hit ran again, or else until
    /// the recovery; of many failures, the longest. Null for neither, and while a problem lasts
    /// that may be its own.</summary>
    public TimeSpan? TimeToRecover { get; init; }

    /// <summary>The rest of the failure, if the verdict waits for that; else null.</summary>
    public StoryWait? Awaits { get; init; }

    /// <summary>The rest of the failure, if the framework has passed and ended before it; else
    /// null.</summary>
    public StoryWait? Missed { get; init; }

    /// <summary>Whether the framework's process has exited, and a correct one may do so.</summary>
    public bool HasAllowedExit { get; init; }

    /// <summary>Null without a framework, and for a story without an action.</summary>
    public StoryMoment? Moment { get; init; }

    /// <summary>The verdict of <see cref="SoFarLine"/>; null unless the story has that line.
    /// </summary>
    public Verdict? VerdictSoFar { get; init; }

    /// <summary>Whether a ratio or a fault keeps failing things, and may restart the time limit.
    /// </summary>
    public bool IsAmidFailures { get; init; }

    /// <summary>The stops by hand that are steps of the story, and the last one before it; the
    /// oldest first.</summary>
    public IReadOnlyList<ManualStop> Stops { get; init; } = [];

    /// <summary>What was wrong when the user stopped the framework; null unless the story ends with
    /// that.</summary>
    public string? CauseAtStop { get; init; }

    /// <summary>The frameworks that the failure has hit, in the order of their first hits. Empty
    /// before a hit.</summary>
    public IReadOnlyList<StoryFramework> Frameworks { get; init; } = [];

    /// <summary>The story's output and picture; null before its first verdict.</summary>
    public StoryExcerpt? Excerpt { get; init; }

    /// <summary>The verdict that people see. A doubt that may still end leaves a story open.
    /// </summary>
    public Verdict ShownVerdict => VerdictSoFar ?? Verdict switch
    {
        Verdict.Unclear when EndedAt is null || Awaits is not null || !HasFailure => Verdict.Open,
        var verdict => verdict,
    };

    /// <summary>Whether people see that the framework has failed, was weak, or has done what may be
    /// a bug or its design.</summary>
    public bool IsRemarkable => ShownVerdict is Verdict.Fail or Verdict.Weak
        || (ShownVerdict == Verdict.Unclear && Judgement?.Difference is { IsOnlySlow: false });

    /// <summary>Whether the framework has a problem that is more than the usual gap after one of
    /// many failures.</summary>
    public bool IsDisturbed => Outcome == StoryOutcome.Disturbed && VerdictSoFar is null;

    /// <summary>What the user can answer to decide the verdict, also while the story's cause goes
    /// on; null for nothing.</summary>
    public Question? Question =>
        VerdictSoFar == Verdict.Unclear ? Judgement?.Difference?.Question : Judgement?.Question;

    public StoryId Id => new(Sequence, Time);

    /// <summary>The real time that the framework still has to end its problem; null without a
    /// problem, or while no limit runs.</summary>
    public TimeSpan? TimeLeft => EndedAt is null ? Judgement?.TimeLeft : null;

    /// <summary>Such as <c>fails in 1:28</c>; null unless a problem runs towards a time limit.
    /// </summary>
    public string? Countdown => IsDisturbed && !IsAmidFailures && TimeLeft is { } left
        ? HealthText.CountdownOf(left, Judgement?.Problem)
        : null;

    /// <summary>False for a part of the configuration that has failed nothing yet.</summary>
    public bool HasFailure => Source != StorySource.Configuration || FirstHit > 0;

    /// <summary>When the action ran; for the configuration, when its first unmended failure came,
    /// or else its last one.</summary>
    public Instant FailedAt => MainHit?.Time ?? Time;

    /// <summary>The first journal entry of the failure at <see cref="FailedAt"/>.</summary>
    public long FirstEntry => MainHit?.Sequence ?? Sequence;

    /// <summary>Orders the stories for the user: by their last action, and those of the
    /// configuration by their first failure.</summary>
    public long Rank => Source == StorySource.Action ? LastAction : Math.Max(Sequence, FirstHit);

    private StoryHit? MainHit => Source == StorySource.Configuration && Hits is [.., var last]
        ? Hits.FirstOrDefault(hit => hit.IsOpen) ?? last
        : null;

    /// <summary>The timeline for a picture of this story: the cluster's, or else the story's own
    /// once the cluster's lacks lanes of that time.</summary>
    public Timeline ChoosePicture(Timeline ofCluster, TimeWindow window) =>
        ofCluster.IncompleteUntil >= window.From
        && (EndedAt is not null || Verdict == Verdict.Fail) && Excerpt?.Picture is { } own
            ? own
            : ofCluster;

    /// <summary>The part of the story from its repair on, as a story of its own; null without a
    /// repair.</summary>
    public ActionStory? SinceRepair()
    {
        if (Repair is not { } repair)
        {
            return null;
        }

        return new ActionStory(repair.Sequence, repair.Time, Line, Effect)
        {
            Outcome = Outcome,
            End = End,
            Summary = Summary,
            Judgement = Judgement,
            OpenProblem = repair.OpenProblem,
        };
    }
}

/// <summary>Tells a story from those of other clusters, which use the same numbers.</summary>
internal sealed record StoryId(long Sequence, Instant Time);

/// <summary>A part of a failure that is not over, and that the user may end.</summary>
/// <param name="Change">Its kind among the active changes; null if it is none of them.</param>
/// <param name="ReturningAgents">How many agents its end brings back.</param>
internal sealed record StoryWait(ActiveChangeKind? Change, int ReturningAgents = 0);

/// <summary>Whether a story's action ends failures, and how people then see it.</summary>
internal enum StoryKind
{
    /// <summary>A failure, or any other change that is no repair.</summary>
    Disturbance,

    /// <summary>A repair that has ended no other story.</summary>
    Repair,

    /// <summary>A repair that people see as a step of the stories that it has ended.</summary>
    Step,

    /// <summary>A <c>heal</c> that has ended no other story. Programs ask for its story by number,
    /// but people see no verdict on it.</summary>
    Heal,
}

/// <summary>Where the failure of a story comes from.</summary>
internal enum StorySource
{
    Action,
    Configuration,
    Operator,
}

/// <summary>An action that ends a story, and is shown as one of its steps.</summary>
/// <param name="Sequence">The undo's number in the journal.</param>
/// <param name="Time">When the undo ran.</param>
/// <param name="OpenProblem">A problem that lasted after the undo, timed from the undo; null for
/// none.</param>
internal sealed record StoryUndo(long Sequence, Instant Time, LastingProblem? OpenProblem)
{
    /// <summary>What the user did.</summary>
    public required string Title { get; init; }
}

/// <summary>A lint rule that a framework violated during a story.</summary>
/// <param name="Rule">The rule's id.</param>
/// <param name="Time">When the linter reported it.</param>
/// <param name="Waited">How long the rule had waited for a call, such as RECONCILE.</param>
internal sealed record StoryFinding(string Rule, Instant Time, TimeSpan Waited);

/// <summary>One line of a story, the account of what followed an action.</summary>
/// <param name="After">Simulated time since the action.</param>
/// <param name="Kind">Who acted.</param>
/// <param name="Text">What happened.</param>
/// <param name="IsCaused">Whether the journal names the action as this step's cause. Other steps
/// only came after the action.</param>
internal sealed record StoryStep(TimeSpan After, StoryStepKind Kind, string Text, bool IsCaused)
{
    /// <summary>Whether the step is left out first when screen space is short.</summary>
    public bool IsMinor { get; init; }

    /// <summary>Whether the step only says that jobs have finished after the failure, as they do
    /// all the time. It gives way even to minor steps.</summary>
    public bool IsRoutine { get; init; }

    /// <summary>Whether the step is a framework's KILL. Without it, the mock would seem to have
    /// killed the task.</summary>
    public bool IsKill { get; init; }

    /// <summary>Whether the line explains the verdict, and tells of no event. Only the whole story
    /// shows it.</summary>
    public bool IsDetail { get; init; }

    /// <summary>Null unless the step tells of a lint finding.</summary>
    public StepFinding? Finding { get; init; }
}

/// <summary>The kinds of a story's steps; the control API shows these names.</summary>
internal enum StoryStepKind
{
    /// <summary>A story step in which something happened to an agent, a master or a
    /// fault.</summary>
    Cluster,

    /// <summary>A story step in which a framework got an event.</summary>
    Told,

    /// <summary>A story step in which a framework made a call.</summary>
    Did,

    /// <summary>A story step in which the frameworks recovered before the next
    /// disturbance.</summary>
    Recovered,

    /// <summary>A story step in which the linter found a mistake.</summary>
    Finding,

    /// <summary>One of the last lines that the framework's process wrote before it exited.
    /// </summary>
    Output,

    /// <summary>What a framework did about offers while its task was missing.</summary>
    Evidence,
}

internal enum StoryOutcome
{
    /// <summary>The story has no verdict yet: more effects may follow, or the framework may not be
    /// to blame for its problem.</summary>
    Open,

    /// <summary>The story's outcome while a framework is not steady.</summary>
    Disturbed,

    /// <summary>The framework is recovering: it only remains for tasks to start or end, or for it
    /// to stay healthy for <c>calm_time</c>.</summary>
    Recovering,

    Recovered,

    /// <summary>The story's outcome if the frameworks stayed steady after the action.</summary>
    Unharmed,

    /// <summary>The story's outcome if a framework did not recover, or the linter found a warning
    /// or an error.</summary>
    Failed,
}

/// <summary>An action that is suggested because the user's action affects nothing.</summary>
/// <param name="Reason">Why the first action hits nothing.</param>
/// <param name="Text">What the suggested action does, such as <c>fail 30% of them now</c>.</param>
/// <param name="Line">The suggested action's line.</param>
internal sealed record Suggestion(string Reason, string Text, string Line);

/// <summary>A problem that a framework has not recovered from.</summary>
/// <param name="From">The problem's start, as the time since the action.</param>
/// <param name="Length">How long the problem was seen.</param>
/// <param name="Text">What was wrong.</param>
internal sealed record LastingProblem(TimeSpan From, TimeSpan Length, string Text)
{
    /// <summary>The minimum duration of a lasting problem.</summary>
    public static readonly TimeSpan LengthMin = OngoingFailures.UsualGap;
}
