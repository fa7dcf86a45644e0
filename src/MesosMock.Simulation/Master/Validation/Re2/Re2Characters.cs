using System.Security.Cryptography;
using System.Text;

namespace MesosMock.Simulation.Master;

/// <summary>A part of a regular expression that reads one character of a set. Two are equal only if
/// they have the same characters.</summary>
internal sealed record Re2Characters : Re2Node
{
    private const int AsciiCount = 128;
    private const int CaseDistance = 'a' - 'A';
    private const int CodePointMax = 0x10FFFF;
    private const int FewMembers = 16;

    private static readonly UInt128 UpperCase = BitsOf('A', 'Z');

    // Unicode has a third form of two ASCII letters: the Kelvin sign and the long s.
    private static readonly (char Letter, char Form)[] ThirdForms =
        [('K', '\u212A'), ('S', '\u017F')];

    // One bit for each ASCII character.
    private readonly UInt128 _ascii;
    private readonly NonAscii _others;

    private Re2Characters(UInt128 ascii, NonAscii others)
    {
        _ascii = ascii;
        _others = others;
        Size = Math.Max(CountRanges(ascii) + others.Size, 1);
    }

    public static Re2Characters Any { get; } = OfRange(0, CodePointMax);

    public static Re2Characters AnyButNewline { get; } = OfRange('\n', '\n').Negate();

    /// <summary>Whether the set is one character, or both cases of one ASCII letter.</summary>
    public bool IsLiteral
    {
        get
        {
            if (_others != NonAscii.None)
            {
                return _ascii == 0 && _others.IsOneCharacter;
            }

            return UInt128.PopCount(_ascii) == 1
                || (UInt128.PopCount(_ascii) == 2 && FoldsCase(_ascii) && HasUpperCase(_ascii));
        }
    }

    public static Re2Characters OfRange(int first, int last)
    {
        var ascii = first < AsciiCount ? BitsOf(first, Math.Min(last, AsciiCount - 1)) : 0;
        return new(ascii, NonAscii.OfRange(Math.Max(first, AsciiCount), last));
    }

    public static Re2Characters OfAscii(Predicate<char> includes) =>
        new(Probe(character => includes((char)character.Value)), NonAscii.None);

    /// <param name="name">The name of the Unicode category.</param>
    /// <param name="includes">Tests a character.</param>
    public static Re2Characters OfCategory(string name, Predicate<Rune> includes) =>
        new(Probe(includes), new NonAscii(name, Size: 0, includes));

    public static Re2Characters Union(IReadOnlyList<Re2Characters> members) => new(
        members.Aggregate(UInt128.Zero, (ascii, member) => ascii | member._ascii),
        NonAscii.Union(members.Select(member => member._others)));

    public bool Accepts(Rune character) => character.IsAscii
        ? (_ascii & (UInt128.One << character.Value)) != 0
        : _others.Includes(character);

    public Re2Characters Negate() => new(~_ascii, _others.Negate());

    public Re2Characters IgnoreCase()
    {
        var letters = (_ascii | (_ascii >> CaseDistance)) & UpperCase;
        var ascii = _ascii | letters | (letters << CaseDistance);
        List<NonAscii> others = [_others.IgnoreCase()];
        foreach (var (letter, form) in ThirdForms)
        {
            var upper = BitsOf(letter, letter);
            if (Accepts(new Rune(form)) || (letters & upper) != 0)
            {
                ascii |= upper | (upper << CaseDistance);
                others.Add(NonAscii.OfRange(form, form));
            }
        }

        return new(ascii, NonAscii.Union(others));
    }

    public override Re2State Compile(Re2State next) =>
        new() { Accepts = Accepts, Next = next, Size = Size };

    private static UInt128 BitsOf(int first, int last) =>
        (UInt128.MaxValue << first) & (UInt128.MaxValue >> (AsciiCount - 1 - last));

    private static UInt128 Probe(Predicate<Rune> includes) => Enumerable.Range(0, AsciiCount)
        .Where(code => includes(new Rune(code)))
        .Aggregate(UInt128.Zero, (ascii, code) => ascii | BitsOf(code, code));

