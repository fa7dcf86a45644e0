namespace MesosMock.Snapshots.Views;

/// <summary>
/// Gives a console access to a running cluster. No call blocks. Answers come on any thread, and
/// none comes after the simulator has failed.
/// </summary>
internal interface IClusterConsole
{
    /// <summary>Takes a snapshot of the cluster.</summary>
    /// <param name="take">Receives the snapshot.</param>
    void TakeView(Action<ObservedView> take);

    /// <summary>Reports which lines of the action language would be refused now.</summary>
    /// <param name="lines">The lines; none of them is run.</param>
    /// <param name="take">Receives the refusal of each line, in order; null for a line that can
    /// run.</param>
    void FindRefusals(IReadOnlyList<string> lines, Action<IReadOnlyList<ActionRefusal?>> take);

    /// <summary>Reports what lines of the action language would do now.</summary>
    /// <param name="lines">The lines; none of them is run.</param>
    /// <param name="take">Receives a few words for each line, in order, such as <c>restarts S2: 4
    /// tasks run on</c>; null if the effect is uncertain, or if the line would be refused.</param>
    void Forecast(IReadOnlyList<string> lines, Action<IReadOnlyList<string?>> take);

    /// <summary>Runs a line of the action language.</summary>
    /// <param name="line">The line.</param>
    /// <param name="take">Receives the reply, with <see cref="ReplyContent.Action"/> or
    /// <see cref="ReplyContent.Refusal"/>.</param>
    void Act(string line, Action<CallReply> take);

    /// <summary>Like <see cref="Act"/>, for a line that the user has not typed.</summary>
    void ActForKey(string line, Action<CallReply> take);
}

/// <summary>Gives readers access to the journal of the cluster.</summary>
internal interface IClusterJournal
{
    /// <summary>The number of the newest journal entry; 0 before the first.</summary>
    long Last { get; }

    /// <summary>Copies the journal's kept entries, oldest first.</summary>
    /// <param name="after">Only entries with a higher number.</param>
    /// <param name="entries">Receives as many entries as fit.</param>
    /// <returns>The number of entries copied.</returns>
    int Read(long after, Span<JournalEntry> entries);

    /// <summary>Reads the journal's kept entries, oldest first.</summary>
    /// <param name="after">Only entries with a higher number.</param>
    /// <param name="limit">The most entries to read.</param>
    IReadOnlyList<JournalEntry> Read(long after, int limit)
    {
        var entries = new JournalEntry[limit];
        var count = Read(after, entries);
        return new ArraySegment<JournalEntry>(entries, 0, count);
    }
}

/// <summary>Gives readers access to the calls and events on the wire.</summary>
internal interface IClusterTraffic
{
    /// <summary>Starts to capture calls and events; before that none is kept. If there are very
    /// many in a second, some are only counted.</summary>
    void Watch();

    /// <summary>The number of calls and events since the capture of traffic began.</summary>
    TrafficTotals Totals { get; }

    /// <summary>How many calls and events the traffic capture counted but did not keep.</summary>
    long Missed { get; }

    /// <summary>The number of the oldest call or event in the traffic capture; the next number if
    /// it is empty.</summary>
    long First { get; }

    /// <summary>Reads the captured calls and events, oldest first.</summary>
    /// <param name="after">Only messages with a higher number.</param>
    IReadOnlyList<TrafficRecord> Read(long after);
}
