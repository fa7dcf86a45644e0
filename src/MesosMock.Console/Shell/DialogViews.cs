using Terminal.Gui.Drawing;
using Terminal.Gui.ViewBase;
using Terminal.Gui.Views;

namespace MesosMock.Console.Shell;

/// <summary>Shows a console dialog in a dialog widget of the UI library. The console opens and
/// closes it.</summary>
internal abstract class DialogView : Dialog
{
    private const int WidthMax = 78;

    // The header and the tabs stay visible above every dialog.
    private const int RowsAbove = 2;
    private const int RowsBelow = 2;

    protected DialogView(IDialog dialog, Func<Look> look)
    {
        Shown = dialog;
        CurrentLook = look;
        HotKeySpecifier = KeyReader.NoHotKey;
        BorderStyle = LineStyle.Double;
        Border.Settings &= ~BorderSettings.TerminalTitle;
        ShadowStyle = null;
        Margin.Thickness = new(0);
        Arrangement = ViewArrangement.Overlapped;
        Y = Pos.Func(_ => Math.Max(RowsAbove, CentredTop));
        Width = Dim.Func(_ => Math.Min(WidthWanted, App?.Screen.Width ?? WidthWanted));
        SetScheme(look().Dialog);
    }

    public IDialog Shown { get; }

    protected Func<Look> CurrentLook { get; }

    protected virtual int WidthWanted => WidthMax;

    private int CentredTop
    {
        get
        {
            var screenHeight = App?.Screen.Height ?? 0;
            return (screenHeight - Frame.Height) / 2;
        }
    }

    public static DialogView Of(IDialog dialog, ConsoleApp app, Func<Look> look) => dialog switch
    {
        Commands.Menu menu => new MenuView(menu, app, look),
        Question question => new QuestionView(question, app, look),
        Form form => new FormView(form, look),
        Draft draft => new DraftView(draft, look),
        Chooser chooser => new ChooserView(chooser, app, look),
        HeldMessagePage held => new HeldMessageScreen(held, app.Context, look),
        Page page => new PageView(page, app.Context, look),
        _ => throw new ArgumentException($"{dialog.GetType()} has no view", nameof(dialog)),
    };

    public virtual void Show()
    {
        Title = TextColumns.Fit(SafeText.Of(Shown.Title), Frame.Width - 6);
        foreach (var view in SubViews)
        {
            (view as LineView)?.Refresh();
            (view as DataTable)?.Show();
        }
    }

    /// <summary>Only the console closes dialogs, not the library.</summary>
    public override void RequestStop()
    {
    }

    /// <summary>The library draws a frame as it opens a dialog. Filling the dialog before that
    /// saves the user the wait for a second frame.</summary>
    protected override void OnIsRunningChanged(bool newIsRunning)
    {
        base.OnIsRunningChanged(newIsRunning);
        if (newIsRunning)
        {
            Layout();
            Show();
        }
    }

    /// <summary>Height with the frame, limited by the terminal.</summary>
    protected Dim Rows(Func<int> wanted)
    {
        int RowsAvailable() => (App?.Screen.Height ?? int.MaxValue) - RowsAbove;
        return Dim.Func(_ => Math.Min(wanted(), RowsAvailable()));
    }

    /// <summary>Fills all rows between the tabs and the last action's result.</summary>
    protected void FillRows()
    {
        // Centred by its old height, the dialog would reach below a terminal that has grown.
        Y = RowsAbove;
        Height = Dim.Func(_ => (App?.Screen.Height ?? 24) - RowsAbove - RowsBelow);
    }

    protected LineView TextOf(
        Func<(string Text, Tone Tone)> text, Pos? y = null, Dim? height = null)
    {
        return new LineView(CurrentLook, WriteLine)
        {
            X = 1,
            Y = y ?? 0,
            Width = Dim.Fill(1),
            Height = height ?? 1,
        };

        bool WriteLine(int index, TextLine line)
        {
            var (all, tone) = text();
            var lines = ToneDrawing.Wrap(all, Math.Max(1, line.Room));
            if (index >= lines.Count)
            {
                return false;
            }

            line.Add(tone, lines[index]);
            return true;
        }
    }
}

internal sealed class MenuView : DialogView
{
    private readonly Commands.Menu _menu;

