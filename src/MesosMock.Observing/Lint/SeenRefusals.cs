using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Lint;

/// <summary>What the master has refused on one framework's present stream, by the framework's own
/// mistake. Only texts and the framework's line use this; it makes no finding.</summary>
internal sealed class SeenRefusals(WatchedFramework framework)
{
    private const int TextLengthMax = 400;

    // If refusals and successes alternate, the last refusal is shown for this long.
    private static readonly TimeSpan HoldTime = TimeSpan.FromSeconds(10);

    private Streak? _calls;
    private Streak? _launches;
    private RefusedLaunch? _lastLaunch;
    private long _launchCount;
    private bool _hasCalled;
    private bool _hasUsedStream;

    // The remedy of the rule that blames the present ACCEPT; null if none does.
    private string? _remedy;

    /// <summary>Whether no call of the framework has ever arrived, and the mock is not the cause.
    /// </summary>
    public bool HasNeverCalled =>
        !_hasCalled && !framework.HasUnseenHistory && !framework.LastStream.WasDisturbed;

    /// <summary>Whether the master has refused the framework's newest call, or a launch in it.
    /// </summary>
    public bool IsLastCallRefused { get; private set; }

    /// <summary>The refusal that no success has ended yet; null for none.</summary>
    public FrameworkRefusal? Current => Present.FirstOrDefault(Stands)?.Last;

    /// <summary>The last refused call and the last refused launch, also if they are over.</summary>
    public IEnumerable<FrameworkRefusal> Latest => Present.Select(streak => streak.Last);

    private IEnumerable<Streak> Present =>
        framework.Stream is null ? [] : new[] { _calls, _launches }.OfType<Streak>();

    private Framework Record => framework.Record;

    public void OnSubscribed()
    {
        _calls = null;
        _launches = null;
        _lastLaunch = Record.RefusedLaunch;
        _launchCount = Record.Launches;
        _hasUsedStream = false;
        IsLastCallRefused = false;
    }

    /// <summary>A lint rule has found the mistake for which the master refuses a launch.</summary>
    public void OnLaunchBlamed(string remedy) => _remedy ??= remedy;

    /// <summary>Call it after the rules have seen the call.</summary>
    public void OnCall(in SeenCall seen)
    {
        _hasCalled = true;
        if (seen.IsAccepted)
        {
            _hasUsedStream = true;
            IsLastCallRefused = false;
            _calls?.IsMended = true;
            if (seen.Accept is not null)
            {
                OnAccept(seen);
            }
        }
        else if (Describe(seen) is { } refusal)
        {
            _calls = Extend(_calls, refusal);
        }

        _remedy = null;
    }

    public void OnMalformed(SeenRequest.Malformed request)
    {
        _hasCalled = true;
        if (framework.Stream is not { IsCorrupted: false } stream || stream.Id != request.StreamId)
        {
            return;
        }

        var (brief, remedy) = request switch
        {
            { Status: 415 } => ("wrong Content-Type", CallMalformed.ContentTypeRemedy),
            { IsAboutUuid: true } => ("invalid uuid", "Send back the update's uuid unchanged."),
            _ => ("malformed", CallMalformed.UsualRemedy),
        };
        _calls = Extend(_calls, new(framework.Id, framework.Cluster.Now, brief)
        {
            Cause = $"a call with {request.Status}: {Clip(request.Text)}",
            Remedy = remedy,
            MayAnswerOffers = !request.IsAboutUuid,
            MayAcknowledge = true,
        });
    }

    private static string Clip(string text) =>
        ShortId.Shorten(OfferWords.Clip(text, TextLengthMax));

    private bool Stands(Streak streak) =>
        !streak.IsMended || (streak.HasRecurred && framework.Now - streak.RealAt < HoldTime);

    private Streak Extend(Streak? earlier, FrameworkRefusal refusal)
    {
        IsLastCallRefused = true;
        var before = earlier is not null && Stands(earlier) ? earlier.Last.Count : 0;
        return new(refusal with { Count = before + refusal.Count }, framework.Now)
        {
            HasRecurred = earlier is { IsMended: true } or { HasRecurred: true },
        };
    }

