namespace MesosMock.Simulation.Faults;

/// <summary>
/// The schedule of a fault rule. A self-acting fault acts at the scheduled times. An intercepting
/// fault may fire from the first of them on; with a period, once in each period.
/// </summary>
internal sealed class FaultSchedule(FaultRule rule)
{
    /// <summary>How often a fault without a schedule checks whether a target has
    /// appeared.</summary>
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    /// <summary>The minimum period of a fault rule; with 0, simulated time would stand
    /// still.</summary>
    private static readonly TimeSpan PeriodMin = TimeSpan.FromMilliseconds(1);

    private FaultTimer? _timer;

    /// <summary>Whether the fault rule's schedule lets it fire now.</summary>
    public bool IsOpen { get; private set; } = true;

    /// <summary>The fault rule's next scheduled time; null for none.</summary>
    public Instant? NextAt => _timer is { IsWaiting: true } timer ? timer.Due : null;

    public void Start()
    {
        Stop();
        var options = rule.Options;
        IsOpen = options.At is null && options.Every is null;
        if (options.At is { } at)
        {
            var due = rule.Simulator.Started + at;
            var now = rule.Simulator.Now;
            var delay = due > now ? due - now : TimeSpan.Zero;
            SetTimer(delay);
        }
        else if (options.Every is not null)
        {
            SetTimer(NextPeriod());
        }
        else if (rule.Fault is IActiveFault)
        {
            OnDue();
        }
    }

    public void Stop()
    {
        if (_timer is { } timer)
        {
            rule.Simulator.Timers.Cancel(timer);
            rule.Forget(timer);
            _timer = null;
        }
    }

    public void OnFired()
    {
        if (rule.Options.Every is not null)
        {
            IsOpen = false;
        }
    }

    private void OnDue()
    {
        IsOpen = true;
        if (rule.Fault is IActiveFault active)
        {
            TickAndReschedule(active);
        }
        else if (rule.State == FaultState.Armed && rule.Options.Every is not null)
        {
            SetTimer(NextPeriod());
        }
    }

    private void TickAndReschedule(IActiveFault active)
    {
        var hadTargets = rule.Tick(active);
        if (rule.State != FaultState.Armed)
        {
            return;
        }

        if (rule.Options.Every is not null)
        {
            SetTimer(NextPeriod());
        }
        else if (hadTargets)
        {
            rule.StopFiring();
        }
        else
        {
            SetTimer(RetryInterval);
        }
    }

    private TimeSpan NextPeriod()
    {
        var every = rule.Options.Every!; // the callers checked it
        var period = every.Sample(rule.Draw("every", subject: 0));
        return period < PeriodMin ? PeriodMin : period;
    }

    private void SetTimer(TimeSpan delay)
    {
        _timer = new FaultTimer(rule, OnDue);
        rule.Simulator.Timers.Set(_timer, rule.Simulator.Now + delay);
    }
}
