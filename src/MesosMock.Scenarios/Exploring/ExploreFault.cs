using MesosMock.Protocol.V1;

namespace MesosMock.Scenarios.Exploring;

/// <summary>One thing that <c>explore</c> may do; see <c>troubles.toml</c>.</summary>
/// <param name="Name">Its name, which may be an id of the <see cref="FaultCatalogue"/>.</param>
/// <param name="Step">Its step.</param>
/// <param name="Lasts">The time until it has no more effect.</param>
/// <param name="Timeout">How long a correct framework may take to notice it.</param>
internal sealed record ExploreFault(string Name, CheckStep Step, TimeSpan Lasts, TimeSpan Timeout)
{
    private static readonly string[] GroupNames = ["pending", "interruption", "other"];

    private static readonly string[] OwnKeys =
        ["name", "lasts", "timeout", "not_with", "requires", "causes_backoff", "needs_followers"];

    /// <summary>The faults with which even a correct framework would need too long.</summary>
    public IReadOnlyList<string> NotWith { get; init; } = [];

    /// <summary>The check from which the framework must recover; null for none.</summary>
    public string? Requires { get; init; }

    /// <summary>Whether it kills or pauses the process, which the journal does not show.</summary>
    public bool StopsProcess => Requires == CheckCatalogue.Restart.Id || Name == Files.Step.Pause;

    public bool FailsTasks => Step.Actions.Any(action =>
        action.Action.Info.Name == "tasks force"
        && action.Arguments.State("state") == TaskState.Failed);

    /// <summary>Whether it adds a rule for the catalogue's fault of the same name.</summary>
    public bool AddsRule => Step.Actions.Any(action => action.AddsFault(Name));

    /// <summary>Whether it fails so many tasks that a long backoff afterwards is right.</summary>
    public bool CausesBackoff { get; init; }

    /// <inheritdoc cref="Check.NeedsFollowers"/>
    public bool NeedsFollowers { get; init; }

    public static IReadOnlyList<ExploreFault[]> Groups { get; } =
        CheckReader.ReadFile("troubles.toml", ReadGroups);

    public static IEnumerable<ExploreFault> All => Groups.SelectMany(group => group);

    /// <summary>The faults of the catalogue that <c>explore</c> never injects.</summary>
    public static IEnumerable<string> UnusedFaults =>
        FaultCatalogue.All.Select(fault => fault.Id).Except(All.Select(fault => fault.Name));

    private static List<ExploreFault[]> ReadGroups(SectionReader root)
    {
        var groups = new List<ExploreFault[]>();
        foreach (var name in GroupNames)
        {
            groups.Add([.. root.Sections(name).Select(Read)]);
        }

        return groups;
    }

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
