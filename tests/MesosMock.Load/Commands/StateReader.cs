using System.Diagnostics;
using System.Net;
using System.Text;
using MesosMock.Load.Clients;

namespace MesosMock.Load.Commands;

/// <summary>Reads the whole state of a mock, one answer after the other.</summary>
internal sealed class StateReader(IPEndPoint server, StateRequest request) : IDisposable
{
    private readonly Caller _caller = new(server);

    public Tally Tally => _caller.Tally;

    /// <summary>How long each answer took.</summary>
    public List<TimeSpan> Times { get; } = [];

    /// <summary>Size of the last answer.</summary>
    public long Bytes { get; private set; }

    public string Name => request.Name;

    /// <summary>Reads the state once.</summary>
    public async Task ReadAsync(CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        var body = await _caller.CallAsync(request.Bytes, cancellation);
        Times.Add(watch.Elapsed);
        Bytes = body?.Bytes ?? 0;
    }

    public void Dispose() => _caller.Dispose();
}

/// <summary>One way to ask for the whole state.</summary>
internal sealed record StateRequest(string Name, byte[] Bytes)
{
    public static StateRequest Json { get; } = GetState("GET_STATE", "application/json");

    public static IReadOnlyList<StateRequest> All { get; } =
    [
        Json,
        GetState("GET_STATE, protobuf", "application/x-protobuf"),
        new("`/state`", "GET /master/state HTTP/1.1\r\nHost: load\r\n\r\n"u8.ToArray()),
    ];

    private static StateRequest GetState(string name, string accepted)
    {
        const string Call = """{"type":"GET_STATE"}""";
        return new(name, Encoding.ASCII.GetBytes(
            $"POST /api/v1 HTTP/1.1\r\nHost: load\r\nAccept: {accepted}\r\n"
            + $"Content-Type: application/json\r\nContent-Length: {Call.Length}\r\n\r\n{Call}"));
    }
}
