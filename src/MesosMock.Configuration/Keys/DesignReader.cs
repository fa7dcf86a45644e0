using MesosMock.Simulation.Waits;
using static MesosMock.Simulation.Configuration.FrameworkDesign;

namespace MesosMock.Configuration.Keys;

/// <summary>Reads and writes the table <c>[framework]</c>.</summary>
internal static class DesignReader
{
    private static readonly OptionType<string?> Condition = OptionTypes.OptionalText(
        HealthyAllowed,
        text => text.Length == 0 ? null : HealthCondition.FindProblem(text));

    private static readonly OptionType<FrameworkKind?> Kinds = Optional(OptionTypes.Choice(
        [.. Enum.GetValues<FrameworkKind>().Select(kind => (TextTypes.WordOf(kind), kind))]));

    private static readonly OptionType<int?> Count = Optional(OptionTypes.Integer(1, CountMax));
    private static readonly OptionType<bool?> Fact = Optional(OptionTypes.Boolean);

    private static readonly OptionType<TimeSpan?> Wait =
        Optional(OptionTypes.Between(TimeSpan.Zero, TimeoutMax));

    private static readonly OptionType<TimeSpan?> Limit = Optional(OptionTypes.Duration with
    {
        Text = TimeoutType,
        Format = limit => TomlText.Quote(FormatTimeout(limit)),
    });

    private static readonly OptionType<TimeSpan> Calm =
        OptionTypes.Between(CalmTimeMin, CalmTimeMax);

    /// <param name="section">The table.</param>
    /// <param name="defaults">The values for keys that the table lacks.</param>
    public static FrameworkDesign Read(SectionReader section, FrameworkDesign defaults)
    {
        var design = new FrameworkDesign
        {
            Healthy = section.Read(HealthyKey, defaults.Healthy, Condition),
            Kind = section.Read(KindKey, defaults.Kind, Kinds),
            Replicas = section.Read(ReplicasKey, defaults.Replicas, Count),
            GangSize = section.Read(GangSizeKey, defaults.GangSize, Count),
            ReplacesHealthyTasks =
                section.Read(ReplacesHealthyTasksKey, defaults.ReplacesHealthyTasks, Fact),
            RetriesJobs = section.Read(RetriesJobsKey, defaults.RetriesJobs, Fact),
            RepeatsJobs = section.Read(RepeatsJobsKey, defaults.RepeatsJobs, Fact),
            UnreachableWait = section.Read(UnreachableWaitKey, defaults.UnreachableWait, Wait),
            CalmTime = section.Read(CalmTimeKey, defaults.CalmTime, Calm),
        };
        design = design.WithTimeout(section.Read(TimeoutKey, defaults.FindStatedTimeout(), Limit));
        if (design is { Replicas: not null, Kind: not (null or FrameworkKind.Service) })
        {
            section.Problem([KindKey, ReplicasKey], "only a service has replicas");
        }

        return design;
    }

    /// <summary>The stated keys of the <c>[framework]</c> table, as lines of TOML.</summary>
    public static IEnumerable<string> LinesOf(FrameworkDesign design)
    {
        var rows = ConfigurationReport.RowsOf(section => Read(section, design));
        var unstated = ConfigurationReport.RowsOf(section => Read(section, new()));
        return rows.Except(unstated).Select(row => $"{row.Key} = {row.Value}");
    }

    private static OptionType<T?> Optional<T>(OptionType<T> type)
        where T : struct =>
        OptionTypes.OrWord(type, Unstated, value => (T?)value);
}
