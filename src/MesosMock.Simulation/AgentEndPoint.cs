namespace MesosMock.Simulation;

/// <summary>An address and a port that an agent listens on.</summary>
/// <param name="Ip">An IPv4 or IPv6 literal.</param>
/// <param name="Port">1 to 65535.</param>
internal sealed record AgentEndPoint(string Ip, int Port);
