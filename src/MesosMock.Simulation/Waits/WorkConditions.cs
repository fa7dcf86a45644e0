namespace MesosMock.Simulation.Waits;

/// <summary>What an expression is evaluated on, besides the journal.</summary>
/// <param name="Count">Counts the targets of a selector.</param>
/// <param name="Simulator">The cluster; null if only counts are known.</param>
/// <param name="Scenario">The scenario that asks; null for any other wait.</param>
internal readonly record struct WaitFacts(
    Func<Selector, int> Count, Simulator? Simulator = null, IScenarioFacts? Scenario = null);

/// <summary>What only a scenario knows, since it has watched the framework from its start.
/// </summary>
internal interface IScenarioFacts
{
    /// <summary>The pieces of work before anything was broken; null if not learned.</summary>
    KnownWork? KnownWork { get; }

    /// <summary>Whether the framework's process was started.</summary>
    bool IsStarted { get; }

    /// <summary>The exit code of that process; null while it runs.</summary>
    int? ExitCode { get; }

    /// <summary>Whether the framework is as healthy as before.</summary>
    /// <param name="whyNot">What is missing; empty if it is.</param>
    Truth EvaluateSteady(out string whyNot);
}

/// <summary>A condition on the present, which needs no entry of the journal.</summary>
internal abstract class StateCondition : WaitNode
{
    /// <summary>What was missing at the last evaluation; null if nothing was.</summary>
    protected string? WhyNot { get; set; }

    public sealed override IEnumerable<Unmet> FindUnmet() =>
        WhyNot is null ? [] : [new Unmet(WhyNot)];
}

/// <summary><c>copies(task(web-*)) == 1</c> or <c>missing(task(web-*)) == 0</c>.</summary>
internal sealed class WorkCondition(string word, Selector selector, Comparison comparison)
    : StateCondition
{
    public const string Copies = "copies";
    public const string Missing = "missing";

    private const int NamesMax = 5;

    public override Truth Evaluate(in WaitFacts facts)
    {
        if (facts.Simulator is not { } simulator)
        {
            WhyNot = $"{word}({selector}) is not known without a cluster";
            return Truth.Unknown;
        }

        var census = new WorkCensus(simulator, selector.Matches, facts.Scenario?.KnownWork);
        var names = word == Copies ? census.FindCopies() : census.FindMissing();
        var isMet = comparison.Holds(names.Count);
        WhyNot = isMet ? null : Describe(names, census.Naming);
        return ToTruth(isMet);
    }

    private string Describe(IReadOnlyList<string> names, string? naming)
    {
        var text = $"{word}({selector}) is {names.Count}, not {comparison}";
        if (names.Count > 0)
        {
            text += $": {string.Join(", ", names.Take(NamesMax))}";
        }

        if (names.Count > NamesMax)
        {
            text += ", …";
        }

        return naming is null ? text : $"{text} (work is compared by {naming})";
    }
}

/// <summary><c>steady</c>.</summary>
internal sealed class SteadyCondition : StateCondition
{
    public const string Word = "steady";

    private TimeSpan? _began;
    private TimeSpan? _failedAt;
    private Doubt? _doubt;

    public override Doubt? Doubt => _doubt;

    /// <summary>Whether the framework can no longer become steady. Not set in a scenario.</summary>
    public bool HasFailed { get; private set; }

    public override Truth Evaluate(in WaitFacts facts)
    {
        if (facts.Scenario is { } scenario)
        {
            var truth = scenario.EvaluateSteady(out var whyNot);
            WhyNot = truth == Truth.True ? null : $"not steady: {whyNot}";
            return truth;
        }

        if (facts.Simulator is not { } simulator)
        {
            WhyNot = "steady is not known without a cluster";
            return Truth.Unknown;
        }

        var now = simulator.Observers.RealTime.Now;
        _began ??= now;
        var judgement = simulator.Observers.WaitJudge.Decide(_began.Value);
        _doubt = judgement.Doubt;
        TrackFailure(judgement.Verdict, now);
        if (judgement.Problem is { } problem)
        {
            var excuse = _doubt is null ? "" : $"; unclear: {_doubt.Text}";
            WhyNot = $"not steady: {problem.Text}{excuse}";
            return Truth.False;
        }

        // The client may just have done something to the framework that has not shown yet.
        var isEarly = now - _began < Steadiness.CalmTime;
        if (isEarly)
        {
            WhyNot = $"steady needs a wait of {SpanText.Rough(Steadiness.CalmTime)}";
            return Truth.Unknown;
        }

        WhyNot = null;
        return Truth.True;
    }

    private void TrackFailure(Verdict verdict, TimeSpan now)
    {
        if (verdict == Verdict.Fail)
        {
            _failedAt ??= now;
        }
        else
        {
            _failedAt = null;
        }

        // The delay lets the story and the linter see the consequences, for the report.
        HasFailed = now - _failedAt >= Steadiness.CalmTime;
    }
}

/// <summary><c>process(STARTED)</c> or <c>process(EXITED, code=0)</c>.</summary>
internal sealed class ProcessCondition(bool isExit, int? code, Comparison comparison)
    : StateCondition
{
    public const string Word = "process";

    public override Truth Evaluate(in WaitFacts facts)
    {
        // Only the expression of a scenario has this word.
        var scenario = facts.Scenario!;
        var count = HasHappened(scenario) ? 1 : 0;
        var isMet = comparison.Holds(count);
        WhyNot = isMet ? null : DescribeProcess(scenario);
        return ToTruth(isMet);
    }

    private bool HasHappened(IScenarioFacts scenario)
    {
        if (!isExit)
        {
            return scenario.IsStarted;
        }

        return code is null ? scenario.ExitCode is not null : scenario.ExitCode == code;
    }

    private static string DescribeProcess(IScenarioFacts scenario)
    {
        if (scenario.ExitCode is { } exitCode)
        {
            return $"the process has exited with code {exitCode}";
        }

        return scenario.IsStarted ? "the process runs" : "the process was not started";
    }
}
