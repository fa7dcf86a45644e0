namespace MesosMock.Scenarios.Exploring;

/// <summary>One thing that <c>explore</c> may do; see <c>troubles.toml</c>.</summary>
/// <param name="Name">Its name, which may be that of a fault.</param>
/// <param name="Step">Its step.</param>
/// <param name="Lasts">The time until it has no more effect.</param>
/// <param name="Patience">How long a correct framework may take to notice it.</param>
internal sealed record Trouble(string Name, CheckStep Step, TimeSpan Lasts, TimeSpan Patience)
{
    private static readonly string[] GroupNames = ["pending", "interruption", "other"];

    private static readonly string[] OwnKeys =
        ["name", "lasts", "patience", "not_with", "requires", "causes_backoff"];

    /// <summary>The troubles with which even a correct framework would need too long.</summary>
    public IReadOnlyList<string> NotWith { get; init; } = [];

    /// <summary>The check from which the framework must recover; null for none.</summary>
    public string? Requires { get; init; }

    /// <summary>Whether it kills or pauses the process, which the journal does not show.</summary>
    public bool StopsProcess => Requires == CheckCatalogue.Restart.Id || Name == Files.Step.Pause;

    public bool FailsTasks => Step.Text.Contains(" FAILED", StringComparison.Ordinal);

    /// <summary>Whether it fails so many tasks that a long backoff afterwards is right.</summary>
    public bool CausesBackoff { get; init; }

    public static IReadOnlyList<Trouble[]> Groups { get; } = CheckReader.ReadFile(
        "troubles.toml",
        (root, document) => Array.ConvertAll(
            GroupNames,
            group => root.Sections(group).Select(table => Read(table, document)).ToArray()));

    public static IEnumerable<Trouble> All => Groups.SelectMany(group => group);

    /// <summary>The faults of the catalogue that no trouble has.</summary>
    public static IEnumerable<string> UnusedFaults =>
        FaultCatalogue.All.Select(fault => fault.Id).Except(All.Select(trouble => trouble.Name));

    private static Trouble Read(SectionReader table, TomlDocument document) => new(
        table.ReadRequired("name", "", OptionTypes.AnyText),
        CheckReader.ReadStep(table, document, OwnKeys),
        table.Read("lasts", TimeSpan.Zero, OptionTypes.Duration),
        table.Read("patience", TimeSpan.Zero, OptionTypes.Duration))
    {
        NotWith = table.Read("not_with", [], CheckReader.Ids),
        Requires = table.Read("requires", null, CheckReader.OptionalText),
        CausesBackoff = table.Read("causes_backoff", false, OptionTypes.Boolean),
    };
}
