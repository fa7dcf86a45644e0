using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>Made-up build information for the mock to report, since a real master always reports
/// some.</summary>
internal static class MasterBuild
{
    /// <summary>When the master was built, as text.</summary>
    public const string Date = "2024-03-01 10:00:00";

    /// <summary>When the master was built.</summary>
    /// <value>Seconds since 1970.</value>
    public const double Time = 1709287200.0;

    /// <summary>The user who built the master.</summary>
    public const string User = "mesosmock";

    /// <summary>The whole build information for a Mesos version.</summary>
    public static VersionInfo Of(string version) => new()
    {
        Version = version,
        BuildDate = Date,
        BuildTime = Time,
        BuildUser = User,
    };
}
