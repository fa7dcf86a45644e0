using System.Diagnostics;
using System.Net;
using System.Text;
using MesosMock.Load.Clients;
using MesosMock.Load.Http;

namespace MesosMock.Load.Commands;

/// <summary>Reads the whole state of a mock, one answer after the other.</summary>
internal sealed class StateReader(IPEndPoint server, bool isOfOperatorApi) : IDisposable
{
    private readonly byte[] _request = isOfOperatorApi
        ? Connection.Request("/api/v1", "", """{"type":"GET_STATE"}""")
        : Encoding.ASCII.GetBytes("GET /master/state HTTP/1.1\r\nHost: load\r\n\r\n");

    private readonly Caller _caller = new(server);

    public Tally Tally => _caller.Tally;

    /// <summary>How long each answer took.</summary>
    public List<TimeSpan> Times { get; } = [];

    /// <summary>Size of the last answer.</summary>
    public long Bytes { get; private set; }

    public string Name => isOfOperatorApi ? "GET_STATE" : "`/state`";

    /// <summary>Reads it once.</summary>
    public async Task ReadAsync(CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        var body = await _caller.CallAsync(_request, cancellation);
        Times.Add(watch.Elapsed);
        Bytes = body?.Bytes ?? 0;
    }

    public void Dispose() => _caller.Dispose();
}
