namespace MesosMock.Server;

/// <summary>What a server opens while it starts. A start that fails closes all of it.</summary>
internal sealed class StartupResources : IAsyncDisposable
{
    private readonly Stack<object?> _parts = new();

    /// <summary>Registers a resource; null means one that is switched off.</summary>
    public T Add<T>(T part)
    {
        _parts.Push(part);
        return part;
    }

    /// <summary>Forgets all parts, since somebody else owns them now.</summary>
    public void Release() => _parts.Clear();

    /// <summary>Closes the parts, the newest first.</summary>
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