    private static bool HasUpperCase(UInt128 ascii) => (ascii & UpperCase) != 0;

    private static bool FoldsCase(UInt128 ascii) =>
        (ascii & UpperCase) == ((ascii >> CaseDistance) & UpperCase);

    /// <summary>RE2 has an instruction for each range. If a set has both cases of its letters, the
    /// ranges of capitals need none (re2/compile.cc, Compiler::PostVisit).</summary>
    private static int CountRanges(UInt128 ascii)
    {
        var starts = ascii & ~(ascii << 1);
        var count = (int)UInt128.PopCount(starts);
        if (!FoldsCase(ascii))
        {
            return count;
        }

        // A range that begins among the capitals and goes on beyond them stays.
        var lastGoesOn = (ascii & BitsOf('Z', '[')) == BitsOf('Z', '[');
        var firstCameBefore = (ascii & BitsOf('@', 'Z')) == BitsOf('@', 'Z');
        var ofCapitals = (int)UInt128.PopCount(starts & UpperCase);
        return count - ofCapitals + (lastGoesOn && !firstCameBefore ? 1 : 0);
    }

    /// <summary>The characters of a set beyond ASCII.</summary>
    /// <param name="Key">How the set was made; the same key means the same characters.</param>
    /// <param name="Size">The fewest instructions that RE2 needs for their bytes in UTF-8.</param>
    /// <param name="Includes">Tests a character.</param>
    private sealed record NonAscii(string Key, int Size, Predicate<Rune> Includes)
    {
        public static readonly NonAscii None = new("none", Size: 0, _ => false);

        // Three kinds of first bytes, and up to three bytes that follow.
        public static readonly NonAscii All = new("all", Size: 6, _ => true);

        public bool IsOneCharacter { get; private init; }

        public static NonAscii OfRange(int first, int last)
        {
            if (first > last)
            {
                return None;
            }

            if (first == AsciiCount && last == CodePointMax)
            {
                return All;
            }

            var bytes = Rune.TryCreate(first, out var rune) ? rune.Utf8SequenceLength : 0;
            return new($"{first}-{last}", bytes, Includes) { IsOneCharacter = first == last };

            bool Includes(Rune character) => character.Value >= first && character.Value <= last;
        }

        public static NonAscii Union(IEnumerable<NonAscii> sets)
        {
            var members = sets.Where(set => set != None).Distinct().ToList();
            if (members.Count <= 1 || members.Contains(All))
            {
                return members.Count > 1 ? All : members.SingleOrDefault(None);
            }

            var keys = members.Select(member => member.Key).Order(StringComparer.Ordinal);

            // A hash, since each enclosing union would otherwise keep another copy of all keys.
            var key = SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('|', keys)));
            return new(
                Convert.ToHexString(key),
                members.Max(member => member.Size),
                members.Count > FewMembers ? Remember(Includes) : Includes);

            bool Includes(Rune character) => members.Exists(member => member.Includes(character));
        }

        public NonAscii Negate()
        {
            if (this == None || this == All)
            {
                return this == None ? All : None;
            }

            return new($"^{Key}", Size: 0, character => !Includes(character));
        }

        public NonAscii IgnoreCase()
        {
            if (this == None || this == All)
            {
                return this;
            }

            return new($"i{Key}", Size, IncludesAnyCase) { IsOneCharacter = IsOneCharacter };

            bool IncludesAnyCase(Rune character) => Includes(character)
                || Includes(Rune.ToLowerInvariant(character))
                || Includes(Rune.ToUpperInvariant(character));
        }

        public bool Equals(NonAscii? other) => Key == other?.Key;

        public override int GetHashCode() => Key.GetHashCode(StringComparison.Ordinal);

        /// <summary>Caches the results of a long class. Its size is counted as small, so it must
        /// not be slower to match.</summary>
        private static Predicate<Rune> Remember(Predicate<Rune> includes)
        {
            Dictionary<Rune, bool> answers = [];
            return character =>
            {
                if (!answers.TryGetValue(character, out var answer))
                {
                    answer = includes(character);
                    answers.Add(character, answer);
                }

                return answer;
            };
        }
    }
}
