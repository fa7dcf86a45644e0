namespace MesosMock.Server.Security;

/// <summary>
/// Endpoints that ask for credentials together (src/master/constants.hpp, and master.cpp,
/// Master::initialize).
/// </summary>
/// <param name="Name">Its name in a challenge.</param>
internal sealed record Realm(string Name)
{
    public static readonly Realm Scheduler = new("mesos-master-scheduler");
    public static readonly Realm ReadWrite = new("mesos-master-readwrite");
    public static readonly Realm ReadOnly = new("mesos-master-readonly");

    /// <summary>The schemes that it takes, in order; none if it is open to everybody.</summary>
    public IReadOnlyList<AuthenticationScheme> SchemesIn(AuthenticationOptions options)
    {
        if (this == Scheduler)
        {
            return options.AuthenticatesFrameworks ? options.FrameworkSchemes : [];
        }

        var isOn = this == ReadOnly
            ? options.AuthenticatesReadOnly
            : options.AuthenticatesReadWrite;
        return isOn ? options.Schemes : [];
    }
}
