namespace MesosMock.Simulation.Actions;

/// <summary>Features that a mock either has from its start or never has.</summary>
internal enum RunFeature
{
    None,
    RealTasks,
    FrameworkProcess,
    SeveralMasters,
    ConfigurationFile,
}

internal static class RunFeatures
{
    /// <summary>Whether the running mock has a feature; assumed true until there is a cluster
    /// snapshot.</summary>
    public static bool IsIn(this RunFeature feature, ClusterView? view)
    {
        if (view is null)
        {
            return true;
        }

        return feature switch
        {
            RunFeature.RealTasks => view.Options.RunsTasks,
            RunFeature.FrameworkProcess => view.Scheduler is not null,
            RunFeature.SeveralMasters => view.Master.All.Count > 1,
            RunFeature.ConfigurationFile => view.Options.HasFile,
            _ => true,
        };
    }
}
