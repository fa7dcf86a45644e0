namespace MesosMock.Simulation.Expressions;

/// <summary>
/// Counts events, calls, refusals, findings or the firings of a fault:
/// <c>event(UPDATE, task=web-*, state=FAILED)</c>.
/// </summary>
internal sealed class EntryCondition(
    JournalKind kind,
    string type,
    IReadOnlyList<(string Field, Glob Glob)> fields,
    Comparison comparison) : WaitNode
{
    public const string AnyType = "*";

    public const string State = "state";

    public const string Reason = "reason";

    public const string Operation = "operation";

    public const string Framework = "framework";

    public const string Agent = "agent";

    public const string Task = "task";

    public const string Name = "name";

    public const string Detail = "detail";

    public static readonly string[] Fields =
        [Framework, Agent, Task, Name, State, Reason, "subject", Detail];

    public static readonly string[] AcceptFields = [.. Fields, Operation];

    public static readonly string[] LintFields = [Framework, Detail];

    private static readonly Glob AnyValue = new("*");

    // The fields that an entry of this type has had a value for.
    private readonly HashSet<string> _presentFields = [];
    private bool _hasSeenType;
    private bool _hasMissedEntries;

    // The journal entry that came closest to matching the wait condition, and how many of its
    // fields matched.
    private string? _nearestText;
    private int _nearestMatches;

    public string Type => type;

    public int Count { get; private set; }

    /// <summary>The framework whose entries count unless the condition names one; null for any.
    /// </summary>
    public string? Subject { get; set; }

    /// <summary>The last entry that the condition has counted; null for none.</summary>
    public JournalEntry? Last { get; private set; }

    public void Reset() => Count = 0;

    /// <summary>Whether the condition counts calls or events, by no other fields than these.
    /// </summary>
    public bool IsMessageWithOnly(string[] allowed) =>
        kind is JournalKind.Call or JournalKind.Event
        && fields.All(pair => allowed.Contains(pair.Field))
        && fields.DistinctBy(pair => pair.Field).Count() == fields.Count;

    /// <returns>Null if the condition does not ask for that field.</returns>
    public string? FindPattern(string field) =>
        fields.Where(pair => pair.Field == field).Select(pair => pair.Glob.Text).FirstOrDefault();

    /// <summary>Counts a call or event if any of its tasks matches the wait condition.</summary>
    /// <param name="perTask">The message, once for each of its tasks.</param>
    public bool TryCount(IEnumerable<JournalEntry> perTask)
    {
        var countBefore = Count;
        foreach (var message in perTask)
        {
            Observe(message);
            if (Count > countBefore)
            {
                return true;
            }
        }

        return false;
    }

    public override void Observe(in JournalEntry entry)
    {
        if (!IsKind(entry) || !IsType(entry) || IsOfOtherFramework(entry))
        {
            return;
        }

        _hasSeenType = true;
        var matches = 0;
        foreach (var (field, glob) in fields)
        {
            if (Matches(entry, field, glob))
            {
                matches++;
            }

            if (!_presentFields.Contains(field) && Matches(entry, field, AnyValue))
            {
                _presentFields.Add(field);
            }
        }

        if (matches == fields.Count)
        {
            Count++;
            Last = entry;
            return;
        }

        // The part that would have matched may be the one that was cut.
        _hasMissedEntries |= entry.IsShortened;
        if (matches >= _nearestMatches)
        {
            _nearestMatches = matches;
            _nearestText = entry.Text;
        }
    }

    public override void Miss() => _hasMissedEntries = true;

    public override Truth Evaluate(in WaitFacts facts) => CompareCount();

    public override IEnumerable<Unmet> FindUnmet()
    {
        var truth = CompareCount();
        if (truth == Truth.Unknown)
        {
            yield return new Unmet(
                $"whether {this} came {comparison} times is not known: the journal has "
                + "forgotten its first entries (wait with after, or let [journal] keep more)");
        }
        else if (truth == Truth.False)
        {
            var seen = $"{this} came {Count} times, not {comparison}";
            var text = _nearestText is null ? seen : $"{seen}; nearest: {_nearestText}";
            yield return new Unmet(text)
            {
                Seen = seen,
                Nearest = _nearestText,
                EntryCount = Count,
            };
        }
    }

    public override IEnumerable<Unmatched> FindUnmatched(KnownNames known, bool mustHold)
    {
        if (Count > 0 || comparison.Holds(0) != mustHold)
        {
            return [];
        }

        return fields.Select(pair => FindUnmatched(pair.Field, pair.Glob, known))
            .OfType<Unmatched>();
    }

    public override string ToString()
    {
        var function = kind.ToString().ToLowerInvariant();
        var arguments = fields.Select(pair => $"{pair.Field}={pair.Glob}").Prepend(type);
        return $"{function}({string.Join(", ", arguments)})";
    }

    private Unmatched? FindUnmatched(string field, Glob glob, KnownNames known)
    {
        // An update may lack a reason, and so may all updates of a run.
        var isAbsent = _hasSeenType && !_presentFields.Contains(field)
            && type != AnyType && field is not (Reason or Operation);
        if (isAbsent)
        {
            var other = field == Task && type == "ACCEPT" ? $"{Name}={glob}" : null;
            return new($"{field}={glob}", $"no {type} has had that field", other);
        }

        return known.FindUnmatched(field, glob);
    }

    private bool IsOfOtherFramework(in JournalEntry entry) =>
        Subject is not null && entry.Framework is { } name && name != Subject
        && !fields.Any(pair => pair.Field == Framework);

    private bool IsKind(in JournalEntry entry) => kind switch
    {
        JournalKind.Event => entry.Kind is JournalKind.Event or JournalKind.Publish,
        JournalKind.Fault => entry.FaultMoment == FaultMoment.Fired,
        _ => entry.Kind == kind,
    };

    /// <summary>A wait condition names lint findings by their rule, or by a severity that they
    /// reach.</summary>
    private bool IsType(in JournalEntry entry)
    {
        if (kind != JournalKind.Lint)
        {
            return type == AnyType || entry.Type == type;
        }

        if (Severities.Find(type) is { } least)
        {
            return Severities.Find(entry.State) is { } severity && severity >= least;
        }

        return new Glob(type).Matches(entry.Type);
    }

    private Truth CompareCount() =>
        _hasMissedEntries ? comparison.EvaluateAtLeast(Count) : ToTruth(comparison.Holds(Count));

    private static bool Matches(in JournalEntry entry, string field, Glob glob) => field switch
    {
        Framework => glob.Matches(entry.Framework),
        Agent => glob.Matches(entry.Agent) || glob.Matches(ShortIdOf(entry.Agent)),
        Task => glob.Matches(entry.Task) || entry.Label?.IsCalled(glob.Text) is true,
        Name => glob.Matches(entry.TaskName)
            || entry.LaunchedNames.Any(name => glob.Matches(name)),
        State => IsState(entry.State, glob),
        Reason => MatchesName(entry.Reason, "REASON_", glob),
        Operation => entry.Operations.Matches(glob),
        "subject" => glob.Matches(entry.Subject),
        _ => glob.Matches(entry.Detail),
    };

    /// <summary>Whether a state matches a pattern, with or without <c>TASK_</c>.</summary>
    public static bool IsState(string? state, Glob glob) => MatchesName(state, "TASK_", glob);

    private static string? ShortIdOf(string? id) => id is null ? null : SelectorMatcher.Suffix(id);

    private static bool MatchesName(string? name, string prefix, Glob glob) =>
        glob.Matches(name, ignoreCase: true)
        || (name is not null && name.StartsWith(prefix, StringComparison.Ordinal)
            && glob.Matches(name[prefix.Length..], ignoreCase: true));
}
