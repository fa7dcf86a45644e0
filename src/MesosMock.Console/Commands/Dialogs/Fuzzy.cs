namespace MesosMock.Console.Commands;

/// <summary>Rates how well typed text matches a name.</summary>
internal static class Fuzzy
{
    private const int Exact = 10_000;
    private const int Prefix = 5_000;
    private const int WholeTerm = 4_000;
    private const int WithinTerm = 3_000;
    private const int AcrossTerms = 2_500;
    private const int Scattered = 1_000;
    private const int WordStart = 80;
    private const int Adjacent = 40;
    private const int SearchLengthMin = 3;

    private static readonly char[] Separators = [' ', ',', '-', '.', '_'];

    /// <summary>Rates a name: an exact match is best, then a prefix; 0 if the characters do not
    /// occur in order.</summary>
    public static int Score(string typed, string name)
    {
        if (typed.Length == 0)
        {
            return 1;
        }

        if (name.StartsWith(typed, StringComparison.OrdinalIgnoreCase))
        {
            var rank = name.Length == typed.Length ? Exact : Prefix;
            return rank - name.Length;
        }

        var score = Scattered - name.Length;
        var searchStart = 0;
        foreach (var character in typed)
        {
            if (character == ' ')
            {
                continue;
            }

            var found = Find(name, character, searchStart);
            if (found < 0)
            {
                return 0;
            }

            var skipped = found - searchStart;
            var followsLastMatch = searchStart > 0 && skipped == 0;
            if (followsLastMatch)
            {
                score += Adjacent;
            }
            else if (IsWordStart(name, found))
            {
                score += WordStart;
            }
            else
            {
                score -= skipped;
            }

            searchStart = found + 1;
        }

        return Math.Max(1, score);
    }

    /// <summary>Scores a search in which each typed word must start a word of the name or keywords.
    /// Such a match ranks below a name prefix, and above scattered letters.</summary>
    public static int ScoreWords(string typed, string name, string keywords)
    {
        var wanted = WordsOf(typed);
        var isTooShort = typed.Length < SearchLengthMin || wanted.Length == 0;
        if (isTooShort || !HasAll(WordsOf($"{name} {keywords}")))
        {
            return 0;
        }

        var terms = keywords.Split(',').Select(WordsOf).ToArray();
        if (terms.Any(term => term.SequenceEqual(wanted)))
        {
            return WholeTerm;
        }

        if (HasAll(WordsOf(name)))
        {
            return WithinTerm + WordStart;
        }

        return terms.Any(HasAll) ? WithinTerm : AcrossTerms;

        bool HasAll(string[] words) => wanted.All(one => words.Any(word => IsFormOf(one, word)));
    }

    /// <summary>A state or a reason ranks below a keyword that names it. Without its prefix, as in
    /// "gone", it ranks below all matches of words.</summary>
    public static int Score(StatusSearch status) =>
        (status.IsCertain ? WholeTerm : AcrossTerms) - 1;

    private static bool IsFormOf(string typed, string word) =>
        word.StartsWith(typed, StringComparison.Ordinal) || typed == $"{word}s";

    private static string[] WordsOf(string text) =>
        text.ToLowerInvariant().Split(Separators, StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Finds the next position of a character, preferably at a word's start.</summary>
    private static int Find(string name, char character, int from)
    {
        var first = -1;
        for (var i = from; i < name.Length; i++)
        {
            if (char.ToLowerInvariant(name[i]) == char.ToLowerInvariant(character))
            {
                if (i == from || IsWordStart(name, i))
                {
                    return i;
                }

                if (first < 0)
                {
                    first = i;
                }
            }
        }

        return first;
    }

    private static bool IsWordStart(string name, int place) =>
        place == 0 || !char.IsLetterOrDigit(name[place - 1]);
}
