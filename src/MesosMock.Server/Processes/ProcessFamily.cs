namespace MesosMock.Server.Processes;

/// <summary>
/// A started program, the leader, with its descendants: a framework, or a real task. A process is a
/// member if it is in the leader's session, has the family's mark in its environment, was a member
/// before, or has a parent that is a member. So a daemon is found, too, and so is a process with an
/// empty environment. Not for Windows.
/// </summary>
/// <param name="id">The id of the leader, and of its session and group if it has them.</param>
internal sealed class ProcessFamily(int id)
{
    // A member of another user cannot be stopped, and may start processes without end.
    private const int SearchesMax = 10;

    private readonly Lock _signalling = new();
    private ProcessEntry[] _members = [];
    private bool _isReleased;

    public int Id => id;

    /// <summary>A variable that only this family has, as <c>NAME=VALUE</c>; null for none.
    /// </summary>
    public string? Mark { get; init; }

    /// <summary>False to ask <c>ps</c>, which shows neither sessions nor marks.</summary>
    public bool UsesProc { get; init; } = OperatingSystem.IsLinux();

    /// <summary>For a leader that .NET reaps as soon as it exits, which frees its id. Any other
    /// stays a zombie until <see cref="Release"/>.</summary>
    public Func<bool> IsLeaderReaped { get; init; } = () => false;

    /// <summary>The members that lived at the last search.</summary>
    public IReadOnlyList<ProcessEntry> Members => _members;

    /// <summary>Whether the leader, its group or a known member still exists.</summary>
    public bool Exists => Send(Posix.SignalNone);

    // The id of a reaped leader is reused only once its group and its session are empty.
    private bool IsIdReused => IsLeaderReaped() && Posix.Signal(id, Posix.SignalNone);

    /// <summary>The members that a signal to the group does not reach.</summary>
    private IEnumerable<int> Outsiders => _members.Select(member => member.Id)
        .Where(member => member != id && Posix.GetGroup(member) != id);

    /// <summary>Searches the members of families, and sends each a signal. All families share each
    /// reading of the process table.</summary>
    public static void Signal(int signal, params ProcessFamily[] families)
    {
        if (signal == Posix.SignalStop || signal == Posix.SignalKill)
        {
            Stop(families);
        }
        else
        {
            // The search comes first, since a member that ends leaves its children without a trace.
            Search(families);
        }

        Array.ForEach(families, family => family.Send(signal));
    }

    /// <summary>Renews the <see cref="Members"/> of families.</summary>
    public static void Search(params ProcessFamily[] families)
    {
        var table = new Lazy<ProcessTable>(() => new(families[0].UsesProc));
        Array.ForEach(families, family => family.SearchIn(table));
    }

    public void SignalLeader(int signal)
    {
        lock (_signalling)
        {
            if (!_isReleased && !IsLeaderReaped())
            {
                Posix.Signal(id, signal);
            }
        }
    }

    /// <summary>Ends all signals. Call it before the leader is reaped.</summary>
    public void Release()
    {
        lock (_signalling)
        {
            _isReleased = true;
        }
    }

    /// <summary>A member may start another one before its signal arrives, so the search repeats
    /// until it finds none that was not stopped before.</summary>
    private static void Stop(ProcessFamily[] families)
    {
        // A group stops at once, while a search takes some milliseconds.
        Array.ForEach(families, family => family.SendToGroup(Posix.SignalStop));
        HashSet<int> stopped = [];
        for (var i = 0; i < SearchesMax && families.Length > 0; i++)
        {
            Search(families);
            families = Array.FindAll(families, family => !stopped.IsSupersetOf(family.Outsiders));
            Array.ForEach(families, family => family.Send(Posix.SignalStop));
            stopped.UnionWith(families.SelectMany(family => family.Outsiders));
        }
    }

    private void SearchIn(Lazy<ProcessTable> reading)
    {
        var ownsId = !IsLeaderReaped() || (UsesProc && !IsIdReused && ProcessTable.HasSession(id));
        if (!ownsId && _members is [])
        {
            return;
        }

        var table = reading.Value;
        if (table.ById.Count == 0)
        {
            // ps has failed, as at Ctrl-C. A stopped member must still get its next signal.
            return;
        }

        var known = _members
            .Where(member => table.ById.GetValueOrDefault(member.Id)?.Start == member.Start);
        var ofLeader = ownsId ? table.BySession[id].Concat(table.ByParent[id]) : [];
        var marked = Mark is null ? [] : table.FindStrays(Mark);
        HashSet<int> seen = [];
        var found = known.Concat(ofLeader).Concat(marked).Where(one => seen.Add(one.Id)).ToList();
        for (var i = 0; i < found.Count; i++)
        {
            found.AddRange(table.ByParent[found[i].Id].Where(child => seen.Add(child.Id)));
        }

        _members = [.. found];
    }

    /// <returns>Whether a process has got the signal.</returns>
    private bool Send(int signal)
    {
        lock (_signalling)
        {
            if (_isReleased)
            {
                return false;
            }

            // The leader comes first. Otherwise a shell might see its child end, and exit.
            var hasReached = SendToGroup(signal);
            foreach (var outsider in Outsiders)
            {
                hasReached |= Posix.Signal(outsider, signal);
            }

            return hasReached;
        }
    }

    private bool SendToGroup(int signal)
    {
        lock (_signalling)
        {
            if (_isReleased || IsIdReused)
            {
                return false;
            }

            // A negative id stands for the group. Without setsid, the leader has none.
            return Posix.Signal(-id, signal) || (!IsLeaderReaped() && Posix.Signal(id, signal));
        }
    }
}
