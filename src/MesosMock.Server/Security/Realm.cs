namespace MesosMock.Server.Security;

/// <summary>A group of endpoints that share authentication settings (src/master/constants.hpp, and
/// master.cpp, Master::initialize).</summary>
/// <param name="Name">The realm's name in a challenge.</param>
internal sealed record Realm(string Name)
{
    public static readonly Realm Scheduler = new("mesos-master-scheduler");
    public static readonly Realm ReadWrite = new("mesos-master-readwrite");
    public static readonly Realm ReadOnly = new("mesos-master-readonly");
    public static readonly Realm AgentReadWrite = new("mesos-agent-readwrite");
    public static readonly Realm AgentReadOnly = new("mesos-agent-readonly");

    /// <summary>The schemes that the realm accepts, in order; none if it is open to
    /// everybody.</summary>
    public IReadOnlyList<AuthenticationScheme> SchemesIn(AuthenticationOptions options)
    {
        if (this == Scheduler)
        {
            return options.AuthenticatesFrameworks ? options.FrameworkSchemes : [];
        }

        if (this == AgentReadWrite || this == AgentReadOnly)
        {
            if (!options.AuthenticatesAtAgents)
            {
                return [];
            }

            // An agent accepts the same credentials and tokens as the master.
            return options.Credentials.Count == 0 ? [AuthenticationScheme.Jwt] : options.Schemes;
        }

        var isOn = this == ReadOnly
            ? options.AuthenticatesReadOnly
            : options.AuthenticatesReadWrite;
        return isOn ? options.Schemes : [];
    }
}
