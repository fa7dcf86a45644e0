namespace MesosMock.Simulation.Master;

/// <summary>
/// A regular expression of an offer constraint, in RE2's syntax. A match takes linear time, and an
/// instance serves one thread. .NET's linear engine has another syntax, and takes 500 kB for each
/// pattern.
/// </summary>
/// <param name="pattern">A valid pattern.</param>
internal sealed class Re2Pattern(string pattern)
{
    private readonly Re2State _start = new Re2Parser(pattern).Parse().Compile(new Re2State());
    private readonly Stack<Re2State> _entered = new();
    private readonly List<Re2State> _reading = [];
    private long _step;

    /// <returns>An error text in Mesos's form, or null if the pattern is valid.</returns>
    public static string? Validate(string pattern, int sizeMax)
    {
        try
        {
            var size = Re2ProgramSize.Of(new Re2Parser(pattern).Parse(), sizeMax);
            return size > sizeMax
                ? $"Regex '{pattern}' is too complex: program size of {size}"
                    + $" is larger than maximum of {sizeMax} allowed"
                : null;
        }
        catch (FormatException error)
        {
            return $"Failed to construct regex from pattern '{pattern}': {error.Message}";
        }
    }

    /// <summary>Whether the whole text matches.</summary>
    public bool IsMatch(string text)
    {
        var position = 0;
        _entered.Push(_start);
        foreach (var character in text.EnumerateRunes())
        {
            FollowEmptySteps(text, position);
            foreach (var state in _reading)
            {
                if (state is { Accepts: { } accepts, Next: { } next } && accepts(character))
                {
                    _entered.Push(next);
                }
            }

            if (_entered.Count == 0)
            {
                return false;
            }

            position += character.Utf16SequenceLength;
        }

        FollowEmptySteps(text, position);
        return _reading.Exists(state => state.Next is null);
    }

    /// <summary>Follows the automaton's epsilon transitions to the states that read a character or
    /// end the match.</summary>
    private void FollowEmptySteps(string text, int position)
    {
        _step++;
        _reading.Clear();
        while (_entered.TryPop(out var state))
        {
            if (state.LastStep == _step || state.Holds?.Invoke(text, position) is false)
            {
                continue;
            }

            state.LastStep = _step;
            if (state is not { Accepts: null, Next: { } next })
            {
                _reading.Add(state);
                continue;
            }

            _entered.Push(next);
            if (state.Alternative is { } alternative)
            {
                _entered.Push(alternative);
            }
        }
    }
}