    public MenuView(Commands.Menu menu, ConsoleApp app, Func<Look> look)
        : base(menu, look)
    {
        _menu = menu;
        var list = new DataTable(menu, look, hasTitles: false)
        {
            TakesFirstClick = true,
            RowPointed = (_, _, _) => menu.Press("Enter", app.Context),
            Height = Dim.Func(_ => Viewport.Height - HelpRows - 1),
        };
        var help = TextOf(
            () => (HelpOf(menu.Entries[menu.Selected]), Tone.Text),
            y: Pos.Func(_ => Viewport.Height - HelpRows - 1),
            height: Dim.Func(_ => HelpRows));
        const int FrameAndNoteRows = 3;
        Height = Rows(() => menu.Count + HelpRows + FrameAndNoteRows);
        Add(list, help, TextOf(() => (menu.Note, Tone.Dim), Pos.AnchorEnd(1)));
    }

    private int HelpRows
    {
        get
        {
            const int FullHelpRows = 3;

            // The header, the tabs, the frame and the note need these rows.
            const int OtherRows = 5;
            var screenHeight = App?.Screen.Height ?? 24;
            if (screenHeight < _menu.Count + FullHelpRows + OtherRows)
            {
                return 1;
            }

            return _menu.Entries.Any(entry => entry.Help.Length > 0) ? FullHelpRows : 0;
        }
    }

    private static string HelpOf(MenuEntry entry) =>
        entry.Effect.Length > 0 ? $"{entry.Effect}\n{entry.Help}" : entry.Help;
}

internal sealed class QuestionView : DialogView
{
    private const string EnterHint = "Press y to confirm, not Enter.";

    private readonly Question _question;
    private readonly LineView _hint;
    private string _shownText = "";

    public QuestionView(Question question, ConsoleApp app, Func<Look> look)
        : base(question, look)
    {
        _question = question;
        Height = Rows(CountRows);
        _hint = TextOf(() => (EnterHint, Tone.Lost), Pos.AnchorEnd(1));
        _hint.Visible = false;
        var textRows = Dim.Func(_ => Math.Max(0, Viewport.Height - HintRows));
        Add(TextOf(() => (FullText(), Tone.Text), height: textRows), _hint);
        AddButton(ButtonOf(question.IsFinal ? " y confirm " : " Enter confirm ", "y", app));
        AddButton(ButtonOf(" Esc cancel ", "Esc", app));
    }

    private int HintRows => _question.HasRefusedEnter ? 1 : 0;

    public override void Show()
    {
        // The forecast of the action's effect arrives later and needs more rows.
        var text = FullText();
        if (_shownText != text || _hint.Visible != _question.HasRefusedEnter)
        {
            _shownText = text;
            _hint.Visible = _question.HasRefusedEnter;
            SetNeedsLayout();
        }

        base.Show();
    }

    private int CountRows()
    {
        const int FrameAndMarginColumns = 4;
        const int FrameAndButtonRows = 4;
        var textWidth = Math.Max(1, Frame.Width - FrameAndMarginColumns);
        return ToneDrawing.Wrap(FullText(), textWidth).Count + HintRows + FrameAndButtonRows;
    }

    private string FullText() => _question.Effect.Length > 0
        ? $"{_question.Detail}\n{_question.Effect}"
        : _question.Detail;

    private static Button ButtonOf(string title, string key, ConsoleApp app)
    {
        // No hot keys for buttons, because the confirmation of an irreversible action accepts only
        // y.
        var button = new Button
        {
            HotKeySpecifier = KeyReader.NoHotKey,
            Text = title,
            ShadowStyle = null,
            NoDecorations = true,
            CanFocus = false,
        };
        button.Accepting += (_, accepting) =>
        {
            accepting.Handled = true;
            app.Press(key);
        };
        return button;
    }
}

internal sealed class FormView : DialogView
{
    private const int NameColumnsMin = 16;
    private const int NameColumnsMax = 30;

    private readonly Form _form;
    private readonly FieldView[] _fields;
    private bool _isOpen;

