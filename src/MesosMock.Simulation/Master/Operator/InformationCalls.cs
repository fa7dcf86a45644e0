using MesosMock.Protocol.V1.Master;

namespace MesosMock.Simulation.Master;

/// <summary>Operators' calls about the master itself.</summary>
internal static class InformationCalls
{
    /// <summary>GET_FLAGS: the flags with a value, by name.</summary>
    public static CallReply GetFlags(Simulator simulator) => CallReply.Answer(new()
    {
        Type = ResponseType.GetFlags,
        GetFlags = new()
        {
            Flags =
            [
                .. MasterFlags.Of(LeaderOptions(simulator)).Select(
                    flag => new Protocol.V1.Flag { Name = flag.Key, Value = flag.Value }),
            ],
        },
    });

    /// <summary>GET_HEALTH: a master that answers is healthy.</summary>
    public static CallReply GetHealth() => CallReply.Answer(new()
    {
        Type = ResponseType.GetHealth,
        GetHealth = new() { Healthy = true },
    });

    public static CallReply GetLoggingLevel(Simulator simulator) => CallReply.Answer(new()
    {
        Type = ResponseType.GetLoggingLevel,
        GetLoggingLevel = new() { Level = simulator.LoggingLevel.Current },
    });

    /// <summary>
    /// SET_LOGGING_LEVEL: every level is valid, unlike on <c>/logging/toggle</c>.
    /// </summary>
    public static CallReply SetLoggingLevel(SetLoggingLevelCall call, Simulator simulator)
    {
        var nanoseconds = Math.Max(call.Duration.Nanoseconds, 0);
        simulator.LoggingLevel.Set(
            call.Level, TimeSpan.FromTicks(nanoseconds / TimeSpan.NanosecondsPerTick), simulator);
        return CallReply.Done;
    }

    public static CallReply GetVersion(Simulator simulator) => CallReply.Answer(new()
    {
        Type = ResponseType.GetVersion,
        GetVersion = new() { VersionInfo = MasterBuild.Of(simulator.Options.Version) },
    });

    private static ClusterOptions LeaderOptions(Simulator simulator) =>
        simulator.Options with { Port = (int)simulator.Master.Info.Port };
}
