namespace MesosMock.Scenarios.Grading;

/// <summary>The plan for a run of <c>grade</c>; the keys are the command's options in
/// docs/guides/GRADE.md.</summary>
/// <param name="Server">The mock; see <see cref="GradeCluster"/>.</param>
/// <param name="Checks">The checks that are wanted, in their order.</param>
internal sealed record GradePlan(MasterServerOptions Server, IReadOnlyList<Check> Checks)
{
    public Profile Profile { get; init; } = Profile.Standard;

    /// <summary>Whether <c>--only</c> has chosen the checks.</summary>
    public bool IsSelection { get; init; }

    /// <summary>What the configuration and the options state about the framework.</summary>
    public FrameworkDesign Design => Server.Cluster.Design;

    public TimeSpan Timeout => Design.Timeout ?? Steadiness.RecoveryTimeout;

    /// <summary>The kind of framework that is stated; null to detect it.</summary>
    public FrameworkKind? Kind =>
        Expectation.Of(Design, SeenWork.Of(Server.Cluster)) is { IsKindStated: true } stated
            ? stated.Kind
            : null;

    /// <summary>The number of replicas; null to detect it.</summary>
    public int? Replicas => Design.Replicas;

    /// <summary>The framework to grade; null for the first one that subscribes.</summary>
    public string? Framework { get; init; }

    /// <summary>Whether the configuration gives tasks run times that the checks ignore.</summary>
    public bool IgnoresRunTimes { get; init; }

    public bool HasWork { get; init; }

    /// <summary>How many mocks and frameworks may run at one time.</summary>
    public int Jobs { get; init; } = 1;

    /// <summary>Whether the framework is started again when it exits.</summary>
    public bool IsSupervised { get; init; }

    /// <summary>Whether there is a <c>--reset</c>, or the running framework uses its state folder.
    /// If not, the framework has no state, or state that outlives a mock.</summary>
    public Func<bool> HasStatePerMock { get; init; } = () => true;

    /// <summary>The known failures of the baseline file, whose checks need no second run.</summary>
    public Baseline Known { get; init; } = Baseline.None;

    /// <summary>Whether the framework is started manually.</summary>
    public bool IsByHand { get; init; }

    /// <summary>Why a check does not apply; null if it does, or if only trying can tell. The
    /// profile <c>quick</c> is for a first look, so it lets a framework keep no state.</summary>
    public string? FindObstacle(Check check, FrameworkFacts facts)
    {
        var isSpared = Profile == Profile.Quick && !IsSelection && !facts.HasStatePerMock
            && check.Needs.HasFlag(Needs.Restart);
        return facts.FindUnmetNeed(check.Needs)
            ?? (isSpared ? "quick restarts only a framework with {state_dir} or --reset" : null);
    }

    public GradePlan Stating(FrameworkDesign design) =>
        this with { Server = ScenarioReader.WithDesign(Server, design) };

    /// <summary>The same plan with the cluster that a check needs.</summary>
    public GradePlan For(Check check) => this with { Server = GradeCluster.For(check, Server) };
}
