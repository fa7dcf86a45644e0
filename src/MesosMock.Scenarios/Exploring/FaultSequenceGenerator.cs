namespace MesosMock.Scenarios.Exploring;

/// <summary>Generates random fault sequences from a seed.</summary>
/// <param name="seed">The seed.</param>
/// <param name="isAllowed">Selects the faults.</param>
/// <param name="jobTime">How long a batch framework takes; zero for a service.</param>
internal sealed class FaultSequenceGenerator(
    ulong seed, Predicate<ExploreFault> isAllowed, TimeSpan jobTime)
{
    private const double ExtraFaultRatio = 0.6;
    private const double InOrderRatio = 0.6;
    private const double SecondTimeRatio = 0.4;
    private const double PauseScaleMin = 0.3;

    private static readonly double[] PauseSeconds = [0, 0.5, 1, 2, 3, 5, 8];

    // For a batch framework shorter than this, the pauses between faults shrink, or its work would
    // be over before most faults.
    private static readonly TimeSpan JobTimeOfPauses = TimeSpan.FromSeconds(20);

    // Most frameworks have recovered this long after the end of a fault.
    private static readonly TimeSpan RecoveryTime = TimeSpan.FromSeconds(10);

    private readonly DeterministicRandom _random = new(seed);

    private readonly ExploreFault[][] _groups =
        [.. ExploreFault.Groups.Select(group => Array.FindAll(group, isAllowed))];

    private int _drawn;

    private bool IsService => jobTime == TimeSpan.Zero;

    private double PauseScale =>
        IsService ? 1 : Math.Clamp(jobTime / JobTimeOfPauses, PauseScaleMin, 1);

    public FaultSequence Next()
    {
        var drawn = DrawFaults();
        var faults = drawn.Index();

        // Sometimes skip the shuffle, so that the fault that leaves something pending comes before
        // the fault that interrupts it.
        var isInOrder = Uniform("order") < InOrderRatio;
        if (!isInOrder)
        {
            faults = faults.OrderBy(fault => Uniform("place", fault.Index));
        }

        var parts = faults.Select(fault => (DrawPause(fault.Index), fault.Item)).ToList();
        if (IsService && Uniform("again") < SecondTimeRatio)
        {
            parts.AddRange(DrawSecondTime(drawn));
        }

        _drawn++;
        return new FaultSequence(parts);
    }

    private List<ExploreFault> DrawFaults()
    {
        var faults = _groups.Select(NextOfGroup).ToList();

        // Sometimes add an extra fault, which is the only way to get two overlapping interruptions.
        if (Uniform("more") < ExtraFaultRatio)
        {
            // The extra fault comes in turn from the groups "pending" and "interruption" of
            // troubles.toml.
            var group = _groups[_drawn % 2];
            faults.Add(Pick(group, Uniform("which")));
        }

        var excluded = faults.SelectMany(fault => fault.NotWith).ToHashSet();
        faults.RemoveAll(fault => excluded.Contains(fault.Name));
        return faults;
    }

    /// <summary>Draws the next fault of a group. Each group is shuffled and used up before a fault
    /// repeats, so that a short search reaches them all.</summary>
    private ExploreFault NextOfGroup(ExploreFault[] group)
    {
        var (round, position) = Math.DivRem(_drawn, group.Length);
        var shuffled = group.OrderBy(
            fault => _random.Uniform("deck", DeterministicRandom.Subject(fault.Name), round));
        return shuffled.ElementAt(position);
    }

    /// <summary>Repeats the first two faults after all faults have ended.</summary>
    private IEnumerable<(TimeSpan, ExploreFault)> DrawSecondTime(List<ExploreFault> faults)
    {
        var pause = faults.Max(fault => fault.Lasts) + RecoveryTime;
        return faults.Take(2).Select((fault, i) => (i == 0 ? pause : DrawPause(i), fault));
    }

    private TimeSpan DrawPause(int index)
    {
        var seconds = PauseScale * Pick(PauseSeconds, Uniform("pause", index));
        return TimeSpan.FromSeconds(Math.Round(seconds, digits: 1));
    }

    private double Uniform(string rule, int subject = 0) =>
        _random.Uniform(rule, (ulong)subject, _drawn);

    private static T Pick<T>(T[] items, double uniform) => items[(int)(uniform * items.Length)];
}
