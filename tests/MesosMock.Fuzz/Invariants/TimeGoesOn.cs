namespace MesosMock.Fuzz.Invariants;

/// <summary>Time never goes backwards, and nothing that is due is left unprocessed.</summary>
internal sealed class TimeGoesOn(World world) : Rule(world)
{
    private Instant _last = world.Cluster.Now;

    public override void AfterStep()
    {
        var now = World.Cluster.Now;
        World.Require(now >= _last, $"the time fell from {_last} to {now}");
        World.Require(
            World.Cluster.NextDue is not { } due || due >= now,
            $"a timer is due at {World.Cluster.NextDue}, before {now}");
        _last = now;
    }
}
