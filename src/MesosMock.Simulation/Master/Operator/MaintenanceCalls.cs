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

    public static CallReply Start(Repeated<MachineId> machines, Caller caller, MaintenancePlan plan)
    {
        if (Refuse(machines, caller, plan, mustBeDown: false) is { } refusal)
        {
            return refusal;
        }

        plan.Start(machines);
        return CallReply.Done;
    }

    public static CallReply Stop(Repeated<MachineId> machines, Caller caller, MaintenancePlan plan)
    {
        if (Refuse(machines, caller, plan, mustBeDown: true) is { } refusal)
        {
            return refusal;
        }

        plan.Stop(machines);
        return CallReply.Done;
    }

    /// <summary>Mesos authorizes per machine, so anybody may set an empty maintenance
    /// schedule.</summary>
    public static CallReply Update(Schedule schedule, Caller caller, MaintenancePlan plan)
    {
        if (MaintenanceValidation.Validate(schedule, plan.DownMachines) is { } problem)
        {
            return CallReply.BadRequest(problem);
        }

        if (!schedule.Windows.IsEmpty && !caller.May(AclAction.UpdateMaintenanceSchedules))
        {
            return Authorizer.Forbidden;
        }

        plan.Update(schedule);
        return CallReply.Done;
    }

    /// <summary>Validates and then authorizes each machine of a maintenance call in turn.</summary>
    private static CallReply? Refuse(
        Repeated<MachineId> machines, Caller caller, MaintenancePlan plan, bool mustBeDown)
    {
        if (MaintenanceValidation.Validate(machines) is { } malformed)
        {
            return CallReply.BadRequest(malformed);
        }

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
