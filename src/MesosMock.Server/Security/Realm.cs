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

    /// <summary>The realm of a master's endpoint; null if it never asks for credentials.</summary>
    /// <param name="path">The endpoint's canonical path.</param>
    public static Realm? Of(string path) => path switch
    {
        "/master/api/v1/scheduler" => Scheduler,
        "" or "/" or "/help" or "/master/health" or "/master/redirect" or "/system/stats.json"
            or "/version" or ControlEndpoint.Path => null,
        "/files/browse" or "/files/debug" or "/files/download" or "/files/read" or "/master/flags"
            or "/master/frameworks" or "/master/maintenance/status" or "/master/roles"
            or WireNames.AgentsPath or "/master/state" or "/master/state-summary" or "/master/tasks"
            or "/metrics/snapshot" or PrometheusEndpoint.Path => ReadOnly,
        _ => ReadWrite,
    };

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
