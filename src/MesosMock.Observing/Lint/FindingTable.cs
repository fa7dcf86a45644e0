namespace MesosMock.Observing.Lint;

/// <summary>The findings that are kept, and those that are not logged yet.</summary>
internal sealed class FindingTable(Observers observers, LintOptions options)
{
    // An ignored finding ranks below every severity.
    private const int IgnoredRank = -1;

    // Limits the texts in a lint finding, since frameworks choose ids and texts of any length.
    private const int TextLengthMax = 500;

    private readonly Dictionary<(string Rule, string Owner, string Subject), Finding> _kept = [];

    // The number of kept findings of each kind. A kind is one rule for one framework.
    private readonly Dictionary<(string Rule, string Owner), int> _countsByKind = [];
    private readonly List<LintNews> _news = [];
    private readonly (Glob Rule, Glob Framework)[] _ignored =
        [.. options.Ignore.Select(ParseIgnorePattern)];

    private long _lastNumber;
    private long _dropped;
    private LintView? _view;

    // A lower bound on the severity rank of the findings that may be evicted. It saves a search
    // when the table is full.
    private int _lowestRank = IgnoredRank;

    public LintView View => _view ??= CreateView();

    /// <summary>Whether some rule has several findings for one framework.</summary>
    private bool HasRepeatedKinds => _countsByKind.Count < _kept.Count;

    private IClusterFacts Cluster => observers.Cluster;

    /// <param name="rule">The rule.</param>
    /// <param name="owner">Identifies the framework: its id, or its name if it has no id.</param>
    /// <param name="name">The framework's name.</param>
    /// <param name="claim">What the rule has seen.</param>
    public void Add(LintRuleInfo rule, string owner, string name, Claim claim)
    {
        if (rule.DependsOnTime && observers.TimeLimits.AreOff)
        {
            return;
        }

        _view = null;
        var key = (rule.Id, owner, Truncate(claim.Subject));
        var existing = _kept.GetValueOrDefault(key);
        var severity = claim.Severity ?? rule.Severity;
        var isNews = existing is null || severity > existing.Severity;
        var finding = existing is null || isNews
            ? Create(rule, name, claim, existing)
            : existing with
            {
                Count = existing.Count + 1,
                Last = Cluster.Now,
                LastEntry = Cluster.Journal.Last,
            };
        if (observers.Stories.IsOn)
        {
            var thisTime = finding with { Waited = claim.Waited };
            observers.Stories.OnFinding(thisTime, claim.Evidence);
        }

        if (existing is null)
        {
            var kind = (rule.Id, owner);
            if (!TryMakeRoom(finding, kind))
            {
                return;
            }

            _countsByKind[kind] = _countsByKind.GetValueOrDefault(kind) + 1;
            _lowestRank = Math.Min(_lowestRank, RankOf(finding));
        }

        if (isNews)
        {
            finding = finding with { Entries = CopyEntries(finding.Evidence) };
        }

        _kept[key] = finding;
        var isWorthLogging = isNews || finding.Count is 10 or 100 or 1000;
        if (isWorthLogging && !finding.IsIgnored)
        {
            _news.Add(new LintNews(finding, IsRepetition: !isNews));
        }
    }

    /// <summary>Drops a framework's findings that depend on time, and are new since a moment.
    /// </summary>
    public void WithdrawThoseOfTime(string owner, Instant since)
    {
        var rules = LintCatalogue.All.Where(rule => rule.DependsOnTime).Select(rule => rule.Id);
        var withdrawn = _kept
            .Where(entry => entry.Key.Owner == owner && entry.Value.First >= since)
            .Where(entry => rules.Contains(entry.Key.Rule))
            .ToList();
        foreach (var (key, finding) in withdrawn)
        {
            Remove(key);
            foreach (var story in observers.Stories.Drafts)
            {
                story.Withdraw(finding);
            }
        }
    }

    public IReadOnlyList<LintNews> TakeNews()
    {
        var taken = _news.ToArray();
        _news.Clear();
        return taken;
    }

    /// <summary>Parses a lint ignore pattern: <c>RULE</c> or <c>RULE@FRAMEWORK</c>.</summary>
    private static (Glob Rule, Glob Framework) ParseIgnorePattern(string text)
    {
        var parts = text.Split('@', 2);
        var framework = parts.Length > 1 ? parts[1] : "*";
        return (new Glob(parts[0]), new Glob(framework));
    }

    /// <summary>The part of a truncated text that was kept; null if the text was not
    /// truncated.</summary>
    public static string? StartOfTruncated(string text)
    {
        var isTruncated = text.Length >= TextLengthMax && text.EndsWith(TextLengths.Mark);
        return isTruncated ? text[..^1] : null;
    }

    private static int RankOf(Finding finding) =>
        finding.IsIgnored ? IgnoredRank : (int)finding.Severity;

