using System.Globalization;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MasterEventType = MesosMock.Protocol.V1.Master.EventType;

namespace MesosMock.Simulation.Expressions;

/// <summary>Parses wait expressions; stops at the first error.</summary>
/// <param name="text">The expression.</param>
/// <param name="isOfScenario">Whether the words of scenarios are allowed.</param>
/// <param name="steady">What <c>steady</c> stands for; null if it will not be evaluated.</param>
internal sealed class WaitParser(string text, bool isOfScenario, WaitNode? steady = null)
{
    public const string SteadyWord = "steady";

    /// <summary>The length limit of a wait expression: far more than people write, and still parsed
    /// quickly.</summary>
    public const int LengthMax = 100_000;

    /// <summary>How deeply <c>not</c> and parentheses may be nested.</summary>
    public const int DepthMax = 100;

    private const string Form = "allowed: count(SELECTOR) OP N, event(TYPE, field=glob…), "
        + "call(TYPE, field=glob…), refusal(TYPE, field=glob…), lint(SEVERITY or RULE), "
        + "fault(ID), copies(TASKS) OP N, missing(TASKS) OP N, joined by and, or, not";

    private const string NoComparison = "count(…) needs an operator and a number, such as == 6";

    private const string EscapedQuote = "\"\"";

    private static readonly string[] Functions =
    [
        "count", "event", "call", "refusal", "lint", "fault", WorkCondition.Copies,
        WorkCondition.Missing, SteadyWord, ProcessCondition.Word,
        AcknowledgedCondition.Word,
    ];

    private static readonly IReadOnlyList<string> Reasons = EnumNames<TaskStatusReason>.Spellings;
    private static readonly IReadOnlyList<string> TaskStates = EnumNames<TaskState>.Spellings;

    private int _position;
    private int _depth;

    public string Error { get; private set; } = "";

    /// <summary>The functions that the parser has found so far in the wait expression.</summary>
    public HashSet<string> Words { get; } = [];

    /// <summary>The conditions parsed so far that count journal entries.</summary>
    public List<EntryCondition> Counters { get; } = [];

    public WaitNode? Parse()
    {
        if (text.Length > LengthMax)
        {
            return Fail($"an expression has at most {LengthMax} characters, not {text.Length}");
        }

        var node = ParseOr();
        SkipSpace();
        var hasTrailingText = node is not null && _position < text.Length;
        return hasTrailingText ? Fail($"\"{text[_position..]}\" is not expected; {Form}") : node;
    }

    private WaitNode? ParseOr() => ParseJoined("or", ParseAnd, parts => new AnyOf(parts));

    private WaitNode? ParseAnd() => ParseJoined("and", ParseUnary, parts => new AllOf(parts));

    private WaitNode? ParseJoined(
        string word, Func<WaitNode?> parsePart, Func<WaitNode[], WaitNode> join)
    {
        var parts = new List<WaitNode>();
        do
        {
            if (parsePart() is not { } part)
            {
                return null;
            }

            parts.Add(part);
        }
        while (TryReadWord(word));

        return parts.Count == 1 ? parts[0] : join([.. parts]);
    }

    private WaitNode? ParseUnary()
    {
        if (_depth == DepthMax)
        {
            return Fail($"not and parentheses stand in each other at most {DepthMax} times");
        }

        _depth++;
        var node = ParseNested();
        _depth--;
        return node;
    }

    private WaitNode? ParseNested()
    {
        SkipSpace();
        var start = _position;
        if (TryReadWord("not"))
        {
            var part = ParseUnary();
            return part is null ? null : new NotOf(part, text[start.._position].Trim());
        }

        if (!TryRead('('))
        {
            return ParseFunction();
        }

        var inner = ParseOr();
        if (inner is null)
        {
            return null;
        }

        return TryRead(')') ? inner : Fail("a parenthesis is not closed");
    }

