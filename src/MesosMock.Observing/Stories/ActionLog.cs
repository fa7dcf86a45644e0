using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Stories;

/// <summary>An action that has succeeded, as an export needs it.</summary>
/// <param name="Sequence">Its number in the journal.</param>
/// <param name="Time">When it began.</param>
/// <param name="Line">Its line, without secrets.</param>
/// <param name="Facts">What it did.</param>
internal sealed record LoggedAction(long Sequence, Instant Time, string Line, ActionFacts Facts);

/// <param name="Actions">The actions, the oldest first.</param>
/// <param name="IsComplete">Whether these are all actions of the run.</param>
/// <param name="SubscribedAt">When the first framework subscribed; null before that.</param>
internal sealed record ActionLogView(
    IReadOnlyList<LoggedAction> Actions, bool IsComplete, Instant? SubscribedAt);

/// <summary>The actions from which exports and replays are written. The journal has them too, but
/// the frameworks' traffic pushes them out of it within minutes.</summary>
/// <param name="stories">The kept stories, whose actions are dropped last.</param>
/// <param name="cluster">The cluster.</param>
internal sealed class ActionLog(IReadOnlyList<StoryDraft> stories, IClusterFacts cluster)
{
    public const int CountMax = 10_000;

    private const long BytesMax = 32L << 20;

    // A full log is cut to this share, so that the stories are searched rarely.
    private const double ShareKept = 0.9;

    // A string's header, and the reference to it.
    private const int TextOverhead = 32;

    private readonly List<LoggedAction> _actions = [];
    private long _bytes;
    private bool _isComplete = true;
    private Instant? _subscribedAt;
    private Instant _beganAt;
    private ActionLogView? _view;

    public ActionLogView View => _view ??= new([.. _actions], _isComplete, _subscribedAt);

    public void Observe(in JournalEntry entry)
    {
        if (entry.Kind == JournalKind.Action)
        {
            // An action may advance the time.
            _beganAt = entry.Time;
        }
        else if (_subscribedAt is null && entry.EventType == EventType.Subscribed)
        {
            _subscribedAt = entry.Time;
            _view = null;
        }
    }

    /// <param name="info">The action's entry in the catalogue.</param>
    /// <param name="result">Null for a refused action.</param>
    public void AfterAction(ActionInfo info, ActionResult? result)
    {
        if (result is not null && !info.IsQuestion && cluster.Journal.IsKept)
        {
            Add(new(result.Sequence, _beganAt, result.Line, result.Facts));
        }
    }

    private void Add(LoggedAction action)
    {
        _view = null;
        if (_actions.Count == CountMax || _bytes > BytesMax)
        {
            var needed = stories.SelectMany(story => story.Related.Append(story.Head.Sequence));
            DropOldest(except: [.. needed]);
            DropOldest(except: []);
        }

        _actions.Add(action);
        _bytes += SizeOf(action);
    }

    private void DropOldest(HashSet<long> except)
    {
        var count = _actions.Count;
        HashSet<long> dropped = [];
        foreach (var action in _actions.Where(action => !except.Contains(action.Sequence)))
        {
            if (count <= CountMax * ShareKept && _bytes <= BytesMax * ShareKept)
            {
                break;
            }

            dropped.Add(action.Sequence);
            count--;
            _bytes -= SizeOf(action);
            _isComplete = false;
        }

        _actions.RemoveAll(action => dropped.Contains(action.Sequence));
    }

    /// <summary>An estimate in bytes. A text counts in full also if others share it.</summary>
    private static long SizeOf(LoggedAction action) =>
        SizeOf(action.Line) + SizeOf(action.Facts.UndoneLine)
        + action.Facts.Tasks.Sum(SizeOf) + action.Facts.Agents.Sum(SizeOf);

    private static long SizeOf(TaskIdentity task) =>
        SizeOf(task.Id) + SizeOf(task.Name) + SizeOf(task.Selector) + SizeOf(task.Agent);

    private static long SizeOf(string? text) => TextOverhead + (sizeof(char) * (text?.Length ?? 0));
}
