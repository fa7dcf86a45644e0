using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

/// <summary>What a fault does with an event to a scheduler.</summary>
/// <param name="Event">The event that is sent instead; null for none.</param>
/// <param name="Damage">How the event's bytes are corrupted; null for not at all.</param>
internal readonly record struct EventVerdict(Event? Event, RecordDamage? Damage = null)
{
    public static EventVerdict Drop => default;

    public static EventVerdict Pass(Event message) => new(message);
}
