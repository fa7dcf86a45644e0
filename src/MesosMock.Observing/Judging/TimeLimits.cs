namespace MesosMock.Observing.Judging;

/// <summary>Whether time counts against a framework. With <c>timeout = "never"</c> it does not, so
/// that the framework may stop in a debugger. The judges, the linter and a replay ask here.
/// </summary>
internal sealed class TimeLimits(Observers observers)
{
    // The last moment at which the limits were seen to be off; null if they never were.
    private (TimeSpan Real, Instant Simulated)? _offAt;

    public bool AreOff => Cluster.Options.Design.HasNoTimeLimit && !AreEnforced;

    /// <summary>Whether a scenario or a check runs, which must end whatever the user has set.
    /// </summary>
    public bool AreEnforced
    {
        get;
        set
        {
            BeforeChange();
            field = value;
        }
    }

    /// <summary>The limits of a story.</summary>
    public Limits OfStories => AreOff ? Limits.Off : Limits.Of(Cluster.Options.Design);

    /// <summary>The real time since which the limits have been on; the present while they are
    /// off.</summary>
    public TimeSpan OnSince => AreOff ? Now : _offAt?.Real ?? TimeSpan.Zero;

    /// <summary>The same in the cluster's time.</summary>
    public Instant OnAt => AreOff ? Cluster.Now : _offAt?.Simulated ?? default;

    private TimeSpan Now => observers.RealTime.Now;

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>Whether the limits have been on for all of the last span of real time.</summary>
    public bool WereOnFor(TimeSpan span) => !AreOff && (_offAt is null || Now - OnSince >= span);

    /// <summary>Call it before anything that may turn the limits on.</summary>
    public void BeforeChange()
    {
        if (AreOff)
        {
            _offAt = (Now, Cluster.Now);
        }
    }
}
