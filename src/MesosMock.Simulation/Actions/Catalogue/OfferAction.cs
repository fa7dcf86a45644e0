namespace MesosMock.Simulation.Actions;

internal sealed class OfferAction(ActionInfo info)
    : TargetedAction<Offer>(
        info with { Targets = TargetKind.Offer },
        offer => offer.Id.Value,
        SelectorMatcher.ShortIdOf)
{
    public const string After = "after";
    public const string Silent = "silent";

    public static readonly OfferAction[] All =
    [
        new(new ActionInfo(
            "offers rescind",
            "rescind offer",
            "Rescinds the offer; its resources are offered again.")
        {
            Role = ActionRole.Failure,
            Parameters = [new(Silent, ParameterType.Flag, "do not send the RESCIND event")],
            Key = 'r',
            WhyNoUndo = "the offer is gone",
            Keywords = "withdraw, take back, revoke",
        })
        {
            Forecast = (offers, context) => context.Arguments.Flag(Silent)
                ? $"{TakeBack(offers)} without a word"
                : $"{TakeBack(offers)} and says so",
            Act = (offer, context) =>
            {
                if (context.Arguments.Flag(Silent))
                {
                    context.Simulator.Offers.Discard(offer);
                }
                else
                {
                    context.Simulator.Offers.Rescind(offer);
                }
            },
        },
        new(new ActionInfo(
            "offers expire",
            "expire offer",
            "Rescinds the offer after a time unless it is used first, as --offer_timeout does.")
        {
            Role = ActionRole.Failure,
            Parameters =
                [new(After, ParameterType.Duration, "time until it expires") { Default = "0s" }],
            Key = 'e',
            WhyNoUndo = "the offer is gone, or will be",
            Keywords = "offer timeout, stale offer",
        })
        {
            Forecast = (offers, context) =>
            {
                var after = context.Arguments.Duration(After);
                return after > TimeSpan.Zero
                    ? $"{TakeBack(offers)} {TaskForecast.After(after)} unless answered"
                    : $"{TakeBack(offers)} at once";
            },
            Act = (offer, context) =>
            {
                var after = context.Arguments.Duration(After);
                if (after > TimeSpan.Zero)
                {
                    context.Simulator.Offers.ExpireAfter(offer, after);
                }
                else
                {
                    context.Simulator.Offers.Rescind(offer, outcome: OfferOutcome.Expired);
                }
            },
        },
    ];

    /// <summary>Describes the rescinding of offers, such as <c>takes 2 offers back from
    /// web</c>.</summary>
    private static string TakeBack(IReadOnlyList<Offer> offers)
    {
        var frameworks = offers.Select(offer => offer.Framework).Distinct().ToArray();
        return $"takes {Counts.Of(offers, SelectorMatcher.ShortIdOf, "offer")} back from "
            + Counts.Names(frameworks, framework => framework.Info.Name, "framework");
    }
}
