namespace MesosMock.Simulation.Master;

/// <summary>The error text for using a feature that needs finite capacity without it.</summary>
internal static class FiniteCapacity
{
    public const string Hint =
        "has no effect with infinite capacity, the default; set [mesos] capacity = \"finite\"";

    /// <summary>The hint that finite capacity is needed, short enough for a row of a console
    /// menu.</summary>
    public const string Needed = "needs --like-mesos or [mesos] capacity = \"finite\"";
}
