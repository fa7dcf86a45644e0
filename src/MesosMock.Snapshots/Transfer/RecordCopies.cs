using System.Collections.Immutable;
using MesosMock.Protocol.V1;

namespace MesosMock.Snapshots.Transfer;

/// <summary>Serializes the small records of snapshots for a remote console, property by
/// property.</summary>
internal static class RecordCopies
{
    public static MasterView Of(ViewCodec codec, MasterView? source) => new(
        codec.Message(source?.Info),
        codec.Number(source?.StartedAt),
        codec.Number(source?.ElectedAt))
    {
        All = codec.List(source?.All, CopyMasterStatus),
    };

    private static MasterStatus CopyMasterStatus(ViewCodec codec, MasterStatus? source) => new(
        codec.Number(source?.Number),
        codec.Message(source?.Info),
        codec.Number(source?.State),
        codec.NumberOrNull(source?.Leader),
        codec.NumberOrNull(source?.Place));

    public static ClockState Of(ViewCodec codec, ClockState source) => new(
        codec.Real(source.Speed),
        codec.Flag(source.IsPaused));

    public static LintView Of(ViewCodec codec, LintView? source) => new(
        codec.List(source?.Findings, (part, item) => part.Shared(Shapes.Finding, item)),
        codec.Number(source?.Dropped),
        codec.Flag(source?.IsEnabled));

    public static Finding Of(ViewCodec codec, Finding? source) => new()
    {
        Number = codec.Number(source?.Number),
        Rule = codec.Text(source?.Rule),
        Severity = codec.Number(source?.Severity),
        Framework = codec.Text(source?.Framework),
        Subject = codec.Text(source?.Subject),
        Message = codec.Text(source?.Message),
        Remedy = codec.Text(source?.Remedy),
        Source = codec.Text(source?.Source),
        Count = codec.Number(source?.Count),
        First = codec.Number(source?.First),
        Last = codec.Number(source?.Last),
        LastEntry = codec.Number(source?.LastEntry),
        Evidence = codec.List(source?.Evidence, (part, item) => part.Number<long>(item)),
        Entries = codec.List(source?.Entries, Of),
        IsIgnored = codec.Flag(source?.IsIgnored),
        Waited = codec.Number(source?.Waited),
    };

    public static ReportedState Of(ViewCodec codec, ReportedState? source) => new(
        codec.Message(source?.Status),
        codec.Number(source?.Time));

    public static Drain Of(ViewCodec codec, Drain? source) => new()
    {
        StartedAt = codec.Number(source?.StartedAt),
        MaxGracePeriod = codec.NumberOrNull(source?.MaxGracePeriod),
        MarkGone = codec.Flag(source?.MarkGone),
        IsComplete = codec.Flag(source?.IsComplete),
    };

    public static FrameworkWait Of(ViewCodec codec, FrameworkWait? source) => new(
        codec.Number(source?.Kind),
        new(codec.Name(source?.FrameworkId.Value)),
        codec.Name(source?.FrameworkName),
        codec.Number(source?.Since))
    {
        Count = codec.Number(source?.Count),
        AgentId = ToAgentId(codec.NameOrNull(source?.AgentId?.Value)),
        TaskId = ToTaskId(codec.TextOrNull(source?.TaskId?.Value)),
        State = codec.NumberOrNull(source?.State),
        Reason = codec.NumberOrNull(source?.Reason),
        OperationId = ToOperationId(codec.TextOrNull(source?.OperationId?.Value)),
        TimesSentAgain = codec.Number(source?.TimesSentAgain),
        HeldBack = codec.Number(source?.HeldBack),
        WrongAcknowledgements = codec.Number(source?.WrongAcknowledgements),
        Until = codec.NumberOrNull(source?.Until),
        TaskName = codec.TextOrNull(source?.TaskName),
        TaskHasTwin = codec.Flag(source?.TaskHasTwin),
    };

    public static TaskLabel CopyLabel(ViewCodec codec, TaskLabel source) => new(
        codec.Text(source.Id),
        codec.TextOrNull(source.Name),
        codec.Flag(source.HasTwin));

    public static FrameworkRoleView Of(ViewCodec codec, FrameworkRoleView? source) => new(
        codec.Name(source?.Role),
        codec.Flag(source?.IsSuppressed));

    public static KeyValuePair<string, string> Of(
        ViewCodec codec, KeyValuePair<string, string> source) => new(
            codec.Text(source.Key),
            codec.Text(source.Value));

