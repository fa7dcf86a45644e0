namespace MesosMock.Simulation.Faults;

/// <summary>The behaviour of one rule. A fault implements the interface of each injection point at
/// which it intercepts; its rule decides whether it may fire.</summary>
internal abstract class Fault
{
    private readonly Dictionary<FaultParameter, object?> _values =
        new(ReferenceEqualityComparer.Instance);

    public abstract FaultDefinition Definition { get; }

    public FaultRule Rule { get; set; } = null!; // set as soon as both are made

    /// <summary>What a framework cannot do while this fault fires on every attempt.</summary>
    public virtual Blocks BlocksWhenFiring => Blocks.Nothing;

    /// <summary>Whether an earlier firing of the fault still obstructs frameworks.</summary>
    public virtual bool IsActing => false;

    /// <summary>Whether an earlier firing may still have an effect that healing ends.</summary>
    public virtual bool MayLinger => IsActing;

    /// <summary>Whether a later firing of another rule has taken the place of this one.</summary>
    public virtual bool IsSuperseded => false;

    /// <summary>Whether the fault's timers still affect a framework, and will eventually
    /// end.</summary>
    public virtual bool HasStepsLeft => true;

    protected Simulator Simulator => Rule.Simulator;

    /// <summary>Called when the fault's rule is armed, to start continuous effects.</summary>
    public virtual void OnArmed()
    {
    }

    /// <summary>Undoes the fault's effects, as far as possible.</summary>
    public virtual void Heal()
    {
    }

    /// <summary>The activities of a framework that an earlier firing still blocks.</summary>
    public virtual Blocks BlocksNow(Framework framework) => Blocks.Nothing;

    /// <inheritdoc cref="FaultRule.TryFire"/>
    protected bool TryFire(in FaultSubject subject) => Rule.TryFire(subject);

    /// <summary>The value of a fault parameter in this fault rule, or its default.</summary>
    protected T Value<T>(TypedParameter<T> parameter)
    {
        if (!_values.TryGetValue(parameter, out var value))
        {
            value = parameter.ValueIn(Rule.Options);
            _values[parameter] = value;
        }

        return (T)value!; // only null where T allows it
    }

    /// <summary>Whether a list parameter of the fault includes a value; an empty list includes
    /// all.</summary>
    protected bool Includes<T>(TypedParameter<IReadOnlyList<T>> parameter, T value)
    {
        var words = Value(parameter);
        return words.Count == 0 || words.Contains(value);
    }

    /// <summary>Runs a callback after a delay, unless the fault rule heals before; a null delay is
    /// never.</summary>
    protected void After(TimeSpan? delay, Action act)
    {
        if (delay is { } span)
        {
            Rule.After(span, act);
        }
    }

    /// <summary>Samples a duration from a fault parameter's distribution, for one target.</summary>
    protected TimeSpan Draw(
        TypedParameter<DurationDistribution> parameter, in FaultSubject subject) =>
        Sample(Value(parameter), parameter.Name, subject);

    /// <summary>Draws a duration from an optional parameter; null for never.</summary>
    protected TimeSpan? DrawOrNever(
        TypedParameter<DurationDistribution?> parameter, in FaultSubject subject) =>
        Value(parameter) is { } duration ? Sample(duration, parameter.Name, subject) : null;

    /// <summary>Picks one of some items at random.</summary>
    protected T DrawItem<T>(string drawName, IReadOnlyList<T> items, in FaultSubject subject)
    {
        var draw = Rule.Draw(drawName, subject.Key);
        return items[(int)(draw * items.Count)];
    }

    private TimeSpan Sample(DurationDistribution duration, string drawName, in FaultSubject subject)
    {
        var draw = duration.IsConstant ? 0 : Rule.Draw(drawName, subject.Key);
        return duration.Sample(draw);
    }
}

/// <summary>Activities that a fault can make impossible. The judge blames no framework for
/// them.</summary>
[Flags]
internal enum Blocks
{
    Nothing = 0,
    Subscriptions = 1,

    /// <summary>The fault keeps the framework from receiving and acknowledging events.</summary>
    Events = 2,
    Launches = 4,
    Kills = 8,

    /// <summary>The fault prevents the framework from keeping a task running.</summary>
    Running = 16,
    All = Subscriptions | Events | Launches | Kills,
}
