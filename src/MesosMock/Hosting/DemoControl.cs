namespace MesosMock.Hosting;

/// <summary>Makes <c>mesosmock demo-framework</c> the framework's command, from the start of a demo
/// or after a key press, and changes its <c>--bug</c>.</summary>
internal sealed class DemoControl(Settings settings, ClusterSeries clusters) : IDemoControl
{
    public const string Command = "demo-framework";
    public const string BugFlag = "--bug";
    public const string StateVariable = "MESOSMOCK_STATE_DIR";

    // With the calm time, the story of a planted bug fails after 13 s. Without a bug the usual
    // limit holds, since the correct framework backs off for longer.
    private static readonly TimeSpan BugTimeout = TimeSpan.FromSeconds(8);

    private HostedCluster? _startedBeside;

    public IReadOnlyList<BugChoice> Bugs => DemoBugs.All;

    public bool IsFramework { get; private set; } = settings.IsDemo;

    public BugChoice? Bug { get; private set; } =
        DemoBugs.All.FirstOrDefault(bug => bug.Name == settings.DemoBug);

    public long PlantedAfter { get; private set; }

    private HostedCluster Cluster => clusters.Current;

    /// <summary>Gives a cluster that has just started the demo's command, if that is the
    /// framework.</summary>
    public async Task PrepareAsync()
    {
        PlantedAfter = 0;
        if (Bug is not null)
        {
            await ConfigureAsync();
        }

        if (IsFramework)
        {
            Cluster.Supervisor.Use(CreatePlan());
        }
    }

    public void Start(bool isAlone)
    {
        if (IsFramework || _startedBeside == Cluster)
        {
            return;
        }

        if (isAlone && Cluster.Supervisor.Process is null)
        {
            IsFramework = true;
            Plant(bug: null);
            return;
        }

        // The state folder belongs to the other framework.
        _startedBeside = Cluster;
        var plan = CreatePlan(KeyValuePair.Create(StateVariable, ""));
        AfterConfiguring(supervisor => supervisor.RunBeside(plan));
    }

    public void Plant(BugChoice? bug)
    {
        Bug = bug;
        PlantedAfter = Cluster.Server.Journal.Last;
        Cluster.Supervisor.Use(CreatePlan());
        AfterConfiguring(supervisor => supervisor.Change(SchedulerChange.Restart));
    }

    private void AfterConfiguring(Action<Supervisor> start)
    {
        var supervisor = Cluster.Supervisor;
        supervisor.RunInBackground(async token =>
        {
            await ConfigureAsync().WaitAsync(token);
            start(supervisor);
        });
    }

    /// <summary>A mock that has started as a demo has the demo's task rules already.</summary>
    private Task ConfigureAsync()
    {
        var design = settings.Cluster.Design;
        return clusters.Configuration.AddAsync(
            settings.IsDemo ? [] : DemoCluster.Rules(),
            Bug is null ? design : design with { Timeout = design.Timeout ?? BugTimeout });
    }

    private FrameworkPlan CreatePlan(params KeyValuePair<string, string>[] variables)
    {
        const string Principal = DemoOptions.NameDefault;
        string[] flags = Bug is null ? [] : [BugFlag, Bug.Name];
        string[] command = [OwnProgram.Name, Command, "{url}", .. flags];
        return HostedCluster.PlanOf(command, FrameworkFlags.None) with
        {
            Variables =
            [
                new("MESOSMOCK_TOKEN", Cluster.Setup.SchedulerTokenOf(Principal) ?? ""),
                new("MESOSMOCK_CREDENTIAL", Cluster.Setup.CredentialOf(Principal) ?? ""),
                .. variables,
            ],
        };
    }
}
