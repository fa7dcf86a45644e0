using System.Collections.Concurrent;
using System.Text;
using System.Text.RegularExpressions;
using MesosMock.Console.Shell;
using Terminal.Gui.App;
using Terminal.Gui.Input;

namespace MesosMock.Tour;

/// <summary>Stands for a terminal of 80x24. It gives keys to the UI library, and reads the
/// library's own copy of the screen.</summary>
internal sealed class UnseenTerminal : ITerminalKeeper
{
    private const int Width = 80;
    private const int Height = 24;

    // This limit only turns a hang into a failure.
    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(2);

    private readonly ConcurrentQueue<Key> _keys = new();
    private readonly SemaphoreSlim _frames = new(0);
    private volatile string _screen = "";

    public bool CanWrite => true;

    public bool TryWrite(string text) => true;

    // The library raises this event only for handlers of the console's own thread.
    public void Take() => Application.InstanceInitialized += OnInitialized;

    public void GiveBack(bool areModesOff) => Application.InstanceInitialized -= OnInitialized;

    public void Press(params IEnumerable<Key> keys)
    {
        foreach (var key in keys)
        {
            _keys.Enqueue(key);
        }
    }

    /// <exception cref="TimeoutException">No screen has matched the pattern.</exception>
    public async Task WaitForAsync(string pattern)
    {
        using var patience = new CancellationTokenSource(WaitMax);
        try
        {
            while (!Regex.IsMatch(_screen, pattern))
            {
                await _frames.WaitAsync(patience.Token);
            }
        }
        catch (OperationCanceledException)
        {
            throw new TimeoutException($"\"{pattern}\" did not appear on\n{_screen}");
        }
    }

    public void Dispose() => _frames.Dispose();

    private void OnInitialized(object? sender, EventArgs<IApplication> initialized)
    {
        var gui = initialized.Value;
        gui.Driver?.SetScreenSize(Width, Height);
        gui.Iteration += (_, _) => SendKey(gui);
        gui.LayoutAndDrawComplete += (_, _) => ReadScreen(gui);
    }

    private void SendKey(IApplication gui)
    {
        if (_keys.TryDequeue(out var key))
        {
            gui.Keyboard.RaiseKeyDownEvent(key);
        }
    }

    private void ReadScreen(IApplication gui)
    {
        var cells = gui.Driver!.Contents!; // a frame was just drawn
        var text = new StringBuilder();
        for (var row = 0; row < cells.GetLength(0); row++)
        {
            for (var column = 0; column < cells.GetLength(1); column++)
            {
                text.Append(cells[row, column].Grapheme);
            }

            text.Append('\n');
        }

        _screen = text.ToString();
        _frames.Release();
    }
}
