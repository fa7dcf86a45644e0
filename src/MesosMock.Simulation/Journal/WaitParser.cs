using System.Globalization;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MasterEventType = MesosMock.Protocol.V1.Master.EventType;

namespace MesosMock.Simulation.Journal;

/// <summary>Parses wait expressions; stops at the first error.</summary>
internal sealed class WaitParser(string text, bool isOfScenario)
{
    /// <summary>Far more than people write, and still parsed quickly.</summary>
    public const int LengthMax = 100_000;

    /// <summary>How deeply <c>not</c> and parentheses may be nested.</summary>
    public const int DepthMax = 100;

    private const string Form = "allowed: count(SELECTOR) OP N, event(TYPE, field=glob…), "
        + "call(TYPE, field=glob…), refusal(TYPE, field=glob…), lint(SEVERITY or RULE), "
        + "fault(ID), copies(TASKS) OP N, missing(TASKS) OP N, joined by and, or, not";

    private const string NoComparison = "count(…) needs an operator and a number, such as == 6";

    private static readonly string[] Functions =
    [
        "count", "event", "call", "refusal", "lint", "fault", WorkCondition.Copies,
        WorkCondition.Missing, SteadyCondition.Word, ProcessCondition.Word,
    ];

    private static readonly string[] Reasons =
    [
        .. Enum.GetValues<TaskStatusReason>().Select(EnumNames<TaskStatusReason>.ShortName),
        .. Enum.GetValues<TaskStatusReason>().Select(EnumNames<TaskStatusReason>.Name),
    ];

    private static readonly string[] TaskStates =
    [
        .. Enum.GetValues<TaskState>().Select(EnumNames<TaskState>.ShortName),
        .. Enum.GetValues<TaskState>().Select(EnumNames<TaskState>.Name),
    ];

    private int _at;
    private int _depth;

    public string Error { get; private set; } = "";

    /// <summary>The functions that the text has named so far.</summary>
    public HashSet<string> Words { get; } = [];

    public WaitNode? Parse()
    {
        if (text.Length > LengthMax)
        {
            return Fail($"an expression has at most {LengthMax} characters, not {text.Length}");
        }

        var node = ParseOr();
        SkipSpace();
        return node is null || _at == text.Length
            ? node
            : Fail($"\"{text[_at..]}\" is not expected; {Form}");
    }

    private WaitNode? ParseOr() => ParseJoined("or", isAny: true, ParseAnd);

    private WaitNode? ParseAnd() => ParseJoined("and", isAny: false, ParseUnary);

    private WaitNode? ParseJoined(string word, bool isAny, Func<WaitNode?> parsePart)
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
        while (TakeWord(word));

        return parts.Count == 1 ? parts[0] : new AllOf([.. parts], isAny);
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
        var start = _at;
        if (TakeWord("not"))
        {
            return ParseUnary() is { } part ? new NotOf(part, text[start.._at].Trim()) : null;
        }

        if (_at < text.Length && text[_at] == '(')
        {
            _at++;
            var inner = ParseOr();
            SkipSpace();
            if (inner is null || _at == text.Length || text[_at] != ')')
            {
                return inner is null ? null : Fail("a parenthesis is not closed");
            }

            _at++;
            return inner;
        }