    private static string Truncate(string text) => TextLengths.Clip(text, TextLengthMax);

    /// <summary>Copies the journal entries of a finding's evidence, so that they outlast the
    /// journal. The copies lack private parts, since everybody may read a finding, and long texts
    /// are cut.</summary>
    private JournalEntry[] CopyEntries(IReadOnlyList<long> evidence) =>
    [
        .. evidence.Select(Cluster.Journal.Find).OfType<JournalEntry>()
            .Select(entry => entry.WithoutPrivateParts() with { LaunchedNames = [] })
            .Select(entry => LargeEntries.Clip(entry, TextLengthMax)),
    ];

    private LintView CreateView()
    {
        var worstFirst = _kept.Values.OrderByDescending(RankOf).ThenBy(finding => finding.Number);
        return new LintView([.. worstFirst], _dropped, IsEnabled: true);
    }

    public bool IsIgnored(LintRuleInfo rule, string name) => _ignored.Any(pattern =>
        pattern.Rule.Matches(rule.Id, ignoreCase: true) && pattern.Framework.Matches(name));

    /// <summary>A finding that replaces a milder one keeps its number, count and first time.
    /// </summary>
    private Finding Create(LintRuleInfo rule, string name, Claim claim, Finding? milder) => new()
    {
        Number = milder?.Number ?? ++_lastNumber,
        Rule = rule.Id,
        Severity = claim.Severity ?? rule.Severity,
        Framework = Truncate(name),
        Subject = Truncate(claim.Subject),
        Message = Truncate(claim.Message),
        Remedy = claim.Remedy ?? rule.Remedy,
        Source = rule.Source,
        Count = milder?.Count ?? 1,
        First = milder?.First ?? Cluster.Now,
        Waited = milder?.Waited ?? claim.Waited,
        Last = Cluster.Now,
        LastEntry = Cluster.Journal.Last,
        Evidence = [.. claim.Evidence.Where(entry => entry > 0).Distinct().Order()],
        IsIgnored = IsIgnored(rule, name),
    };

    /// <summary>
    /// A full table drops the newest of its least severe findings, which may be the new one. It
    /// keeps one finding for each rule and framework if it can, so that no broken rule looks clean.
    /// </summary>
    private bool TryMakeRoom(Finding finding, (string Rule, string Owner) kind)
    {
        if (_kept.Count < LintView.FindingsMax)
        {
            return true;
        }

        _dropped++;
        var mustBeKept = !_countsByKind.ContainsKey(kind) && HasRepeatedKinds;
        var mayDisplace = mustBeKept || RankOf(finding) > _lowestRank;
        return mayDisplace && TryDropMildestFor(finding, mustBeKept);
    }

    private bool TryDropMildestFor(Finding finding, bool mustBeKept)
    {
        var candidates = _kept.AsEnumerable();
        if (HasRepeatedKinds)
        {
            candidates = candidates.Where(
                entry => _countsByKind[(entry.Key.Rule, entry.Key.Owner)] > 1);
        }

        // Evict the least severe finding, and among equals the newest.
        var (key, mildest) = candidates
            .OrderBy(entry => RankOf(entry.Value))
            .ThenByDescending(entry => entry.Value.Number)
            .First();
        _lowestRank = RankOf(mildest);
        if (!mustBeKept && RankOf(finding) <= _lowestRank)
        {
            return false;
        }

        Remove(key);
        return true;
    }

    private void Remove((string Rule, string Owner, string Subject) key)
    {
        var kind = (key.Rule, key.Owner);
        _countsByKind[kind]--;
        if (_countsByKind[kind] == 0)
        {
            _countsByKind.Remove(kind);
        }

        _kept.Remove(key);
        _view = null;
    }
}

/// <summary>A mistake that a lint rule has seen.</summary>
/// <param name="Subject">The claim's subject; empty for the framework itself.</param>
/// <param name="Message">What happened.</param>
/// <param name="Evidence">Numbers of entries of the journal; 0 for none.</param>
internal sealed record Claim(string Subject, string Message, params long[] Evidence)
{
    /// <summary>The finding's severity; null for that of its lint rule.</summary>
    public Severity? Severity { get; init; }

    /// <summary>The finding's remedy; null for that of its lint rule.</summary>
    public string? Remedy { get; init; }

    /// <summary>The real time that the rule has given the framework, such as 2 min for a RECONCILE.
    /// All that time, <see cref="WatchedFramework.IsWaiting"/> must have been true.</summary>
    public TimeSpan Waited { get; init; }
}

/// <summary>A finding that is new or worse, or that happened for the 10th, 100th or 1000th time.
/// </summary>
/// <param name="Finding">The finding.</param>
/// <param name="IsRepetition">Whether only the finding's count is new.</param>
internal sealed record LintNews(Finding Finding, bool IsRepetition);
