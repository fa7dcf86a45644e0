using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Maintenance;
using MesosMock.Protocol.V1.Master;

namespace MesosMock.Simulation.Master;

/// <summary>Operators' calls about maintenance (src/master/http.cpp).</summary>
internal static class MaintenanceCalls
{
    /// <summary>Returns the maintenance schedule; an unauthorized caller gets an empty
    /// one.</summary>
    public static CallReply GetSchedule(Caller caller, MaintenancePlan plan) =>
        CallReply.Answer(new()
        {
            Type = ResponseType.GetMaintenanceSchedule,
            GetMaintenanceSchedule = new()
            {
                Schedule = caller.Sees(AclAction.GetMaintenanceSchedules) ? plan.Schedule : new(),
            },
        });

    public static CallReply GetStatus(Caller caller, MaintenancePlan plan) =>
        CallReply.Answer(new()
        {
            Type = ResponseType.GetMaintenanceStatus,
            GetMaintenanceStatus = new()
            {
                Status = caller.Sees(AclAction.GetMaintenanceStatuses) ? plan.Status : new(),
            },
        });

    public static CallReply Start(Repeated<MachineId> machines, Caller caller, Simulator simulator)
    {
        if (Refuse(machines, caller, simulator, mustBeDown: false) is { } refusal)
        {
            return refusal;
        }

        simulator.Maintenance.Start(machines);
        return CallReply.Done;
    }

    public static CallReply Stop(Repeated<MachineId> machines, Caller caller, Simulator simulator)
    {
        if (Refuse(machines, caller, simulator, mustBeDown: true) is { } refusal)
        {
            return refusal;
        }

        simulator.Maintenance.Stop(machines);
        return CallReply.Done;
    }

    /// <summary>Mesos authorizes per machine, so anybody may set an empty maintenance
    /// schedule.</summary>
    public static CallReply Update(Schedule schedule, Caller caller, Simulator simulator)
    {
        var plan = simulator.Maintenance;
        if (MaintenanceValidation.Validate(schedule, plan.DownMachines) is { } problem)
        {
            return CallReply.BadRequest(problem);
        }

        if (!schedule.Windows.IsEmpty && !caller.May(AclAction.UpdateMaintenanceSchedules))
        {
            return Authorizer.Forbidden;
        }

        MachineMismatches.Warn(schedule.Windows.SelectMany(window => window.MachineIds), simulator);
        plan.Update(schedule);
        return CallReply.Done;
    }

    /// <summary>Validates and then authorizes each machine of a maintenance call in turn.</summary>
    private static CallReply? Refuse(
        Repeated<MachineId> machines, Caller caller, Simulator simulator, bool mustBeDown)
    {
        if (MaintenanceValidation.Validate(machines) is { } malformed)
        {
            return CallReply.BadRequest(malformed);
        }

        // The warning also explains a refusal: the schedule may have the agent's real machine.
        MachineMismatches.Warn(machines, simulator);
        var plan = simulator.Maintenance;
        foreach (var machine in machines)
        {
            if (MaintenanceValidation.Validate(machine, plan, mustBeDown) is { } problem)
            {
                return CallReply.BadRequest(problem);
            }

            var action = mustBeDown ? AclAction.StopMaintenances : AclAction.StartMaintenances;
            if (!caller.May(action))
            {
                return Authorizer.Forbidden;
            }
        }

        return null;
    }
}
