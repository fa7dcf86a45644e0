using System.Net;
using System.Text.Json;
using MesosMock.Client.Control;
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

    /// <summary>An ID that changes each time the mock restarts; empty before the first
    /// snapshot.</summary>
    public string Run { get; private set; } = "";

    /// <inheritdoc cref="IOfferDescriptions.Described"/>
    public string? Described { get; set; }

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

        return snapshots[^1];
    }

    /// <summary>Says why a console cannot read the snapshots of a mock; null if it can. A build
    /// that does not know its commit is taken at its version.</summary>
    public static string? FindMismatch(
        (string Version, string? Commit) mock, (string Version, string? Commit) console)
    {
        const string Remedy = "use the same version for both";
        if (mock.Version != console.Version)
        {
            return $"the mock is version {mock.Version}, this console {console.Version}: {Remedy}";
        }

        if (mock.Commit is null || console.Commit is null || mock.Commit == console.Commit)
        {
            return null;
        }

        return $"the mock is version {mock.Version} ({mock.Commit}), "
            + $"this console {console.Version} ({console.Commit}): {Remedy}";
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
        if (response.StatusCode != HttpStatusCode.OK
            || HeaderOf(response, MockVersion.Header) is not { } version
            || HeaderOf(response, SnapshotHeaders.Format) is not { } format)
        {
            throw new ConnectionProblemException(
                await ExplainAsync(response, timeout.Token).ConfigureAwait(false));
        }

        // Each answer is checked, since another mock may have taken the address.
        var commit = format == SnapshotHeaders.NoCommit ? null : format;
        if (FindMismatch((version, commit), (ProgramVersion.Text, SourceCommit.Text)) is { } other)
        {
            throw new ConnectionProblemException(other);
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
            return $"{address.Text} refuses: {error}";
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
