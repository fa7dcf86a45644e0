using System.Globalization;
using System.Text.RegularExpressions;

namespace MesosMock.Tests.LargeInputs;

/// <summary>
/// A backtracking matcher that counts its steps, which .NET's does not. It has no optimizations, so
/// a pattern that is linear here does not depend on them.
/// </summary>
internal sealed class CountingRegex
{
    private const string Alphabet = "aAf01 \t\n-_.:,;=#\"'\\/{}()<>@";

    private readonly string _pattern;
    private readonly RegexOptions _options;
    private readonly Random _random;
    private readonly Part _root;
    private int _position;
    private string _text = "";
    private int _lastEnd;
    private long _stepsLeft;

    public CountingRegex(string pattern, RegexOptions options, Random random)
    {
        _pattern = options.HasFlag(RegexOptions.IgnorePatternWhitespace)
            ? Regex.Replace(pattern, @"\s|#.*", "")
            : pattern;
        _options = options;
        _random = random;
        _root = ReadAlternatives(isBackward: options.HasFlag(RegexOptions.RightToLeft));
    }

    private delegate bool Matcher(int at, Predicate<int> rest);

    /// <summary>A random text that matches the regular expression, or nearly does.</summary>
    public string NextExample() => _root.Example();

    /// <summary>Finds all regex matches, as a replacement does, and gives up at the step
    /// limit.</summary>
    public (bool IsMatch, long Steps) Search(string text, long stepsMax)
    {
        _text = text;
        _stepsLeft = stepsMax;
        _lastEnd = 0;
        var isMatch = false;
        for (var at = 0; at <= text.Length; at = Math.Max(at + 1, _lastEnd))
        {
            if (FindEnd(_root, at) is { } end)
            {
                _lastEnd = end;
                isMatch = true;
            }
        }

        return (isMatch, stepsMax - _stepsLeft);
    }

    private static int? FindEnd(Part part, int at)
    {
        int? found = null;
        part.Match(at, end =>
        {
            found = end;
            return true;
        });
        return found;
    }

    private Part ReadAlternatives(bool isBackward)
    {
        var one = ReadSequence(isBackward);
        if (Take(@"\|") is "")
        {
            return one;
        }

        var other = ReadAlternatives(isBackward);
        return new(
            (at, rest) => one.Match(at, rest) || other.Match(at, rest),
            () => _random.Next(3) == 0 ? one.Example() : other.Example());
    }

    private Part ReadSequence(bool isBackward)
    {
        if (_pattern.AsSpan(_position) is [] or ['|' or ')', ..])
        {
            return Anchor(_ => true);
        }

        var head = ReadCounts(ReadAtom(isBackward));
        var tail = ReadSequence(isBackward);
        var first = isBackward ? tail : head;
        var second = isBackward ? head : tail;
        return new(
            (at, rest) => first.Match(at, next => second.Match(next, rest)),
            () => head.Example() + tail.Example());
    }

    private Part ReadCounts(Part part)
    {
        var counts = Take(@"[*+?]|\{\d+,?\d*\}");
        if (counts is "")
        {
            return part;
        }

        var range = counts switch { "*" => "0,", "+" => "1,", "?" => "0,1", _ => counts[1..^1] };
        var bounds = Array.ConvertAll(
            range.Split(','),
            bound => bound is "" ? int.MaxValue : int.Parse(bound, CultureInfo.InvariantCulture));
        var isLazy = Take(@"\?") is "?";
        return new((at, rest) => Repeat(0, at, rest), Example);

        string Example() => string.Concat(
            Enumerable.Range(0, Math.Min(bounds[^1], bounds[0] + _random.Next(3)))
                .Select(_ => part.Example()));

        bool Repeat(int done, int at, Predicate<int> rest)
        {
            var mayEnd = done >= bounds[0];
            return (isLazy && mayEnd && rest(at))
                || (done < bounds[^1] && part.Match(at, Continue))
                || (!isLazy && mayEnd && rest(at));

            bool Continue(int next) => next == at ? rest(at) : Repeat(done + 1, next, rest);
        }
    }

    private Part ReadAtom(bool isBackward)
    {
        if (Take(@"\((\?(<?[=!]|[:>]|<\w+>))?") is not "" and var opening)
        {
            return ReadGroup(opening, isBackward);
        }

        var isMultiline = _options.HasFlag(RegexOptions.Multiline);
        return Take(@"\[(\\.|[^\]])+\]|\\u....|\\p\{\w+\}|\\?[\s\S]") switch
        {
            "^" when isMultiline => Anchor(at => at == 0 || _text[at - 1] == '\n'),
            "$" when isMultiline => Anchor(at => _text.AsSpan(at) is [] or ['\n', ..]),
            "^" or @"\A" => Anchor(at => at == 0),
            "$" => Anchor(at => _text.AsSpan(at) is "" or "\n"),
            @"\z" => Anchor(at => at == _text.Length),
            @"\G" => Anchor(at => at == _lastEnd),
            @"\b" => Anchor(at => IsWord(at - 1) != IsWord(at)),
            var set => Character(set, isBackward),
        };
    }

    private Part ReadGroup(string opening, bool isBackward)
    {
        var isLook = opening[^1] is '=' or '!';
        var inner = ReadAlternatives(isLook ? opening.Contains('<') : isBackward);
        _position++;
        return opening switch
        {
            [.., '!'] => Anchor(at => FindEnd(inner, at) is null),
            [.., '='] => new((at, rest) => FindEnd(inner, at) >= 0 && rest(at), inner.Example),
            "(?>" => new((at, rest) => FindEnd(inner, at) is { } end && rest(end), inner.Example),
            _ => inner,
        };
    }

    private Part Anchor(Predicate<int> holds) =>
        new((at, rest) => --_stepsLeft > 0 && holds(at) && rest(at), () => "");

    private Part Character(string set, bool isBackward)
    {
        var regex = new Regex(set, _options);
        var ascii = Enumerable.Range(0, 128).Select(code => $"{(char)code}");
        var members = string.Concat(ascii.Where(one => regex.IsMatch(one)));
        var common = string.Concat(Alphabet.Intersect(members));
        var examples = common is "" ? members : common;
        return new(Match, () => examples is "" ? "" : $"{examples[_random.Next(examples.Length)]}");

        bool Match(int at, Predicate<int> rest)
        {
            var next = isBackward ? at - 1 : at + 1;
            return --_stepsLeft > 0
                && next >= 0
                && next <= _text.Length
                && members.Contains(_text[Math.Min(at, next)])
                && rest(next);
        }
    }

    private bool IsWord(int at) => at >= 0 && at < _text.Length && Re2Classes.IsWord(_text[at]);

    private string Take(string token)
    {
        var text = Regex.Match(_pattern[_position..], $"^({token})").Value;
        _position += text.Length;
        return text;
    }

    private sealed record Part(Matcher Match, Func<string> Example);
}
