using Terminal.Gui.ViewBase;

namespace MesosMock.Console.Shell;

/// <summary>Shows a held message, with its context to the right. A narrow terminal has the context
/// below, since half of its width would cut the values of the JSON.</summary>
internal sealed class HeldMessageScreen : PageView
{
    private const int SideBySideWidthMin = 120;

    // The agent id of an update fits, whose end is all that tells agents apart.
    private const int MessageWidthMin = 66;

    private readonly HeldMessagePage _page;
    private readonly LineView _context;
    private IReadOnlyList<ToneText> _lines = [];

    public HeldMessageScreen(HeldMessagePage page, ConsoleContext context, Func<Look> look)
        : base(page, context, look)
    {
        _page = page;
        Lines.Width = Dim.Func(_ => IsSideBySide ? MessageWidth : Viewport.Width);
        Lines.Height = Dim.Func(_ => IsSideBySide ? RowsAboveKeys : RowsAboveKeys / 2);
        _context = new LineView(look, WriteLine)
        {
            X = Pos.Func(_ => IsSideBySide ? MessageWidth + 1 : 1),
            Y = Pos.Func(_ => IsSideBySide ? 0 : RowsAboveKeys / 2),
            Width = Dim.Fill(1),
            Height = Dim.Fill(1),
        };
        Add(_context);
    }

    private bool IsSideBySide => Frame.Width >= SideBySideWidthMin;

    private int MessageWidth => Math.Max(MessageWidthMin, Viewport.Width / 2);

    private int RowsAboveKeys => Math.Max(0, Viewport.Height - 1);

    public override void Show()
    {
        var size = _context.Viewport.Size with { Width = Math.Max(10, _context.Viewport.Width) };
        _lines = _page.Context.Write(size, ToneDrawing.Wrap);
        base.Show();
    }

    private bool WriteLine(int index, TextLine line)
    {
        if (index >= _lines.Count)
        {
            return false;
        }

        line.Add(_lines[index]);
        return true;
    }
}
