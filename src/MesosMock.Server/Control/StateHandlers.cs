using System.Globalization;
using System.Numerics;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>The control API routes <c>state</c> and <c>faults</c>, which return the cluster's
/// current state.</summary>
internal sealed class StateHandlers(EndpointServices services)
{
    // The part of the state for the web page. It is sent only when requested by name.
    private const string Overview = "overview";

    private static readonly string[] Parts =
    [
        "seed", "clock", "ratios", "agents", "frameworks", "tasks", "offers", "faults",
        StateWriter.NoOffers, "waits", "messages", "masters", JobsJson.Member, HealthJson.Member,
    ];

    private readonly string _run = Guid.NewGuid().ToString("N");

    public async Task<ControlAnswer?> StateAsync(HttpContext context)
    {
        var query = RequestQuery.Of(context);
        var only = query["only"];
        var parts = string.IsNullOrEmpty(only)
            ? Parts
            : only.Split(',', StringSplitOptions.TrimEntries);
        var unknown = parts.FirstOrDefault(part => part != Overview && !Parts.Contains(part));
        if (unknown is not null)
        {
            return ControlAnswer.BadRequest(
                $"\"{unknown}\" is no part of the state; allowed: {string.Join(", ", Parts)}"
                    + NearestName.Suggest(unknown, Parts),
                NearestName.FindAll(unknown, Parts));
        }

        var offset = 0;
        var limit = int.MaxValue;
        var after = 0L;
        var story = 0L;
        var stories = 0;
        var problem = ReadNumber(query, "offset", ref offset)
            ?? ReadNumber(query, "limit", ref limit)
            ?? ReadNumber(query, "after", ref after)
            ?? ReadNumber(query, "story", ref story)
            ?? ReadNumber(query, "stories", ref stories);
        if (problem is not null)
        {
            return ControlAnswer.BadRequest(problem);
        }

        var overview = parts.Contains(Overview)
            ? new OverviewQuery(query["match"] ?? "", after, story)
            {
                Stories = stories,
                Task = query["task"],
                TaskFramework = query["task_framework"],
                Agent = query["agent"],
                Framework = query["framework"],
            }
            : null;
        string[] orderedParts = [.. Parts.Intersect(parts)];
        return await ShowAsync(context, orderedParts, offset, limit, overview);
    }

    public Task<ControlAnswer?> FaultsAsync(HttpContext context) =>
        ShowAsync(context, ["faults"], offset: 0, limit: int.MaxValue, overview: null);

    private async Task<ControlAnswer?> ShowAsync(
        HttpContext context, string[] parts, int offset, int limit, OverviewQuery? overview)
    {
        var health = overview is not null || parts.Contains(HealthJson.Member)
            ? await services.Loop.ReadAsync(cluster => cluster.Observers.ObserveHealth())
            : [];
        var view = await services.Loop.TakeViewAsync();
        var reasons = parts.Contains(StateWriter.NoOffers) ? await FindReasonsAsync(parts) : [];
        var notes = overview is null
            ? []
            : await services.Loop.ReadAsync(cluster => LaunchReasons.Summarize(cluster.Observers));
        var timeline = overview is null
            ? null
            : await services.Loop.ReadAsync(
                cluster => cluster.Observers.Timeline?.Read());
        var tested = overview is null
            ? null
            : await services.Loop.ReadAsync(cluster => cluster.Observers.ObserveTested());
        var jobs = parts.Contains(JobsJson.Member)
            ? await services.Loop.ReadAsync(cluster => cluster.Observers.ObserveJobs())
            : null;
        return ControlAnswer.Create(json =>
        {
            var writer = new StateWriter(view, json, offset, limit)
            {
                Reasons = reasons,
                Jobs = jobs,
                Health = health,
                IsForOwner = IsForOwner,
            };
            foreach (var part in parts)
            {
                writer.Write(part);
            }

            if (overview is not null)
            {
                var page = new OverviewWriter(view, json, overview, tested)
                {
                    Health = health,
                    IsForOwner = IsForOwner,
                };
                page.Write(_run, notes, timeline, services);
            }
        });

        bool IsForOwner() => services.IsOwner(context);
    }

    /// <summary>Finds why frameworks get no offer. Programs poll the whole state, so a large
    /// cluster is examined only if just these reasons are requested.</summary>
    private ValueTask<OfferReason[]> FindReasonsAsync(string[] parts)
    {
        var pairsMax = parts is [_] ? OfferReasons.PairsMax : OfferReasons.WatchedPairsMax;
        return services.Loop.ReadAsync(
            cluster => cluster.Observers.ExplainOffers()
                .OfAllFrameworks(pairsMax));
    }

    /// <summary>Reads an integer query parameter; leaves the number unchanged if the parameter is
    /// absent.</summary>
    /// <returns>What is wrong with the parameter; null if nothing is.</returns>
    private static string? ReadNumber<T>(RequestQuery query, string name, ref T number)
        where T : struct, IBinaryInteger<T>
    {
        if (query[name] is not { } text)
        {
            return null;
        }

        var isValid = T.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number);
        return isValid ? null : $"{name} must be a number from 0";
    }
}
