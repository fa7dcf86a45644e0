using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Grading;

/// <summary>How a <see cref="FlawedFramework"/> treats its jobs, by design or by mistake.</summary>
internal sealed record JobHabits
{
    /// <summary>The state at which it drops a job, and goes on; null for none.</summary>
    public TaskState? DropsAt { get; init; }

    /// <summary>After how many jobs a queue launches nothing more.</summary>
    public int JobsMax { get; init; } = int.MaxValue;

    /// <summary>How often it lets each job finish.</summary>
    public int Runs { get; init; } = 1;

    /// <summary>At which failure of a job a queue drops it, and a batch framework exits with 1.
    /// </summary>
    public int TriesMax { get; init; } = int.MaxValue;

    /// <summary>Whether it runs each new job twice once it has subscribed again.</summary>
    public bool DoublesNewJobs { get; init; }

    /// <summary>Whether a new process launches the running jobs again.</summary>
    public bool ForgetsLaunches { get; init; }

    /// <summary>Whether a new process begins again with the first job.</summary>
    public bool ForgetsProgress { get; init; }

    /// <summary>The seconds after which it copies a job. The slower run is killed.</summary>
    public double SpeculatesAfter { get; init; } = double.MaxValue;
}

internal sealed partial class FlawedFramework
{
    private readonly HashSet<string> _seenJobs = [];
    private readonly HashSet<string> _slowJobs = [];
    private readonly Dictionary<string, int> _runs = [];

    private JobHabits Habits => Traits.Habits;

    private void CopyJobs()
    {
        if (_seenJobs.Count == 0 && _launches > 0)
        {
            ForgetAtRestart();
        }

        foreach (var slot in _slots.ToArray())
        {
            var isDoubled = _seenJobs.Add(slot.Name) && Habits.DoublesNewJobs && Subscriptions > 1;
            var isSlow = slot is { IsConfirmed: true, AskedAt: null, Due: Never }
                && Now - slot.LaunchedAt > Habits.SpeculatesAfter;
            if (isDoubled || (isSlow && _slowJobs.Add(slot.Name)))
            {
                _slots.Add(new WorkSlot(slot.Name));
            }
        }
    }

    private void ForgetAtRestart()
    {
        _jobs = Habits.ForgetsProgress ? 0 : _jobs;
        foreach (var slot in _slots)
        {
            if (Habits.ForgetsLaunches && slot.Task is { } task)
            {
                _forgotten.Add(task);
                Free(slot, 0);
            }
        }
    }

    private bool TryEndByHabit(WorkSlot slot, TaskStatusInfo status)
    {
        if (status.State != TaskState.Finished)
        {
            var isAtLimit = slot.Failures + 1 >= Habits.TriesMax;
            ExitIf(isAtLimit && Traits.Purpose == Purpose.Batch);
            return (isAtLimit || status.State == Habits.DropsAt) && _slots.Remove(slot);
        }

        if (_slowJobs.Contains(slot.Name))
        {
            KillSlowerRuns(slot);
        }

        _runs[slot.Name] = _runs.GetValueOrDefault(slot.Name) + 1;
        var runsAgain = _runs[slot.Name] < Habits.Runs;
        if (runsAgain)
        {
            Free(slot, 0);
        }

        return runsAgain;
    }

    private void KillSlowerRuns(WorkSlot winner)
    {
        foreach (var loser in _slots.FindAll(slot => slot.Name == winner.Name && slot != winner))
        {
            _slots.Remove(loser);
            if (loser.Task is { } task)
            {
                Kill(task);
            }
        }
    }
}
