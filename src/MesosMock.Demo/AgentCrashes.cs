namespace MesosMock.Demo;

/// <summary>
/// Remembers agents on which several tasks crashed. They are avoided for some time.
/// </summary>
internal sealed class AgentCrashes
{
    private const int CrashesMax = 3;
    private static readonly TimeSpan AvoidTime = TimeSpan.FromSeconds(30);

    private readonly Dictionary<string, (int Count, TimeSpan Last)> _crashes =
        new(StringComparer.Ordinal);

    public bool IsAvoided(string agentId, TimeSpan now) =>
        _crashes.TryGetValue(agentId, out var crashes)
        && crashes.Count >= CrashesMax
        && now < crashes.Last + AvoidTime;

    public void Add(string agentId, TimeSpan now)
    {
        var earlier = _crashes.GetValueOrDefault(agentId);
        _crashes[agentId] = (Count: earlier.Count + 1, Last: now);
    }
}