    public static KeyValuePair<string, double> Of(
        ViewCodec codec, KeyValuePair<string, double> source) => new(
            codec.Text(source.Key),
            codec.Real(source.Value));

    public static KeyValuePair<TaskState, long> Of(
        ViewCodec codec, KeyValuePair<TaskState, long> source) => new(
            codec.Number<TaskState>(source.Key),
            codec.Number<long>(source.Value));

    public static KeyValuePair<string, RatioValue> Of(
        ViewCodec codec, KeyValuePair<string, RatioValue> source) => new(
            codec.Name(source.Key),
            CopyRatio(codec, source.Value));

    public static TemporaryRatio Of(ViewCodec codec, TemporaryRatio source) => new(
        codec.Name(source.Name),
        CopyRatio(codec, source.Lasting),
        codec.Number<Instant>(source.Until));

    private static RatioValue CopyRatio(ViewCodec codec, RatioValue? source)
    {
        const int Share = 0;
        const int Delay = 1;
        const int Switch = 2;
        const int Amount = 3;
        var kind = codec.Number<int>(source switch
        {
            RatioValue.Delay => Delay,
            RatioValue.Switch => Switch,
            RatioValue.Amount => Amount,
            _ => Share,
        });

        // When deserializing there is no source object, so only the transferred kind says what
        // follows.
        return kind switch
        {
            Share => new RatioValue.Share(codec.Real((source as RatioValue.Share)?.Value)),
            Delay => new RatioValue.Delay(codec.Distribution((source as RatioValue.Delay)?.Value)),
            Amount => CopyAmount(codec, source as RatioValue.Amount),
            _ => new RatioValue.Switch(codec.Flag((source as RatioValue.Switch)?.IsOn)),
        };
    }

    private static RatioValue.Amount CopyAmount(ViewCodec codec, RatioValue.Amount? source) => new(
        codec.Real(source?.Value),
        codec.Flag(source?.IsWhole));

    public static Shortage CopyShortage(ViewCodec codec, Shortage? source) => new(
        codec.Real(source?.Share),
        codec.Number(source?.Until));

    public static ResourceLoss CopyLoss(ViewCodec codec, ResourceLoss? source) => new(
        codec.Resources(source?.Resources),
        codec.Number(source?.Until));

    /// <summary>Serializes the roles' weights and quotas for a remote console.</summary>
    public static RoleSettings Of(ViewCodec codec, RoleSettings? source)
    {
        var weights = codec.List<KeyValuePair<string, double>>(source?.Weights.ToArray(), Of);
        var quotas = codec.List(source?.Quotas.Select(one => one.Value.ToConfig(one.Key)).ToArray(),
            (_, config) => codec.Message(config));
        var settings = RoleSettings.None;
        foreach (var (role, weight) in weights)
        {
            settings = settings.With(role, weight);
        }

        foreach (var quota in quotas)
        {
            settings = settings.With(quota.Role, Quota.Of(quota));
        }

        return settings;
    }

    public static Selector Of(ViewCodec codec, Selector? source)
    {
        var text = codec.Text(source?.ToString());
        if (source is not null)
        {
            return source;
        }

        if (!Selector.TryParse(text, out var selector, out var error))
        {
            throw new FormatException(error);
        }

        return selector!; // set without an error
    }

    /// <summary>Serializes a set of framework id and task name pairs for a remote
    /// console.</summary>
    public static ImmutableHashSet<(FrameworkId Framework, string Name)> Of(
        ViewCodec codec, ImmutableHashSet<(FrameworkId Framework, string Name)>? source)
    {
        var tasks = codec.List<(FrameworkId, string)>(source?.ToArray(), CopyTaskName);
        return [.. tasks];
    }

    private static (FrameworkId, string) CopyTaskName(
        ViewCodec codec, (FrameworkId Framework, string Name) task)
    {
        var framework = new FrameworkId(codec.Name(task.Framework.Value));
        var name = codec.Text(task.Name);
        return (framework, name);
    }

