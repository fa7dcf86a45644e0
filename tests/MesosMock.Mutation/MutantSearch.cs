using Xunit.Sdk;

namespace MesosMock.Mutation;

/// <summary>Looks for a failing test for each mutant. Each test runs once with all surviving
/// mutants together, and only a failure is narrowed down. So 100 mutants cost a few runs of the
/// tests, not 100.</summary>
internal sealed class MutantSearch(IEnumerable<Mutant> mutants, TextWriter output)
{
    // The survivors share this time for their runs alone.
    private static readonly TimeSpan TimeAloneMax = TimeSpan.FromMinutes(5);

    private readonly List<Mutant> _survivors = [.. mutants];

    // The tests in which one mutant may have hidden another.
    private readonly List<IXunitTestCase> _shared = [];

    /// <returns>How many mutants have survived.</returns>
    public int Run(List<IXunitTestCase> tests)
    {
        foreach (var (index, test) in tests.TakeWhile(_ => _survivors is not []).Index())
        {
            if (index % 500 == 0)
            {
                output.WriteLine($"{index} of {tests.Count} tests, {_survivors.Count} survivors");
            }

            TryTogether(test);
        }

        if (_survivors is not [])
        {
            output.WriteLine($"trying each of {_survivors.Count} survivors alone");
            var plain = _shared.ConvertAll(test => Trial.Watch(test, [.. _survivors]));
            var time = TimeAloneMax / _survivors.Count;
            _survivors.ToList().ForEach(mutant => TryAlone(mutant, plain, time));
        }

        _survivors.ForEach(survivor => output.WriteLine($"survived {survivor}"));
        return _survivors.Count;
    }

    private void TryTogether(IXunitTestCase test)
    {
        var trial = Trial.Run(test, [.. _survivors]);
        if (!trial.HasPassed && !Trial.Run(test).HasPassed)
        {
            output.WriteLine($"left out {TestCases.NameOf(test)}: it also fails without a mutant");
            return;
        }

        // The test has stopped at its failure, and may reach more mutants without the killed ones.
        while (!trial.HasPassed && Narrow(test, trial.Reached) > 0)
        {
            trial = Trial.Run(test, [.. _survivors]);
        }

        if (trial.Reached is not [] && _survivors.Count > 1)
        {
            _shared.Add(test);
        }
    }

    /// <summary>Halves the suspects until single ones fail the test, and kills those.</summary>
    /// <returns>How many it has killed.</returns>
    private int Narrow(IXunitTestCase test, Mutant[] suspects)
    {
        var before = _survivors.Count;
        foreach (var half in suspects.Chunk(Math.Max(1, (suspects.Length + 1) / 2)))
        {
            var trial = Trial.Run(test, half);
            if (trial.HasPassed)
            {
                continue;
            }

            if (trial.Reached is [var only])
            {
                _survivors.Remove(only);
                output.WriteLine($"killed {only}");
                output.WriteLine($"  in {TestCases.TierOf(test)}, by {test.DisplayName}");
            }
            else
            {
                Narrow(test, trial.Reached);
            }
        }

        return before - _survivors.Count;
    }

    /// <summary>One mutant may hide another, as when the first finds an upgrade too many and the
    /// second ignores all upgrades.</summary>
    private void TryAlone(Mutant mutant, List<Trial> plain, TimeSpan time)
    {
        var reaching = plain.Where(trial => trial.HasPassed && trial.Reached.Contains(mutant))
            .OrderBy(trial => trial.Took)
            .Select(trial => trial.Test);
        var spent = TimeSpan.Zero;
        foreach (var test in reaching.TakeWhile(_ => spent < time))
        {
            var trial = Trial.Run(test, mutant);
            spent += trial.Took;
            if (!trial.HasPassed && Trial.Run(test).HasPassed && Narrow(test, [mutant]) > 0)
            {
                return;
            }
        }
    }
}
