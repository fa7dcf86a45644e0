using System.Text.Json;

namespace MesosMock.Demo;

/// <summary>
/// A well-behaved framework: it keeps a few services and a batch queue running through all
/// failures. It uses only the scheduler API over HTTP and the .NET libraries, so you can copy it as
/// a start for your own framework.
/// </summary>
/// <remarks>
/// Read the code in this order: <see cref="Subscription"/> subscribes and stays subscribed,
/// <see cref="OfferMatcher"/> accepts and declines offers, and <see cref="TaskTracker"/>
/// acknowledges updates, reconciles, and replaces lost tasks. <see cref="SavedFramework"/> is the
/// state that survives a crash. For a cluster in production: <see cref="MasterFinder"/> finds the
/// leader, <see cref="LeaderWatch"/> detects a deposed leader, and <see cref="ClientAccess"/> has
/// TLS and credentials.
/// </remarks>
internal sealed class DemoFramework
{
    private readonly DemoOptions _options;
    private readonly Action<string> _log;
    private readonly HttpMessageHandler? _handler;
    private readonly EventLoop _loop;
    private readonly TaskTracker _tasks;
    private readonly OfferMatcher _offers;
    private readonly PlantedBug _bug;

    /// <summary>Creates the framework.</summary>
    /// <param name="options">The framework's settings.</param>
    /// <param name="log">Gets a line for each step, with the reason; null for no log.</param>
    /// <param name="handler">Sends the framework's requests; null for the default handler. The
    /// handler must apply the TLS settings of <see cref="DemoOptions.Access"/> itself, and should
    /// not follow redirects.</param>
    /// <exception cref="ArgumentException">The credential cannot be read.</exception>
    /// <exception cref="IOException">The saved state cannot be read.</exception>
    /// <exception cref="JsonException">The saved state is damaged.</exception>
    public DemoFramework(
        DemoOptions options, Action<string>? log = null, HttpMessageHandler? handler = null)
        : this(options, log, handler, TimeProvider.System)
    {
    }

    /// <summary>Creates the framework with a clock that a test advances.</summary>
    internal DemoFramework(
        DemoOptions options, Action<string>? log, HttpMessageHandler? handler, TimeProvider time)
    {
        _log = log ?? (_ => { });
        _handler = handler;
        _options = options with
        {
            Principal = options.Principal ?? AccessFiles.ReadCredential(options.Access)?.Principal,
        };
        _loop = new EventLoop(time, options.CurrentPace ?? (() => options.Pace));
        var saved = options.StateDirectory is { } directory ? SavedFramework.Read(directory) : null;
        var workload = new Workload(options, saved);
        _tasks = new TaskTracker(workload, options, _log);
        if (saved is not null)
        {
            _tasks.Restore(saved, _loop.Now);
        }

        _offers = new OfferMatcher(workload, _tasks, options);
        _bug = new PlantedBug(options.Bug, workload, _log);
    }

    /// <summary>Runs the framework until it is cancelled.</summary>
    /// <param name="cancellationToken">Stops the framework. Its tasks keep running.</param>
    /// <returns>A task that completes when the framework is stopped.</returns>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        using var http = CreateClient();
        using var subscription = new Subscription(_options, http, _loop, OnEvent, _log)
        {
            FrameworkId = _tasks.FrameworkId,
        };
        try
        {
            await _loop.RunAsync(() => Tick(subscription), cancellationToken)
                .ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // Cancellation is the normal way to stop the framework.
        }
    }

    /// <summary>Restarts a service: kills its task and launches another one.</summary>
    /// <param name="service">Name of the service; unknown names are ignored.</param>
    public void Restart(string service) =>
        _loop.Post(() => _tasks.Restart(service, _loop.Now));

    /// <summary>Completes when all the work queued so far is done.</summary>
    internal Task WhenIdleAsync() => _loop.PostAsync(() => { });

    // The HTTP client has no timeout: event streams stay open, and each call has its own.
    private HttpClient CreateClient()
    {
        if (_handler is null)
        {
            return _options.Access.CreateClient(
                _options.Master, sockets => sockets.AllowAutoRedirect = false);
        }

        var handler = new AccessHandler(_options.Access, _handler);
        return new HttpClient(handler, disposeHandler: false)
        {
            Timeout = Timeout.InfiniteTimeSpan,
        };
    }

    /// <summary>Handles an event. Calls go into the outbox, so this never blocks.</summary>
    private void OnEvent(string type, JsonElement message, Outbox outbox)
    {
        if (_bug.Takes(type, message, outbox))
        {
            return;
        }

        var now = _loop.Now;
        switch (type)
        {
            case "SUBSCRIBED"
                when message.Text("subscribed", "framework_id", "value") is { } frameworkId:
                _tasks.OnSubscribed(frameworkId, now);
                _offers.OnSubscribed(now);
                break;
            case "OFFERS":
                _offers.OnOffers(message.Items("offers", "offers"), outbox, now);
                break;
            case "RESCIND" when message.Text("rescind", "offer_id", "value") is { } offerId:
                _offers.OnRescind(offerId);
                break;
            case "UPDATE":
                _tasks.OnUpdate(message.At("update", "status"), outbox, now);
                break;
            case "FAILURE" when message.Text("failure", "agent_id", "value") is { } agentId:
                _tasks.OnFailure(agentId, now);
                break;
            case "INVERSE_OFFERS":
                OnInverseOffers(message.Items("inverse_offers", "inverse_offers"), outbox, now);
                break;
            default:
                // Subscription handles HEARTBEAT and ERROR. Unknown events are ignored.
                break;
        }
    }

    /// <summary>Moves tasks away from agents that go into maintenance.</summary>
    private void OnInverseOffers(
        IEnumerable<JsonElement> inverseOffers, Outbox outbox, TimeSpan now)
    {
        List<string> ids = [];
        foreach (var inverseOffer in inverseOffers)
        {
            if (inverseOffer.Text("id", "value") is { } id)
            {
                ids.Add(id);
            }

            if (inverseOffer.Text("agent_id", "value") is { } agentId)
            {
                _tasks.KillAllOn(agentId, now);
            }
        }

        outbox.Send(Calls.AcceptInverseOffers(ids), repeats: true);
    }

    /// <summary>Runs the work that is due, several times per second.</summary>
    private void Tick(Subscription subscription)
    {
        subscription.Tick();
        if (subscription.Outbox is { } outbox)
        {
            _bug.Tick(subscription, outbox);
            _tasks.Tick(outbox, _loop.Now);
            _offers.Tick(outbox, _loop.Now);
            outbox.Tick();
        }
    }
}
