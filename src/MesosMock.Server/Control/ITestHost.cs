namespace MesosMock.Server.Control;

/// <summary>Runs a check or a scenario to its verdict. The executable supplies the implementation,
/// since the server knows no scenarios.</summary>
internal interface ITestHost
{
    /// <param name="id">A check of <c>grade</c>, or a mistyped name.</param>
    /// <param name="timeout">Overrides <c>[framework] timeout</c>; null to keep the configured
    /// value.</param>
    /// <param name="cancellationToken">Cancels the check.</param>
    Task<PlayOutcome> RunCheckAsync(
        string id, TimeSpan? timeout, CancellationToken cancellationToken);

    /// <summary>Runs the scenario file given with <c>--scenario</c>.</summary>
    Task<PlayOutcome> RunScenarioAsync(CancellationToken cancellationToken);
}

/// <param name="Title">Names the check or the scenario.</param>
/// <param name="Judgement">The verdict; <see cref="Verdict.Skipped"/> if the check or scenario was
/// not run.</param>
/// <param name="Sentence">The reason for the verdict.</param>
internal sealed record PlayOutcome(string Title, Judgement Judgement, string Sentence)
{
    public static PlayOutcome Cancelled { get; } = Refuse("it has no verdict");

    public Verdict Verdict => Judgement.Verdict;

    /// <summary>The sentence's one reason, without times and evidence; null if the sentence stands
    /// for it.</summary>
    public string? OwnSummary { get; init; }

    public string Summary => OwnSummary ?? Sentence;

    public IReadOnlyList<string> Details { get; init; } = [];

    public IReadOnlyList<string> Unverified => Judgement.Unverified;

    /// <summary>Whether no check has the requested name.</summary>
    public bool IsUnknown { get; init; }

    /// <summary>Whether the verdict already accounts for an exit of the framework's
    /// process.</summary>
    public bool CoversExit { get; init; }

    /// <summary>The cluster on which the check or scenario ran; null for the cluster that received
    /// the request.</summary>
    public OtherCluster? OtherCluster { get; init; }

    public static PlayOutcome Refuse(string reason) => new(Title: "", Verdicts.Skipped, reason);
}
