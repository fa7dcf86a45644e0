using System.Runtime.InteropServices;
using System.Text;

namespace MesosMock.Hosting;

/// <summary>
/// Standard output or standard error. The streams of .NET change the keyboard mode of the terminal
/// at the first write, never restore it, and block if the terminal does not read.
/// </summary>
internal sealed class StandardStream(int file, int timeout) : SequentialStream(FileAccess.Write)
{
    private const int ErrorFile = 2;

    // EFBIG, ENOSPC and EDQUOT: the stream leads to a file that cannot grow.
    private static readonly int[] NoRoomErrors = [27, 28, OperatingSystem.IsMacOS() ? 69 : 122];

    private int? _noRoomError;

    /// <summary>Why standard output lacks some of its text; null if only a reader has left, or
    /// nothing is lost.</summary>
    public static string? FindLoss(StreamWriter output) =>
        output.BaseStream is StandardStream { _noRoomError: { } error }
            ? $"standard output cannot be written: {Marshal.GetPInvokeErrorMessage(error)}"
            : null;

    public static StreamWriter Output(int timeout = Timeout.Infinite) =>
        Open(NativeTerminal.StandardOutput, timeout, System.Console.OpenStandardOutput);

    /// <summary>Opens standard error.</summary>
    /// <param name="timeout">
    /// Timeout in milliseconds for a reader that does not read; the rest is lost then. -1 waits
    /// forever.
    /// </param>
    public static StreamWriter Error(int timeout = Timeout.Infinite) =>
        Open(ErrorFile, timeout, System.Console.OpenStandardError);

    /// <summary>Makes a console of Windows show UTF-8, until the result is disposed.</summary>
    public static IDisposable? UseUtf8()
    {
        if (!OperatingSystem.IsWindows())
        {
            return null;
        }

        var isRedirected = System.Console.IsOutputRedirected && System.Console.IsErrorRedirected;
        return isRedirected ? null : new CodePage();
    }

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        while (buffer.Length > 0)
        {
            var hasTimedOut = NativeTerminal.Wait(file, NativeTerminal.PollOut, timeout) == 0;
            if (hasTimedOut)
            {
                return;
            }

            var count = NativeTerminal.Write(
                file, in MemoryMarshal.GetReference(buffer), buffer.Length);
            if (count > 0)
            {
                buffer = buffer[(int)count..];
                continue;
            }

            var error = Marshal.GetLastPInvokeError();
            var canRetry = NativeTerminal.CanRetry(error);
            if (!canRetry)
            {
                // Any other error means that the reader has closed the stream.
                if (NoRoomErrors.Contains(error))
                {
                    _noRoomError = error;
                }

                return;
            }
        }
    }

    private static StreamWriter Open(int file, int timeout, Func<Stream> openDefault)
    {
        var stream = OperatingSystem.IsWindows()
            ? openDefault()
            : new StandardStream(file, timeout);
        return new StreamWriter(stream) { AutoFlush = true };
    }

    /// <summary>Restores the Windows console's code page, which belongs to the window and would
    /// outlive the process.</summary>
    private sealed class CodePage : IDisposable
    {
        private readonly Encoding _before = System.Console.OutputEncoding;

        public CodePage() => System.Console.OutputEncoding =
            new UTF8Encoding(encoderShouldEmitUTF8Identifier: false);

        public void Dispose() => System.Console.OutputEncoding = _before;
    }
}
