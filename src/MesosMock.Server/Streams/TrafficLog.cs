using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Streams;

/// <summary>
/// Keeps references to the last messages once a console is open; until then each message costs one
/// read of a field. Limited by number and by bytes. In a flood that no user could follow it keeps
/// the first messages of each second and counts the others, so that consoles do not slow the
/// server.
/// </summary>
internal sealed class TrafficLog(TimeProvider time) : IClusterTraffic
{
    /// <summary>The most calls and events that the traffic log keeps, in total and per second;
    /// older ones are dropped.</summary>
    public const int RecordsMax = 4_096;

    /// <summary>The most calls and events that the traffic log keeps per second if the previous
    /// second had too many.</summary>
    public const int RecordsOfFloodMax = 128;

    /// <summary>Limits the bytes of kept calls and events, as on the wire; older ones are
    /// dropped.</summary>
    public const long BytesMax = 32L << 20;

    /// <summary>The most bytes of a call's raw body that the traffic log keeps.</summary>
    public const int BodyBytesMax = 16 * 1024;

    // After a second with more than BytesMax, a message above this size is only counted. It would
    // leave the log within a second, and until then the garbage collector has to copy it. In a
    // profile of the load "offers", that took 6 % of the processor time.
    private const int MessageBytesOfFloodMax = 64 * 1024;

    // A ring buffer indexed by message number, and the cost of each message. Writing is lock-free:
    // a thread that is suspended while it holds a lock would block all responses.
    private readonly TrafficRecord?[] _records = new TrafficRecord?[RecordsMax];
    private readonly int[] _costs = new int[RecordsMax];
    private readonly Lock _forgetting = new();
    private readonly StripedCounter _calls = new();
    private readonly StripedCounter _acknowledgements = new();
    private readonly StripedCounter _missed = new();
    private volatile bool _isOn;
    private long _bytes;
    private long _addedCount;
    private long _second;
    private int _keptThisSecond;
    private int _limitThisSecond = RecordsMax;
    private long _messagesBeforeSecond;
    private long _bytesThisSecond;
    private volatile bool _isFloodOfBytes;

    // The newest message that was dropped to stay within the limit of bytes.
    private long _lastForgotten;

    public bool IsOn => _isOn;

    public TrafficTotals Totals
    {
        get
        {
            // Read the call count before the message count. A call is counted as a message first,
            // so the calls then never exceed the messages.
            var acknowledgements = _acknowledgements.Value;
            var calls = _calls.Value;
            var messages = Interlocked.Read(ref _addedCount) + _missed.Value;
            return new(calls, acknowledgements, messages - calls);
        }
    }

    public long Missed => _missed.Value;

    public long First
    {
        get
        {
            var lastForgotten = Interlocked.Read(ref _lastForgotten);
            var lastOverwritten = Interlocked.Read(ref _addedCount) - RecordsMax;
            return Math.Max(lastForgotten, lastOverwritten) + 1;
        }
    }

    public void Watch() => _isOn = true;

    public IReadOnlyList<TrafficRecord> Read(long after)
    {
        var last = Interlocked.Read(ref _addedCount);
        var records = new List<TrafficRecord>();
        for (var number = Math.Max(after + 1, First); number <= last; number++)
        {
            var record = Volatile.Read(ref _records[IndexOf(number)]);
            if (record is null || record.Sequence < number)
            {
                // This entry of the traffic log is being written. The next read returns it and
                // those after it.
                break;
            }

            var isOverwritten = record.Sequence > number;
            if (!isOverwritten)
            {
                records.Add(record);
            }
        }

        return records;
    }

    /// <summary>Reserves a traffic log slot for an event that is about to be sent; without a slot
    /// the event is only counted.</summary>
    public bool TryReserveEvent()
    {
        if (!_isOn)
        {
            return false;
        }

        if (TryReserveRoom())
        {
            return true;
        }

        _missed.Add();
        return false;
    }

    /// <summary>Adds a sent event or an answered call to the traffic log.</summary>
    public void Add(TrafficRecord record)
    {
        var size = Math.Max(record.CountMessageBytes(), record.Body.Length);
        Interlocked.Add(ref _bytesThisSecond, size);
        if (_isFloodOfBytes && size > MessageBytesOfFloodMax)
        {
            _missed.Add();
        }
        else
        {
            Keep(record);
        }

        if (record.IsCall)
        {
            CountCall(isAcknowledgement: record.Message?.UpdateUuid is not null);
        }
    }

    /// <summary>Keeps the body of a request until its reply is known.</summary>
    public void Begin(HttpContext context, ReadOnlySpan<byte> body, WireFormat format)
    {
        if (_isOn && TryReserveRoom())
        {
            var start = time.GetTimestamp();
            var headLength = Math.Min(body.Length, BodyBytesMax);
            var head = body[..headLength].ToArray();
            context.Features.Set(new PendingCall(start, format, body.Length, head));
        }
    }