    private void OnAccept(in SeenCall seen)
    {
        var refused = ReferenceEquals(Record.RefusedLaunch, _lastLaunch)
            ? null
            : Record.RefusedLaunch;
        var remedy = refused?.Reason
            is TaskStatusReason.TaskUnauthorized or TaskStatusReason.TaskGroupUnauthorized
            ? "Run the task as a user that the ACL run_tasks allows."
            : _remedy;
        if (refused is not null && remedy is not null)
        {
            _launches = Extend(_launches, Describe(refused, seen) with { Remedy = remedy });
        }
        else if (Record.Launches > _launchCount)
        {
            _launches?.IsMended = true;
        }

        _lastLaunch = Record.RefusedLaunch;
        _launchCount = Record.Launches;
    }

    private FrameworkRefusal Describe(RefusedLaunch launch, in SeenCall seen)
    {
        var invalid = seen.Invalid is [.., var (task, refusal)] && task.TaskId == launch.Task
            ? refusal
            : null;
        var summary = seen.Dropped?.Explain(invalid) ?? invalid?.Summary ?? invalid?.Shortfall;
        var cause = Clip(summary ?? launch.Message);
        var launched = Record.Launches - _launchCount;
        return new(framework.Id, launch.At, cause)
        {
            Count = seen.Invalid?.Count ?? Math.Max(1, seen.Launches.Count - launched),
            IsOfLaunches = true,
            Cause = $"{OfferWords.NameOf(launch.Label)}: {cause}",
            MayAnswerOffers = launch.Reason == TaskStatusReason.InvalidOffers,
        };
    }

    /// <returns>Null unless the refusal is the framework's own mistake.</returns>
    private FrameworkRefusal? Describe(in SeenCall seen)
    {
        if (seen.HasFaultFired || seen.Reply.Status is not (400 or 403 or 501)
            || framework.Stream is not { } stream || stream.Id != Record.StreamId
            || MayBeRace(seen, stream))
        {
            return null;
        }

        var (brief, cause, remedy) = Explain(seen, stream);
        return new(framework.Id, framework.Cluster.Now, brief)
        {
            Cause = $"{seen.TypeName} with {seen.Reply.Status}: {cause}",
            Remedy = remedy,
            MayAnswerOffers = seen.Call.Type is CallType.Accept or CallType.Decline,
            MayAcknowledge = seen.Call.Type
                is CallType.Acknowledge or CallType.AcknowledgeOperationStatus,
        };
    }

    /// <summary>Whether a call with the ids of an earlier subscription may have been in flight, or
    /// may come from a scheduler that the present one has replaced.</summary>
    private bool MayBeRace(in SeenCall seen, SeenStream stream)
    {
        var sentId = seen.StreamId;
        if (sentId is null || (sentId == stream.Id && seen.Call.FrameworkId == framework.Id))
        {
            return false;
        }

        var former = framework.Streams.FirstOrDefault(one => one != stream && one.Id == sentId);
        if (former is not null && (_hasUsedStream || former.Error is not null))
        {
            return true;
        }

        // An outstanding offer has come on the present stream.
        var offers = framework.Cluster.Offers;
        return !framework.HasReceived(stream.SubscribedAt)
            && !seen.OfferIds.Any(id => offers.TryFind(id, out var one) && one.Framework == Record);
    }

    private (string Brief, string Cause, string Remedy) Explain(in SeenCall seen, SeenStream stream)
    {
        const string StreamRemedy =
            "Copy that header from the response to the newest SUBSCRIBE into each other call.";
        if (seen.Call.FrameworkId != framework.Id)
        {
            return (
                "wrong framework_id",
                $"its framework_id is \"{OfferWords.Clip(seen.Call.FrameworkId?.Value ?? "")}\"",
                "Send the framework_id of the SUBSCRIBED event.");
        }

        if (seen.StreamId is null)
        {
            return ("no Mesos-Stream-Id", "it has no Mesos-Stream-Id", StreamRemedy);
        }

        if (seen.StreamId != stream.Id)
        {
            var sent = seen.StreamId == framework.Id.Value
                ? "the framework's id"
                : "not that of its stream";
            return ("wrong Mesos-Stream-Id", $"its Mesos-Stream-Id is {sent}", StreamRemedy);
        }

        if (seen.Reply.Status == 501)
        {
            return ("not implemented", "it is not implemented", "Do not send this call.");
        }

        var text = Clip(seen.Reply.Body);
        return (text, text, CallMalformed.UsualRemedy);
    }

    /// <summary>Refusals in a row.</summary>
    private sealed record Streak(FrameworkRefusal Last, TimeSpan RealAt)
    {
        /// <summary>Whether a success has followed the last refusal.</summary>
        public bool IsMended { get; set; }

        /// <summary>Whether a refusal has followed a success that had followed a refusal.</summary>
        public bool HasRecurred { get; init; }
    }
}
