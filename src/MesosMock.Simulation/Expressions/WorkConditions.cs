using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Expressions;

/// <summary>What an expression is evaluated on, besides the journal.</summary>
/// <param name="Count">Counts the targets of a selector.</param>
/// <param name="Cluster">The cluster; null if only counts are known.</param>
/// <param name="Scenario">The scenario that asks; null for any other wait.</param>
internal readonly record struct WaitFacts(
    Func<Selector, int> Count, IClusterFacts? Cluster = null, IScenarioFacts? Scenario = null)
{
    /// <summary>The framework that the expression is about unless it names one; null for
    /// all.</summary>
    public FrameworkId? Subject { get; init; }

    public static WaitFacts Of(IClusterFacts cluster, IScenarioFacts? scenario = null) =>
        new(cluster.Targets.Count, cluster, scenario);

    /// <summary>Whether the targets of a framework count for a selector.</summary>
    public bool Includes(Framework framework, Selector selector) =>
        Subject is null || framework.Id == Subject || selector.NamesFramework;
}

/// <summary>Facts that only a scenario knows, since it has watched the framework from its
/// start.</summary>
internal interface IScenarioFacts
{
    /// <summary>The workload that the framework ran before any failure was injected; null if the
    /// scenario has not learned it.</summary>
    KnownWork? KnownWork { get; }

    /// <summary>Whether the framework's process was started.</summary>
    bool IsStarted { get; }

    /// <summary>The exit code of the framework's process; null while it runs.</summary>
    int? ExitCode { get; }

    /// <summary>Whether the framework is as healthy as before the injected failure.</summary>
    /// <param name="whyNot">Why the framework is not steady; empty if it is.</param>
    Truth EvaluateSteady(out string whyNot);
}

/// <summary>A condition on the current state, which needs no journal entry.</summary>
internal abstract class StateCondition : WaitNode
{
    /// <summary>Why the wait condition did not hold at its last evaluation; null if it
    /// held.</summary>
    protected string? WhyNot { get; set; }

    /// <inheritdoc cref="Unmet.Goal"/>
    protected virtual string? Goal => null;

    public sealed override IEnumerable<Unmet> FindUnmet() =>
        WhyNot is null ? [] : [new Unmet(WhyNot) { Goal = Goal }];
}

/// <summary>A wait condition on duplicated or missing tasks: <c>copies(task(web-*)) == 1</c> or
/// <c>missing(task(web-*)) == 0</c>.</summary>
internal sealed class WorkCondition(string word, Selector selector, Comparison comparison)
    : StateCondition
{
    public const string Copies = "copies";
    public const string Missing = "missing";

    private const int NamesMax = 5;

    public override Truth Evaluate(in WaitFacts facts)
    {
        if (facts.Cluster is not { } cluster)
        {
            WhyNot = $"{word}({selector}) is not known without a cluster";
            return Truth.Unknown;
        }

        var scope = facts;
        var census = new WorkCensus(
            cluster,
            task => selector.Matches(task) && scope.Includes(task.Framework, selector),
            facts.Scenario?.KnownWork);
        var names = word == Copies ? census.FindCopies() : census.FindMissing();
        var isMet = comparison.Holds(names.Count);
        WhyNot = isMet ? null : Describe(names, census.Naming);
        return ToTruth(isMet);
    }

    public override IEnumerable<Unmatched> FindUnmatched(KnownNames known, bool mustHold) =>
        comparison.Holds(0) == mustHold ? known.FindUnmatched(selector) : [];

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

/// <summary>A wait condition on the framework's process: <c>process(STARTED)</c> or
/// <c>process(EXITED, code=0)</c>.</summary>
internal sealed class ProcessCondition(bool isExit, int? code, Comparison comparison)
    : StateCondition
{
    public const string Word = "process";

    public override bool AwaitsExit => isExit && !comparison.Holds(0);

    public override Truth Evaluate(in WaitFacts facts)
    {
        // Only a scenario's wait expression may use the keyword "process".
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
