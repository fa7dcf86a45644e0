namespace MesosMock.Simulation.Lint;

/// <summary>The findings that are kept, and those that are not logged yet.</summary>
internal sealed class FindingTable(Simulator simulator, LintOptions options)
{
    // Frameworks choose ids and texts of any length.
    private const int TextLengthMax = 500;

    private readonly Dictionary<(string Rule, string Owner, string Subject), Finding> _kept = [];
    private readonly Dictionary<(string Rule, string Owner), int> _kinds = [];
    private readonly List<LintNews> _news = [];
    private readonly (Glob Rule, Glob Framework)[] _ignored =
    [
        .. options.Ignore.Select(text => text.Split('@', 2))
            .Select(parts => (new Glob(parts[0]), new Glob(parts.ElementAtOrDefault(1) ?? "*"))),
    ];

    private long _numbers;
    private long _dropped;
    private LintView? _view;

    // No finding that may go is milder than this. It spares a full table the search for one.
    private int _mildest = -1;

    public LintView View => _view ??= new(
        [.. _kept.Values.OrderByDescending(RankOf).ThenBy(finding => finding.Number)],
        _dropped,
        IsEnabled: true);

    /// <param name="rule">The rule.</param>
    /// <param name="owner">What tells frameworks apart: the id, or the name without one.</param>
    /// <param name="name">The framework's name.</param>
    /// <param name="claim">What the rule has seen.</param>
    public void Add(LintRuleInfo rule, string owner, string name, Claim claim)
    {
        _view = null;
        var key = (rule.Id, owner, Cut(claim.Subject));
        var known = _kept.GetValueOrDefault(key);
        var severity = claim.Severity ?? rule.Severity;
        var isNews = known is null || severity > known.Severity;
        var finding = (isNews ? Create(rule, name, claim, severity) : known!) with // else known
        {
            Number = known?.Number ?? ++_numbers,
            Count = (known?.Count ?? 0) + (isNews && known is not null ? 0 : 1),
            First = known?.First ?? simulator.Now,
            Last = simulator.Now,
            LastEntry = simulator.Journal.Last,
        };
        if (simulator.Stories.IsOn)
        {
            simulator.Stories.OnFinding(finding, claim.Evidence.Append(0).Max());
        }

        if (known is null && !MakeRoom(finding, (rule.Id, owner)))
        {
            return;
        }

        _kept[key] = finding;
        if (!finding.IsIgnored && (isNews || finding.Count is 10 or 100 or 1000))
        {
            _news.Add(new(finding, IsRepetition: !isNews));
        }
    }

    public IReadOnlyList<LintNews> TakeNews()
    {
        LintNews[] taken = _news.Count == 0 ? [] : [.. _news];
        _news.Clear();
        return taken;
    }

    private static int RankOf(Finding finding) => finding.IsIgnored ? -1 : (int)finding.Severity;

    private static string Cut(string text) =>
        text.Length <= TextLengthMax ? text
        : char.IsLowSurrogate(text[TextLengthMax]) ? $"{text[..(TextLengthMax - 1)]}…"
        : $"{text[..TextLengthMax]}…";

    private Finding Create(LintRuleInfo rule, string name, Claim claim, Severity severity) => new()
    {
        Number = 0,
        Rule = rule.Id,
        Severity = severity,
        Framework = Cut(name),
        Subject = Cut(claim.Subject),
        Message = Cut(claim.Message),
        Remedy = claim.Remedy ?? rule.Remedy,
        Source = rule.Source,
        Count = 0,
        First = default,
        Last = default,
        LastEntry = 0,
        Evidence = [.. claim.Evidence.Where(entry => entry > 0).Distinct().Order()],
        IsIgnored = _ignored.Any(
            pattern => pattern.Rule.Matches(rule.Id, ignoreCase: true)
                && pattern.Framework.Matches(name)),
    };

    /// <summary>
    /// In a full table the newest of the least severe goes, maybe the new one. But each rule keeps
    /// one finding for each framework as long as it can: no broken rule may look clean.
    /// </summary>
    private bool MakeRoom(Finding finding, (string Rule, string Owner) kind)
    {
        if (_kept.Count >= LintView.FindingsMax)
        {
            _dropped++;
            var isFirst = !_kinds.ContainsKey(kind) && _kinds.Count < _kept.Count;
            if ((!isFirst && RankOf(finding) <= _mildest) || !TryDrop(finding, isFirst))
            {
                return false;
            }
        }

        _kinds[kind] = _kinds.GetValueOrDefault(kind) + 1;
        _mildest = Math.Min(_mildest, RankOf(finding));
        return true;
    }

    private bool TryDrop(Finding finding, bool isFirst)
    {
        var hasSiblings = _kinds.Count < _kept.Count;
        var (key, last) = _kept
            .Where(entry => !hasSiblings || _kinds[(entry.Key.Rule, entry.Key.Owner)] > 1)
            .MinBy(entry => (RankOf(entry.Value), -entry.Value.Number));
        _mildest = RankOf(last);
        if (!isFirst && RankOf(finding) <= _mildest)
        {
            return false;
        }

        if (--_kinds[(key.Rule, key.Owner)] == 0)
        {
            _kinds.Remove((key.Rule, key.Owner));
        }

        return _kept.Remove(key);
    }
}

/// <summary>What a rule has seen.</summary>
/// <param name="Subject">What it is about; empty for the framework itself.</param>
/// <param name="Message">What happened.</param>
/// <param name="Evidence">Numbers of entries of the journal; 0 for none.</param>
internal sealed record Claim(string Subject, string Message, params long[] Evidence)
{
    /// <summary>Null for that of the rule.</summary>
    public Severity? Severity { get; init; }

    /// <summary>Null for that of the rule.</summary>
    public string? Remedy { get; init; }
}

/// <summary>A finding that is new or worse, or that happened for the 10th, 100th or 1000th time.
/// </summary>
/// <param name="Finding">The finding.</param>
/// <param name="IsRepetition">Whether only its count is new.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LintNews(Finding Finding, bool IsRepetition);
