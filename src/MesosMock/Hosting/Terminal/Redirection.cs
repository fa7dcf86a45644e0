using System.IO.Pipes;
using System.Runtime.InteropServices;

namespace MesosMock.Hosting;

/// <summary>Points standard input or output away from the terminal, until it is disposed.</summary>
internal sealed class Redirection : IDisposable
{
    private readonly int _file;
    private readonly IDisposable _replacement;

    private Redirection(int file, SafeHandle handle, IDisposable replacement)
    {
        _file = file;
        _replacement = replacement;
        Original = NativeTerminal.Duplicate(file);
        _ = NativeTerminal.Duplicate((int)handle.DangerousGetHandle(), file);
    }

    /// <summary>A file descriptor that still leads to the terminal.</summary>
    public int Original { get; }

    /// <summary>Gives an empty pipe. At the end of /dev/null, as on a closed terminal, the UI
    /// library would read in an endless loop.</summary>
    public static Redirection OfInput()
    {
        var pipe = new AnonymousPipeServerStream(PipeDirection.In);
        return new(NativeTerminal.StandardInput, pipe.SafePipeHandle, pipe);
    }

    public static Redirection OfOutput()
    {
        var nowhere = File.OpenHandle("/dev/null", FileMode.Open, FileAccess.Write);
        return new(NativeTerminal.StandardOutput, nowhere, nowhere);
    }

    public void Dispose()
    {
        _ = NativeTerminal.Duplicate(Original, _file);
        _ = NativeTerminal.Close(Original);
        _replacement.Dispose();
    }
}
