namespace MesosMock.Demo;

/// <summary>A unit of work that one task runs at a time: a service forever, a batch job until it
/// has finished. Each task is one attempt.</summary>
/// <param name="name">Name of the job, and prefix of its task IDs.</param>
/// <param name="isService">Whether the job runs forever.</param>
internal sealed class Job(string name, bool isService)
{
    private static readonly TimeSpan CrashPauseMin = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan CrashPauseMax = TimeSpan.FromSeconds(15);

    private readonly Backoff _crashes = new(CrashPauseMin, CrashPauseMax);
    private bool _hasCrashed;

    public string Name => name;

    public bool IsService => isService;

    /// <summary>The job's shell command; only a mock with <c>--run-tasks</c> runs it.</summary>
    public string Command => isService
        ? $"while echo {name} is serving; do sleep 5; done"
        : $"echo {name} is working; sleep 5";

    public double Cpus => isService ? 1 : 0.5;

    public double Mem => isService ? 512 : 128;

    /// <summary>The current task; null if there is none.</summary>
    public TrackedTask? Current { get; set; }

    /// <summary>Number of launches of the job so far.</summary>
    public int Attempts { get; set; }

    public bool IsDone { get; set; }

    /// <summary>Earliest time of the next launch.</summary>
    public TimeSpan NotBefore { get; private set; }

    /// <summary>A task ID that was never used before.</summary>
    public string NextTaskId()
    {
        Attempts++;
        return $"{name}.{Attempts}";
    }

    public bool IsWanted(TimeSpan now) => !IsDone && Current is null && now >= NotBefore;

    /// <summary>Delays the next launch from the second crash on, so that a crashing job does not
    /// loop.</summary>
    public void OnCrash(TimeSpan now)
    {
        NotBefore = _hasCrashed ? now + _crashes.Next() : now;
        _hasCrashed = true;
    }

    public void ForgetCrashes()
    {
        _hasCrashed = false;
        _crashes.Reset();
    }
}
