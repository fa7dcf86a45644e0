namespace MesosMock.Simulation.Master;

/// <summary>The message for users of a feature that needs finite capacity.</summary>
internal static class FiniteCapacity
{
    public const string Hint =
        "has no effect with infinite capacity, the default; set [mesos] capacity = \"finite\"";

    /// <summary>Short enough for a row of a menu.</summary>
    public const string Needed = "needs --like-mesos or [mesos] capacity = \"finite\"";
}