    private WaitNode? ParseFunction()
    {
        var name = ReadWhile(char.IsAsciiLetter);
        if (!Functions.Contains(name))
        {
            return Fail(name.Length == 0
                ? $"an expression is missing; {Form}"
                : $"\"{name}\" is unknown; {Form}" + NearestName.Suggest(name, Functions));
        }

        Words.Add(name);
        if (name == ProcessCondition.Word && !isOfScenario)
        {
            return Fail($"{name} needs a scenario, which starts the framework; "
                + "see mesosmock help scenarios");
        }

        if (name == SteadyWord)
        {
            return steady ?? new Unjudged();
        }

        if (name == AcknowledgedCondition.Word)
        {
            return isOfScenario
                ? new AcknowledgedCondition()
                : Fail($"{name} needs a scenario; see mesosmock help scenarios");
        }

        if (ReadArguments() is not { } arguments)
        {
            return Fail($"{name} needs its arguments in parentheses; {Form}");
        }

        if (!TryParseComparison(out var comparison))
        {
            return null;
        }

        var isOfSelector = name is "count" or WorkCondition.Copies or WorkCondition.Missing;
        var syntax = isOfSelector
            ? ValueSyntax.FindProblem(arguments)
            : ValueSyntax.FindProblem(name, arguments);
        if (syntax is not null)
        {
            return Fail(syntax);
        }

        var times = comparison ?? Comparison.AtLeastOnce;
        return name switch
        {
            "count" => ParseCount(arguments, comparison),
            WorkCondition.Copies or WorkCondition.Missing => ParseWork(name, arguments, comparison),
            ProcessCondition.Word => ParseProcess(arguments, times),
            "fault" => ParseFault(arguments, times),
            _ => ParseEntry(Enum.Parse<JournalKind>(name, ignoreCase: true), arguments, times),
        };
    }

    private WaitNode? ParseWork(string word, string arguments, Comparison? comparison)
    {
        if (!Selector.TryParse(arguments, out var selector, out var error))
        {
            return Fail(error);
        }

        // A selector by state or agent is refused: a task that changes state or is relaunched on
        // another agent would count as missing.
        var isOfWork = selector!.Kind is TargetKind.Task or TargetKind.Framework
            && selector.Fields.All(term => term.Field is TargetField.Id or TargetField.Name
                or TargetField.Framework or TargetField.Role or TargetField.Label);
        if (!isOfWork)
        {
            return Fail($"{word}(…) takes tasks by name, id, framework, role or label, "
                + $"as in {word}(task(web-*))");
        }

        return comparison is null
            ? Fail($"{word}(…) needs an operator and a number, such as == 1")
            : new WorkCondition(word, selector, comparison.Value);
    }

    private WaitNode? ParseProcess(string arguments, Comparison comparison)
    {
        var words = arguments.ToUpperInvariant().Split([',', '='], StringSplitOptions.TrimEntries);
        if (words is ["EXITED", "CODE", var digits]
            && int.TryParse(digits, CultureInfo.InvariantCulture, out var code))
        {
            return new ProcessCondition(isExit: true, code, comparison);
        }

        return words switch
        {
            ["STARTED"] => new ProcessCondition(isExit: false, code: null, comparison),
            ["EXITED"] => new ProcessCondition(isExit: true, code: null, comparison),
            _ => Fail($"process({arguments}) is unknown; allowed: process(STARTED), "
                + "process(EXITED), process(EXITED, code=N)"),
        };
    }

    private WaitNode? ParseFault(string id, Comparison comparison)
    {
        if (id == EntryCondition.AnyType || FaultCatalogue.Find(id) is not null)
        {
            return AddCounter(new EntryCondition(JournalKind.Fault, id, [], comparison));
        }

        var knownIds = FaultCatalogue.All.Select(fault => fault.Id);
        return Fail($"\"{id}\" is no fault" + NearestName.Suggest(id, knownIds));
    }

