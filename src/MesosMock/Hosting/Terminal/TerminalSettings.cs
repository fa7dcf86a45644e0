using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;

namespace MesosMock.Hosting;

/// <summary>The saved settings of a terminal.</summary>
internal sealed class TerminalSettings
{
    // The layout of struct termios: four flag words, the line discipline, the control characters.
    private const int FlagBytes = 4 * sizeof(uint);
    private const int ControlCharacters = 32;
    private const int ControlCharactersStart = 17;

    private readonly byte[] _termios = new byte[NativeTerminal.SettingsBytes];

    private TerminalSettings()
    {
    }

    /// <summary>Reads the terminal's settings.</summary>
    /// <returns>The settings; null if the file is not a terminal.</returns>
    public static TerminalSettings? Read(int file)
    {
        var settings = new TerminalSettings();
        return NativeTerminal.GetSettings(file, settings._termios) == 0 ? settings : null;
    }

    /// <summary>Restores the terminal's saved settings.</summary>
    public void Restore(int file) =>
        _ = NativeTerminal.SetSettings(file, NativeTerminal.SetNow, _termios);

    /// <summary>The settings in the format of <c>stty -g</c> on Linux.</summary>
    public string ToSttyText()
    {
        var flags = MemoryMarshal.Cast<byte, uint>(_termios.AsSpan(0, FlagBytes));
        var text = new StringBuilder();
        foreach (var flag in flags)
        {
            text.Append(CultureInfo.InvariantCulture, $"{flag:x}:");
        }

        foreach (var character in _termios.AsSpan(ControlCharactersStart, ControlCharacters))
        {
            text.Append(CultureInfo.InvariantCulture, $"{character:x}:");
        }

        return text.ToString().TrimEnd(':');
    }
}
