using MesosMock.Protocol;

namespace MesosMock.Simulation.Lint;

/// <summary>A rule about statuses that wait for their acknowledgement.</summary>
internal abstract class AcknowledgementRule : FrameworkRule
{
    private static readonly TimeSpan WarningAfter = Seconds(10);
    private static readonly TimeSpan ErrorAfter = Seconds(30);

    // One for each task or operation: its agent sends no other before this is acknowledged.
    private readonly Dictionary<string, Owed> _owed = [];

    /// <summary>The new stream gets them again, if they still matter.</summary>
    public override void OnSubscribed(SeenStream stream) => _owed.Clear();

    public override void OnTick(SeenStream stream)
    {
        if (Simulator.Masters.RefusesCallsOf(Framework.Record))
        {
            // The framework may have tried, and now waits for the status to come again.
            _owed.Clear();
        }

        foreach (var (id, owed) in _owed)
        {
            var waited = Framework.Since(owed.At);
            var isError = waited > ErrorAfter && _owed.Remove(id);
            if (!isError && (owed.IsWarned || waited <= WarningAfter))
            {
                continue;
            }

            var message = $"{Name} has not acknowledged {owed.State} of {id} for {Text(waited)}, "
                + "so later updates of it are held back";
            Report(new(id, message, owed.Entry)
            {
                Severity = isError ? Severity.Error : Severity.Warning,
            });
            if (!isError)
            {
                _owed[id] = owed with { IsWarned = true };
            }
        }
    }

    /// <summary>A status was sent; a copy that is sent again changes nothing.</summary>
    protected void Owe(string id, Bytes uuid, string state, long entry)
    {
        if ((!_owed.TryGetValue(id, out var owed) || owed.Uuid != uuid)
            && !Simulator.Masters.RefusesCallsOf(Framework.Record))
        {
            _owed[id] = new(uuid, state, Now, entry, IsWarned: false);
        }
    }

    /// <summary>The framework has tried to acknowledge, whatever became of its call.</summary>
    protected void Settle(string id, Bytes uuid)
    {
        if (_owed.Remove(id, out var owed) && owed.Uuid != uuid)
        {
            _owed.Add(id, owed);
        }
    }

    private readonly record struct Owed(
        Bytes Uuid, string State, TimeSpan At, long Entry, bool IsWarned);
}
