using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Faults;

internal sealed class UpdateStorm : Fault, IActiveFault
{
    // The most batches of an update storm: enough to spread the updates over time, and few enough
    // to need few timers.
    private const int PartsMax = 100;

    private static readonly TypedParameter<int> Count = Parameter.Integer(
        "n", byDefault: 10_000, min: 1, max: 10_000_000, "Number of updates.");

    private static readonly TypedParameter<DurationDistribution> Within = Parameter.Duration(
        "within", "1s", "Duration of the burst.");

    private static readonly TypedParameter<IReadOnlyList<TaskState>> Mix =
        Parameter.Choices<TaskState>(
            "mix", "running", "The task states of invented tasks, used in turn.");

    // Reported in HubSpot/Singularity#1268 and twosigma/Cook#93.
    public override FaultDefinition Definition => new()
    {
        Id = "update.storm",
        Rank = 23,
        Title = "A burst of updates",
        Keywords = "thundering herd, flood, overload, load spike, back pressure",
        Target = FaultTargetKind.Framework,
        Does = "Thousands of reconciliation updates (without uuid) arrive. They repeat the states "
            + "of the framework's tasks; if it has none, they are about invented tasks.",
        Must = "Do not let offers wait behind updates, and limit your concurrent work.",
        Heals = "The burst stops.",
        Parameters = [Count, Within, Mix],
        Ignored = [.. IgnoredParameters.AfterHealing(Within)],
    };

    public bool CanAct(in FaultSubject target) => target.Framework is { IsConnected: true };

    public void Act(in FaultSubject target)
    {
        var framework = target.Framework!; // set for this target kind
        var span = Draw(Within, target);
        long count = Value(Count);
        var parts = Math.Min(PartsMax, Value(Count));
        for (var part = 0; part < parts; part++)
        {
            var from = (int)(count * part / parts);
            var to = (int)(count * (part + 1) / parts);
            var delay = span * part / parts;
            After(delay, () => Send(framework, from, to));
        }
    }

    private void Send(Framework framework, int from, int to)
    {
        ClusterTask[] tasks = [.. framework.Tasks];
        var mix = Value(Mix).Count > 0 ? Value(Mix) : Enum.GetValues<TaskState>();
        for (var number = from; number < to; number++)
        {
            if (tasks.Length > 0)
            {
                Simulator.Reconciliation.AnswerKnown(framework, tasks[number % tasks.Length]);
            }
            else
            {
                var taskId = new TaskId($"storm-{Rule.Number}-{number}");
                var state = mix[number % mix.Count];
                var status = Simulator.Statuses.Reconciled(taskId, agentId: null, state);
                Simulator.SendUpdate(framework, status);
            }
        }
    }
}
