namespace MesosMock.Observing.Stories;

/// <summary>Puts the lint findings and the lapse of a story into words.</summary>
/// <param name="Finding">The worst finding; null for none.</param>
/// <param name="Lapse">Null for none.</param>
/// <param name="Start">When the story's action ran.</param>
/// <param name="NamesOwner">Whether there are several frameworks.</param>
internal sealed record MistakeText(Finding? Finding, Lapse? Lapse, Instant Start, bool NamesOwner)
{
    public static StepText StepOf(Finding finding) =>
        StepText.OfFinding(TitleOf(finding), finding.Message);

    /// <summary>Puts the mistake into the story's last line, even after a recovery or with an
    /// uncertain verdict.</summary>
    /// <returns>Null if there is neither a finding nor a lapse.</returns>
    public LastLine? AddTo(LastLine line, StoryDecision decision, bool hasCountedFailures)
    {
        if (Describe() is not { } mistake)
        {
            return null;
        }

        var outcome = decision.Recovery.Outcome;
        var addsNothing = outcome is StoryOutcome.Open or StoryOutcome.Unharmed
            && !hasCountedFailures;
        var text = addsNothing ? mistake : $"{mistake}; {line.Text}";
        var message = NamesOwner && Finding is { } worst
            ? $"{Owners.After(worst.Rule, worst.Framework)}: {worst.Message}"
            : Finding?.Message ?? text;
        return new(text)
        {
            Summary = decision.Judgement switch
            {
                // The keys for the answers stand below this line.
                { IsAsked: true, Difference: { } difference } => JudgementText.Ask(difference),
                { Verdict: Verdict.Open, Problem.EndsByItself: false }
                    when Finding?.Severity == Severity.Warning => $"{line.Summary}; {message}",
                { Verdict: not Verdict.Weak, Problem.EndsByItself: false }
                    when Finding?.Severity == Severity.Warning => line.Summary,
                _ when outcome == StoryOutcome.Failed => line.Summary,
                _ => Lapse?.Text ?? message,
            },
        };
    }

    private static string TitleOf(Finding finding) =>
        $"lint {Severities.NameOf(finding.Severity)} {finding.Rule}";

    private string? Describe()
    {
        if (Finding is { } worst)
        {
            var title = NamesOwner ? Owners.After(TitleOf(worst), worst.Framework) : TitleOf(worst);
            return $"{title} after {SpanText.Rough(worst.Last - Start)}";
        }

        return Lapse is null ? null : $"{Lapse.Text} after {SpanText.Rough(Lapse.After)}";
    }
}
