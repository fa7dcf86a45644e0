namespace MesosMock.Observing.Waits;

/// <summary>An expression that a test waits for. Unlike a breakpoint's, it may ask the judge
/// whether the framework is <c>steady</c>.</summary>
internal sealed class WaitExpression : ClusterExpression
{
    /// <summary>An expression that holds at once.</summary>
    public const string AlwaysTrue = "count(agent(*)) >= 0";

    private WaitExpression(WaitNode root, WaitParser parser, SteadyCondition steady)
        : base(root, parser)
    {
        Steady = Words.Contains(WaitParser.SteadyWord) ? steady : null;
        Steady?.Question = new() { IsOperand = root != Steady, OwnTimeout = TimeSpan.Zero };
    }

    /// <summary>The expression's <c>steady</c> condition; null if it has none.</summary>
    internal SteadyCondition? Steady { get; }

    internal bool IsOnlySteady => Root is SteadyCondition;

    /// <summary>Why the framework is not to blame that <c>steady</c> does not hold; null for no
    /// such reason.</summary>
    internal Doubt? Doubt => Steady?.Doubt;

    /// <summary>Whether the wait expression is just <c>steady</c>, and the framework has finally
    /// failed to recover.</summary>
    internal bool HasFailed => Root is SteadyCondition { HasFailed: true };

    /// <summary>Parses a wait expression.</summary>
    /// <param name="text">The text.</param>
    /// <param name="expression">The expression; null on an error.</param>
    /// <param name="error">What is wrong and what is allowed, or empty.</param>
    /// <returns>Whether the text is valid.</returns>
    public static bool TryParse(
        string text, out WaitExpression? expression, out string error) =>
        TryParse(text, isOfScenario: false, out expression, out error);

    /// <summary>Parses an expression; a scenario's expression may use more keywords.</summary>
    internal static bool TryParse(
        string text, bool isOfScenario, out WaitExpression? expression, out string error)
    {
        var steady = new SteadyCondition();
        var parser = new WaitParser(text, isOfScenario, steady);
        var root = parser.Parse();
        expression = root is null ? null : new(root, parser, steady);
        error = parser.Error;
        return expression is not null;
    }

    /// <summary>Creates the expression <c>steady</c>.</summary>
    internal static WaitExpression Of(SteadyQuestion question)
    {
        var isValid = TryParse(WaitParser.SteadyWord, out var expression, out _);
        Invariant.Holds(isValid);
        expression!.Ask(question); // the word is valid
        return expression;
    }

    /// <summary>Sets the parameters for judging <c>steady</c>, if that is the whole wait
    /// expression.</summary>
    internal void Ask(SteadyQuestion question) => (Root as SteadyCondition)?.Question = question;

    /// <summary>Whether the expression holds now in the cluster that is observed.</summary>
    public bool IsMet(Observers observers)
    {
        Steady?.Observers = observers;
        return IsMet(WaitFacts.Of(observers.Cluster));
    }

    /// <summary>The unmet conditions, as text.</summary>
    public IReadOnlyList<string> DescribeUnmet() => [.. FindUnmet().Select(unmet => unmet.Text)];

    /// <summary>The conditions that did not hold at the last evaluation.</summary>
    /// <param name="hidesOutput">Whether the output of the probe is left out.</param>
    internal IReadOnlyList<Unmet> FindUnmet(bool hidesOutput = false)
    {
        var blamed = Doubt is null or { IsFinal: true } ? Steady?.Judgement.Problem : null;
        if (hidesOutput && blamed is not null)
        {
            blamed = blamed with { Output = [] };
        }

        var notes = JudgementText.NotesOf(blamed).Select(note => new Unmet(note));
        List<Unmet> unmet = [.. Root.FindUnmet()];
        return unmet is [] ? [] : [.. unmet, .. notes];
    }
}