    public static JournalEntry Of(ViewCodec codec, JournalEntry source) => new()
    {
        Sequence = codec.Number<long>(source.Sequence),
        Time = codec.Number<Instant>(source.Time),
        Kind = codec.Number<JournalKind>(source.Kind),
        Cause = codec.Number<long>(source.Cause),
        Type = codec.Text(source.Type),
        Framework = codec.TextOrNull(source.Framework),
        Agent = codec.TextOrNull(source.Agent),
        Task = codec.TextOrNull(source.Task),
        State = codec.TextOrNull(source.State),
        Reason = codec.TextOrNull(source.Reason),
        Detail = codec.TextOrNull(source.Detail),
        Count = codec.Number<int>(source.Count),
        Value = codec.Real(source.Value),
        StreamChange = codec.Number<StreamChange>(source.StreamChange),
        Content = CopyNoteContent(codec, source.Content),
        KillsUnknownTask = codec.Flag(source.KillsUnknownTask),
        Healthy = codec.FlagOrNull(source.Healthy),
        TaskName = codec.TextOrNull(source.TaskName),
        TaskHasTwin = codec.Flag(source.TaskHasTwin),
    };

    /// <summary>Serializes a note's content with one optional property per type of content; at most
    /// one is set.</summary>
    private static NoteContent? CopyNoteContent(ViewCodec codec, NoteContent? source)
    {
        NoteContent? action = codec.PartOrNull(source as ActionSummary, CopyActionSummary);
        NoteContent? agent = codec.PartOrNull(source as AgentChange, CopyAgentChange);
        return action ?? agent;
    }

    private static ActionSummary CopyActionSummary(ViewCodec codec, ActionSummary? source) => new(
        codec.Text(source?.Line),
        codec.Text(source?.Text),
        codec.Flag(source?.IsRefusal),
        codec.Part(source?.Facts, CopyActionFacts));

    public static ActionFacts CopyActionFacts(ViewCodec codec, ActionFacts? source) => new()
    {
        TasksHit = codec.NumberOrNull(source?.TasksHit),
        WaitsForLaunch = codec.Flag(source?.WaitsForLaunch),
        UndoneLine = codec.TextOrNull(source?.UndoneLine),
        RuleAdded = codec.NumberOrNull(source?.RuleAdded),
        TimeJump = codec.Number(source?.TimeJump),
        Agent = codec.TextOrNull(source?.Agent),
        Tasks = [.. codec.List<TaskIdentity>(source?.Tasks, CopyTaskIdentity)],
        Agents = [.. codec.List<string>(source?.Agents, (part, item) => part.Text(item))],
        ChangesNothing = codec.Flag(source?.ChangesNothing),
    };

    private static TaskIdentity CopyTaskIdentity(ViewCodec codec, TaskIdentity? source) => new(
        codec.Text(source?.Id),
        codec.Text(source?.Name),
        codec.Text(source?.Selector))
    {
        Agent = codec.Text(source?.Agent),
        LaunchedAt = codec.Number(source?.LaunchedAt),
        HasRun = codec.Flag(source?.HasRun),
        IsService = codec.Flag(source?.IsService),
        IsReplacement = codec.Flag(source?.IsReplacement),
        Replica = codec.Number(source?.Replica),
        RanAt = codec.NumberOrNull(source?.RanAt),
        HasTwin = codec.Flag(source?.HasTwin),
    };

    private static AgentChange CopyAgentChange(ViewCodec codec, AgentChange? source) => new(
        codec.Text(source?.Text),
        codec.Text(source?.Summary),
        codec.Text(source?.PluralSummary));

    private static AgentId? ToAgentId(string? id) => id is null ? null : new(id);

    private static TaskId? ToTaskId(string? id) => id is null ? null : new(id);

    private static OperationId? ToOperationId(string? id) => id is null ? null : new(id);

    public static ActiveChange Of(ViewCodec codec, ActiveChange? source) =>
        new(codec.Number(source?.Kind), codec.Text(source?.Text), codec.Text(source?.EndLine))
        {
            SharedText = codec.Text(source?.SharedText),
            Action = codec.NumberOrNull(source?.Action),
            IsEndedByUndo = codec.Flag(source?.IsEndedByUndo),
            Until = codec.NumberOrNull(source?.Until),
            Note = codec.Text(source?.Note),
            Condition = codec.Number(source?.Condition),
            IsPause = codec.Flag(source?.IsPause),
            Rule = codec.Number(source?.Rule),
            Ratio = codec.PartOrNull(source?.Ratio, CopyCause),
            LineBesideHeal = codec.TextOrNull(source?.LineBesideHeal),
            ConfiguredText = codec.TextOrNull(source?.ConfiguredText),
        };

    private static RatioCause CopyCause(ViewCodec codec, RatioCause? source) =>
        new(codec.Text(source?.Part), codec.Text(source?.Whole));
}
