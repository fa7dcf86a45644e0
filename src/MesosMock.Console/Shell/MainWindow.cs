using Terminal.Gui.Drawing;
using Terminal.Gui.ViewBase;
using Terminal.Gui.Views;
using Rectangle = System.Drawing.Rectangle;

namespace MesosMock.Console.Shell;

/// <summary>The main window: header, tabs, panes, line of the last action, and key bar.</summary>
internal sealed class MainWindow : Runnable
{
    private const int WidthMin = 40;
    private const int HeightMin = 10;
    private const int HeaderRows = 2;
    private const int EchoRows = 1;
    private const int KeyBarRows = 1;
    private const int NoteRowsMax = 3;

    private readonly ConsoleApp _app;
    private readonly Func<Look> _look;
    private readonly Header _header;
    private readonly StoryPanel _panel;
    private readonly BoardView _board;
    private readonly Dictionary<ListPane, PaneView> _lists;
    private readonly PanelView _stories;
    private readonly LineView _status;
    private readonly LineView _tabs;
    private readonly LineView _keys;
    private readonly LineView _echo;
    private readonly TalkLines _talk;
    private readonly LineView _caption;
    private readonly LineView _nextStep;
    private readonly FieldView _filter;
    private (int Caption, int Echo, int NextStep) _rows;

    public MainWindow(ConsoleApp app, Func<Look> look, Action<TextLine> figures)
    {
        _app = app;
        _look = look;
        HotKeySpecifier = KeyReader.NoHotKey;
        BorderStyle = LineStyle.None;
        Border.Settings &= ~BorderSettings.TerminalTitle;
        KeyBindings.Clear();
        _header = new Header(app, figures);
        _panel = new(app, ToneDrawing.Wrap);
        _board = new(app.Deck.Panes.OfType<BoardPane>().Single(), app, look);
        _lists = app.Deck.Panes.OfType<ListPane>()
            .ToDictionary(pane => pane, pane => new PaneView(pane, app, look));
        _stories = new(look, () => app.Run(GlobalKeys.Stories));
        _status = new LineView(
            look,
            (_, line) => IsTiny ? WriteSize(line) : StatusLine.Write(app, line),
            (_, _) => OpenActiveChanges());
        _tabs = new LineView(
            look, (_, line) => _header.WriteTabs(line), (x, _) => _header.ClickTab(x))
        {
            Y = 1,
        };
        _keys = new LineView(
            look, (_, line) => _header.WriteKeys(line), (x, _) => _header.ClickKey(x))
        {
            Y = Pos.AnchorEnd(1),
        };
        _echo = new LineView(look, _header.WriteEcho, (x, _) => _header.ClickEcho(x));
        _talk = new(app, ToneDrawing.Wrap);
        _caption = new LineView(look, (y, line) => _talk.WriteCaption(y, _rows.Caption, line))
        {
            Y = HeaderRows,
            Visible = false,
        };
        _nextStep = new LineView(
            look, (_, line) => _talk.WriteNext(line), (_, _) => app.Run(Talk.KeyName))
        {
            Y = Pos.AnchorEnd(KeyBarRows + 1),
            Visible = false,
        };
        _filter = new FieldView
        {
            X = 2,
            Width = Dim.Fill(),
            Visible = false,
        };
        _filter.TextChanged += (_, _) => _app.TypeFilter(_filter.Text);
        Add([_status, _tabs, _keys, _board, .. _lists.Values, _stories, _echo, _filter]);
        Add(_caption, _nextStep);
    }

    private bool IsTiny => Frame.Width < WidthMin || Frame.Height < HeightMin;

    public void Show()
    {
        var look = _look();
        SetScheme(look.Window);
        var width = Frame.Width;
        var height = Frame.Height;
        var rowsMax = Math.Clamp(height / 5, 1, NoteRowsMax);
        var wanted = Math.Clamp(_header.EchoRows(width), 1, rowsMax);
        var captionRows = _talk.CountCaptionRows(width, height);
        _app.Deck.TalkRows = captionRows + _talk.NextRows;
        var bodyHeight = height - HeaderRows - _app.Deck.TalkRows - EchoRows - KeyBarRows;
        var body = new Rectangle(0, HeaderRows + captionRows, width, Math.Max(0, bodyHeight));
        var rows = EchoRows
            + _app.Deck.Arrange(body, wanted - EchoRows, _app.Context.View, _panel.HasOlderFailure);
        ShowPanes(IsTiny ? default : _app.Deck.Layout);
        ShowFilter(look);
        PlaceLines((captionRows, rows, _talk.NextRows));
        _caption.Visible = !IsTiny && _rows.Caption > 0;
        _nextStep.Visible = !IsTiny && _rows.NextStep > 0;
        _tabs.Visible = !IsTiny;
        _keys.Visible = !IsTiny;
        _echo.Visible = !IsTiny;
        _status.Refresh();
        _tabs.Refresh();
        _keys.Refresh();
        _echo.Refresh();
        if (_nextStep.Visible)
        {
            _caption.Refresh();
            _nextStep.Refresh();
        }
    }

    public void RedrawAll()
    {
        _board.RedrawAll();
        foreach (var list in _lists.Values)
        {
            list.RedrawAll();
        }
    }

    /// <summary>Skips the clearing while lines and panes cover the whole window.</summary>
    protected override bool OnClearingViewport() => !IsTiny;

    private void PlaceLines((int Caption, int Echo, int NextStep) rows)
    {
        if (_rows == rows)
        {
            return;
        }

        _rows = rows;
        var below = rows.NextStep + KeyBarRows;
        _caption.Height = rows.Caption;
        _echo.Y = Pos.AnchorEnd(rows.Echo + below);
        _echo.Height = rows.Echo;
        _filter.Y = Pos.AnchorEnd(EchoRows + below);
    }

    private void ShowPanes(ScreenLayout layout)
    {
        _board.Visible = !layout.Board.IsEmpty;
        if (_board.Visible)
        {
            _board.Show(layout.Board, layout.BoardSize);
        }

        foreach (var (pane, view) in _lists)
        {
            var area = _app.Deck.AreaOf(pane);
            view.Visible = !IsTiny && !area.IsEmpty;
            if (view.Visible)
            {
                view.Show(area);
            }
        }

        _stories.Show(layout.Stories, _panel.Title, _panel.Write);
    }

    private void OpenActiveChanges()
    {
        if (_app.Context.View is { ActiveChanges.Count: > 0 })
        {
            _app.Run(GlobalKeys.ActiveChanges);
        }
    }

    private bool WriteSize(TextLine line)
    {
        line.Add(
            Tone.Failed, $"terminal {Frame.Width}x{Frame.Height}, need {WidthMin}x{HeightMin}");
        return true;
    }

    private void ShowFilter(Look look)
    {
        var isNew = _app.IsFiltering && !_filter.Visible;
        _filter.Visible = _app.IsFiltering;
        if (!_app.IsFiltering)
        {
            return;
        }

        _filter.SetScheme(look.Dialog);
        var text = _app.Pane.Filter ?? "";
        if (isNew || _filter.Text != text)
        {
            _filter.Text = text;
            _filter.MoveEnd();
            if (isNew && text.Length > 0)
            {
                // Typing replaces the existing search text.
                _filter.SelectAll();
            }
        }

        if (!_filter.HasFocus)
        {
            _filter.SetFocus();
        }
    }
}
