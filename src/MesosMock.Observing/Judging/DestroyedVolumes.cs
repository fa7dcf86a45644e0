namespace MesosMock.Observing.Judging;

/// <summary>When a framework has destroyed volumes. A new volume may get the id of an old one, and
/// is empty all the same.</summary>
internal sealed class DestroyedVolumes
{
    private const int VolumesMax = 10_000;

    private readonly LinkedDictionary<(AgentHost Host, string Id), Destroyed> _volumes = new();

    public bool WasDestroyed((AgentHost Host, string Id) volume, Instant since) =>
        _volumes.Find(volume)?.At >= since;

    public void OnDestroyed(Agent agent, ResourceSet volumes, Instant now)
    {
        foreach (var volume in Reservations.VolumesOf(agent, volumes))
        {
            _volumes.Remove(volume);
            _volumes.Add(volume, new(volume, now));
            if (_volumes.Count > VolumesMax && _volumes.First is { } oldest)
            {
                _volumes.Remove(oldest.Volume);
            }
        }
    }

    private sealed record Destroyed((AgentHost Host, string Id) Volume, Instant At);
}
