using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>All endpoints, one per row.</summary>
internal static class EndpointTable
{
    private const string Get = "GET";
    private const string Post = "POST";

    // An endpoint that lists no methods allows any HTTP method.
    private static readonly string[] Any = [];

    /// <summary>The endpoints that a real Mesos master has, too.</summary>
    public static readonly IReadOnlyList<EndpointRow> OfMaster =
    [
        .. Shared(services => new FilesEndpoint(services)),
        new(SchedulerEndpoint.Path, [Post], "The v1 API for schedulers.",
            services => new SchedulerEndpoint(services).HandleAsync) { IsBrief = true },
        new(OperatorEndpoint.Path, [Post], "The v1 API for operators.",
            services => new OperatorEndpoint(services).HandleAsync),
        Form("/master/create-volumes", "Creates volumes: a form with an agent and volumes.",
            OperatorForms.CreateVolumes),
        Form("/master/destroy-volumes", "Destroys volumes: a form with an agent and volumes.",
            OperatorForms.DestroyVolumes),
        new("/master/flags", Any, "The flags that the master was started with.",
            services => new FlagsEndpoint(services).HandleAsync),
        View("/master/frameworks", "All frameworks: parameter framework_id.",
            FrameworksEndpoint.WriteAsync),

        // src/master/http.cpp, Master::Http::health.
        new("/master/health", Any, "200 while the master lives.",
            _ => SendHealthyAsync),
        Form("/master/machine/down", "Takes machines down that are scheduled for it.",
            OperatorForms.MachinesDown),
        Form("/master/machine/up", "Brings machines up again.",
            OperatorForms.MachinesUp),
        new("/master/maintenance/schedule", [Get, Post],
            "The schedule of maintenance; POST sets it.",
            services => new MaintenanceEndpoint(new OperatorRelay(services)).ScheduleAsync)
        {
            IgnoresMethodCase = true,
        },
        new("/master/maintenance/status", [Get], "Which machines drain, and which are down.",
            services => new MaintenanceEndpoint(new OperatorRelay(services)).StatusAsync)
        {
            IgnoresMethodCase = true,
        },
        new("/master/quota", [Get, Post, "DELETE"],
            "Quota of roles; POST sets it, and DELETE removes it.",
            services => new QuotaEndpoint(new OperatorRelay(services)).HandleAsync),
        new(RedirectEndpoint.Path, Any, "Redirects to the leading master.",
            services => new RedirectEndpoint(services).HandleAsync),
        Form("/master/reserve", "Reserves resources: a form with an agent and resources.",
            OperatorForms.Reserve),
        View("/master/roles", "The roles that somebody uses.", RolesEndpoint.WriteAsync),
        View(WireNames.AgentsPath, "All agents, with their resources one by one.",
            AgentsEndpoint.WriteAsync),
        new("/master/state", Any, "The whole cluster.", CreateStateHandler),
        View("/master/state-summary", "The cluster with counts instead of tasks.",
            StateSummaryEndpoint.WriteAsync),
        View("/master/tasks", "Tasks: parameters limit, offset, order, framework_id, task_id.",
            TasksEndpoint.WriteAsync),
        Form("/master/teardown", "Removes a framework: a form with frameworkId.",
            OperatorForms.Teardown),
        Form("/master/unreserve", "Gives reserved resources back: a form as for reserving.",
            OperatorForms.Unreserve),
        new("/master/weights", [Get, "PUT"], "Weights of roles; PUT sets them.",
            services => new WeightsEndpoint(new OperatorRelay(services)).HandleAsync),
        new("/metrics/snapshot", Any, "A master's metrics: parameter timeout.",
            services => new MetricsSnapshotEndpoint(services).HandleAsync),
        new("/system/stats.json", Any, "Load, processors and memory of this computer.",
            _ => SystemStatsEndpoint.HandleAsync),
        new("/version", Any, "The version that the master claims.",
            services => new VersionEndpoint(services.Version).HandleAsync),
    ];

    private static readonly EndpointRow Page =
        new("/", Any, "", services => new PageEndpoint(services).HandleAsync)
        {
            GuardsOwnReads = true,
        };

    /// <summary>Endpoints that only the mock has, or that differ from a master's.</summary>
    public static readonly IReadOnlyList<EndpointRow> Own =
    [
        Page,
        new("/help", Any, "", _ => new HelpEndpoint().HandleAsync),
        new(PrometheusEndpoint.Path, Any, "The mock's own figures for Prometheus.",
            services => new PrometheusEndpoint(services).HandleAsync),
    ];

