using System.Runtime.InteropServices;

namespace MesosMock.Hosting;

/// <summary>Sets the clipboard of Windows. Its program clip.exe guesses the encoding of a text
/// without a byte order mark, and copies the mark of a text that has one.</summary>
internal static partial class WindowsClipboard
{
    private const uint UnicodeText = 13; // CF_UNICODETEXT
    private const uint MovableZeros = 0x42; // GHND

    // Another program may have the clipboard open for a moment.
    private const int TriesMax = 10;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    public static bool TrySet(string text)
    {
        if (!TryOpen())
        {
            return false;
        }

        // The clipboard owns the memory once it has taken it.
        var memory = GlobalAlloc(MovableZeros, (nuint)(text.Length + 1) * sizeof(char));
        var isSet = TryFill(memory, text)
            && EmptyClipboard() != 0
            && SetClipboardData(UnicodeText, memory) != 0;
        if (!isSet)
        {
            _ = GlobalFree(memory);
        }

        _ = CloseClipboard();
        return isSet;
    }

    private static bool TryOpen()
    {
        for (var tries = 0; tries < TriesMax; tries++)
        {
            if (OpenClipboard(window: 0) != 0)
            {
                return true;
            }

            Thread.Sleep(Pause);
        }

        return false;
    }

    private static bool TryFill(nint memory, string text)
    {
        var start = GlobalLock(memory);
        if (start == 0)
        {
            return false;
        }

        Marshal.Copy(text.ToCharArray(), 0, start, text.Length);
        _ = GlobalUnlock(memory);
        return true;
    }

    [LibraryImport("user32")]
    private static partial int OpenClipboard(nint window);

    [LibraryImport("user32")]
    private static partial int EmptyClipboard();

    [LibraryImport("user32")]
    private static partial nint SetClipboardData(uint format, nint memory);

    [LibraryImport("user32")]
    private static partial int CloseClipboard();

    [LibraryImport("kernel32")]
    private static partial nint GlobalAlloc(uint flags, nuint bytes);

    [LibraryImport("kernel32")]
    private static partial nint GlobalLock(nint memory);

    [LibraryImport("kernel32")]
    private static partial int GlobalUnlock(nint memory);

    [LibraryImport("kernel32")]
    private static partial nint GlobalFree(nint memory);
}
