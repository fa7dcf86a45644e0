using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>The targets that the checks of real tasks probe
/// (src/checks/checker_process.cpp).</summary>
internal static class CheckTargets
{
    public static CheckTarget Of(HealthCheck check, ProgramLaunch task)
    {
        var isIPv6 = (check.Http?.Protocol ?? check.Tcp?.Protocol) == NetworkInfoProtocol.IPv6;
        return new(TaskChecks.Span(check.TimeoutSeconds))
        {
            Program = check.Type == HealthCheckType.Command ? ProgramOf(check.Command, task) : null,
            Url = check is { Type: HealthCheckType.Http, Http: { } http }
                ? UrlOf(http.Scheme, isIPv6, http.Port, http.Path)
                : null,
            Port = check.Tcp?.Port ?? 0,
            IsIPv6 = isIPv6,
        };
    }

    public static CheckTarget Of(CheckInfo check, ProgramLaunch task) =>
        new(TaskChecks.Span(check.TimeoutSeconds))
        {
            Program = check.Type == CheckInfoType.Command
                ? ProgramOf(check.Command?.Command, task)
                : null,
            Url = check is { Type: CheckInfoType.Http, Http: { } http }
                ? UrlOf(scheme: null, isIPv6: false, http.Port, http.Path)
                : null,
            Port = check.Tcp?.Port ?? 0,
        };

    /// <summary>Whether a health check's result means healthy (src/checks/health_checker.cpp,
    /// interpretCheckStatusInfo).</summary>
    public static bool IsHealthy(CheckTarget target, int? result)
    {
        // The result of an HTTP check is its status code. For other checks, 0 is success.
        if (target.Url is not null)
        {
            return result is >= 200 and < 400;
        }

        return result == 0;
    }

    private static ProgramLaunch? ProgramOf(CommandInfo? command, ProgramLaunch task) =>
        command is null ? null : ProcessLaunch.ProgramOf(command, task.Directory, task.Environment);

    private static string UrlOf(string? scheme, bool isIPv6, uint port, string? path)
    {
        var host = isIPv6 ? "[::1]" : "127.0.0.1";
        return $"{scheme ?? "http"}://{host}:{port}{path}";
    }
}

/// <summary>
/// The check of a real task. Each result that differs from the one before is reported
/// (src/checks/checker.cpp, Checker::processCheckResult).
/// </summary>
internal sealed class RealCheck(ClusterTask task, CheckInfo check) : Timer
{
    public override void Fire(Simulator simulator)
    {
        if (TaskChecks.AwaitsAgent(task))
        {
            return;
        }

        if (simulator.RealTasks?.Host is not { } host || task.Process?.Program is not { } program)
        {
            return;
        }

        host.Check(task, this, CheckTargets.Of(check, program), result =>
        {
            host.SetRealTimer(this, TaskChecks.IntervalOf(check.IntervalSeconds));
            var status = TaskChecks.StatusOf(task, result);
            var previous = task.CheckStatus ?? TaskChecks.StatusOf(task, result: null);
            if (status != previous)
            {
                simulator.TaskChecks.ReportCheck(task, status);
            }
        });
    }
}