    /// <summary>Keeps a body that no endpoint reads, until its reply is known.</summary>
    public void Begin(HttpContext context, UnreadBody body)
    {
        if (_isOn && TryReserveRoom())
        {
            // Text that is not JSON is still shown as text.
            var isBinary = CallSketch.FormatOf(body.Head) == WireFormat.Protobuf
                && body.Head.AsSpan().ContainsAnyInRange((byte)0, (byte)'\b');
            var format = isBinary ? WireFormat.Protobuf : WireFormat.Json;
            var start = time.GetTimestamp();
            context.Features.Set(new PendingCall(start, format, body.Size, body.Head));
        }
    }

    /// <summary>Keeps more of a body from which the parsed call differs.</summary>
    public static void KeepMore(HttpContext context, byte[] head)
    {
        if (context.Features.Get<PendingCall>() is { } pending)
        {
            context.Features.Set(pending with { Head = head });
        }
    }

    /// <summary>Whether a call is to be kept with its reply; without a free slot it is only
    /// counted.</summary>
    public bool TryReserveCall(HttpContext context, bool isAcknowledgement)
    {
        if (!_isOn)
        {
            return false;
        }

        if (context.Features.Get<PendingCall>() is not null)
        {
            return true;
        }

        if (TryReserveRoom())
        {
            // The call was refused unread, or began before the first console was open.
            var size = UnreadBody.AnnouncedSizeOf(context.Request);
            context.Features.Set(
                new PendingCall(time.GetTimestamp(), WireFormat.Json, size, Head: []));
            return true;
        }

        _missed.Add();
        CountCall(isAcknowledgement);
        return false;
    }

    /// <summary>Adds a call and its reply to the traffic log.</summary>
    /// <param name="context">The call's request.</param>
    /// <param name="message">The call; null if it could not be read.</param>
    /// <param name="streamId">The id of the call's stream; null or empty without one.</param>
    /// <param name="reply">The reply.</param>
    /// <param name="framework">The framework that made the call; null if it is not known.</param>
    /// <param name="interference">What a fault did to the call; null for nothing.</param>
    public void End(
        HttpContext context,
        TrafficMessage? message,
        string? streamId,
        CallReply reply,
        string? framework,
        Interference? interference = null)
    {
        var isAcknowledgement = message?.UpdateUuid is not null;
        if (!TryReserveCall(context, isAcknowledgement))
        {
            return;
        }

        var pending = context.Features.Get<PendingCall>()!; // a reserved call has one
        var isForeign = message is null && IsForeign(context.Request, pending.Head);
        var hidesHeaders = isForeign && UnreadBody.Exists(context.Request);
        var target = RequestPath.TargetOf(context);

        Add(new TrafficRecord
        {
            IsCall = true,
            Path = context.Request.Path.Value ?? "",
            StreamId = string.IsNullOrEmpty(streamId) ? null : streamId,
            Framework = framework,
            Format = pending.Format,
            Size = pending.Size,
            Status = reply.Status,
            Answer = reply.KeptBody,
            Latency = time.GetElapsedTime(pending.Start),
            Headers = hidesHeaders ? [] : ListHeaders(context.Request.Headers),
            Body = isForeign ? [] : pending.Head,
            Message = message,
            Interference = interference,
            Method = context.Request.Method,
            Target = isForeign ? target.Split('?', '#')[0] : target,
            Note = context.Features.Get<RequestNote>(),
        });
    }

    /// <summary>Whether a request may be meant for another server, and so may hold a password. The
    /// operator API also gets paths such as <c>/api/v1/login</c>.</summary>
    private static bool IsForeign(HttpRequest request, byte[] head)
    {
        var path = (request.Path.Value ?? "").TrimEnd('/');
        var isAtApi = ApiPaths.All.Any(api => path.EndsWith(api, StringComparison.Ordinal));
        return !isAtApi && !CallSketch.Of(head).IsSchedulerCall;
    }

    /// <summary>A repeated header keeps its lines, since a master reads only the last.</summary>
    private static List<KeyValuePair<string, string>> ListHeaders(IHeaderDictionary headers)
    {
        List<KeyValuePair<string, string>> lines = new(headers.Count);
        foreach (var (name, values) in headers)
        {
            foreach (var value in values)
            {
                lines.Add(Redact(name, value ?? ""));
            }
        }

        return lines;
    }

    /// <summary>Redacts credentials, leaving only the scheme.</summary>
    private static KeyValuePair<string, string> Redact(string header, string value)
    {
        // A browser sends the cookies of all servers on this host.
        if (header.Equals("Cookie", StringComparison.OrdinalIgnoreCase))
        {
            return new(header, "***");
        }

        if (!header.EndsWith("Authorization", StringComparison.OrdinalIgnoreCase))
        {
            return new(header, value);
        }

        var secretStart = value.IndexOf(' ') + 1;
        return new(header, $"{value[..secretStart]}***");
    }

    private void Keep(TrafficRecord record)
    {
        var arrivedAt = time.GetUtcNow() - record.Latency;
        var number = Interlocked.Increment(ref _addedCount);
        var index = IndexOf(number);
        var missed = _missed.Value;
        var numbered = record with { Sequence = number, Time = arrivedAt, Missed = missed };
        if (!TryPut(index, numbered))
        {
            return;
        }

        var cost = (int)Math.Min(int.MaxValue, record.CountBytes());
        var replacedCost = Interlocked.Exchange(ref _costs[index], cost);
        var totalBytes = Interlocked.Add(ref _bytes, cost - replacedCost);
        if (totalBytes > BytesMax)
        {
            Forget(lastDroppable: number - 1);
        }
    }

