using System.Net;
using System.Text.Json;
using MesosMock.Testing;

namespace MesosMock.Console.Remote;

/// <summary>Reads snapshots from a mock. All requests use one connection, because the mock
/// remembers there which data this reader has.</summary>
internal sealed class SnapshotFeed(ControlClient control, RemoteAddress address)
{
    // A busy mock sends at least a part of its data within a few seconds.
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(15);

    private SnapshotReader _reader = new();
    private string _part = "";
    private string _version = "";
    private IReadOnlyList<string> _actions = [];

    /// <summary>An ID that changes each time the mock restarts; empty before the first
    /// snapshot.</summary>
    public string Run { get; private set; } = "";

    /// <inheritdoc cref="IOfferDescriptions.Described"/>
    public string? Described { get; set; }

    /// <summary>Features that only the mock or only the console has; may be empty.</summary>
    public string Mismatch
    {
        get
        {
            string[] known = [.. ActionCatalogue.InfosWithAliases.Select(info => info.Name)];
            string[] parts =
            [
                .. ListNames("this console cannot show", _reader.Unknown),
                .. ListNames("this console has no action", _actions.Except(known)),
                .. ListNames("the mock has no", _reader.Untold),
                .. ListNames("the mock has no action", known.Except(_actions)),
            ];
            return parts.Length == 0 ? "" : $"{Versions}: {string.Join("; ", parts)}";
        }
    }

    private string Versions =>
        $"the mock is version {_version}, this console {ProgramVersion.Text}";

    /// <summary>Waits for the next snapshot; throws if there is none.</summary>
    public async Task<ClusterSnapshot> NextAsync(CancellationToken cancellation)
    {
        var snapshots = new List<ClusterSnapshot>();
        while (snapshots.Count == 0)
        {
            var bytes = await ReadPartAsync(cancellation).ConfigureAwait(false);
            var consumed = _reader.Read(bytes, snapshots);
            if (consumed != bytes.Length)
            {
                throw new FormatException("the answer is cut off");
            }
        }

        _actions = snapshots[^1].Actions;
        return snapshots[^1];
    }

    private static IEnumerable<string> ListNames(string prefix, IEnumerable<string> names)
    {
        var list = string.Join(", ", names.Where(name => name.Length > 0));
        return list.Length == 0 ? [] : [$"{prefix} {list}"];
    }

    private async Task<byte[]> ReadPartAsync(CancellationToken cancellation)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(ReadTimeout);
        var route = $"console?after={_part}";
        if (Described is { } id)
        {
            route += $"&describe={Uri.EscapeDataString(id)}";
        }

        using var response = await control.OpenAsync(route, timeout.Token).ConfigureAwait(false);
        var format = HeaderOf(response, SnapshotHeaders.Format);
        if (response.StatusCode != HttpStatusCode.OK || format is null)
        {
            throw new ConnectionProblemException(
                await ExplainAsync(response, timeout.Token).ConfigureAwait(false));
        }

        _version = HeaderOf(response, SnapshotHeaders.Version) ?? "unknown";
        if (format != $"{SnapshotWriter.Format}")
        {
            throw new ConnectionProblemException(
                $"{Versions}: use the same version for both");
        }

        Run = HeaderOf(response, SnapshotHeaders.Run) ?? "";
        _part = HeaderOf(response, SnapshotHeaders.Part) ?? "";

        // The first snapshot on a connection is complete, not a delta, so start with a fresh
        // reader.
        if (_part.EndsWith(".1", StringComparison.Ordinal))
        {
            _reader = new();
        }

        return await ReadAsync(response.Content, timeout).ConfigureAwait(false);
    }

    /// <summary>Reads a body. The timeout restarts with each received part.</summary>
    private static async Task<byte[]> ReadAsync(
        HttpContent content, CancellationTokenSource timeout)
    {
        using var source = await content.ReadAsStreamAsync(timeout.Token).ConfigureAwait(false);
        using var body = new MemoryStream();
        var buffer = new byte[64 * 1024];
        while (true)
        {
            var count = await source.ReadAsync(buffer, timeout.Token).ConfigureAwait(false);
            if (count == 0)
            {
                break;
            }

            body.Write(buffer, 0, count);
            timeout.CancelAfter(ReadTimeout);
        }

        return body.ToArray();
    }

    private static string? HeaderOf(HttpResponseMessage response, string name) =>
        response.Headers.TryGetValues(name, out var values) ? values.FirstOrDefault() : null;

    /// <summary>Explains why a server returned no snapshot.</summary>
    private async Task<string> ExplainAsync(
        HttpResponseMessage response, CancellationToken cancellation)
    {
        var text = await response.Content.ReadAsStringAsync(cancellation).ConfigureAwait(false);
        if (TextOf(text, "error") is { } error)
        {
            return response.StatusCode == HttpStatusCode.NotFound
                ? $"the mock at {address.Text} is older than this console; use a newer version"
                : $"{address.Text} refuses: {error}";
        }

        // Every Mesos master has this endpoint, and a mock identifies itself there.
        var version =
            await control.SendAsync("../../version", null, cancellation).ConfigureAwait(false);
        return TextOf(version.Text, "build_user") == MasterBuild.User
            ? $"the control API at {address.Text} is disabled or has another port"
            : $"{address.Text} is not a MesosMock (HTTP {(int)response.StatusCode}); a proxy is "
                + "the likely cause";
    }

    /// <summary>A string property of a JSON object; null if it is missing.</summary>
    private static string? TextOf(string json, string name)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            var root = document.RootElement;
            if (root.ValueKind != JsonValueKind.Object || !root.TryGetProperty(name, out var value))
            {
                return null;
            }

            return value.ValueKind == JsonValueKind.String ? value.GetString() : null;
        }
        catch (JsonException)
        {
            // The response is not JSON.
            return null;
        }
    }
}

/// <summary>A server answers, but a console cannot use it.</summary>
internal sealed class ConnectionProblemException(string message) : Exception(message);
