namespace MesosMock.Server.Loop;

/// <summary>Gives a console in this process access to the cluster loop.</summary>
internal sealed class ClusterConsole(ClusterLoop loop)
    : IClusterConsole, ITaskOutputs, IOfferDescriptions
{
    private readonly Lock _lock = new();
    private Task _lastPost = Task.CompletedTask;

    public string? Described { get; set; }

    public void TakeView(Action<ObservedView> take)
    {
        var described = Described;
        Post(() => loop.TakeConsoleViewAsync(described), take);
    }

    public void FindRefusals(
        IReadOnlyList<string> lines, Action<IReadOnlyList<ActionRefusal?>> take) =>
        Post(() => loop.ReadAsync(cluster => cluster.FindRefusals(lines)), take);

    public void Forecast(IReadOnlyList<string> lines, Action<IReadOnlyList<string?>> take) =>
        Post(() => loop.ReadAsync(cluster => cluster.Forecast(lines)), take);

    public void Act(string line, Action<CallReply> take) => Apply(new Command.Act(line), take);

    public void ActForKey(string line, Action<CallReply> take) =>
        Post(() => ActForKeyAsync(line), take);

    public void Apply(Command command, Action<CallReply> take) =>
        Post(() => loop.PostAsync(command), take);

    public void ReadOutput(TaskView task, Action<TaskOutput?> take) =>
        Post(() => ReadOutputAsync(task), take);

    private async ValueTask<CallReply> ActForKeyAsync(string line)
    {
        var (chosen, refusal) = await loop
            .ReadAsync(cluster => KeyActions.Choose(line, cluster))
            .ConfigureAwait(false);
        return refusal ?? await loop.PostAsync(new Command.Act(chosen)).ConfigureAwait(false);
    }

    private async ValueTask<TaskOutput?> ReadOutputAsync(TaskView task) =>
        await TaskOutputs.ReadAsync(loop, task.FrameworkId.Value, task.Id.Value)
            .ConfigureAwait(false);

    // One command at a time, so that two quick key presses keep their order.
    private void Post<T>(Func<ValueTask<T>> post, Action<T> take)
    {
        lock (_lock)
        {
            _lastPost = PostAfterAsync(_lastPost, post, take);
        }
    }

    // Posts from another thread than the console's drawing thread, since a thread that posts to an
    // idle loop runs the loop. A simulator that fails reports that itself and stops the mock.
    private static async Task PostAfterAsync<T>(
        Task previous, Func<ValueTask<T>> post, Action<T> onResult)
    {
        await previous.ConfigureAwait(
            ConfigureAwaitOptions.ForceYielding | ConfigureAwaitOptions.SuppressThrowing);
        var result = await post().ConfigureAwait(false);
        onResult(result);
    }
}
