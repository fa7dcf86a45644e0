using System.Diagnostics;
using System.Runtime.CompilerServices;
using Xunit.Sdk;

namespace MesosMock.Mutation;

/// <summary>One run of one test case, with some conditions switched off.</summary>
internal sealed class Trial
{
    private static volatile Trial? _current;

    private readonly Mutant[] _mutants;
    private readonly bool[] _isOff;
    private readonly bool[] _isReached;
    private volatile bool _isOverdue;

    private Trial(IXunitTestCase test, Mutant[] mutants)
    {
        Test = test;
        _mutants = mutants;
        _isOff = new bool[mutants.Select(mutant => mutant.Id + 1).DefaultIfEmpty().Max()];
        _isReached = new bool[_isOff.Length];
        Array.ForEach(mutants, mutant => _isOff[mutant.Id] = true);
    }

    public IXunitTestCase Test { get; }

    public bool HasPassed { get; private set; }

    public TimeSpan Took { get; private set; }

    /// <summary>The mutants whose condition has had the other value.</summary>
    public Mutant[] Reached => Array.FindAll(_mutants, mutant => _isReached[mutant.Id]);

    private bool OnlyWatches { get; init; }

    private TimeSpan TimeMax => TimeSpan.FromMinutes(TestCases.TierOf(Test) switch
    {
        Tier.Fast => 1,
        Tier.Verdicts => 5,
        _ => 30,
    });

    public static Trial Run(IXunitTestCase test, params Mutant[] mutants) =>
        new Trial(test, mutants).Play();

    /// <summary>Notes which mutants a test reaches, but leaves their conditions on.</summary>
    public static Trial Watch(IXunitTestCase test, Mutant[] mutants) =>
        new Trial(test, mutants) { OnlyWatches = true }.Play();

    public static bool IsOff(int id)
    {
        if (_current is not { } trial || id >= trial._isOff.Length || !trial._isOff[id])
        {
            return false;
        }

        // A mutant may cause an endless recursion or loop, which only an exception can end.
        trial._isReached[id] = true;
        RuntimeHelpers.EnsureSufficientExecutionStack();
        return trial._isOverdue ? throw new TimeoutException() : !trial.OnlyWatches;
    }

    private Trial Play()
    {
        _current = this;
        var watch = Stopwatch.StartNew();
        var run = Task.Run(() => TestCases.PassesAsync(Test));
        _isOverdue = !run.Wait(TimeMax);
        HasPassed = run.Wait(TimeMax) && run.Result;
        Took = watch.Elapsed;
        return this;
    }
}
