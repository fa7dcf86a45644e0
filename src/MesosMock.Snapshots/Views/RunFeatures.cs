namespace MesosMock.Snapshots.Views;

internal static class RunFeatures
{
    /// <summary>Whether the running mock has a feature; assumed true until there is a cluster
    /// snapshot.</summary>
    public static bool IsIn(this RunFeature feature, ObservedView? view)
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
