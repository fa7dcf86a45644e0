using System.Globalization;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Master;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// <c>/flags</c> (src/master/http.cpp, Master::Http::flags). The method is checked only if there
/// are ACLs.
/// </summary>
internal sealed class FlagsEndpoint(EndpointServices services)
{
    private readonly SortedDictionary<string, string> _flags = Read(services.Options);
    private readonly AccessGuard _access = new(services);

    public Task HandleAsync(HttpContext context)
    {
        if (_access.HasAcls && context.Request.Method != HttpMethods.Get)
        {
            return PlainResponse.SendMethodNotAllowed(context, HttpMethods.Get);
        }

        if (!_access.Allows(context, AclAction.ViewFlags))
        {
            return AccessGuard.ForbidAsync(context);
        }

        return SendAsync(context, _flags);
    }

    /// <summary>Answers with the flags of a master or an agent.</summary>
    public static Task SendAsync(HttpContext context, IReadOnlyDictionary<string, string> flags) =>
        JsonResponse.SendObjectAsync(context, (ref json) =>
        {
            json.Name("flags"u8);
            Json.Texts(flags, ref json);
        });

    /// <summary>The flags of a master, and its log file if there is one.</summary>
    public static SortedDictionary<string, string> Read(MasterServerOptions options)
    {
        var flags = new SortedDictionary<string, string>(
            MasterFlags.Of(options.Cluster).ToDictionary(), StringComparer.Ordinal);
        if (options.LogFile is { } log)
        {
            flags["external_log_file"] = log;
        }

        return flags;
    }
}

/// <summary><c>/version</c> (src/version/version.cpp): keys in alphabetical order.</summary>
internal sealed class VersionEndpoint(string version)
{
    public Task HandleAsync(HttpContext context) =>
        JsonResponse.SendObjectAsync(context, (ref json) =>
        {
            Json.Member("build_date"u8, MasterBuild.Date, ref json);
            Json.Member("build_time"u8, MasterBuild.Time, ref json);
            Json.Member("build_user"u8, MasterBuild.User, ref json);
            Json.Member("version"u8, version, ref json);
        });
}

/// <summary>
/// <c>/logging/toggle</c> (3rdparty/libprocess/src/logging.cpp, Logging::toggle): sets the same
/// level as SET_LOGGING_LEVEL.
/// </summary>
internal sealed class LoggingEndpoint(EndpointServices services)
{
    private readonly AccessGuard _access = new(services);

    public async Task HandleAsync(HttpContext context)
    {
        if (!_access.Allows(context, AclAction.GetEndpoints, "/logging/toggle"))
        {
            await AccessGuard.ForbidAsync(context);
            return;
        }

        var query = RequestQuery.Of(context);
        var level = query["level"];
        var duration = query["duration"];
        if (level is null && duration is null)
        {
            var currentLevel = await LevelAsync();
            var text = currentLevel.ToString(CultureInfo.InvariantCulture) + "\n";
            await PlainResponse.SendText(context, StatusCodes.Status200OK, text);
            return;
        }

        if (Read(level, duration, out var call) is { } problem)
        {
            await PlainResponse.SendText(context, StatusCodes.Status400BadRequest, problem + ".\n");
            return;
        }

        var reply = await services.OperateAsync(call);
        if (reply.Status == StatusCodes.Status403Forbidden)
        {
            await PlainResponse.SendReply(context, reply);
            return;
        }

        await PlainResponse.SendEmpty(context, StatusCodes.Status200OK);
    }

    private async ValueTask<uint> LevelAsync()
    {
        var call = new Call { Type = CallType.GetLoggingLevel };
        var reply = await services.OperateAsync(call);
        return reply.Content is ReplyContent.Operator { Response.GetLoggingLevel: { } answer }
            ? answer.Level
            : 0;
    }

    /// <returns>The error in the parameters; null if they form a valid call.</returns>
    private static string? Read(string? level, string? duration, out Call call)
    {
        call = new();
        if (level is null || duration is null)
        {
            var missing = level is null ? "level" : "duration";
            return $"Expecting '{missing}=value' in query";
        }

        if (!int.TryParse(
            level, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number))
        {
            return $"Failed to convert '{level}' to number";
        }

        // No logging level is below that of a freshly started master, which is 0.
        if (number < 0)
        {
            return $"Invalid level '{number}'";
        }

        if (DurationWord.Read(duration, out var span) is { } problem)
        {
            return problem;
        }

        call = new()
        {
            Type = CallType.SetLoggingLevel,
            SetLoggingLevel = new()
            {
                Level = (uint)number,
                Duration = new DurationInfo(span.Ticks * TimeSpan.NanosecondsPerTick),
            },
        };
        return null;
    }
}

/// <summary>
/// <c>/system/stats.json</c> (3rdparty/libprocess/include/process/system.hpp): the computer that
/// the mock runs on. A key is missing if its value is not available.
/// </summary>
internal static class SystemStatsEndpoint
{
    public static Task HandleAsync(HttpContext context) =>
        JsonResponse.SendObjectAsync(context, WriteMembers);

    private static void WriteMembers(ref JsonOutput json)
    {
        var host = HostProbe.Read();
        if (host.Load is { } load)
        {
            Json.Member("avg_load_15min"u8, load.Minute15, ref json);
            Json.Member("avg_load_1min"u8, load.Minute1, ref json);
            Json.Member("avg_load_5min"u8, load.Minute5, ref json);
        }

        Json.Integer("cpus_total"u8, host.Processors, ref json);
        if (host is { MemoryFree: { } free, MemoryTotal: { } total })
        {
            Json.Integer("mem_free_bytes"u8, free, ref json);
            Json.Integer("mem_total_bytes"u8, total, ref json);
        }
    }
}

/// <summary>
/// Answers requests for unknown paths. The old driver registers with a libprocess message, which is
/// a POST to the message's name. It is noted, because otherwise the framework would wait forever
/// without a hint.
/// </summary>
internal sealed class UnknownPathEndpoint(RequestNotes notes)
{
    private static readonly string[] OldDriverPrefixes = ["mesos.internal.", "mesos.scheduler."];

    /// <returns>The name of the old driver's message; null for any other request.</returns>
    public static string? FindOldDriverMessage(HttpRequest request)
    {
        var path = request.Path.Value ?? "";
        var name = path[(path.LastIndexOf('/') + 1)..];
        var isOldDriver = request.Method == HttpMethods.Post
            && OldDriverPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal));
        return isOldDriver ? name : null;
    }

    public Task HandleAsync(HttpContext context)
    {
        if (FindOldDriverMessage(context.Request) is not { } name)
        {
            return PlainResponse.SendNotFound(context);
        }

        var peer = $"{context.Connection.RemoteIpAddress}:{context.Connection.RemotePort}";
        var sender = new Sender(context.Connection.RemoteIpAddress);
        context.Features.Set(notes.AddRefusal(RequestMistake.OfOldDriver(name, peer), sender));

        // 3rdparty/libprocess/src/process.cpp, ProcessManager::handle: a POST whose headers mark it
        // as a libprocess message is accepted, any other is a request for an unknown path.
        return IsLibprocessMessage(context.Request.Headers)
            ? PlainResponse.SendEmpty(context, StatusCodes.Status202Accepted)
            : PlainResponse.SendNotFound(context);
    }

    private static bool IsLibprocessMessage(IHeaderDictionary headers) =>
        headers.ContainsKey("Libprocess-From")
        || headers.UserAgent.ToString().StartsWith("libprocess/", StringComparison.Ordinal);
}