    public FormView(Form form, Func<Look> look)
        : base(form, look)
    {
        _form = form;
        var longestName = form.Fields.Max(field => field.Name.Length);
        var nameColumns = Math.Clamp(longestName, NameColumnsMin, NameColumnsMax);
        _fields = new FieldView[form.Fields.Count];
        for (var i = 0; i < _fields.Length; i++)
        {
            var place = i;
            _fields[i] = new FieldView
            {
                X = nameColumns + 2,
                Y = i,
                Width = Dim.Fill(1),
                Text = form.Texts[i],
            };
            _fields[i].TextChanged += (_, _) => form.Texts[place] = _fields[place].Text;
            _fields[i].HasFocusChanged += (_, change) =>
            {
                if (_isOpen && change.NewValue)
                {
                    form.First = place;
                }
            };

            // The label reaches up to the field, so that no click falls between them.
            var name = new LineView(
                look, (index, line) => WriteName(place, index, line), (_, _) => SelectField(place))
            {
                X = 1,
                Y = i,
                Width = nameColumns + 1,
            };
            Add(name, _fields[i]);
        }

        var help = TextOf(CurrentHelp, _fields.Length + 1, Dim.Fill(1));
        const int FrameAndHelpRows = 7;
        Height = Rows(() => _fields.Length + FrameAndHelpRows);
        var keys = _fields.Length > 1
            ? "Press Enter to confirm, or Tab for the next field."
            : "Press Enter to confirm.";
        Add(help, TextOf(() => (keys, Tone.Dim), Pos.AnchorEnd(1)));
    }

    protected override void OnIsRunningChanged(bool newIsRunning)
    {
        // Track whether the dialog is open, since the UI library also moves the focus while opening
        // and closing it.
        _isOpen = newIsRunning;
        base.OnIsRunningChanged(newIsRunning);
        if (newIsRunning)
        {
            var field = _fields[_form.First];
            field.SetFocus();
            if (_form.Reason.Length > 0)
            {
                field.MoveEnd();
                return;
            }

            // Select the field's preset text, so that typing replaces it.
            field.SelectAll();
        }
    }

    private bool WriteName(int place, int index, TextLine line)
    {
        if (index > 0)
        {
            return false;
        }

        var name = TextColumns.Fit(_form.Fields[place].Name, line.Room - 1);
        line.Add(_fields[place].HasFocus ? Tone.Key : Tone.Text, name);
        return line.Room > 0;
    }

    /// <summary>Selects the field's text, too, so that typing replaces it.</summary>
    private void SelectField(int place)
    {
        _fields[place].SetFocus();
        _fields[place].SelectAll();
    }

    private (string Text, Tone Tone) CurrentHelp()
    {
        if (_form.Reason.Length > 0)
        {
            return (_form.Reason, Tone.Failed);
        }

        var focused = Math.Max(0, Array.FindIndex(_fields, field => field.HasFocus));
        return (_form.Fields[focused].Help, Tone.Dim);
    }
}

internal sealed class ChooserView : DialogView
{
    private readonly Chooser _chooser;
    private readonly FieldView _field;
    private readonly LineView _prompt;
    private readonly LineView _noMatch;
    private readonly LineView _detail;
    private readonly DataTable _list;
    private (int DetailRows, int PromptWidth)? _sizes;

    public ChooserView(Chooser chooser, ConsoleApp app, Func<Look> look)
        : base(chooser, look)
    {
        _chooser = chooser;
        _prompt = TextOf(() => (chooser.Prompt, Tone.Key));
        _field = new FieldView { X = Pos.Right(_prompt) + 1, Width = Dim.Fill(1) };
        _field.TextChanged += (_, _) =>
        {
            if (_field.Text != chooser.Text)
            {
                chooser.Type(_field.Text);
            }
        };
        _list = new DataTable(chooser, look, hasTitles: false)
        {
            TakesFirstClick = true,
            RowPointed = (_, _, _) => chooser.Enter(app.Context),
            Y = 1,
        };
        FillRows();
        _detail = TextOf(() => (chooser.Detail, Tone.Text));
        _noMatch = TextOf(() => (chooser.NoMatchText, Tone.Lost), y: 2, height: 2);
        ArrangeParts();
        Add(_prompt, _field, _list, _noMatch, _detail);
    }

    protected override int WidthWanted => 110;

