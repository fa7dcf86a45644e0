namespace MesosMock.Snapshots.Transfer;

/// <summary>Serializes the stories of actions for a remote console, property by property.</summary>
internal static class StoryCopies
{
    public static ActionStory Of(ViewCodec codec, ActionStory? whole)
    {
        var source = codec.HidesPrivateParts ? whole?.WithoutPrivateParts() : whole;
        return new ActionStory(
            codec.Number(source?.Sequence),
            codec.Number(source?.Time),
            codec.Text(source?.Line),
            codec.Text(source?.Effect))
        {
            Steps = codec.List(source?.Steps, CopyStoryStep),
            Outcome = codec.Number(source?.Outcome),
            End = codec.Text(source?.End),
            RecoveredAfter = codec.NumberOrNull(source?.RecoveredAfter),
            Overlaps = codec.List(source?.Overlaps, (part, item) => part.Number<long>(item)),
            Suggestion = codec.PartOrNull(source?.Suggestion, CopySuggestion),
            OpenProblem = codec.PartOrNull(source?.OpenProblem, CopyOpenProblem),
            Lapse = codec.PartOrNull(source?.Lapse, CopyLapse),
            Judgement = codec.PartOrNull(source?.Judgement, CopyJudgement),
            Related = codec.List(source?.Related, (part, item) => part.Number<long>(item)),
            Findings = codec.List(source?.Findings, CopyFinding),
            Title = codec.Text(source?.Title),
            Repair = codec.PartOrNull(source?.Repair, CopyRepair),
            Source = codec.Number(source?.Source),
            FirstHit = codec.Number(source?.FirstHit),
            Hits = codec.List(source?.Hits, CopyHit),
            OpenTasks = codec.List(source?.OpenTasks, (part, item) => part.Text(item)),
            EndedAt = codec.NumberOrNull(source?.EndedAt),
            Work = codec.PartOrNull(source?.Work, CopyWork),
            Told = codec.List(source?.Told, CopyTold),
            HasMoreHits = codec.Flag(source?.HasMoreHits),
            Summary = codec.Text(source?.Summary),
            JobsBefore = codec.Number(source?.JobsBefore),
            HasRepeatedJobs = codec.Flag(source?.HasRepeatedJobs),
            Kind = codec.Number(source?.Kind),
            NeedsMessageChange = codec.Flag(source?.NeedsMessageChange),
            TasksHit = codec.Number(source?.TasksHit),
            TimeToRecover = codec.NumberOrNull(source?.TimeToRecover),
            Awaits = codec.PartOrNull(source?.Awaits, CopyWait),
            Missed = codec.PartOrNull(source?.Missed, CopyWait),
            HasAllowedExit = codec.Flag(source?.HasAllowedExit),
            Moment = codec.PartOrNull(source?.Moment, CopyMoment),
            VerdictSoFar = codec.NumberOrNull(source?.VerdictSoFar),
            IsAmidFailures = codec.Flag(source?.IsAmidFailures),
            Stops = codec.List(source?.Stops, CopyStop),
            CauseAtStop = codec.TextOrNull(source?.CauseAtStop),
            Frameworks = codec.List(source?.Frameworks, CopyFramework),
            Failure = codec.PartOrNull(source?.Failure, CopyFailure),
            Apps = codec.List(source?.Apps, (part, item) => part.Text(item)),
            Excerpt = codec.SharedOrNull(Shapes.Excerpt, source?.Excerpt),
        };
    }

    public static StoryExcerpt CopyExcerpt(ViewCodec codec, StoryExcerpt? source) => new(
        codec.List(codec.Private(source?.Output), SchedulerCopies.CopyLine),
        codec.PartOrNull(source?.Picture, TimelineCopies.Of));

    public static ActionLogView Of(ViewCodec codec, ActionLogView? source) => new(
        codec.List(source?.Actions, (part, action) => part.Shared(Shapes.Action, action)),
        codec.Flag(source?.IsComplete),
        codec.NumberOrNull(source?.SubscribedAt));

