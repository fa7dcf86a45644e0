using System.Globalization;
using System.Text;
using Terminal.Gui.Drawing;
using Terminal.Gui.Drivers;
using Terminal.Gui.Text;
using Attribute = Terminal.Gui.Drawing.Attribute;

namespace MesosMock.Console.Shell;

/// <summary>Writes each frame at once, in colours that the terminal supports. The library only
/// knows 16 colours or true colour, and moves the cursor over every unchanged cell.</summary>
internal sealed class TerminalOutput(ColorDepth depth, ITerminalKeeper? terminal = null)
    : OutputBase
{
    // The first palette index with a fixed colour; users can redefine the first 16.
    private const int FixedColorsStart = 16;

    private readonly StringBuilder _frame = new();
    private readonly Dictionary<Attribute, string> _sequences = [];
    private HashSet<int> _themeAnsiIndexes = [];

    // What the terminal shows; a cell without a text is unknown.
    private (string? Text, Attribute? Look)[,] _shown = new (string?, Attribute?)[0, 0];

    // The rows that the terminal shows with a combining mark.
    private bool[] _hasMarks = [];
    private (int Column, int Row)? _pendingCursorMove;
    private bool _isFrameLost;
    private bool _isAscii;

    public void Use(Look look)
    {
        Force16Colors = look.HasFewColors;
        _isAscii = look.IsAscii;
        var colors = look.Theme.Styles
            .SelectMany(style => new[] { style.Foreground, style.Background })
            .Concat(look.Theme.Gradient);
        _themeAnsiIndexes = [.. colors.Where(color => color.IsAnsi).Select(ColorSpace.ToAnsi16)];
        _sequences.Clear();
        ForgetScreen();
    }

    /// <summary>Lets the next frame write unchanged cells, too.</summary>
    public void ForgetScreen() => Array.Clear(_shown);

    /// <summary>Writes the changed cells to the terminal, so that the UI library has nothing left
    /// to write.</summary>
    public void Write(IDriver driver)
    {
        var buffer = driver.GetOutputBuffer();
        if (driver.IsLegacyConsole || buffer.Contents is not { } cells)
        {
            return;
        }

        if (_shown.GetLength(0) != buffer.Rows || _shown.GetLength(1) != buffer.Cols)
        {
            _shown = new (string?, Attribute?)[buffer.Rows, buffer.Cols];
            _hasMarks = new bool[buffer.Rows];
        }

        if (_isFrameLost)
        {
            ForgetScreen();
        }

        for (var row = 0; row < buffer.Rows; row++)
        {
            buffer.DirtyLines[row] = Prepare(cells, row) && KeepChangedCells(cells, row);
            if (buffer.DirtyLines[row])
            {
                KeepWholeRowIfMarked(cells, row);
            }
        }

        _frame.Clear();
        Write(buffer);
        Array.Clear(buffer.DirtyLines);
        if (_frame.Length > 0)
        {
            // A row that is wider than was measured must not run into the next one.
            if (_hasMarks.Contains(true))
            {
                _frame.Insert(0, TerminalModes.WrapOff).Append(TerminalModes.WrapOn);
            }

            _frame.Append(EscSeqUtils.CSI_ResetAttributes);
            Send(driver, driver.GetCursor().IsVisible
                ? $"{EscSeqUtils.CSI_HideCursor}{_frame}"
                : _frame.ToString());
        }
    }

    protected override void Write(StringBuilder output)
    {
        if (_pendingCursorMove is { } place)
        {
            EscSeqUtils.CSI_AppendCursorPosition(_frame, place.Row + 1, place.Column + 1);
            _pendingCursorMove = null;
        }

        _frame.Append(output);
    }

    protected override bool SetCursorPositionImpl(int screenPositionX, int screenPositionY)
    {
        _pendingCursorMove = (screenPositionX, screenPositionY);
        return true;
    }

    protected override void AppendOrWriteAttribute(
        StringBuilder output, Attribute attr, TextStyle redrawTextStyle)
    {
        if (!_sequences.TryGetValue(attr, out var sequence))
        {
            sequence = SequenceOf(attr);
            _sequences.Add(attr, sequence);
        }

        output.Append(sequence);
    }

    /// <summary>Returns whether a row was drawn anew. Converts it to ASCII if needed.</summary>
    private bool Prepare(Cell[,] cells, int row)
    {
        var isDirty = false;
        for (var column = 0; column < cells.GetLength(1); column++)
        {
            ref var cell = ref cells[row, column];
            cell.IsDirty |= _isFrameLost;
            isDirty |= cell.IsDirty;
            if (_isAscii && !Ascii.IsValid(cell.Grapheme))
            {
                if (column + 1 < cells.GetLength(1) && cell.Grapheme.GetColumns() > 1)
                {
                    // The replacement of a wide character fills only the first of its two cells.
                    cells[row, column + 1] = cell with { Grapheme = " " };
                }

                cell.Grapheme = $"{AsciiFallbacks.Of(Rune.GetRuneAt(cell.Grapheme, 0))}";
            }
        }

        return isDirty;
    }

    /// <summary>The UI library marks each cell that was drawn, and draws a frame anew with any text
    /// in it. Writing them all takes several kilobytes a second on a steady screen.</summary>
    /// <returns>Whether a cell of the row must be written.</returns>
    private bool KeepChangedCells(Cell[,] cells, int row)
    {
        var hasChange = false;
        var isAfterWideCell = false;
        for (var column = 0; column < cells.GetLength(1); column++)
        {
            ref var cell = ref cells[row, column];
            ref var shown = ref _shown[row, column];
            var isWide = TextColumns.Of(cell.Grapheme) > 1;
            if (isWide || isAfterWideCell)
            {
                // A terminal erases both halves of a wide character if one is overwritten.
                shown = default;
            }
            else if (cell.IsDirty)
            {
                cell.IsDirty = shown.Text != cell.Grapheme || shown.Look != cell.Attribute;
                shown = (cell.Grapheme, cell.Attribute);
            }

            isAfterWideCell = isWide;
            hasChange |= cell.IsDirty;
        }

        return hasChange;
    }

    /// <summary>Wcwidth gives no column to a spacing mark, such as a vowel sign of Devanagari, but
    /// glibc and tmux give it one. A single cell after it would land in the wrong column.</summary>
    private void KeepWholeRowIfMarked(Cell[,] cells, int row)
    {
        var hadMarks = _hasMarks[row];
        _hasMarks[row] = false;
        for (var column = 0; column < cells.GetLength(1); column++)
        {
            _hasMarks[row] |= HasCombiningMark(cells[row, column].Grapheme);
        }

        if (hadMarks || _hasMarks[row])
        {
            for (var column = 0; column < cells.GetLength(1); column++)
            {
                cells[row, column].IsDirty = true;
            }
        }
    }

    private static bool HasCombiningMark(string grapheme) =>
        !TextColumns.IsNarrow(grapheme) && grapheme.EnumerateRunes().Any(IsCombiningMark);

    private static bool IsCombiningMark(Rune rune) => Rune.GetUnicodeCategory(rune)
        is UnicodeCategory.NonSpacingMark
        or UnicodeCategory.SpacingCombiningMark
        or UnicodeCategory.EnclosingMark;

    private void Send(IDriver driver, string text)
    {
        if (terminal is { CanWrite: true })
        {
            // The next frame repeats the output that the terminal did not read.
            _isFrameLost = !terminal.TryWrite(text);
        }
        else
        {
            // The console cannot write to this terminal directly, so it uses Terminal.Gui's driver.
            _isFrameLost = false;
            driver.WriteRaw(text);
        }
    }

    private string SequenceOf(Attribute attribute)
    {
        var text = new StringBuilder(EscSeqUtils.CSI_ResetAttributes);
        var frontIndex = FindPaletteIndex(attribute.Foreground);
        var backIndex = FindPaletteIndex(attribute.Background);

        // The UI library writes the style and the colours that need no palette index; 256-colour
        // codes are appended below.
        base.AppendOrWriteAttribute(
            text,
            attribute with
            {
                Foreground = LibraryColorOf(attribute.Foreground, frontIndex),
                Background = LibraryColorOf(attribute.Background, backIndex),
            },
            TextStyle.None);
        if (frontIndex is not null)
        {
            text.Append(EscSeqUtils.CSI_SetForegroundColor256(frontIndex.Value));
        }

        if (backIndex is not null)
        {
            text.Append(EscSeqUtils.CSI_SetBackgroundColor256(backIndex.Value));
        }

        return text.ToString();
    }

    private Color LibraryColorOf(Color color, int? paletteIndex) =>
        IsColorless(color) || paletteIndex is not null ? Color.None : color;

    private bool IsColorless(Color color) => color == Color.None || depth == ColorDepth.Mono;

    /// <summary>The index in the palette of 256; null if the colour needs none.</summary>
    private int? FindPaletteIndex(Color color)
    {
        if (IsColorless(color) || Force16Colors)
        {
            return null;
        }

        // The codes 30 to 37 are the colours 0 to 7, and 90 to 97 are the bright ones, 8 to 15.
        var code = (int)color.GetAnsiColorCode();
        var ansiIndex = code < 90 ? code - 30 : code - 90 + 8;
        var isNamedColor = color == new Color(color.GetClosestNamedColor16());
        if (isNamedColor && _themeAnsiIndexes.Contains(ansiIndex))
        {
            return ansiIndex;
        }

        return depth == ColorDepth.Indexed256
            ? ColorSpace.Nearest((color.R, color.G, color.B), FixedColorsStart, 256)
            : null;
    }
}