        return ParseFunction();
    }

    private WaitNode? ParseFunction()
    {
        var name = TakeWhile(char.IsAsciiLetter);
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

        if (name == SteadyCondition.Word)
        {
            return new SteadyCondition();
        }

        if (TakeArguments() is not { } arguments)
        {
            return Fail($"{name} needs its arguments in parentheses; {Form}");
        }

        if (!TryParseComparison(out var comparison))
        {
            return null;
        }

        var orOnce = comparison ?? new(">=", 1);
        return name switch
        {
            "count" => CountOf(arguments, comparison),
            WorkCondition.Copies or WorkCondition.Missing => WorkOf(name, arguments, comparison),
            ProcessCondition.Word => ProcessOf(arguments, orOnce),
            "fault" => FaultOf(arguments, orOnce),
            _ => EntryOf(Enum.Parse<JournalKind>(name, ignoreCase: true), arguments, orOnce),
        };
    }

    private WaitNode? WorkOf(string word, string arguments, Comparison? comparison)
    {
        if (!Selector.TryParse(arguments, out var selector, out var error))
        {
            return Fail(error);
        }

        // Work is more than its tasks in one state or place: it would seem lost when it moves.
        var isOfWork = selector!.Kind is TargetKind.Task or TargetKind.Framework
            && selector.Fields.All(term => term.Field is TargetField.Id or TargetField.Name
                or TargetField.Framework or TargetField.Role or TargetField.Label);
        return !isOfWork
            ? Fail($"{word}(…) takes tasks by name, id, framework, role or label, "
                + $"as in {word}(task(web-*))")
            : comparison is { } given ? new WorkCondition(word, selector, given)
            : Fail($"{word}(…) needs an operator and a number, such as == 1");
    }

    private WaitNode? ProcessOf(string arguments, Comparison comparison) =>
        arguments.ToUpperInvariant().Split([',', '='], StringSplitOptions.TrimEntries) switch
        {
            ["STARTED"] => new ProcessCondition(isExit: false, null, comparison),
            ["EXITED"] => new ProcessCondition(isExit: true, null, comparison),
            ["EXITED", "CODE", var text] when int.TryParse(
                text, CultureInfo.InvariantCulture, out var code) =>
                new ProcessCondition(isExit: true, code, comparison),
            _ => Fail($"process({arguments}) is unknown; allowed: process(STARTED), "
                + "process(EXITED), process(EXITED, code=N)"),
        };

    private WaitNode? FaultOf(string id, Comparison comparison) =>
        id == EntryCondition.AnyType || FaultCatalogue.Find(id) is not null
            ? new EntryCondition(JournalKind.Fault, id, [], comparison)
            : Fail($"\"{id}\" is no fault"
                + NearestName.Suggest(id, FaultCatalogue.All.Select(fault => fault.Id)));

    private WaitNode? CountOf(string arguments, Comparison? comparison)
    {
        if (InventoryCondition.FindKind(arguments) is { } kind)
        {
            return InventoryCondition.Parse(arguments, kind, out var fields) is { } problem
                    ? Fail(problem)
                : comparison is { } wanted ? new InventoryCondition(arguments, kind, fields, wanted)
                : Fail(NoComparison);
        }

        if (!Selector.TryParse(arguments, out var selector, out var error))
        {
            return Fail(error);
        }

        return selector!.Kind is null ? Fail("count(all) needs a kind, as in count(task(*))")
            : comparison is { } given ? new CountCondition(selector, given)
            : Fail(NoComparison);
    }

    private WaitNode? EntryOf(JournalKind kind, string arguments, Comparison comparison)
    {
        var parts = SplitAtCommas(arguments);
        if (FindTypeProblem(kind, parts[0]) is { } problem)
        {
            return Fail(problem);
        }

        var isSeverity = kind == JournalKind.Lint && Severities.Find(parts[0]) is not null;
        var type = isSeverity ? parts[0].ToLowerInvariant() : parts[0].ToUpperInvariant();
        var known = kind == JournalKind.Lint ? EntryCondition.LintFields
            : kind == JournalKind.Call && type == "ACCEPT" ? EntryCondition.AcceptFields
            : EntryCondition.Fields;
        var fields = new List<(string Field, Glob Glob)>();
        foreach (var part in parts.Skip(1))
        {
            var pair = part.Split('=', 2, StringSplitOptions.TrimEntries);
            if (pair.Length < 2 || !known.Contains(pair[0]))
            {
                return Fail($"\"{part}\" is not FIELD=GLOB; allowed fields: "
                    + string.Join(", ", known) + NearestName.Suggest(pair[0], known));
            }

            var glob = new Glob(Unquote(pair[1]));
            if (pair[0] == EntryCondition.State
                && !TaskStates.Any(state => EntryCondition.IsState(state, glob)))
            {
                return Fail($"\"{glob}\" is no state of a task"
                    + NearestName.Suggest(pair[1].ToUpperInvariant(), TaskStates));
            }

            // A never with a misspelt reason would pass. Other waits have always taken any.
            if (isOfScenario && pair[0] == EntryCondition.Reason
                && !Reasons.Any(reason => glob.Matches(reason, true)))
            {
                return Fail($"\"{glob}\" is no reason of an update"
                    + NearestName.Suggest(pair[1].ToUpperInvariant(), Reasons));
            }

            var operations = EnumNames<OfferOperationType>.All;
            if (pair[0] == EntryCondition.Operation
                && !operations.Any(operation => glob.Matches(operation, true)))
            {
                return Fail($"\"{glob}\" is no type of operation"
                    + NearestName.Suggest(pair[1].ToUpperInvariant(), operations));
            }

            fields.Add((pair[0], glob));
        }

        return new EntryCondition(kind, type, fields, comparison);
    }

    private static string? FindTypeProblem(JournalKind kind, string text)
    {
        if (kind == JournalKind.Lint)
        {
            return Severities.Find(text) is not null ? null
                : NearestName.Find(text, Severities.Names) is not null ? Severities.Explain(text)
                : LintCatalogue.FindProblem(text);
        }

        var types = kind == JournalKind.Event
            ? [.. EnumNames<EventType>.All, .. EnumNames<MasterEventType>.All]
            : EnumNames<CallType>.All;
        var type = text.ToUpperInvariant();
        return type == EntryCondition.AnyType || types.Contains(type)
            ? null
            : $"\"{text}\" is no type of {(kind == JournalKind.Event ? "event" : "call")}"
                + NearestName.Suggest(type, types);
    }

    /// <summary>Parses an operator and a number; both may be missing.</summary>
    private bool TryParseComparison(out Comparison? comparison)
    {
        comparison = null;
        SkipSpace();
        var sign = Array.Find(
            Comparison.Operators,
            symbol => string.CompareOrdinal(text, _at, symbol, 0, symbol.Length) == 0);
        if (sign is null)
        {
            return true;
        }

        _at += sign.Length;
        SkipSpace();
        var digits = TakeWhile(char.IsAsciiDigit);
        if (!int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            Fail($"{sign} needs a whole number");
            return false;
        }

        comparison = new(sign, number);
        return true;
    }

    /// <summary>The text between a pair of parentheses; it may contain others.</summary>
    private string? TakeArguments()
    {
        SkipSpace();
        if (_at == text.Length || text[_at] != '(')
        {
            return null;
        }

        var start = ++_at;
        var depth = 1;
        for (; _at < text.Length; _at++)
        {
            _at = EndOfQuote(text, _at);
            depth += text[_at] == '(' ? 1 : text[_at] == ')' ? -1 : 0;
            if (depth == 0)
            {
                return text[start.._at++].Trim();
            }
        }

        return null;
    }

    private static string[] SplitAtCommas(string arguments)
    {
        var (parts, start) = (new List<string>(), 0);
        for (var at = 0; at < arguments.Length; at = EndOfQuote(arguments, at) + 1)
        {
            if (arguments[at] == ',')
            {
                parts.Add(arguments[start..at].Trim());
                start = at + 1;
            }
        }

        return [.. parts, arguments[start..].Trim()];
    }

    private static string Unquote(string value) =>
        value.Length > 1 && EndOfQuote(value, 0) == value.Length - 1
            ? value[1..^1].Replace("\"\"", "\"", StringComparison.Ordinal)
            : value.Trim('"');

    /// <summary>Where a value in quotes ends; see <see cref="QuotedText"/>.</summary>
    /// <returns>
    /// The given place if none begins there: a quote within a word is ordinary text.
    /// </returns>
    private static int EndOfQuote(string text, int start)
    {
        if (text[start] != '"' || text.AsSpan(0, start).TrimEnd() is [.., not ('(' or ',' or '=')])
        {
            return start;
        }

        for (var at = text.IndexOf('"', start + 1); at >= 0; at = text.IndexOf('"', at + 2))
        {
            if (at + 1 == text.Length || text[at + 1] != '"')
            {
                return at;
            }
        }

        return start;
    }

    private bool TakeWord(string word)
    {
        SkipSpace();
        var end = _at + word.Length;
        var isThere = text.AsSpan(_at).StartsWith(word, StringComparison.Ordinal)
            && (end == text.Length || !char.IsAsciiLetterOrDigit(text[end]));
        _at = isThere ? end : _at;
        return isThere;
    }

    private void SkipSpace() => TakeWhile(char.IsWhiteSpace);

    private string TakeWhile(Func<char, bool> isWanted)
    {
        var start = _at;
        while (_at < text.Length && isWanted(text[_at]))
        {
            _at++;
        }

        return text[start.._at];
    }

    private WaitNode? Fail(string error)
    {
        Error = error;
        return null;
    }
}
