using Terminal.Gui.App;
using Terminal.Gui.Input;
using Terminal.Gui.ViewBase;
using Command = Terminal.Gui.Input.Command;
using Point = System.Drawing.Point;
using Size = System.Drawing.Size;

namespace MesosMock.Console.Shell;

/// <summary>The main window and the open dialogs. All keys arrive here; text fields get those
/// that the console does not use.</summary>
internal sealed class ConsoleScreen : IDisposable
{
    // Limits pasted text: the UI library's text fields need minutes for a hundred thousand
    // characters.
    private const int PasteLengthMax = 4096;

    // A click may slip by a column or two.
    private const int DragColumnsMin = 3;

    private const MouseFlags FocusingFlags = MouseFlags.LeftButtonPressed
        | MouseFlags.RightButtonClicked | MouseFlags.WheeledUp | MouseFlags.WheeledDown;

    private readonly IApplication _gui;
    private readonly ConsoleApp _app;
    private readonly List<(DialogView View, SessionToken? Session)> _dialogs = [];
    private readonly TerminalOutput _output;
    private readonly Action? _readInput;
    private SessionToken? _session;
    private Look _look;
    private Size _size;
    private bool _isTyping;
    private int _pressedColumn;
    private bool _wasDragged;

    public ConsoleScreen(
        IApplication gui,
        ConsoleApp app,
        Look look,
        Action<TextLine> figures,
        TerminalOutput? output = null)
    {
        _gui = gui;
        _app = app;
        _look = look;
        _output = output ?? new TerminalOutput(ColorDepth.TrueColor);
        Window = new MainWindow(app, () => _look, figures);

        // Terminal.Gui would quit on Esc and suspend on Ctrl-Z, so it only gets the keys that move
        // between fields.
        var bindings = gui.Keyboard.KeyBindings;
        bindings.Clear();
        bindings.Add(Key.Tab, Command.NextTabStop);
        bindings.Add(Key.Tab.WithShift, Command.PreviousTabStop);
        bindings.Add(Key.CursorDown, Command.NextTabStop);
        bindings.Add(Key.CursorUp, Command.PreviousTabStop);
        gui.Keyboard.KeyDown += OnKey;
        gui.Mouse.MouseEvent += OnMouse;
        gui.Paste += OnPaste;
        gui.Iteration += OnTurn;
        Window.DrawComplete += OnDrawn;
        if (gui.Driver is { } driver)
        {
            _readInput =
                EscapeSequences.Register(driver.GetInputProcessor(), app.Context.Sources.Time);
            driver.ClearedContents += OnCleared;
        }

        UseLook(look);
    }

    public MainWindow Window { get; }

    /// <summary>Whether a key or a click may have changed something since the last frame.</summary>
    public bool IsStale { get; set; } = true;

    /// <summary>Whether the UI library has turned on the kitty keyboard protocol.</summary>
    public bool HasKittyKeyboard => _gui.Driver?.KittyKeyboardCapabilities is { IsSupported: true };

    /// <summary>Makes the main window the UI library's top window.</summary>
    public void Open() => _session = _gui.Begin(Window);

    /// <summary>Hands the UI library the keys and whole sequences that have arrived.</summary>
    public void ReadInput() => _readInput?.Invoke();

    public void UseLook(Look look)
    {
        _look = look;
        _app.Context.Sources.Theme = look.IsAscii
            ? look.Theme with { Symbols = GraphSymbols.Ascii }
            : look.Theme;
        _gui.Driver?.Force16Colors = look.HasFewColors;
        _output.Use(look);
        IsStale = true;
    }

    public void Show()
    {
        IsStale = false;
        _isTyping = _app.IsTyping;
        _app.Context.Status.Expire();
        if (_wasDragged)
        {
            // The note waits for the frame, since the pane under the mouse drops earlier notes.
            _wasDragged = false;
            _app.ExplainSelecting();
        }

        Window.Show();
        var hadDialogs = _dialogs.Count > 0;
        ShowDialogs();
        if (hadDialogs || _dialogs.Count > 0 || Window.Frame.Size != _size)
        {
            _size = Window.Frame.Size;
            Window.RedrawAll();
        }
    }

    public void Dispose()
    {
        _gui.Keyboard.KeyDown -= OnKey;
        _gui.Mouse.MouseEvent -= OnMouse;
        _gui.Paste -= OnPaste;
        _gui.Iteration -= OnTurn;
        _gui.Driver?.ClearedContents -= OnCleared;

        // The dialogs end first. A window that ends below another stays on the UI library's stack,
        // and crashes the next layout.
        CloseAfter(0);
        if (_session is not null)
        {
            _gui.End(_session);
        }

        Window.Dispose();
    }

    private void OnTurn(object? sender, EventArgs<IApplication?> turn) => ReadInput();

    private void OnCleared(object? sender, EventArgs arguments)
    {
        _output.ForgetScreen();
        Window.RedrawAll();
    }

