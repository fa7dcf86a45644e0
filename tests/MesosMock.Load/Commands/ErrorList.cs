using MesosMock.Load.Clients;
using MesosMock.Load.Rows;

namespace MesosMock.Load.Commands;

/// <summary>The errors of all load-test runs, for the end of the output.</summary>
internal sealed class ErrorList
{
    private readonly List<string> _lines = [];

    public bool IsEmpty => _lines.Count == 0;

    public void Add(string run, IEnumerable<LoadFigures> figures)
    {
        foreach (var measured in figures)
        {
            Add(run, measured.Tally);
            if (measured.HungCalls > 0)
            {
                _lines.Add($"{run}: {measured.HungCalls} calls without an answer for a second");
            }
        }
    }

    public void Add(string run, Tally tally)
    {
        if (tally.Errors > 0)
        {
            _lines.Add($"{run}: {tally.Errors} errors, first: {tally.FirstError}");
        }
    }

    public void Add(string run, string error) => _lines.Add($"{run}: {error}");

    /// <returns>The program's exit code.</returns>
    public int Print()
    {
        Console.WriteLine();
        Console.WriteLine(_lines.Count == 0
            ? "No errors, no hung calls."
            : string.Join('\n', _lines));
        return _lines.Count == 0 ? 0 : 1;
    }
}
