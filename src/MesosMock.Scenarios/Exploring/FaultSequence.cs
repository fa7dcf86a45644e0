namespace MesosMock.Scenarios.Exploring;

/// <summary>A sequence of overlapping faults, each with the pause before it. The sequence's file is
/// named burst-N.</summary>
internal sealed record FaultSequence(IReadOnlyList<(TimeSpan After, ExploreFault Fault)> Parts)
{
    public IEnumerable<ExploreFault> Faults => Parts.Select(part => part.Fault);

    /// <summary>The sequences with one fault less. The other faults keep their times.</summary>
    public IEnumerable<FaultSequence> Shrink() =>
        Parts.Count > 1 ? Enumerable.Range(0, Parts.Count).Select(Without) : [];

    /// <summary>Converts the fault sequence to a <c>grade</c> check, so that it is judged like
    /// one.</summary>
    public Check ToCheck(string id)
    {
        var steps = new List<CheckStep>();

        // How long the faults added so far remain in effect after the newest one begins.
        var remaining = TimeSpan.Zero;
        foreach (var (after, fault) in Parts)
        {
            var step = fault.Step with
            {
                Step = fault.Step.Step with { IsOptional = true },
                Fits = _ => true, // the generator draws only faults that fit
            };
            steps.Add(steps.Count > 0 && after > TimeSpan.Zero ? step.After(after) : step);
            var restOfEarlierFaults = remaining - after;
            remaining = Durations.Max(restOfEarlierFaults, fault.Lasts);
        }

        var failsOften = Faults.Any(fault => fault.CausesBackoff)
            || Faults.Count(fault => fault.FailsTasks) > 1;
        return new Check(id, Profile.Full, ToString(), [.. steps])
        {
            // Delay the first fault by the time that a finding's scenario file spends learning the
            // number of replicas, so that tasks are equally old in both.
            Delay = Steadiness.LearningTime - Steadiness.StartTime,
            IsBurst = true,
            MayGiveUp = failsOften,
            CausesBackoff = failsOften,
            NeedsFollowers = Faults.Any(fault => fault.NeedsFollowers),
            Lasts = remaining,
            TimeoutOfFull = Faults.Max(fault => fault.Timeout),
        };
    }

    public override string ToString() => string.Join(", ", Faults.Select(fault => fault.Name));

    private FaultSequence Without(int index)
    {
        var parts = Parts.ToList();
        var removed = parts[index];
        var nextIndex = index + 1;
        if (nextIndex < parts.Count)
        {
            var next = parts[nextIndex];
            parts[nextIndex] = next with { After = removed.After + next.After };
        }

        parts.RemoveAt(index);
        return new FaultSequence(parts);
    }
}
