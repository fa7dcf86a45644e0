using MesosMock.Protocol.V1;

namespace MesosMock.Scenarios.Exploring;

/// <summary>A fault that <c>explore</c> may inject; see <c>troubles.toml</c>.</summary>
/// <param name="Name">The fault's name, which may be an ID in the
/// <see cref="FaultCatalogue"/>.</param>
/// <param name="Step">The step that injects the fault.</param>
/// <param name="Lasts">How long the fault's effect lasts.</param>
/// <param name="Timeout">How long a correct framework may take to notice the fault.</param>
internal sealed record ExploreFault(string Name, CheckStep Step, TimeSpan Lasts, TimeSpan Timeout)
{
    private static readonly string[] GroupNames = ["pending", "interruption", "other"];

    private static readonly string[] OwnKeys =
        ["name", "lasts", "timeout", "not_with", "requires", "causes_backoff", "needs_followers"];

    /// <summary>Faults not to combine with this one, because even a correct framework would take
    /// too long to recover.</summary>
    public IReadOnlyList<string> NotWith { get; init; } = [];

    /// <summary>The check that the framework must survive before this fault is used; null for
    /// none.</summary>
    public string? Requires { get; init; }

    /// <summary>Whether the fault kills or pauses the framework's process, which the journal does
    /// not show.</summary>
    public bool StopsProcess => Requires == CheckCatalogue.Restart.Id || Name == Files.Step.Pause;

    public bool FailsTasks => Step.Actions.Any(action =>
        action.Action.Info.Name == "tasks force"
        && action.Arguments.State("state") == TaskState.Failed);

    /// <summary>Whether this <c>explore</c> fault is injected by <c>fault add</c> of the catalogue
    /// fault with the same name.</summary>
    public bool AddsRule => Step.Actions.Any(action => action.AddsFault(Name));

    /// <summary>Whether the fault fails so many tasks that a long backoff afterwards is
    /// justified.</summary>
    public bool CausesBackoff { get; init; }

    /// <inheritdoc cref="Check.NeedsFollowers"/>
    public bool NeedsFollowers { get; init; }

    public static IReadOnlyList<ExploreFault[]> Groups { get; } =
        CheckReader.ReadFile("troubles.toml", ReadGroups);

    public static IEnumerable<ExploreFault> All => Groups.SelectMany(group => group);

    /// <summary>The faults of the catalogue that <c>explore</c> never injects.</summary>
    public static IEnumerable<string> UnusedFaults =>
        FaultCatalogue.All.Select(fault => fault.Id).Except(All.Select(fault => fault.Name));

    private static ExploreFault[][] ReadGroups(SectionReader root) =>
        Array.ConvertAll(GroupNames, name => root.Sections(name).Select(Read).ToArray());

    private static ExploreFault Read(SectionReader table) => new(
        table.ReadRequired("name", "", OptionTypes.AnyText),
        new CheckStepReader(table, values: []).Read(OwnKeys),
        table.Read("lasts", TimeSpan.Zero, OptionTypes.Duration),
        table.Read("timeout", TimeSpan.Zero, OptionTypes.Duration))
    {
        NotWith = table.Read("not_with", [], CheckReader.Ids),
        Requires = table.Read("requires", null, CheckReader.OptionalText),
        NeedsFollowers = table.Read("needs_followers", false, OptionTypes.Boolean),
        CausesBackoff = table.Read("causes_backoff", false, OptionTypes.Boolean),
    };
}
