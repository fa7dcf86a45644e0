namespace MesosMock.Simulation.Journal;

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

    public static readonly string[] Fields =
        ["framework", "agent", "task", State, Reason, "subject", "detail"];

    public static readonly string[] AcceptFields = [.. Fields, Operation];

    public static readonly string[] LintFields = ["framework", "detail"];

    private int _count;
    private bool _hasMissed;
    private (int Fields, string? Text) _nearest;

    public override void Observe(in JournalEntry entry)
    {
        if (!IsKind(entry) || !IsType(entry))
        {
            return;
        }

        var matches = 0;
        foreach (var (field, glob) in fields)
        {
            matches += Matches(entry, field, glob) ? 1 : 0;
        }

        if (matches == fields.Count)
        {
            _count++;
        }
        else if (matches >= _nearest.Fields)
        {
            _nearest = (matches, entry.Text);
        }
    }

    public override void Miss() => _hasMissed = true;

    public override bool? IsMet(in WaitFacts facts) => IsMet();

    public override IEnumerable<string> DescribeUnmet() => IsMet() switch
    {
        true => [],
        null =>
        [
            $"whether {this} came {comparison} times is not known: the journal has forgotten its "
                + "first entries (wait with after, or let [journal] keep more)",
        ],
        _ =>
        [
            $"{this} came {_count} times, not {comparison}"
                + (_nearest.Text is { } nearest ? $"; nearest: {nearest}" : ""),
        ],
    };

    public override string ToString() =>
        $"{kind.ToString().ToLowerInvariant()}({type}"
        + string.Concat(fields.Select(condition => $", {condition.Field}={condition.Glob}")) + ")";

    private bool IsKind(in JournalEntry entry) => kind switch
    {
        JournalKind.Event => entry.Kind is JournalKind.Event or JournalKind.Publish,
        JournalKind.Fault =>
            entry.Kind == kind && entry.State == EnumNames<FaultMoment>.Name(FaultMoment.Fired),
        _ => entry.Kind == kind,
    };

    /// <summary>Findings are named by their rule, or by a severity that they reach.</summary>
    private bool IsType(in JournalEntry entry) =>
        kind != JournalKind.Lint ? type == AnyType || entry.Type == type
        : Severities.Find(type) is { } least ? Severities.Find(entry.State) >= least
        : new Glob(type).Matches(entry.Type);

    private bool? IsMet() =>
        _hasMissed ? comparison.HoldsFrom(_count) : comparison.Holds(_count);

    private static bool Matches(in JournalEntry entry, string field, Glob glob) => field switch
    {
        "framework" => glob.Matches(entry.Framework),
        "agent" => glob.Matches(entry.Agent) || glob.Matches(ShortIdOf(entry.Agent)),
        "task" => glob.Matches(entry.Task),
        State => IsState(entry.State, glob),
        Reason =>
            glob.Matches(entry.Reason, true)
            || glob.Matches(Without("REASON_", entry.Reason), true),
        Operation => entry.Operations.Matches(glob),
        "subject" => glob.Matches(entry.Subject),
        _ => glob.Matches(entry.Detail),
    };

    /// <summary>Whether a state matches a pattern, with or without <c>TASK_</c>.</summary>
    public static bool IsState(string? state, Glob glob) =>
        glob.Matches(state, true) || glob.Matches(Without("TASK_", state), true);

    private static string? ShortIdOf(string? id) => id is null ? null : SelectorMatcher.Suffix(id);

    private static string? Without(string prefix, string? text) =>
        text is not null && text.StartsWith(prefix, StringComparison.Ordinal)
            ? text[prefix.Length..]
            : text;
}
