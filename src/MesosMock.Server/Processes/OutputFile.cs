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
    // Limits the wait for a task's remaining output: a process that escaped the kill may keep the
    // pipe open forever.
    private static readonly TimeSpan DrainTime = TimeSpan.FromSeconds(5);

    private readonly FileStream _file;
    private readonly AnonymousPipeServerStream _pipe;
    private CancellationTokenSource _stop = new();
    private Task _copying;

    // The bytes that the output file may still take; negative once its limit is exceeded.
    private int _bytesLeft;

    /// <exception cref="IOException">The file cannot be made.</exception>
    public OutputFile(string path, int bytesMax)
    {
        _file = new(
            path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
        _pipe = new(PipeDirection.In);
        _bytesLeft = bytesMax;
        _copying = CopyAsync();
    }

    /// <summary>The pipe's write end, which a task's processes get as stdout or stderr.</summary>
    public SafePipeHandle Handle => _pipe.ClientSafePipeHandle;

    /// <summary>Adds a line from the agent to the sandbox's output file.</summary>
    public void WriteLine(string line) => WriteOrDrop(Encoding.UTF8.GetBytes($"{line}\n"));

    /// <summary>Copies the pipe's current content to the output file, while processes may still
    /// have the pipe open.</summary>
    public async Task FlushAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _copying.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
        _stop = new();

        var unread = new byte[Posix.CountUnread(_pipe.SafePipeHandle)];
        await _pipe.ReadExactlyAsync(unread).ConfigureAwait(false);
        await SwitchToThreadPool();
        WriteWithinLimit(unread);
        _copying = CopyAsync();
    }

    /// <summary>Writes the pipe's remaining content, and closes the file.</summary>
    public async ValueTask DisposeAsync()
    {
        _pipe.DisposeLocalCopyOfClientHandle();
        _stop.CancelAfter(DrainTime);
        await _copying.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _pipe.DisposeAsync().ConfigureAwait(false);
        await _file.DisposeAsync().ConfigureAwait(false);
        _stop.Dispose();
    }

    private static ConfiguredTaskAwaitable SwitchToThreadPool() =>
        Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);

    private async Task CopyAsync()
    {
        var buffer = new byte[16 * 1024];
        while (true)
        {
            var count = await _pipe.ReadAsync(buffer, _stop.Token).ConfigureAwait(false);
            if (count == 0)
            {
                return;
            }

            // The read may complete on the socket thread, which disk I/O must not block.
            await SwitchToThreadPool();
            WriteWithinLimit(buffer.AsSpan(0, count));
        }
    }

    private void WriteWithinLimit(ReadOnlySpan<byte> bytes)
    {
        if (_bytesLeft < 0)
        {
            return;
        }

        WriteOrDrop(bytes[..Math.Min(bytes.Length, _bytesLeft)]);
        _bytesLeft -= bytes.Length;
        if (_bytesLeft < 0)
        {
            WriteLine("\nMesosMock drops the rest; see [run_tasks] max_output_bytes");
        }
    }

    private void WriteOrDrop(ReadOnlySpan<byte> bytes)
    {
        try
        {
            lock (_file)
            {
                // The task may have appended to the file, or emptied it. .NET has no O_APPEND.
                _file.Seek(0, SeekOrigin.End);
                _file.Write(bytes);
            }
        }
        catch (IOException)
        {
            // The disk is full. The program runs on, as it does when its output exceeds the size
            // limit.
        }
    }
}