    public override void Show()
    {
        if (_field.Text != _chooser.Text)
        {
            _field.Text = _chooser.Text;
            _field.MoveEnd();
        }

        ArrangeParts();
        _noMatch.Visible = _chooser.Count == 0;
        _list.Visible = !_noMatch.Visible;
        _list.IsActive = _chooser.ShowsCursor;
        base.Show();
    }

    protected override void OnIsRunningChanged(bool newIsRunning)
    {
        base.OnIsRunningChanged(newIsRunning);
        if (newIsRunning)
        {
            _field.SetFocus();
        }
    }

    private void ArrangeParts()
    {
        var rows = _chooser.DetailRows;
        if (_sizes != (rows, _chooser.Prompt.Length))
        {
            _sizes = (rows, _chooser.Prompt.Length);
            _prompt.Width = _chooser.Prompt.Length;
            _list.Height = Dim.Fill(rows);
            _detail.Y = Pos.AnchorEnd(rows);
            _detail.Height = rows;
        }
    }
}

internal class PageView : DialogView
{
    private readonly Page _page;
    private readonly ConsoleContext _context;
    private readonly DataTable _list;
    private readonly FieldView _search;
    private readonly LineView _keys;

    public PageView(Page page, ConsoleContext context, Func<Look> look)
        : base(page, look)
    {
        _page = page;
        _context = context;
        _list = new DataTable(page, look, hasTitles: false) { Height = Dim.Fill(1) };
        _keys = new LineView(look, WriteKeys)
        {
            X = 1,
            Y = Pos.AnchorEnd(1),
            Width = Dim.Fill(1),
        };
        _search = new FieldView
        {
            X = 3,
            Y = Pos.AnchorEnd(1),
            Width = Dim.Fill(1),
            Visible = false,
        };
        _search.TextChanged += (_, _) => page.Search(_search.Text);
        FillRows();
        Add(_list, _keys, _search);
        if (page.Heading is not null)
        {
            AddHeadingAndFooting(look);
        }
    }

    protected View Lines => _list;

    protected override int WidthWanted => int.MaxValue;

    public override void Show()
    {
        _page.Fit(Math.Max(10, _list.Viewport.Width - 3), ToneDrawing.Wrap);
        if (_search.Visible != _page.IsSearching)
        {
            _search.Visible = _page.IsSearching;
            if (_page.IsSearching)
            {
                _search.SetFocus();
            }
        }

        base.Show();
    }

    private void AddHeadingAndFooting(Func<Look> look)
    {
        const int FootingRows = 3;
        _list.Y = 1;
        _list.Height = Dim.Fill(FootingRows + 1);
        Add(new LineView(look, (index, line) => Write(_page.Heading, index, line))
        {
            X = 2,
            Width = Dim.Fill(1),
        });
        Add(new LineView(look, (index, line) => Write(_page.Footing, index, line))
        {
            Y = Pos.AnchorEnd(FootingRows + 1),
            Width = Dim.Fill(1),
            Height = FootingRows,
        });

        static bool Write(ToneText? text, int index, TextLine line)
        {
            var rows = text?.Wrap(Math.Max(10, line.Room), ToneDrawing.Wrap);
            if (rows?.ElementAtOrDefault(index) is not { } row)
            {
                return false;
            }

            line.Add(row);
            return true;
        }
    }

    private bool WriteKeys(int index, TextLine line)
    {
        if (_page.IsSearching)
        {
            line.Add(Tone.Key, "/");
            return index == 0;
        }

        var all = _page.Bindings;
        var hints = all.Where(binding => binding.PageLabel.Length > 0 && binding.Applies())
            .Select(binding => $"{_context.KeyOf(binding.Name, all)} {binding.PageLabel}");

        // The result of a search comes first, since the keys may fill the row.
        if (_page.Wanted.Length > 0)
        {
            line.Add(Tone.Dim, "/").Add(_page.Wanted);
            if (_page.IsFound)
            {
                var next = _context.KeyOf("next-match", all);
                line.Add(Tone.Key, $"  {next} {_context.KeyOf("previous-match", all)}");
            }
            else
            {
                line.Add(Tone.Lost, " not found");
            }

            line.Add(Tone.Dim, " · ");
        }

        line.Add(Tone.Dim, string.Join(" · ", hints));
        return index == 0;
    }
}
