using System.Globalization;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Maintenance;

namespace MesosMock.Simulation.Master;

/// <summary>Validates maintenance schedules and lists of machines (src/master/maintenance.cpp,
/// namespace validation).</summary>
internal static class MaintenanceValidation
{
    /// <summary>Validates a maintenance schedule that is to replace the current one.</summary>
    /// <param name="schedule">The schedule.</param>
    /// <param name="down">The machines that are down; the schedule must contain them.</param>
    public static string? Validate(Schedule schedule, IEnumerable<MachineId> down)
    {
        var seen = new HashSet<MachineKey>();
        foreach (var window in schedule.Windows)
        {
            if (window.MachineIds.IsEmpty)
            {
                return "List of machines in the maintenance window is empty";
            }

            if (window.Unavailability.Duration is { Nanoseconds: < 0 })
            {
                return "Unavailability 'duration' is negative";
            }

            if (ValidateAndCollect(window.MachineIds, seen) is { } problem)
            {
                return problem;
            }
        }

        return down.FirstOrDefault(id => !seen.Contains(MachineKey.Of(id))) is { } missing
            ? $"Machine '{WireCodec.ToJson(missing)}' is deactivated and cannot be removed "
                + "from the schedule"
            : null;
    }

    /// <summary>Checks the form of a list of machines that are to go down or to come up.</summary>
    public static string? Validate(Repeated<MachineId> ids) =>
        ids.IsEmpty ? "List of machines is empty" : ValidateAndCollect(ids, seen: []);

    /// <summary>Checks that a machine can go down, or come up if it is down.</summary>
    public static string? Validate(MachineId id, MaintenancePlan plan, bool mustBeDown)
    {
        if (!plan.IsKnown(id))
        {
            return $"Machine '{WireCodec.ToJson(id)}' is not part of a maintenance schedule";
        }

        var mode = mustBeDown
            ? "DOWN mode and cannot be brought up"
            : "DRAINING mode and cannot be brought down";
        var isInRequiredMode = mustBeDown ? plan.IsDown(id) : plan.IsDraining(id);
        return isInRequiredMode
            ? null
            : $"Machine '{WireCodec.ToJson(id)}' is not in {mode}";
    }

    private static string? ValidateAndCollect(Repeated<MachineId> ids, HashSet<MachineKey> seen)
    {
        foreach (var id in ids)
        {
            var key = MachineKey.Of(id);
            if (key is { Hostname: "", Ip: "" })
            {
                return "Both 'hostname' and 'ip' for a machine are empty";
            }

            if (key.Ip.Length > 0 && !IsAddress(key.Ip))
            {
                return $"Failed to parse IPv4: {key.Ip}";
            }

            if (!seen.Add(key))
            {
                return $"Machine '{WireCodec.ToJson(id)}' appears more than once in the schedule";
            }
        }

        return null;
    }

    /// <summary>Whether the text is an IPv4 address as inet_pton reads it: four decimal numbers
    /// without leading zeros.</summary>
    private static bool IsAddress(string text)
    {
        var parts = text.Split('.');
        return parts.Length == 4 && parts.All(IsOctet);
    }

    private static bool IsOctet(string part) =>
        byte.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && part == number.ToString(CultureInfo.InvariantCulture);
}