    private WaitNode? ParseCount(string arguments, Comparison? comparison)
    {
        if (InventoryCondition.FindKind(arguments) is { } kind)
        {
            if (InventoryCondition.Parse(arguments, kind, out var fields) is { } problem)
            {
                return Fail(problem);
            }

            return comparison is null
                ? Fail(NoComparison)
                : new InventoryCondition(arguments, kind, fields, comparison.Value);
        }

        if (!Selector.TryParse(arguments, out var selector, out var error))
        {
            return Fail(error);
        }

        if (selector!.Kind is null) // it was parsed
        {
            return Fail("count(all) needs a kind, as in count(task(*))");
        }

        return comparison is null
            ? Fail(NoComparison)
            : new CountCondition(selector, comparison.Value, text);
    }

    private WaitNode? ParseEntry(JournalKind kind, string arguments, Comparison comparison)
    {
        var parts = SplitAtCommas(arguments);
        if (FindTypeProblem(kind, parts[0]) is { } problem)
        {
            return Fail(problem);
        }

        var isSeverity = kind == JournalKind.Lint && Severities.Find(parts[0]) is not null;
        var type = isSeverity ? parts[0].ToLowerInvariant() : parts[0].ToUpperInvariant();
        var known = kind switch
        {
            JournalKind.Lint => EntryCondition.LintFields,
            JournalKind.Call when type == "ACCEPT" => EntryCondition.AcceptFields,
            _ => EntryCondition.Fields,
        };
        var fields = new List<(string Field, Glob Glob)>();
        foreach (var part in parts.Skip(1))
        {
            var pair = part.Split('=', 2, StringSplitOptions.TrimEntries);
            var field = pair[0];
            if (pair.Length < 2 || !known.Contains(field))
            {
                return Fail($"\"{part}\" is not FIELD=GLOB; allowed fields: "
                    + string.Join(", ", known) + NearestName.Suggest(field, known));
            }

            var written = pair[1].ToUpperInvariant();
            var glob = new Glob(Unquote(pair[1]));
            if (Glob.FindProblem(glob.Text) is { } tooLong)
            {
                return Fail(tooLong);
            }

            if (field == EntryCondition.State
                && !TaskStates.Any(state => EntryCondition.IsState(state, glob)))
            {
                return Fail($"\"{glob}\" is no state of a task"
                    + NearestName.Suggest(written, TaskStates));
            }

            if (field == EntryCondition.Reason
                && !Reasons.Any(reason => glob.Matches(reason, ignoreCase: true)))
            {
                return Fail($"\"{glob}\" is no reason of an update"
                    + NearestName.Suggest(written, Reasons));
            }

            var operations = EnumNames<OfferOperationType>.All;
            if (field == EntryCondition.Operation
                && !operations.Any(operation => glob.Matches(operation, ignoreCase: true)))
            {
                return Fail($"\"{glob}\" is no type of operation"
                    + NearestName.Suggest(written, operations));
            }

            fields.Add((field, glob));
        }

        return AddCounter(new EntryCondition(kind, type, fields, comparison));
    }

    private EntryCondition AddCounter(EntryCondition counter)
    {
        Counters.Add(counter);
        return counter;
    }

    private static string? FindTypeProblem(JournalKind kind, string text)
    {
        if (kind == JournalKind.Lint)
        {
            if (Severities.Find(text) is not null)
            {
                return null;
            }

            var resemblesSeverity = NearestName.Find(text, Severities.Names) is not null;
            return resemblesSeverity ? Severities.Explain(text) : LintRuleIds.FindProblem(text);
        }

        var types = kind == JournalKind.Event
            ? [.. EnumNames<EventType>.All, .. EnumNames<MasterEventType>.All]
            : EnumNames<CallType>.All;
        var type = text.ToUpperInvariant();
        if (type == EntryCondition.AnyType || types.Contains(type))
        {
            return null;
        }

        var noun = kind == JournalKind.Event ? "event" : "call";
        return $"\"{text}\" is no type of {noun}" + NearestName.Suggest(type, types);
    }

