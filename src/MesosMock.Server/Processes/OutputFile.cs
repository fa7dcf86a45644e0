using System.IO.Pipes;
using System.Runtime.CompilerServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace MesosMock.Server.Processes;

/// <summary>
/// <c>stdout</c> or <c>stderr</c> of a sandbox. Programs write into a pipe, so that the file has a
/// limit and a program that exceeds it runs on.
/// </summary>
internal sealed class OutputFile : IAsyncDisposable
{
    // A process that was not found may keep the pipe open for ever.
    private static readonly TimeSpan DrainTime = TimeSpan.FromSeconds(5);

    private readonly FileStream _file;
    private readonly AnonymousPipeServerStream _pipe;
    private readonly CancellationTokenSource _drainTimeout = new();
    private readonly Task _copying;

    /// <exception cref="IOException">The file cannot be made.</exception>
    public OutputFile(string path, int bytesMax)
    {
        _file = new(path, FileMode.Append, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
        _pipe = new(PipeDirection.In);
        _copying = CopyAsync(bytesMax);
    }

    /// <summary>The end of the pipe that programs get.</summary>
    public SafePipeHandle Handle => _pipe.ClientSafePipeHandle;

    /// <summary>Adds a line of the agent.</summary>
    public void WriteLine(string line) => WriteOrDrop(Encoding.UTF8.GetBytes($"{line}\n"));

    /// <summary>Writes what is left in the pipe, and closes the file.</summary>
    public async ValueTask DisposeAsync()
    {
        _pipe.DisposeLocalCopyOfClientHandle();
        _drainTimeout.CancelAfter(DrainTime);
        await _copying.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _pipe.DisposeAsync().ConfigureAwait(false);
        await _file.DisposeAsync().ConfigureAwait(false);
        _drainTimeout.Dispose();
    }

    private static ConfiguredTaskAwaitable SwitchToThreadPool() =>
        Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);

    private async Task CopyAsync(long bytesLeft)
    {
        var buffer = new byte[16 * 1024];
        var isOverLimit = false;
        while (true)
        {
            var count = await _pipe.ReadAsync(buffer, _drainTimeout.Token).ConfigureAwait(false);
            if (count == 0)
            {
                return;
            }

            // The read may complete on the thread of the sockets, which a disk must not block.
            await SwitchToThreadPool();
            if (isOverLimit)
            {
                continue;
            }

            if (count <= bytesLeft)
            {
                WriteOrDrop(buffer.AsSpan(0, count));
                bytesLeft -= count;
            }
            else
            {
                WriteOrDrop(buffer.AsSpan(0, (int)bytesLeft));
                WriteLine("\nMesosMock drops the rest; see [run_tasks] max_output_bytes");
                isOverLimit = true;
            }
        }
    }

    private void WriteOrDrop(ReadOnlySpan<byte> bytes)
    {
        try
        {
            lock (_file)
            {
                _file.Write(bytes);
            }
        }
        catch (IOException)
        {
            // The disk is full. The program runs on, as it does beyond the limit.
        }
    }
}
