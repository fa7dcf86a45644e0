using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>The control API route <c>journal</c>, which sends entries as lines of JSON or as a
/// stream.</summary>
internal sealed class JournalHandlers(EndpointServices services)
{
    private const int LimitDefault = 1000;
    private const int LimitMax = 100_000;

    // The most journal entries in one write to a client.
    private const int BatchMax = 256;

    private static readonly TimeSpan KeepAlive = TimeSpan.FromSeconds(15);

    private static readonly byte[] KeepAliveComment = ": \n\n"u8.ToArray();

    private static readonly string[] KindNames =
        [.. Enum.GetValues<JournalKind>().Select(JournalJson.NameOf)];

    /// <summary>Sends the existing journal entries, without waiting for new ones.</summary>
    public async Task<ControlAnswer?> ReadAsync(HttpContext context)
    {
        if (ReadQuery(context, out var after, out var limit, out var query) is { } problem)
        {
            return ControlAnswer.BadRequest(problem);
        }

        var body = new ArrayBufferWriter<byte>(4096);
        foreach (var entry in services.Journal.Read(after ?? 0, limit, query))
        {
            WriteLine(entry, body);
        }

        await PlainResponse.SendAsync(
            context, StatusCodes.Status200OK, "application/x-ndjson", body.WrittenMemory);
        return null;
    }

    /// <summary>Streams entries as server-sent events until the client disconnects.</summary>
    public async Task<ControlAnswer?> StreamAsync(HttpContext context)
    {
        if (ReadQuery(context, out var after, out _, out var query) is { } problem)
        {
            return ControlAnswer.BadRequest(problem);
        }

        context.Response.ContentType = "text/event-stream";
        context.Response.Headers.CacheControl = "no-store";
        await context.Response.StartAsync();
        await context.Response.BodyWriter.FlushAsync();
        var lastExamined = after ?? services.Journal.Last;
        var stop = context.RequestAborted;
        while (!stop.IsCancellationRequested && !services.Stopping.IsCancellationRequested)
        {
            var newestBeforeRead = services.Journal.Last;
            var entries = services.Journal.Read(after: lastExamined, BatchMax, query);
            if (entries.Count > 0)
            {
                lastExamined = entries[^1].Sequence;
            }

            var hasCaughtUp = entries.Count < BatchMax;
            if (hasCaughtUp)
            {
                // Advance past the later journal entries, too: the read has examined them, and they
                // did not match the query.
                lastExamined = Math.Max(lastExamined, newestBeforeRead);
            }

            var isConnected = await WriteAsync(context, entries);
            if (!isConnected)
            {
                break;
            }

            if (hasCaughtUp)
            {
                var hasNewEntry = await WaitForEntryAsync(lastExamined, stop);
                if (!hasNewEntry)
                {
                    await context.Response.BodyWriter.WriteAsync(KeepAliveComment);
                }
            }
        }

        return null;
    }

    /// <returns>Whether an entry came before the next keep-alive comment is due.</returns>
    private async Task<bool> WaitForEntryAsync(long after, CancellationToken stop)
    {
        using var both = CancellationTokenSource.CreateLinkedTokenSource(stop, services.Stopping);
        var nextEntry = services.Journal.WaitAsync(after);
        var entryOrTimeout = nextEntry.WaitAsync(KeepAlive, services.Streams.Time, both.Token);
        await entryOrTimeout.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return nextEntry.IsCompleted;
    }

    /// <returns>Whether the client is still connected.</returns>
    private static async Task<bool> WriteAsync(
        HttpContext context, IReadOnlyList<JournalEntry> entries)
    {
        if (entries.Count == 0)
        {
            return true;
        }

        var body = new ArrayBufferWriter<byte>(4096);
        foreach (var entry in entries)
        {
            Encoding.ASCII.GetBytes($"id: {entry.Sequence}\ndata: ", body);
            WriteLine(entry, body);
            body.Write("\n"u8);
        }

        var flush = await context.Response.BodyWriter.WriteAsync(body.WrittenMemory);
        var isClientGone = flush.IsCompleted;
        return !isClientGone;
    }

    private static void WriteLine(in JournalEntry entry, ArrayBufferWriter<byte> body)
    {
        using (var json = new Utf8JsonWriter(body, JournalJson.Options))
        {
            JournalJson.Write(entry, json);
        }

        body.Write("\n"u8);
    }

    /// <summary>The last journal entry that a reconnecting browser received.</summary>
    private static string? LastSeen(HttpContext context)
    {
        var header = context.Request.Headers["Last-Event-ID"];
        return header.Count == 1 && !string.IsNullOrEmpty(header[0]) ? header[0] : null;
    }

    private static bool TryParseLimit(string text, out int limit) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out limit)
        && limit is >= 1 and <= LimitMax;

    /// <returns>What is wrong with the query; null if nothing is.</returns>
    private string? ReadQuery(
        HttpContext context, out long? after, out int limit, out JournalQuery query)
    {
        var given = RequestQuery.Of(context);
        after = null;
        limit = LimitDefault;
        query = JournalQuery.All;
        var text = LastSeen(context) ?? given["after"];
        if (text is not null)
        {
            if (!long.TryParse(
                text, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
            {
                return "after must be the number of an entry";
            }

            after = number;
        }

        if (given["limit"] is { } count && !TryParseLimit(count, out limit))
        {
            return $"limit must be a number from 1 to {LimitMax}";
        }

        var kinds = new HashSet<JournalKind>();
        foreach (var name in given["kind"]?.Split(',', StringSplitOptions.TrimEntries) ?? [])
        {
            var index = Array.IndexOf(KindNames, name);
            if (index < 0)
            {
                return $"\"{name}\" is no kind; allowed: {string.Join(", ", KindNames)}"
                    + NearestName.Suggest(name, KindNames);
            }

            kinds.Add(Enum.GetValues<JournalKind>()[index]);
        }

        query = new(kinds, given["match"])
        {
            HidesPrivateParts = services.HidesJournalParts(context),
        };
        return Glob.FindProblem(given["match"] ?? "");
    }
}