    /// <summary>Runs once a frame is complete, since the main window is drawn after all
    /// dialogs.</summary>
    private void OnDrawn(object? sender, DrawEventArgs drawing)
    {
        if (_gui.Driver is { } driver)
        {
            _output.Write(driver);
        }
    }

    /// <summary>Opens the dialog that the last key press requested, since a key press meant for it
    /// may arrive before the next frame.</summary>
    private void CatchUp()
    {
        var shownDialogs = _dialogs.Select(open => open.View.Shown);
        if (_isTyping != _app.IsTyping || !shownDialogs.SequenceEqual(_app.Context.Dialogs))
        {
            Show();
        }
    }

    private void OnPaste(object? sender, PasteEventArgs paste)
    {
        CatchUp();
        IsStale = true;
        if (paste.Text.Length > PasteLengthMax)
        {
            paste.Handled = true;
            _app.Context.Notify(
                $"only the first {PasteLengthMax:N0} characters were pasted", Tone.Failed);
            var end = char.IsHighSurrogate(paste.Text[PasteLengthMax - 1])
                ? PasteLengthMax - 1
                : PasteLengthMax;
            _gui.RaisePasteEvent(paste.Text[..end]);
        }
    }

    private void OnKey(object? sender, Key key)
    {
        if (key == Key.Backspace.WithCtrl)
        {
            // Some terminals send this key code for Backspace.
            key.Handled = true;
            _gui.Keyboard.RaiseKeyDownEvent(new Key(Key.Backspace));
            return;
        }

        CatchUp();
        IsStale = true;
        if (KeyReader.NameOf(key) is not { } name)
        {
            // A key without a name must not reach a text field.
            key.Handled = true;
            return;
        }

        if (name is "Ctrl-J" or "Ctrl-Enter" && !_app.Context.Keys.Has(name))
        {
            // The keypad's Enter is a line feed in Alacritty.
            key.Handled = true;
            _gui.Keyboard.RaiseKeyDownEvent(new Key(Key.Enter));
            return;
        }

        if (HasKittyKeyboard && !_app.IsTyping && _app.MayBeEscAndKey(name))
        {
            // This terminal tells Alt-C from Esc and c, so the user has not meant c.
            key.Handled = true;
            return;
        }

        var wasHandled = _app.Press(name);
        if (wasHandled)
        {
            key.Handled = true;
        }
    }

    /// <summary>A click outside closes a dialog. Forms only close with a click on the key bar, so
    /// that typed text is not lost easily.</summary>
    private void OnMouse(object? sender, Mouse mouse)
    {
        IsStale = true;
        NoteDrag(mouse);
        var isDrag = mouse.Flags.HasFlag(MouseFlags.PositionReport);
        if (_dialogs.Count == 0 && !isDrag && (mouse.Flags & FocusingFlags) != 0)
        {
            FocusPaneAt(mouse.ScreenPosition);
        }

        var isClickOutsideDialog = _dialogs.Count > 0
            && mouse.Flags.HasFlag(MouseFlags.LeftButtonClicked)
            && !_dialogs[^1].View.Frame.Contains(mouse.ScreenPosition);
        if (!isClickOutsideDialog)
        {
            return;
        }

        mouse.Handled = true;
        var isOnKeys = mouse.ScreenPosition.Y == Window.Frame.Height - 1;
        if (isOnKeys || _dialogs[^1].View.Shown is not TypedDialog)
        {
            _app.Press("Esc");
        }
    }

    private void FocusPaneAt(Point point)
    {
        var pane = _app.Deck.Panes.FirstOrDefault(one => _app.Deck.AreaOf(one).Contains(point));
        if (pane is not null && pane != _app.Pane)
        {
            _app.Focus(pane);
        }
    }

    private void NoteDrag(Mouse mouse)
    {
        var column = mouse.ScreenPosition.X;
        var isDown = mouse.Flags.HasFlag(MouseFlags.LeftButtonPressed);
        if (isDown && !mouse.Flags.HasFlag(MouseFlags.PositionReport))
        {
            _pressedColumn = column;
        }
        else if (isDown || mouse.Flags.HasFlag(MouseFlags.LeftButtonReleased))
        {
            _wasDragged |= Math.Abs(column - _pressedColumn) >= DragColumnsMin;
        }
    }

    private void ShowDialogs()
    {
        var wanted = _app.Context.Dialogs;
        var same = 0;
        while (same < _dialogs.Count && same < wanted.Count
            && _dialogs[same].View.Shown == wanted[same])
        {
            same++;
        }

        CloseAfter(same);
        foreach (var dialog in wanted.Skip(same))
        {
            var view = DialogView.Of(dialog, _app, () => _look);
            _dialogs.Add((view, _gui.Begin(view)));
        }

        foreach (var (view, _) in _dialogs)
        {
            view.Show();
        }
    }

    private void CloseAfter(int count)
    {
        for (var i = _dialogs.Count - 1; i >= count; i--)
        {
            var (view, session) = _dialogs[i];
            _dialogs.RemoveAt(i);
            if (session is not null)
            {
                _gui.End(session);
            }

            view.Dispose();
        }
    }
}
