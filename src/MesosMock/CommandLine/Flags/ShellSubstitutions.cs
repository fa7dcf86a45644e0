namespace MesosMock.CommandLine;

/// <summary>
/// Finds the ends of <c>$(…)</c>, <c>${…}</c>, <c>&lt;(…)</c> and backquotes, whose blanks and
/// operators end neither a word nor a command (POSIX, Shell Command Language, Token Recognition).
/// </summary>
/// <param name="text">The text, with line feeds.</param>
internal sealed class ShellSubstitutions(string text)
{
    private readonly Scanner _withQuotes = new(text, heedsQuotes: true);

    // Within sh -c '…', quotes that are written as '\'' do not pair up.
    private readonly Scanner _withoutQuotes = new(text, heedsQuotes: false);

    /// <returns>The position after the substitution; null if none begins at the start, or if it is
    /// not closed.</returns>
    public int? FindEnd(int start) =>
        text.AsSpan(start) is ['$', '(' or '{', ..] or ['<', '(', ..] or ['`', ..]
            ? _withQuotes.FindEnd(start) ?? _withoutQuotes.FindEnd(start)
            : null;

    private sealed class Scanner(string text, bool heedsQuotes)
    {
        private readonly Stack<char> _closers = new();

        // Text that was searched in vain is not searched again, which would take quadratic time.
        private int _gaveUpAt;

        public int? FindEnd(int start)
        {
            if (start < _gaveUpAt)
            {
                return null;
            }

            var position = text[start] == '`' ? start : start + 1;
            _closers.Clear();
            _closers.Push(CloserOf(text[position]));
            position++;

            // Only $(…) may span lines: a value in the output of env may have a lone backquote.
            var maySpanLines = text.AsSpan(start) is ['$', '(', ..];
            while (position < text.Length && (maySpanLines || text[position] != '\n'))
            {
                position += Read(text.AsSpan(position));
                if (_closers.Count == 0)
                {
                    return position;
                }
            }

            _gaveUpAt = position;
            return null;
        }

        private static char CloserOf(char opener) => opener switch
        {
            '(' => ')',
            '{' => '}',
            _ => opener,
        };

        /// <returns>The number of characters read.</returns>
        private int Read(ReadOnlySpan<char> rest)
        {
            var closer = _closers.Peek();
            if (rest[0] == closer)
            {
                _closers.Pop();
                return 1;
            }

            if (closer == '\'')
            {
                return 1;
            }

            switch (rest)
            {
                case ['\\', ..]:
                    return 2;
                case ['$', '(' or '{', ..]:
                    _closers.Push(CloserOf(rest[1]));
                    return 2;
                case ['(', ..] when closer == ')':
                case ['"' or '\'', ..] when heedsQuotes && closer != '"':
                    _closers.Push(CloserOf(rest[0]));
                    return 1;
                default:
                    return 1;
            }
        }
    }
}
