namespace MesosMock.Simulation.Stories;

/// <summary>What an action has set going, and how far that has come.</summary>
internal sealed class StoryCause(Simulator simulator)
{
    /// <summary>The fault rules that the action has added.</summary>
    public required IReadOnlyList<FaultRule> Rules { get; init; }

    /// <summary>The ratios that it has set, with their values.</summary>
    public required IReadOnlyList<SettingValue> Ratios { get; init; }

    /// <summary>The agents that it has cut off.</summary>
    public required IReadOnlyList<Agent> Partitioned { get; init; }

    /// <summary>The agents that it has scheduled for maintenance.</summary>
    public required IReadOnlyList<Agent> Scheduled { get; init; }

    /// <summary>Whether it mends or adds something, and breaks nothing.</summary>
    public required bool IsRepair { get; init; }

    /// <summary>Whether it matters only through the tasks that it reaches.</summary>
    public required bool NeedsTask { get; init; }

    public bool HasReachedTask { get; set; }

    /// <summary>Whether it can fail something more than once.</summary>
    public bool MayRepeat => Ratios.Count > 0 || Rules.Any(MayHitAgain);

    public bool IsUnfired =>
        Rules.Count > 0 && Rules.All(rule => rule.Fired == 0 || rule.Options.DryRun);

    public bool IsWindowAhead =>
        Scheduled.Any(agent => agent.IsRegistered && simulator.Maintenance.IsScheduled(agent));

    public bool HasHitNothing => IsUnfired || (NeedsTask && !HasReachedTask);

    /// <summary>Whether a ratio still has the value that the action gave it.</summary>
    public bool IsInEffect(SettingValue ratio) =>
        ratio.Key.Read(simulator.SettingOverrides.Active) == ratio.Value;

    public bool HasActiveRatio(Func<EmulationSetting, bool> isMeant)
    {
        foreach (var ratio in Ratios)
        {
            if (isMeant(ratio.Key) && IsInEffect(ratio))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Whether an earlier action has set ratios, and this one sets all of them again.
    /// </summary>
    public bool OverwritesRatiosOf(StoryCause earlier)
    {
        var keys = Ratios.Select(ratio => ratio.Key).ToList();
        return earlier.Ratios.Count > 0 && earlier.Ratios.All(ratio => keys.Contains(ratio.Key));
    }

    /// <summary>Whether it ends a task that has just been launched. The journal gives the launch
    /// as the cause of that.</summary>
    public bool Dooms(ClusterTask task) =>
        Rules.Any(rule => rule.Fault is AgentBlackHole hole && hole.FailsLaunchesAt(task.Agent));

    /// <summary>The fault or the ratio that will hit again; null for none.</summary>
    public Doubt? FindLasting()
    {
        if (Rules.FirstOrDefault(rule => rule.GoesOn) is { } lasting)
        {
            return Doubt.Of(lasting);
        }

        var name = Ratios.Where(IsInEffect).Select(ratio => ratio.Key.Name).FirstOrDefault();
        return name is null ? null : Doubt.OfRatio(name);
    }

    /// <summary>What has yet to happen before the action hits anything; null for nothing.</summary>
    public string? FindDelay()
    {
        if (Rules.FirstOrDefault(rule => rule is { IsOver: false, Fired: 0 }) is { } waiting)
        {
            return $"fault {waiting.Number} has not fired yet";
        }

        if (IsWindowAhead)
        {
            return "the maintenance window has not begun yet";
        }

        return FindLasting() is null ? null : "nothing was hit yet";
    }

    /// <summary>What is still planned to happen after a recovery; null for nothing.</summary>
    public string? FindPlannedEffect()
    {
        var away = Partitioned.Count(agent => agent.IsPartitioned);
        if (away > 1)
        {
            return $"{away:N0} agents have yet to return";
        }

        var last = away == 1 ? Partitioned.First(agent => agent.IsPartitioned) : null;
        return last is null ? null : $"{SelectorMatcher.ShortIdOf(last)} has yet to return";
    }

    private static bool MayHitAgain(FaultRule rule)
    {
        var waitsForOpportunities = rule.Fault is not IActiveFault;
        var isPeriodic = rule.Options.Every is not null;
        return waitsForOpportunities || isPeriodic || rule.Fault is AgentBlackHole;
    }
}
