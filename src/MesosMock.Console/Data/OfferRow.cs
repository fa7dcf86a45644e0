namespace MesosMock.Console.Data;

/// <summary>An offer in the list.</summary>
/// <param name="Offer">The offer.</param>
/// <param name="End">How the offer ended; null while it is outstanding.</param>
internal readonly record struct OfferRow(OfferView Offer, EndedOfferView? End = null)
{
    public string State => End is null ? "outstanding" : $"{End.Outcome}".ToLowerInvariant();

    public string Result => End?.Result ?? "";

    public Tone Tone => End switch
    {
        null => Tone.Accent,
        { IsRefused: true } => Tone.Failed,
        { Outcome: OfferOutcome.Accepted } => Tone.Running,
        { Outcome: OfferOutcome.Declined } => Tone.Away,
        _ => Tone.Lost,
    };

    /// <summary>The time since the master made the offer.</summary>
    public TimeSpan AgeAt(Instant now) => now - Offer.MadeAt;

    /// <summary>Tenths of a second would change with each frame.</summary>
    public string DescribeAge(Instant now) =>
        SpanText.Rough(TimeSpan.FromSeconds(Math.Floor(AgeAt(now).TotalSeconds)));

    /// <summary>How long the framework has held the offer.</summary>
    public TimeSpan HeldFor(Instant now) => (End?.EndedAt ?? now) - Offer.MadeAt;

    public string DescribeTime(Instant now)
    {
        var time = HeldFor(now);
        return time.TotalSeconds < 1 ? $"{time.TotalMilliseconds:0} ms" : SpanText.Rough(time);
    }

    /// <summary>The offer's state as text, such as <c>declined after 2 ms, 5 s ago</c>.</summary>
    public string Describe(Instant now) => End is null
        ? $"{State} for {DescribeTime(now)}"
        : $"{State} after {DescribeTime(now)}, {SpanText.Rough(now - End.EndedAt)} ago";
}