    /// <summary>Parses a comparison operator and a number; both may be missing.</summary>
    private bool TryParseComparison(out Comparison? comparison)
    {
        comparison = null;
        SkipSpace();
        if (Array.Find(Comparison.Signs, IsNext) is not { } sign)
        {
            return true;
        }

        _position += sign.Length;
        SkipSpace();
        var digits = ReadWhile(char.IsAsciiDigit);
        if (!int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            Fail($"{sign} needs a whole number");
            return false;
        }

        comparison = new Comparison(sign, number);
        return true;
    }

    /// <summary>The text between a pair of parentheses; it may contain others.</summary>
    private string? ReadArguments()
    {
        if (!TryRead('('))
        {
            return null;
        }

        var start = _position;
        var depth = 1;
        while (_position < text.Length)
        {
            // A value in quotes is skipped, since its parentheses do not count.
            if (FindClosingQuote(text, _position) is { } closingQuote)
            {
                _position = closingQuote + 1;
                continue;
            }

            var current = _position;
            _position++;
            if (text[current] == '(')
            {
                depth++;
            }
            else if (text[current] == ')')
            {
                depth--;
            }

            if (depth == 0)
            {
                return text[start..current].Trim();
            }
        }

        return null;
    }

    private static string[] SplitAtCommas(string arguments)
    {
        var parts = new List<string>();
        var start = 0;

        for (var at = 0; at < arguments.Length; at++)
        {
            if (FindClosingQuote(arguments, at) is { } closingQuote)
            {
                at = closingQuote; // a comma in quotes separates nothing
            }
            else if (arguments[at] == ',')
            {
                parts.Add(arguments[start..at].Trim());
                start = at + 1;
            }
        }

        return [.. parts, arguments[start..].Trim()];
    }

    private static string Unquote(string value)
    {
        var isWhollyQuoted = value.Length > 1 && FindClosingQuote(value, 0) == value.Length - 1;
        return isWhollyQuoted
            ? value[1..^1].Replace(EscapedQuote, "\"", StringComparison.Ordinal)
            : value.Trim('"');
    }

    /// <summary>Where a value in quotes ends; see <see cref="QuotedText"/>.</summary>
    /// <returns>Null if no quoted value begins at the start position: a quote within a word is
    /// ordinary text.</returns>
    private static int? FindClosingQuote(string text, int start)
    {
        if (text[start] != '"')
        {
            return null;
        }

        var before = text.AsSpan(0, start).TrimEnd();
        var beginsValue = before.IsEmpty || before[^1] is '(' or ',' or '=';
        if (!beginsValue)
        {
            return null;
        }

        var quote = text.IndexOf('"', start + 1);
        while (quote >= 0)
        {
            if (!text.AsSpan(quote).StartsWith(EscapedQuote, StringComparison.Ordinal))
            {
                return quote;
            }

            quote = text.IndexOf('"', quote + EscapedQuote.Length);
        }

        return null;
    }

    private bool TryReadWord(string word)
    {
        SkipSpace();
        var end = _position + word.Length;
        var isLongerWord = end < text.Length && char.IsAsciiLetterOrDigit(text[end]);
        if (!IsNext(word) || isLongerWord)
        {
            return false;
        }

        _position = end;
        return true;
    }

    private bool TryRead(char expected)
    {
        SkipSpace();
        if (_position == text.Length || text[_position] != expected)
        {
            return false;
        }

        _position++;
        return true;
    }

    private bool IsNext(string expected) =>
        text.AsSpan(_position).StartsWith(expected, StringComparison.Ordinal);

    private void SkipSpace() => ReadWhile(char.IsWhiteSpace);

    private string ReadWhile(Func<char, bool> isWanted)
    {
        var start = _position;
        while (_position < text.Length && isWanted(text[_position]))
        {
            _position++;
        }

        return text[start.._position];
    }

    private WaitNode? Fail(string error)
    {
        Error = error;
        return null;
    }

    private sealed class Unjudged : StateCondition
    {
        public override Truth Evaluate(in WaitFacts facts) => Truth.Unknown;
    }
}
