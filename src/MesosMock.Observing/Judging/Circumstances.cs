namespace MesosMock.Observing.Judging;

/// <summary>What counts for a verdict beside the framework's recovery. <see cref="Verdicts.Weigh"/>
/// combines the two.</summary>
internal sealed record Circumstances
{
    /// <summary>The severity of the worst lint finding that the judgement does not include yet;
    /// null if there is no warning and no error.</summary>
    public Severity? Finding { get; init; }

    /// <summary>Whether the framework has made a mistake for which the linter has no
    /// rule.</summary>
    public bool HasLapse { get; init; }

    public bool HasCrashed { get; init; }

    /// <summary>Whether the linter has found an error, whatever that means for this
    /// judgement.</summary>
    public bool HasLintError { get; init; }

    /// <summary>What may have caused a bad verdict from outside the test, such as a stall of the
    /// mock or an action of the user; null for nothing.</summary>
    public Doubt? Disturbance { get; init; }

    /// <summary>An action of the user that may have caused a pass; null for none.</summary>
    public Doubt? Help { get; init; }

    public bool HasMistake => HasLapse || Finding is not null;
}

/// <summary>The answer of <see cref="Verdicts.Weigh"/>.</summary>
/// <param name="Judgement">The verdict with all that counts.</param>
/// <param name="OutsideCause">What has made it unclear from outside the test; null for
/// nothing.</param>
internal sealed record Weighed(Judgement Judgement, Doubt? OutsideCause = null);
