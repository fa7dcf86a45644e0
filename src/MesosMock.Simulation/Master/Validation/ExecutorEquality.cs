using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Which executors a master considers the same (src/common/type_utils.cpp, operator== of
/// ExecutorInfo and of its parts): an absent field equals its default, the order of most lists does
/// not matter, and some fields are ignored.
/// </summary>
internal static class ExecutorEquality
{
    /// <summary>Compares two ExecutorInfos except for the shutdown grace period and the labels. The
    /// type must be absent in both, or the same.</summary>
    public static bool AreSame(ExecutorInfo left, ExecutorInfo right) =>
        left.Type == right.Type
        && left.ExecutorId == right.ExecutorId
        && (left.Data ?? default) == (right.Data ?? default)
        && ResourceSet.FromWire(left.Resources).Equals(ResourceSet.FromWire(right.Resources))
        && SameCommand(left.Command, right.Command)
        && OrEmpty(left.FrameworkId?.Value) == OrEmpty(right.FrameworkId?.Value)
        && OrEmpty(left.Name) == OrEmpty(right.Name)
        && OrEmpty(left.Source) == OrEmpty(right.Source)
        && SameContainer(left.Container, right.Container)
        && SameDiscovery(left.Discovery, right.Discovery);

    private static bool SameCommand(CommandInfo? left, CommandInfo? right) =>
        SameItems(left?.Uris, right?.Uris, keyOf: static uri =>
            (uri.Value, uri.Executable ?? false, uri.Extract, OrEmpty(uri.OutputFile)))
        && (left?.Arguments ?? default) == (right?.Arguments ?? default)
        && SameItems(
            left?.Environment?.Variables,
            right?.Environment?.Variables,
            keyOf: static variable => (variable.Name, OrEmpty(variable.Value)))
        && OrEmpty(left?.Value) == OrEmpty(right?.Value)
        && OrEmpty(left?.User) == OrEmpty(right?.User)
        && (left?.Shell ?? true) == (right?.Shell ?? true);

    /// <summary>In comparing executors' containers, neither networks nor limits nor the Mesos
    /// containerizer's part count.</summary>
    private static bool SameContainer(ContainerInfo? left, ContainerInfo? right) =>
        (left?.Type ?? ContainerInfoType.Docker) == (right?.Type ?? ContainerInfoType.Docker)
        && OrEmpty(left?.Hostname) == OrEmpty(right?.Hostname)
        && SameItems(left?.Volumes, right?.Volumes, keyOf: static volume =>
            (volume.ContainerPath, OrEmpty(volume.HostPath), volume.Mode))
        && SameDocker(left?.Docker, right?.Docker);

    private static bool SameDocker(ContainerInfoDockerInfo? left, ContainerInfoDockerInfo? right) =>
        OrEmpty(left?.Image) == OrEmpty(right?.Image)
        && (left?.Network ?? ContainerInfoDockerInfoNetwork.Host)
            == (right?.Network ?? ContainerInfoDockerInfoNetwork.Host)
        && (left?.Privileged ?? false) == (right?.Privileged ?? false)
        && (left?.ForcePullImage ?? false) == (right?.ForcePullImage ?? false)
        && SameItems(left?.PortMappings, right?.PortMappings, keyOf: static mapping =>
            (mapping.HostPort, mapping.ContainerPort, OrEmpty(mapping.Protocol)))
        && SameItems(left?.Parameters, right?.Parameters, keyOf: static parameter => parameter);

    private static bool SameDiscovery(DiscoveryInfo? left, DiscoveryInfo? right) =>
        (left?.Visibility ?? default) == (right?.Visibility ?? default)
        && OrEmpty(left?.Name) == OrEmpty(right?.Name)
        && OrEmpty(left?.Environment) == OrEmpty(right?.Environment)
        && OrEmpty(left?.Location) == OrEmpty(right?.Location)
        && OrEmpty(left?.Version) == OrEmpty(right?.Version)
        && SameItems(left?.Ports?.Items, right?.Ports?.Items, keyOf: static port =>
            (port.Number, OrEmpty(port.Name), OrEmpty(port.Protocol), port.Visibility ?? default))
        && SameItems(left?.Labels?.Items, right?.Labels?.Items, keyOf: static label =>
            (label.Key, OrEmpty(label.Value)));

    /// <summary>
    /// Whether two lists are as long as each other and each item of the first is in the second.
    /// Repeated items are not counted, as in Mesos.
    /// </summary>
    private static bool SameItems<TItem, TKey>(
        Repeated<TItem>? left, Repeated<TItem>? right, Func<TItem, TKey> keyOf)
    {
        var items = left ?? default;
        var others = right ?? default;
        if (items.Count != others.Count)
        {
            return false;
        }

        if (items.IsEmpty)
        {
            return true;
        }

        var otherKeys = others.Select(keyOf).ToHashSet();
        return otherKeys.IsSupersetOf(items.Select(keyOf));
    }

    private static string OrEmpty(string? text) => text ?? "";
}