    public static LoggedAction Of(ViewCodec codec, LoggedAction? source) => new(
        codec.Number(source?.Sequence),
        codec.Number(source?.Time),
        codec.Text(source?.Line),
        codec.Part(source?.Facts, RecordCopies.CopyActionFacts));

    public static DebuggerStop CopyDebuggerStop(ViewCodec codec, DebuggerStop? source) => new(
        codec.Number(source?.From),
        codec.Number(source?.Until));

    public static StoryId CopyId(ViewCodec codec, StoryId? source) => new(
        codec.Number(source?.Sequence),
        codec.Number(source?.Time));

    public static SeenWork CopyWork(ViewCodec codec, SeenWork? source) => new(
        codec.Number(source?.Running),
        codec.Number(source?.Services),
        codec.Flag(source?.MayGrow),
        codec.Flag(source?.HasOnlyJobs),
        codec.Number(source?.StartTime))
    {
        End = codec.Number(source?.End),
        HasFlow = codec.Flag(source?.HasFlow),
        HasFinishedJob = codec.Flag(source?.HasFinishedJob),
        IsFollowedByOtherWork = codec.Flag(source?.IsFollowedByOtherWork),
        KeepsNoTasks = codec.Flag(source?.KeepsNoTasks),
        HasAppOnEachAgent = codec.Flag(source?.HasAppOnEachAgent),
        IsStarting = codec.Flag(source?.IsStarting),
        HasJobRule = codec.Flag(source?.HasJobRule),
        CannotEnd = codec.Flag(source?.CannotEnd),
        IsProbed = codec.Flag(source?.IsProbed),
    };

    private static FailureKind CopyFailure(ViewCodec codec, FailureKind? source) => new(
        codec.Name(source?.Action),
        codec.NumberOrNull(source?.State),
        codec.Text(source?.Subject));

    private static StoryFramework CopyFramework(ViewCodec codec, StoryFramework? source) => new(
        codec.Name(source?.Name),
        codec.Flag(source?.IsBlamed));

    private static StoryMoment CopyMoment(ViewCodec codec, StoryMoment? source) => new(
        codec.Number(source?.Staging),
        codec.Number(source?.Starting),
        codec.Number(source?.Running),
        codec.Flag(source?.IsAcknowledged))
    {
        WasAway = codec.Flag(source?.WasAway),
        Framework = codec.Text(source?.Framework),
    };

    public static Reconnect CopyReconnect(ViewCodec codec, Reconnect? source) => new(
        codec.Number(source?.Time),
        codec.Name(source?.Framework),
        codec.Number(source?.Kind),
        codec.Text(source?.Process),
        codec.List(source?.Stories, (part, item) => part.Number<long>(item)));

    private static ManualStop CopyStop(ViewCodec codec, ManualStop? source) => new(
        codec.Number(source?.Sequence),
        codec.Number(source?.Time),
        codec.Name(source?.Framework))
    {
        Return = codec.PartOrNull(source?.Return, CopyReturn),
        OpenProblem = codec.PartOrNull(source?.OpenProblem, CopyOpenProblem),
    };

    private static ManualReturn CopyReturn(ViewCodec codec, ManualReturn? source) => new(
        codec.Number(source?.Sequence),
        codec.Number(source?.Time),
        codec.Flag(source?.HasSameId));

    private static StoryWait CopyWait(ViewCodec codec, StoryWait? source) => new(
        codec.NumberOrNull(source?.Change),
        codec.Number(source?.ReturningAgents));

    private static ToldFailure CopyTold(ViewCodec codec, ToldFailure? source) => new(
        codec.Name(source?.Framework),
        codec.Number(source?.Replica),
        codec.Text(source?.Task),
        codec.Number(source?.State),
        codec.Flag(source?.IsService))
    {
        Agent = codec.Text(source?.Agent),
    };

    private static StoryHit CopyHit(ViewCodec codec, StoryHit? source) => new(
        codec.Number(source?.Sequence),
        codec.Number(source?.Time),
        codec.TextOrNull(source?.Line),
        codec.Part(source?.Facts, RecordCopies.CopyActionFacts))
    {
        IsOpen = codec.Flag(source?.IsOpen),
        IsOverdue = codec.Flag(source?.IsOverdue),
        Fault = codec.TextOrNull(source?.Fault),
        Firings = codec.Number(source?.Firings),
        Replicas = codec.Number(source?.Replicas),
        Running = codec.Number(source?.Running),
        ReplacedAfter = codec.Number(source?.ReplacedAfter),
        IsAcknowledged = codec.Flag(source?.IsAcknowledged),
    };

