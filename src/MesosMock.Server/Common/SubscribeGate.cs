using MesosMock.Protocol.V1;

namespace MesosMock.Server.Common;

/// <summary>Decides on a SUBSCRIBE before the cluster sees it, and may keep it waiting.</summary>
/// <param name="info">The framework.</param>
/// <param name="isKnown">Whether the cluster has a framework with that id.</param>
/// <returns>False if the id is of an earlier cluster, and is to be refused.</returns>
internal delegate Task<bool> SubscribeGate(FrameworkInfo info, bool isKnown);
