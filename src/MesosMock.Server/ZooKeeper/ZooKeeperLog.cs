using System.Net;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.ZooKeeper;

/// <summary>Log messages about ZooKeeper. A URL prints without its password.</summary>
internal static partial class ZooKeeperLog
{
    [LoggerMessage(60, LogLevel.Information, "the masters register at {Url}")]
    public static partial void ZooKeeperRegistered(this ILogger logger, ZooKeeperUrl url);

    [LoggerMessage(
        61, LogLevel.Warning, "ZooKeeper at {Url} is away: {Reason}; the mock goes on trying")]
    public static partial void ZooKeeperAway(this ILogger logger, ZooKeeperUrl url, string reason);

    [LoggerMessage(
        62, LogLevel.Warning, "ZooKeeper at {Url} refuses: {Reason}; the mock goes on trying")]
    public static partial void ZooKeeperRefuses(
        this ILogger logger, ZooKeeperUrl url, string reason);

    [LoggerMessage(
        63, LogLevel.Information, "ZooKeeper at {Url} is back, and the masters are registered")]
    public static partial void ZooKeeperBack(this ILogger logger, ZooKeeperUrl url);

    [LoggerMessage(
        64, LogLevel.Warning, "the session at {Url} has expired; the masters register again")]
    public static partial void ZooKeeperExpired(this ILogger logger, ZooKeeperUrl url);

    [LoggerMessage(
        65,
        LogLevel.Warning,
        "{Url} also has the masters of another mock: {Names}. Clients follow the lowest "
            + "number. Those of a killed run go when its session expires; if that mock still "
            + "runs, choose another path. Two mesos-master stand-ins are two clusters; for a "
            + "failover, start one and run \"mesosmock ctl master failover\"")]
    public static partial void ZooKeeperShared(this ILogger logger, ZooKeeperUrl url, string names);

    [LoggerMessage(
        66,
        LogLevel.Warning,
        "{Url} tells clients the address {Ip}, which only this computer reaches; give --hostname "
            + "the name by which clients reach the mock")]
    public static partial void ZooKeeperHasLoopback(
        this ILogger logger, ZooKeeperUrl url, IPAddress ip);

    [LoggerMessage(67, LogLevel.Error, "{Reason:l}")]
    public static partial void ZooKeeperLeft(this ILogger logger, string reason);
}
