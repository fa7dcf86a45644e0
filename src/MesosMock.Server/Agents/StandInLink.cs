using System.Buffers;
using System.IO.Pipelines;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace MesosMock.Server.Agents;

/// <summary>
/// The link between the mock processes that stand in for an agent and its master: an upgraded HTTP
/// connection with one JSON line per message. When it closes, the master knows that the agent has
/// died.
/// </summary>
internal sealed class StandInLink(Stream stream)
{
    public const string Path = "/mesosmock/agent";

    /// <summary>The value of the header Upgrade, which no web page can send.</summary>
    public const string Protocol = "mesosmock-agent/1";

    /// <summary>A message longer than this ends the connection.</summary>
    private const int MessageBytesMax = 1024 * 1024;

    public static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(1);

    private readonly PipeReader _input = PipeReader.Create(stream);

    /// <summary>Sends a message. If the peer is gone, the next read shows that.</summary>
    public async Task SendAsync(StandInMessage message)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(message, StandInJson.Default.StandInMessage);
        byte[] line = [.. json, (byte)'\n'];
        await stream.WriteAsync(line).AsTask()
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <returns>The next message; null if the peer is gone, or has sent something else.</returns>
    public async Task<StandInMessage?> ReceiveAsync(CancellationToken cancellationToken)
    {
        try
        {
            var line = await ReadLineAsync(cancellationToken).ConfigureAwait(false);
            return JsonSerializer.Deserialize(line, StandInJson.Default.StandInMessage);
        }
        catch (Exception error) when (
            error is IOException or JsonException or OperationCanceledException)
        {
            return null;
        }
    }

    private async Task<byte[]> ReadLineAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var result = await _input.ReadAsync(cancellationToken).ConfigureAwait(false);
            var bytes = result.Buffer;
            if (bytes.PositionOf((byte)'\n') is { } end)
            {
                var line = bytes.Slice(0, end).ToArray();
                _input.AdvanceTo(bytes.GetPosition(1, end));
                return line;
            }

            if (result.IsCompleted || bytes.Length > MessageBytesMax)
            {
                throw new EndOfStreamException();
            }

            _input.AdvanceTo(consumed: bytes.Start, examined: bytes.End);
        }
    }
}

/// <param name="Kind">The kind of message.</param>
/// <param name="Text">The id of a registered agent, or the reason of a refusal.</param>
/// <param name="Flags">The flags of an agent that starts, by name.</param>
/// <param name="Saved">The state that a starting agent found in its work directory.</param>
/// <param name="Warning">How a registered agent differs from a real one; null if not.</param>
internal sealed record StandInMessage(
    StandInMessageKind Kind,
    string? Text = null,
    Dictionary<string, string?>? Flags = null,
    SavedAgentState? Saved = null,
    string? Warning = null);

/// <summary>The messages of a stand-in agent: it sends Start, and then Ping or Shutdown. The master
/// answers each.</summary>
internal enum StandInMessageKind
{
    Start,
    Ping,
    Shutdown,
    Registered,
    Refused,
}

/// <summary>The flags of a process that stands in for a Mesos agent, as far as its master uses
/// them.</summary>
/// <param name="Settings">The agent.</param>
/// <param name="Ip">A loopback address; null for the address of the master.</param>
/// <param name="Port">The agent's port; 0 picks a free one.</param>
/// <param name="Problems">The errors, one line each. If there are any, the other values are not
/// valid.</param>
internal sealed record StandInFlags(
    StandInSettings Settings, string? Ip, int Port, IReadOnlyList<string> Problems);

[JsonSourceGenerationOptions(UseStringEnumConverter = true)]
[JsonSerializable(typeof(StandInMessage))]
internal sealed partial class StandInJson : JsonSerializerContext;