    /// <summary>The fallback entry for all paths without an endpoint.</summary>
    public static readonly EndpointRow Unknown =
        new("", Any, "", services => new UnknownPathEndpoint(services.Notes).HandleAsync);

    private static readonly EndpointRow Control =
        new(ControlEndpoint.Path, Any, "", services => new ControlEndpoint(services).HandleAsync)
        {
            GuardsOwnReads = true,
        };

    private static readonly EndpointRow ControlElsewhere =
        new(ControlEndpoint.Path, Any, "", mock => new ConnectHandler(mock).ReferToPortAsync);

    private static readonly EndpointRow StandIn =
        new(StandInLink.Path, [Get], "", services => new StandInEndpoint(services).HandleAsync);

    public static EndpointMap Create(EndpointServices services)
    {
        var rows = OfMaster.Concat(Own);
        if (services.Options.IsControlHere)
        {
            rows = rows.Append(Control);
        }
        else if (services.Options.IsControlEnabled)
        {
            rows = rows.Append(ControlElsewhere);
        }

        if (services.Options.ReadAgentFlags is not null)
        {
            rows = rows.Append(StandIn);
        }

        return new EndpointMap(rows, services);
    }

    /// <summary>Creates the endpoints of a listener for the control API and its page.</summary>
    public static EndpointMap CreateControl(EndpointServices services) =>
        new([Control, Page], services);

    /// <summary>The endpoints for files and the log's level, which agents have, too.</summary>
    public static EndpointRow[] Shared(Func<EndpointServices, FilesEndpoint> filesOf) =>
    [
        new("/files/browse", Any, "Lists a directory: parameter path.",
            services => filesOf(services).BrowseAsync),
        new("/files/debug", Any, "The virtual paths and where they are.",
            services => filesOf(services).DebugAsync),
        new("/files/download", Any, "A whole file: parameter path.",
            services => filesOf(services).DownloadAsync),
        new("/files/read", Any, "A part of a file: parameters path, offset, length.",
            services => filesOf(services).ReadAsync),
        new("/logging/toggle", Any, "The level of the log: parameters level, duration.",
            services => new LoggingEndpoint(services).HandleAsync) { ChangesByGet = true },
    ];

    public static Task SendHealthyAsync(HttpContext context) =>
        PlainResponse.SendEmpty(context, StatusCodes.Status200OK);

    /// <summary>An older operator endpoint that only turns the posted body into a v1 operator
    /// call.</summary>
    private static EndpointRow Form(string path, string help, BodyParser read)
    {
        return new EndpointRow(path, [Post], help, CreateHandler) { IgnoresMethodCase = true };

        RequestDelegate CreateHandler(EndpointServices services)
        {
            var relay = new OperatorRelay(services);
            return context => relay.RelayBodyAsync(context, read);
        }
    }

    private static RequestDelegate CreateStateHandler(EndpointServices services)
    {
        var state = new StateEndpoint(services.Options);
        return new ViewEndpoint(services, state.WriteAsync).HandleAsync;
    }

    private static EndpointRow View(string path, string help, ViewWriter write) =>
        new(path, Any, help, services => new ViewEndpoint(services, write).HandleAsync);
}

/// <summary>Describes an endpoint.</summary>
/// <param name="Path">The endpoint's canonical path, which begins with the process's name.</param>
/// <param name="Methods">The allowed methods, in a master's order; empty for any.</param>
/// <param name="Help">What the endpoint does; empty if no page lists it.</param>
/// <param name="Create">Creates the endpoint's request handler for a server.</param>
internal sealed record EndpointRow(
    string Path, string[] Methods, string Help, Func<EndpointServices, RequestDelegate> Create)
{
    /// <summary>Whether <c>post</c> is allowed as well as <c>POST</c>.</summary>
    public bool IgnoresMethodCase { get; init; }

    /// <summary>Whether the endpoint may answer on the thread that received the request.</summary>
    public bool IsBrief { get; init; }

    /// <summary>Whether even a GET request to the endpoint may change the mock's state.</summary>
    public bool ChangesByGet { get; init; }

    /// <summary>Whether the endpoint itself decides what a browser may read. The web page must load
    /// under any host name, so that it can ask for the token.</summary>
    public bool GuardsOwnReads { get; init; }

    /// <summary>Whether a browser can follow a link to the endpoint.</summary>
    public bool IsForReading => Allows("GET");

    public bool Allows(string method)
    {
        var comparer =
            IgnoresMethodCase ? StringComparer.OrdinalIgnoreCase : StringComparer.Ordinal;
        var allowsAnyMethod = Methods.Length == 0;
        return allowsAnyMethod || Methods.Contains(method, comparer);
    }
}
