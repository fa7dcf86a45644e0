namespace MesosMock.Tests.Console;

/// <summary>Something that a test has switched on by a key.</summary>
/// <param name="Action">The name of its action.</param>
/// <param name="Target">The name of its target; empty for none.</param>
/// <param name="Badge">What the top line says of it.</param>
internal sealed record Switch(string Action, string Target, string Badge)
{
    /// <summary>Until this second it acts, unless a key ends it.</summary>
    public double SureUntil { get; set; } = double.MaxValue;

    /// <summary>From this second on it is over. Between the two, the cluster's draws or the
    /// framework decide.</summary>
    public double OverFrom { get; set; } = double.MaxValue;

    /// <summary>What the top line may say in place of the badge.</summary>
    public string OtherBadge { get; init; } = Badge;

    /// <summary>The switches of one slot cover each other, like two values of a ratio.</summary>
    public string? Slot { get; init; }

    public bool IsIn(IEnumerable<string> badges) =>
        badges.Any(badge => badge == Badge || badge == OtherBadge);
}

/// <summary>A test's own list of what it has switched on, which asks no code of the undo.</summary>
internal sealed class SwitchedOn
{
    private readonly List<Switch> _all = [];

    public Switch? Newest => _all.LastOrDefault();

    /// <summary>What the top line must list. A drain says that its agent is deactivated, too.
    /// </summary>
    public IEnumerable<Switch> Listed => _all.Where(one => !IsCovered(one));

    public bool Has(string action, string target) =>
        _all.Exists(one => one.Action == action && one.Target == target);

    public void Add(Switch added) => _all.Add(added);

    public void End(Predicate<Switch> ends) => _all.RemoveAll(ends);

    /// <summary>The switches may end at any time from now on.</summary>
    public void Doubt(Predicate<Switch> mayEnd, double from) =>
        _all.FindAll(mayEnd).ForEach(one => one.SureUntil = Math.Min(one.SureUntil, from));

    /// <summary>Drops what is over by now. Where the test cannot know, the top line decides.
    /// </summary>
    public void Advance(double now, string[] badges) => _all.RemoveAll(
        one => now >= one.OverFrom
            || (now >= one.SureUntil && !one.IsIn(badges) && !IsCovered(one)));

    private bool IsCovered(Switch one)
    {
        var later = _all.Skip(_all.FindIndex(other => ReferenceEquals(other, one)) + 1);
        return (one.Slot is not null && later.Any(other => other.Slot == one.Slot))
            || (one.Action == "agents deactivate" && Has("agents drain", one.Target));
    }
}
