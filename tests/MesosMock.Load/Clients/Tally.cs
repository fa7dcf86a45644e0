namespace MesosMock.Load.Clients;

/// <summary>The counters of one concurrent part of a load test. One thread writes them; any may
/// read.</summary>
internal sealed class Tally
{
    /// <summary>The number of tasks whose last expected update has arrived.</summary>
    public long Tasks { get; set; }

    public long Updates { get; set; }

    public long Offers { get; set; }

    public long Calls { get; set; }

    /// <summary>The number of task events that subscribers of the operator API received.</summary>
    public long WatcherEvents { get; set; }

    /// <summary>The number of refused calls, ERROR events and broken connections.</summary>
    public long Errors { get; set; }

    /// <summary>What the first error was; null if there was none.</summary>
    public string? FirstError { get; private set; }

    public void AddError(string error)
    {
        Errors++;
        FirstError ??= error;
    }

    /// <summary>Adds the counts of another tally.</summary>
    /// <param name="other">The other tally.</param>
    /// <param name="sign">1 to add the counts, or -1 to subtract them.</param>
    public void Add(Tally other, int sign = 1)
    {
        Tasks += sign * other.Tasks;
        Updates += sign * other.Updates;
        Offers += sign * other.Offers;
        Calls += sign * other.Calls;
        WatcherEvents += sign * other.WatcherEvents;
        Errors += sign * other.Errors;
        FirstError ??= other.FirstError;
    }
}
