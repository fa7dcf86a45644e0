namespace MesosMock.Client.Control;

/// <summary>The answer of <c>GET checks</c>; <c>openapi.json</c> describes the members.</summary>
internal sealed record CheckListing(
    string? Unavailable, IReadOnlyList<ListedCheck>? Checks, IReadOnlyList<ListedRun>? Runs);

internal sealed record ListedCheck(
    string Id, string Description, string? Obstacle, bool MayEndFramework);

internal sealed record ListedRun(
    string Check, string Description, string Framework, string FrameworkId, string State)
{
    public long Number { get; init; }

    public string Explanation { get; init; } = "";

    public string Summary { get; init; } = "";

    /// <summary>False if the summary only repeats the explanation.</summary>
    public bool HasOwnSummary { get; init; }

    public long? Story { get; init; }

    public long StartSeq { get; init; }

    public long? EndSeq { get; init; }

    public IReadOnlyList<long> OtherActions { get; init; } = [];

    public string? Note { get; init; }

    public double? SecondsLeft { get; init; }

    public bool OfCommand { get; init; }

    public IReadOnlyList<ListedStep> Steps { get; init; } = [];
}

internal sealed record ListedStep(string Step, string Text, string State, string Detail);
