using Microsoft.Extensions.Logging;

namespace MesosMock.Hosting;

/// <summary>Makes <c>mesosmock demo-framework</c> the framework's command, from the start of a demo
/// or after a key press, and changes its <c>--bug</c>.</summary>
internal sealed partial class DemoControl(Settings settings, ClusterSeries clusters, ILogger logger)
    : IDemoControl
{
    public const string Command = "demo-framework";
    public const string DemoCommand = "demo";
    public const string BugFlag = "--bug";
    public const string LargeFlag = "--large";
    public const string StateVariable = "MESOSMOCK_STATE_DIR";

    // With the calm time, a lasting problem fails its story after 12 s. Only the bugs that need
    // this limit get it, since the correct framework backs off for longer.
    private static readonly TimeSpan BugTimeout = TimeSpan.FromSeconds(7);

    private HostedCluster? _startedBeside;

    public IReadOnlyList<BugChoice> Bugs => DemoBugs.All;

    public bool IsFramework { get; private set; } = settings.IsDemo;

    public bool IsLarge => settings.IsLargeDemo;

    public BugChoice? Bug { get; private set; } = FindBugOfStart(settings);

    public Instant PlantedAt { get; private set; }

    private HostedCluster Cluster => clusters.Current;

    /// <summary>Gives a cluster that has just started the demo's command, if that is the
    /// framework.</summary>
    public async Task PrepareAsync()
    {
        PlantedAt = default;
        if (Bug is not null)
        {
            await ConfigureAsync();
        }

        if (IsFramework)
        {
            Cluster.Supervisor.Use(CreatePlan());
        }
    }

    /// <summary>Goes back to the start of the run, before a reset's cluster begins: no planted bug,
    /// and no demo framework that a key has started.</summary>
    public void Reset()
    {
        IsFramework = settings.IsDemo;
        Bug = FindBugOfStart(settings);
        clusters.Configuration.ForgetAdditions();
    }

    public bool TryStart(bool isAlone)
    {
        if (IsFramework || _startedBeside == Cluster)
        {
            return false;
        }

        if (isAlone && Cluster.Supervisor.Process is null)
        {
            IsFramework = true;
            Plant(bug: null);
            return true;
        }

        // The state folder belongs to the other framework.
        _startedBeside = Cluster;
        var plan = CreatePlan(KeyValuePair.Create(StateVariable, ""));
        Cluster.Supervisor.RunInBackground(token => ConfigureAsync().WaitAsync(token));
        Cluster.Supervisor.RunBeside(plan with { OnOutput = Log });
        return true;
    }

    public void Plant(BugChoice? bug)
    {
        Bug = bug;
        PlantedAt = Cluster.Server.FindMoment().Time;
        var configuring = ConfigureAsync();
        Cluster.Supervisor.RunInBackground(configuring.WaitAsync);
        Cluster.Supervisor.Use(CreatePlan());
        Cluster.Supervisor.Change(SchedulerChange.Restart);
    }

    private static BugChoice? FindBugOfStart(Settings settings) =>
        DemoBugs.All.FirstOrDefault(bug => bug.Name == settings.DemoBug);

    /// <summary>A mock that has started as a demo has the demo's task rules already.</summary>
    private Task ConfigureAsync()
    {
        var design = settings.Cluster.Design;
        if (DemoBugs.FailsOnlyAtTimeout(Bug))
        {
            design = design with
            {
                Timeout = design.Timeout ?? BugTimeout,
                RetriesJobs = design.RetriesJobs ?? true,
            };
        }

        var rules = settings.IsDemo ? [] : DemoCluster.Rules(isLarge: false);
        return clusters.Configuration.AddAsync(rules, design);
    }

    private FrameworkPlan CreatePlan(params KeyValuePair<string, string>[] variables)
    {
        const string Principal = DemoOptions.NameDefault;
        string[] size = IsLarge ? [LargeFlag] : [];
        string[] bug = Bug is null ? [] : [BugFlag, Bug.Name];
        string[] command = [OwnProgram.Name, Command, "{url}", .. size, .. bug];

        // With both, the framework would name the credential's principal, and not the token's.
        var token = Cluster.Setup.SchedulerTokenOf(Principal);
        var credential = token is null ? Cluster.Setup.CredentialOf(Principal) : null;
        return HostedCluster.PlanOf(command, FrameworkFlags.None) with
        {
            Variables =
            [
                new("MESOSMOCK_TOKEN", token ?? ""),
                new("MESOSMOCK_CREDENTIAL", credential ?? ""),
                .. variables,
            ],
        };
    }

    private void Log(string output)
    {
        foreach (var line in output.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            Wrote(line);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "demo: {Text:l}")]
    private partial void Wrote(string text);
}
