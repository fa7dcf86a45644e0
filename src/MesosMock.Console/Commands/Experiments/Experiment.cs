using MesosMock.Observing.Judging;

namespace MesosMock.Console.Commands;

/// <summary>Something to try on a framework: one failure, the same one several times, or a pair.
/// </summary>
/// <param name="Failure">The failure, or the first of a pair.</param>
internal sealed record Experiment(CheckFailure Failure)
{
    /// <summary>How often a repeated failure comes. Each waits for the verdict before it.</summary>
    public const int Repetitions = 3;

    public bool IsRepeated { get; init; }

    /// <summary>The app whose tasks it hits; null for any.</summary>
    public string? App { get; init; }

    /// <summary>The failure that follows the first at once; null for none.</summary>
    public CheckFailure? Second { get; init; }

    public bool IsSingle => !IsRepeated && Second is null;

    public IReadOnlyList<CheckFailure> Steps => this switch
    {
        { Second: { } second } => [Failure, second],
        { IsRepeated: true } => [.. Enumerable.Repeat(Failure, Repetitions)],
        _ => [Failure],
    };

    public string Title => this switch
    {
        { Second: { } second } => $"{TitleOf(Failure)}, then {TitleOf(second)}",
        { IsRepeated: true } => $"{TitleOf(Failure)} {Repetitions} times",
        _ => TitleOf(Failure),
    };

    /// <summary>The experiments in the order in which they are suggested.</summary>
    public static IEnumerable<Experiment> ListAll(
        IReadOnlyList<CheckFailure> failures, IReadOnlyList<string> apps)
    {
        var singles = failures.Select(failure => new Experiment(failure));
        var repeated =
            from failure in failures
            from app in failure.HitsEachApp ? apps.Cast<string?>() : [null]
            select new Experiment(failure) { IsRepeated = true, App = app };

        // A framework that is away must find out about a loss. One that is interrupted while it
        // mends a loss must remember its work, whatever the loss was. Some losses need a master,
        // so a failover always comes second.
        CheckFailure[] losses = [.. failures.Where(failure => failure.HitsEachApp)];
        CheckFailure[] interruptions = [.. failures.Where(failure => !failure.NeedsTask)];
        var whileAway =
            from loss in losses
            from interruption in interruptions
            select interruption.Kind.Action == ClusterActions.FailOverMaster.Info.Name
                ? new Experiment(loss) { Second = interruption }
                : new Experiment(interruption) { Second = loss };
        var whileMending =
            from loss in losses.Take(1)
            from interruption in interruptions
            select new Experiment(loss) { Second = interruption };
        return [.. singles, .. repeated, .. whileAway.Union(whileMending)];
    }

    /// <summary>A story is weak from its first warning on, but may still fail, and the next failure
    /// would hide that.</summary>
    public static CheckState StateOf(ActionStory story) =>
        story is { ShownVerdict: Verdict.Weak, EndedAt: null, VerdictSoFar: null }
            ? CheckState.Playing
            : StoryText.StateOf(story);

    /// <summary>The verdict of a pair, from those of its stories.</summary>
    public static CheckState Combine(CheckState first, CheckState second)
    {
        CheckState[] ranks =
            [CheckState.Playing, CheckState.Fail, CheckState.Unclear, CheckState.Weak];
        return ranks.FirstOrDefault(state => state == first || state == second, CheckState.Pass);
    }

    /// <summary>What one of its failures does.</summary>
    public string TitleOf(CheckFailure failure) => failure.Title.Replace(
        "{task}", App is null ? "a task" : $"one {App} task", StringComparison.Ordinal);
}
