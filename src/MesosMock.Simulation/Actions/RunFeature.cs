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