    private static StoryUndo CopyRepair(ViewCodec codec, StoryUndo? source) => new(
        codec.Number(source?.Sequence),
        codec.Number(source?.Time),
        codec.PartOrNull(source?.OpenProblem, CopyOpenProblem))
    {
        Title = codec.Text(source?.Title),
    };

    private static StoryFinding CopyFinding(ViewCodec codec, StoryFinding? source) => new(
        codec.Text(source?.Rule),
        codec.Number(source?.Time),
        codec.Number(source?.Waited));

    private static Judgement CopyJudgement(ViewCodec codec, Judgement? source) => new(
        codec.Number(source?.Verdict),
        codec.PartOrNull(source?.Problem, CopyProblem),
        codec.PartOrNull(source?.Doubt, CopyDoubt))
    {
        Unverified = codec.List(source?.Unverified, (part, item) => part.Text(item)),
        TimeLeft = codec.NumberOrNull(source?.TimeLeft),
        Differences = codec.List(source?.Differences, CopyProblem),
    };

    public static Problem CopyProblem(ViewCodec codec, Problem? source) => new(
        codec.Number(source?.Kind),
        codec.Text(source?.Framework))
    {
        Tasks = codec.List(source?.Tasks, (part, item) => part.Text(item)),
        Found = codec.Real(source?.Found),
        Expected = codec.Real(source?.Expected),
        State = codec.Number(source?.State),
        IsFinal = codec.Flag(source?.IsFinal),
        Detail = codec.Text(source?.Detail),
        Guess = codec.Number(source?.Guess),
        Output = codec.List(codec.Private(source?.Output), (part, item) => part.Text(item)),
        AtWorst = codec.PartOrNull(source?.AtWorst, CopyProblem),
        Unstated = codec.PartOrNull(source?.Unstated, CopyProblem),
        Question = codec.PartOrNull(source?.Question, ExpectationCopies.CopyQuestion),
        Labels = codec.List(source?.Labels, RecordCopies.CopyLabel),
        BeginsWithOwner = codec.Flag(source?.BeginsWithOwner),
        App = codec.Text(source?.App),
    };

    public static Doubt CopyDoubt(ViewCodec codec, Doubt? source) => new(
        codec.Number(source?.Kind),
        codec.Text(source?.Subject),
        codec.TextOrNull(source?.EndLine))
    {
        Detail = codec.Text(source?.Detail),
        IsOfRatio = codec.Flag(source?.IsOfRatio),
    };

    private static Lapse CopyLapse(ViewCodec codec, Lapse? source) => new(
        codec.Number(source?.After),
        codec.Text(source?.Text),
        codec.Text(source?.Never));

    private static StoryStep CopyStoryStep(ViewCodec codec, StoryStep? source) => new(
        codec.Number(source?.After),
        codec.Number(source?.Kind),
        codec.Text(source?.Text),
        codec.Flag(source?.IsCaused))
    {
        IsMinor = codec.Flag(source?.IsMinor),
        IsRoutine = codec.Flag(source?.IsRoutine),
        IsKill = codec.Flag(source?.IsKill),
        IsDetail = codec.Flag(source?.IsDetail),
        Finding = codec.PartOrNull(source?.Finding, CopyStepFinding),
    };

    private static StepFinding CopyStepFinding(ViewCodec codec, StepFinding? source) => new(
        codec.Text(source?.Title),
        codec.Text(source?.Message));

    private static Suggestion CopySuggestion(ViewCodec codec, Suggestion? source) => new(
        codec.Text(source?.Reason),
        codec.Text(source?.Text),
        codec.Text(source?.Line));

    private static LastingProblem CopyOpenProblem(ViewCodec codec, LastingProblem? source) => new(
        codec.Number(source?.From),
        codec.Number(source?.Length),
        codec.Text(source?.Text));
}
