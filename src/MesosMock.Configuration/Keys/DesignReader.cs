using MesosMock.Simulation.Expressions;
using static MesosMock.Simulation.Configuration.FrameworkDesign;

namespace MesosMock.Configuration.Keys;

/// <summary>Reads and writes the table <c>[framework]</c>.</summary>
internal static class DesignReader
{
    private static readonly OptionType<string?> Condition = OptionTypes.OptionalText(
        HealthyAllowed,
        text => text.Length == 0 ? null : ClusterExpression.FindProblemOfHealthy(text));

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

    private static readonly OptionType<AppReplicas?> Replicas = Optional(
        new OptionType<AppReplicas>(AppReplicas.Type, IsCountOrWord, replicas => replicas.Toml));

    private static readonly OptionType<AppVersions?> Versions = Optional(OptionTypes.Choice(
        [.. Enum.GetValues<AppVersions>().Select(kind => (TextTypes.WordOf(kind), kind))]));

    private static readonly OptionType<int?> Attempts = Optional(new OptionType<int>(
        AppDesign.AttemptsType,
        IsCountOrWord,
        count => count == AppDesign.AnyAttempts ? TomlText.Quote(AppDesign.Any) : $"{count}"));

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
            Apps = defaults.Apps,
        };
        design = design.WithTimeout(section.Read(TimeoutKey, defaults.FindStatedTimeout(), Limit));
        if (design is { Replicas: not null, Kind: not (null or FrameworkKind.Service) })
        {
            section.Problem([KindKey, ReplicasKey], "only a service has replicas");
        }

        return ReadApps(section.Section(AppDesign.Table), design);
    }

    /// <summary>The stated keys of the <c>[framework]</c> table, as lines of TOML.</summary>
    public static IEnumerable<string> LinesOf(FrameworkDesign design) => StatedRowsOf(design)
        .Select(row => $"{TomlText.FormatKey(row.Path.Split('.'))} = {row.Value}");

    public static IEnumerable<ConfigurationRow> StatedRowsOf(FrameworkDesign design)
    {
        var rows = ConfigurationReport.RowsOf(section => Read(section, design));
        return rows.Except(ConfigurationReport.RowsOf(section => Read(section, new())));
    }

    private static FrameworkDesign ReadApps(SectionReader apps, FrameworkDesign design)
    {
        var names = design.Apps.Select(one => one.App).Union(apps.Keys).ToList();
        if (names.Count > AppDesign.AppsMax && apps.Keys.Any())
        {
            apps.Problem(
                apps.Keys,
                $"has {names.Count} apps; allowed: up to {AppDesign.AppsMax}, "
                + $"and \"{AppDesign.All}\" stands for all apps");
            apps.Skip(apps.Keys);
            return design;
        }

        foreach (var name in names)
        {
            if (WorkLikeness.FindTitleProblem(name) is { } problem)
            {
                apps.Problem([name], problem);
                apps.Skip([name]);
                continue;
            }

            var table = apps.Section(name, "keys of an app, as in apps.web.replicas = 3");
            design = design.WithApp(name, defaults => ReadApp(table, defaults));
        }

        return design;
    }

    private static AppDesign ReadApp(SectionReader app, AppDesign defaults) => new()
    {
        Replicas = app.ReadOptional(ReplicasKey, defaults.Replicas, Replicas),
        Versions = app.ReadOptional(AppDesign.VersionsKey, defaults.Versions, Versions),
        KeepsUnhealthyTasks =
            app.ReadOptional(AppDesign.KeepsUnhealthyTasksKey, defaults.KeepsUnhealthyTasks, Fact),
        GangSize = app.ReadOptional(GangSizeKey, defaults.GangSize, Count),
        ReplacesHealthyTasks =
            app.ReadOptional(ReplacesHealthyTasksKey, defaults.ReplacesHealthyTasks, Fact),
        UnreachableWait = app.ReadOptional(UnreachableWaitKey, defaults.UnreachableWait, Wait),
        RetriesJobs = app.ReadOptional(RetriesJobsKey, defaults.RetriesJobs, Fact),
        RepeatsJobs = app.ReadOptional(RepeatsJobsKey, defaults.RepeatsJobs, Fact),
        MaxAttempts = app.ReadOptional(AppDesign.MaxAttemptsKey, defaults.MaxAttempts, Attempts),
        ConstantFlow = app.ReadOptional(AppDesign.ConstantFlowKey, defaults.ConstantFlow, Fact),
        MovesData = app.ReadOptional(AppDesign.MovesDataKey, defaults.MovesData, Fact),
    };

    private static bool IsCountOrWord(TomlValue value) => value is TomlInteger or TomlString;

    private static OptionType<T?> Optional<T>(OptionType<T> type)
        where T : struct =>
        OptionTypes.OrWord(type, Unstated, value => (T?)value);
}