    private void CountCall(bool isAcknowledgement)
    {
        _calls.Add();
        if (isAcknowledgement)
        {
            _acknowledgements.Add();
        }
    }

    private bool TryReserveRoom()
    {
        ResetLimitEachSecond();

        // Under heavy traffic, reading the counter first spares the threads a contended write.
        if (Volatile.Read(ref _keptThisSecond) >= Volatile.Read(ref _limitThisSecond))
        {
            return false;
        }

        var kept = Interlocked.Increment(ref _keptThisSecond);
        return kept <= Volatile.Read(ref _limitThisSecond);
    }

    private void ResetLimitEachSecond()
    {
        var second = time.GetTimestamp() / time.TimestampFrequency;
        var lastSecond = Interlocked.Read(ref _second);
        if (second <= lastSecond)
        {
            return;
        }

        // Only one thread resets the limit. Meanwhile the others may keep a few messages too many.
        var hasWon = Interlocked.CompareExchange(ref _second, second, lastSecond) == lastSecond;
        if (!hasWon)
        {
            return;
        }

        var messages = Totals.Messages;
        var messagesOfLastSecond = messages - _messagesBeforeSecond;
        var followsDirectly = second == lastSecond + 1;
        var isFlood = followsDirectly && messagesOfLastSecond > RecordsMax;
        _limitThisSecond = isFlood ? RecordsOfFloodMax : RecordsMax;
        var bytesOfLastSecond = Interlocked.Exchange(ref _bytesThisSecond, 0);
        _isFloodOfBytes = followsDirectly && bytesOfLastSecond > BytesMax;
        _messagesBeforeSecond = messages;
        Volatile.Write(ref _keptThisSecond, 0);
    }

    /// <summary>Stores a call or event in the traffic log's ring buffer.</summary>
    /// <returns>False if the slot has a newer message, because this thread was suspended.</returns>
    private bool TryPut(int index, TrafficRecord record)
    {
        var occupant = Volatile.Read(ref _records[index]);
        while (occupant is null || occupant.Sequence < record.Sequence)
        {
            var found = Interlocked.CompareExchange(ref _records[index], record, occupant);
            var isStored = ReferenceEquals(found, occupant);
            if (isStored)
            {
                return true;
            }

            // Another thread has changed the slot meanwhile.
            occupant = found;
        }

        return false;
    }

    /// <summary>Drops the traffic log's oldest messages until the rest fit its byte
    /// limit.</summary>
    /// <param name="lastDroppable">The last message that may be dropped.</param>
    private void Forget(long lastDroppable)
    {
        lock (_forgetting)
        {
            for (var number = First; number <= lastDroppable; number++)
            {
                if (Interlocked.Read(ref _bytes) <= BytesMax)
                {
                    return;
                }

                var index = IndexOf(number);
                Interlocked.Exchange(ref _lastForgotten, number);
                var cost = Interlocked.Exchange(ref _costs[index], 0);
                Interlocked.Add(ref _bytes, -cost);

                // The slot may hold a newer message by now.
                var occupant = _records[index];
                if (occupant?.Sequence == number)
                {
                    Interlocked.CompareExchange(ref _records[index], null, occupant);
                }
            }
        }
    }

    private static int IndexOf(long number) => (int)(number % RecordsMax);
}

/// <summary>A call whose reply is not known yet.</summary>
/// <param name="Start">The timestamp at which the call's body had been read.</param>
/// <param name="Format">The call's encoding.</param>
/// <param name="Size">The size of the call's body in bytes.</param>
/// <param name="Head">The first bytes of the call's body.</param>
internal sealed record PendingCall(long Start, WireFormat Format, int Size, byte[] Head);

/// <summary>A counter for many concurrent threads. Each processor has its own count, far from the
/// others in memory, to avoid contention.</summary>
internal sealed class StripedCounter
{
    // Processors fetch two cache lines of 64 bytes together.
    private const int Spacing = 16;
    private const int ProcessorsMax = 64;

    private static readonly int Stripes = Math.Min(ProcessorsMax, Environment.ProcessorCount);

    // The counter's stripes start at 1, so that none shares a cache line with the array's header.
    private readonly long[] _counts = new long[Spacing * (1 + Stripes)];

    /// <summary>The counter's total over all stripes; concurrent increments may be
    /// missing.</summary>
    public long Value
    {
        get
        {
            var sum = 0L;
            for (var stripe = 1; stripe <= Stripes; stripe++)
            {
                sum += Interlocked.Read(ref _counts[Spacing * stripe]);
            }

            return sum;
        }
    }

    public void Add()
    {
        var stripe = 1 + (Thread.GetCurrentProcessorId() % Stripes);
        Interlocked.Increment(ref _counts[Spacing * stripe]);
    }
}
