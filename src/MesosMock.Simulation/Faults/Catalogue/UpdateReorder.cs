using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class UpdateReorder : UpdateFault
{
    private static readonly TypedParameter<int> Hold = Parameter.Integer(
        "hold", byDefault: 3, min: 1, max: 10_000, "Number of updates that overtake it.");

    private static readonly TypedParameter<bool> SameTask = Parameter.Flag(
        "same_task",
        byDefault: false,
        "Whether updates of the same task may overtake it, unlike in Mesos.");

    private static readonly TypedParameter<DurationDistribution> AtMost = Parameter.Duration(
        "at_most", "30s", "Longest time for which it is held.");

    private readonly List<Held> _held = [];

    // Reported in wickman/pesos#14.
    public override FaultDefinition Definition => new()
    {
        Id = "update.reorder",
        Rank = 30,
        Title = "Updates overtake each other",
        Keywords = "out of order, reordering, jitter",
        Target = FaultTargetKind.Event,
        Does = "An update is held until later ones have overtaken it. Mesos allows this between "
            + "tasks. Proxies and queues can also cause it within one task.",
        Must = "Expect no order between the updates of different tasks. Follow the task state "
            + "machine, not timestamps.",
        Heals = "Held updates are sent at once.",
        Evidence = ["docs/scheduler-http-api.md"],
        Parameters = [Hold, SameTask, AtMost],
        Ignored = [.. IgnoredParameters.AfterHealing(AtMost)],
    };

    public override bool MayLinger => _held.Count > 0;

    public override void Heal()
    {
        foreach (var held in _held.ToArray())
        {
            Release(held);
        }
    }

    protected override EventVerdict OnUpdate(
        Framework framework, Event message, TaskStatusInfo status)
    {
        var hasHeldUpdate = _held.Exists(held => held.Framework == framework
            && held.Status.TaskId == status.TaskId);
        if (hasHeldUpdate && !Value(SameTask))
        {
            // Drop this update: it would overtake a held update of the same task, or is a resend of
            // that update.
            return EventVerdict.Drop;
        }

        var subject = SubjectOf(framework, status);
        if (!hasHeldUpdate && TryFire(subject))
        {
            var held = new Held(framework, message, status, Value(Hold));
            _held.Add(held);
            After(Draw(AtMost, subject), () => Release(held));
            return EventVerdict.Drop;
        }

        CountOvertaking(framework);
        return EventVerdict.Pass(message);
    }

    private void CountOvertaking(Framework framework)
    {
        foreach (var held in _held.ToArray())
        {
            if (held.Framework != framework)
            {
                continue;
            }

            held.OvertakesLeft--;
            if (held.OvertakesLeft <= 0)
            {
                After(TimeSpan.Zero, () => Release(held));
            }
        }
    }

    private void Release(Held held)
    {
        if (_held.Remove(held))
        {
            Simulator.SendWithoutFaults(held.Framework, held.Message);
        }
    }

    private sealed class Held(Framework framework, Event message, TaskStatusInfo status, int left)
    {
        public Framework Framework => framework;

        public Event Message => message;

        public TaskStatusInfo Status => status;

        public int OvertakesLeft { get; set; } = left;
    }
}
