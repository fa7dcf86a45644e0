namespace MesosMock.Simulation;

/// <summary>What can be read from the simulator without changing it.</summary>
internal enum Reading
{
    /// <summary>A master's metrics: <see cref="ReplyContent.Metrics"/>.</summary>
    Metrics,

    /// <summary>A request for the mock's own monitoring metrics:
    /// <see cref="ReplyContent.Figures"/>.</summary>
    Figures,
}
