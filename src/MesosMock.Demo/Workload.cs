namespace MesosMock.Demo;

/// <summary>The jobs to run: the services, and an endless batch queue.</summary>
internal sealed class Workload
{
    private readonly List<Job> _jobs;
    private readonly int _slots;

    public Workload(DemoOptions options, SavedFramework? saved = null)
    {
        _slots = options.BatchSlots;
        _jobs = [.. options.Services.Select(name => new Job(name, isService: true))];
        Batches = saved?.Batches ?? 0;
        foreach (var job in saved?.Jobs ?? [])
        {
            if (!job.IsService)
            {
                _jobs.Add(new Job(job.Name, isService: false));
            }

            if (Find(job.Name) is { } restored)
            {
                restored.Attempts = job.Attempts;
            }
        }

        FillQueue();
    }

    public IReadOnlyList<Job> Jobs => _jobs;

    /// <summary>Number of batch jobs so far.</summary>
    public int Batches { get; private set; }

    public Job? Find(string name) => _jobs.Find(job => job.Name == name);

    public IEnumerable<Job> Wanted(TimeSpan now) => _jobs.Where(job => job.IsWanted(now));

    /// <summary>Replaces a finished batch job by the next one.</summary>
    public void Finish(Job job)
    {
        job.IsDone = true;
        job.Current = null;
        _jobs.Remove(job);
        FillQueue();
    }

    private void FillQueue()
    {
        while (_jobs.Count(job => !job.IsService) < _slots)
        {
            Batches++;
            _jobs.Add(new Job($"batch-{Batches}", isService: false));
        }
    }
}
