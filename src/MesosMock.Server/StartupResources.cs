namespace MesosMock.Server;

/// <summary>The resources that a server opens while it starts. A failed start closes them
/// all.</summary>
internal sealed class StartupResources : IAsyncDisposable
{
    private readonly Stack<object?> _parts = new();

    /// <summary>Registers an object to dispose if the server's start fails; null stands for a
    /// disabled component.</summary>
    public T Add<T>(T part)
    {
        _parts.Push(part);
        return part;
    }

    /// <summary>Forgets the registered objects without disposing them, since their ownership has
    /// been transferred.</summary>
    public void Release() => _parts.Clear();

    /// <summary>Closes the resources, the newest first.</summary>
    public async ValueTask DisposeAsync()
    {
        while (_parts.TryPop(out var part))
        {
            if (part is IAsyncDisposable disposable)
            {
                await disposable.DisposeAsync().ConfigureAwait(false);
            }
            else
            {
                (part as IDisposable)?.Dispose();
            }
        }
    }
}
