using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Monitoring;

/// <summary>Who has sent a request.</summary>
/// <param name="Address">The client's host; null without a socket.</param>
/// <param name="Framework">The framework's name; null if the request does not tell it.</param>
internal sealed record Sender(IPAddress? Address, string? Framework = null)
{
    private const int NameLengthMax = 200;

    /// <inheritdoc cref="Sender" path="/param[@name='Framework']"/>
    public string? Framework { get; } =
        Framework is null ? null : TextLengths.Clip(Framework, NameLengthMax);

    public static Sender Of(ConnectionContext connection) =>
        new((connection.RemoteEndPoint as IPEndPoint)?.Address);

    /// <summary>Whether a later request may be of the same client.</summary>
    public bool MayBe(Sender later) =>
        Framework is null ? Equals(Address, later.Address) : Framework == later.Framework;
}

/// <summary>Keeps the mistakes in schedulers' requests until they are outdated, and logs each kind
/// once. It stands beside the simulator, so it changes no verdict and no record. Thread-safe.
/// </summary>
internal sealed class RequestNotes(StreamHub hub, ILogger logger, TimeProvider time)
{
    /// <summary>The most clients with a refusal, and the most calls with ignored names; the oldest
    /// are dropped.</summary>
    public const int NotesMax = 8;

    /// <summary>The most lines in the log for one kind of mistake, each about another field.
    /// </summary>
    public const int TopicsMax = 8;

    /// <summary>How long a client's last refusal is shown beside another framework, since that
    /// client may never come back.</summary>
    public static readonly TimeSpan RefusalLifetime = TimeSpan.FromMinutes(2);

    private readonly Lock _lock = new();
    private readonly List<Entry> _refusals = [];
    private readonly List<Entry> _ignored = [];
    private readonly Dictionary<RequestFlaw, Dictionary<string, string>> _logged = [];
    private volatile string? _likelyCause;
    private volatile bool _hasSubscriber;
    private volatile bool _misleadsClients;

    /// <summary>Whether any scheduler has subscribed so far.</summary>
    public bool HasSubscriber => _hasSubscriber;

    /// <summary>Why no scheduler has subscribed so far; null if one has, or nothing was refused. It
    /// is the first text of its kind, so it has as few values as the log has lines.</summary>
    public string? LikelyCause => _hasSubscriber ? null : _likelyCause;

    /// <summary>Tells why no client of ZooKeeper can find the mock; null without ZooKeeper.
    /// </summary>
    public Func<RequestNote?>? FindWithdrawal { get; set; }

    /// <summary>While a fault spoils redirects, certificates or credentials, a refusal is not the
    /// client's mistake.</summary>
    public void OnFaultsChanged(HttpFaults faults) => _misleadsClients =
        faults.Redirects.Count + faults.Certificates.Count + faults.Credentials.Count > 0;

    /// <summary>Notes a request that was refused or went astray, in place of its client's earlier
    /// one.</summary>
    /// <returns>Null if a fault may be the cause.</returns>
    public RequestNote? AddRefusal(RequestMistake mistake, Sender sender)
    {
        if (_misleadsClients)
        {
            return null;
        }

        var note = new RequestNote(RequestNoteKind.Refused, mistake.Cause, mistake.Remedy);
        lock (_lock)
        {
            _refusals.RemoveAll(entry => entry.Sender.MayBe(sender));
            Add(_refusals, new(note, sender, time.GetTimestamp()));
        }

        _likelyCause = LogOnce(mistake, note);
        return note;
    }

    /// <summary>Notes names that the master has ignored in a call of a subscribed framework.
    /// </summary>
    public RequestNote AddIgnored(RequestMistake mistake, Sender sender, string streamId)
    {
        var mayBeNewer = mistake.Kind == RequestFlaw.Unknown;
        var kind = mayBeNewer ? RequestNoteKind.Unknown : RequestNoteKind.Misspelt;
        var note = new RequestNote(kind, mistake.Cause, mistake.Remedy)
        {
            StreamId = streamId,
            Symptom = mistake.Symptom,
        };
        lock (_lock)
        {
            var isKnown = _ignored.Exists(
                entry => entry.Note.StreamId == streamId && entry.Topic == mistake.Topic);
            if (!isKnown)
            {
                Add(_ignored, new(note, sender, time.GetTimestamp()) { Topic = mistake.Topic });
            }
        }

        LogOnce(mistake, note);
        return note;
    }

    /// <summary>Forgets what a client has done wrong before its SUBSCRIBE, and the ignored names of
    /// frameworks that have gone.</summary>
    public void OnSubscribed(Sender sender)
    {
        _hasSubscriber = true;
        lock (_lock)
        {
            _refusals.RemoveAll(entry => entry.Sender.MayBe(sender));
            _ignored.RemoveAll(entry =>
                entry.Sender.MayBe(sender) || hub.FrameworkOf(entry.Note.StreamId) is null);
        }
    }

    /// <summary>The notes to show: a withdrawal from ZooKeeper, the refusals, newest first, and
    /// then the ignored names.</summary>
    /// <param name="hasFramework">Whether the master knows a framework.</param>
    public IReadOnlyList<RequestNote> Read(bool hasFramework)
    {
        lock (_lock)
        {
            if (hasFramework)
            {
                _refusals.RemoveAll(entry => time.GetElapsedTime(entry.At) >= RefusalLifetime);
            }

            var notes = Enumerable.Reverse(_refusals).Concat(_ignored).Select(entry => entry.Note);
            return FindWithdrawal?.Invoke() is { } first ? [first, .. notes] : [.. notes];
        }
    }

    /// <summary>The texts for the end of a run: the last refusal if no scheduler has ever
    /// subscribed, and else the misspelt names.</summary>
    public IEnumerable<string> Summarize()
    {
        var notes = Read(hasFramework: false);
        var told = _hasSubscriber
            ? notes.Where(note => note.Kind == RequestNoteKind.Misspelt)
            : notes.Take(1);
        return told.Select(note => note.FullText);
    }

    private static void Add(List<Entry> entries, Entry entry)
    {
        if (entries.Count == NotesMax)
        {
            entries.RemoveAt(0);
        }

        entries.Add(entry);
    }

    /// <returns>The text that the log has for this kind of mistake.</returns>
    private string LogOnce(RequestMistake mistake, RequestNote note)
    {
        lock (_lock)
        {
            _logged.TryAdd(mistake.Kind, []);
            var texts = _logged[mistake.Kind];
            if (texts.TryGetValue(mistake.Topic, out var logged) || texts.Count == TopicsMax)
            {
                return logged ?? texts.Values.First();
            }

            texts.Add(mistake.Topic, note.FullText);
        }

        if (!mistake.HasOwnLog)
        {
            var isHarmless = note.Kind == RequestNoteKind.Unknown;
            var level = isHarmless ? LogLevel.Information : LogLevel.Warning;
            logger.RequestIsWrong(level, mistake.LogPrefix + note.Cause, note.Remedy);
        }

        return note.FullText;
    }

    private sealed record Entry(RequestNote Note, Sender Sender, long At)
    {
        public string Topic { get; init; } = "";
    }
}
