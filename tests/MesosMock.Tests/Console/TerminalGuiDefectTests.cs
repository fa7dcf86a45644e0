using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Xml.Linq;
using Terminal.Gui.App;
using Terminal.Gui.Drawing;
using Terminal.Gui.Drivers;
using Terminal.Gui.Input;
using Terminal.Gui.Time;
using Terminal.Gui.Views;

namespace MesosMock.Tests.Console;

/// <summary>Each test shows a defect of Terminal.Gui alone, and is named after the class that works
/// around it. If one fails after an upgrade, remove that workaround together with the test.
/// </summary>
public sealed class TerminalGuiDefectTests
{
    private const BindingFlags AnyAccess = BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly Assembly Library = typeof(OutputBase).Assembly;

    [Fact]
    public void KeySequences_is_needed_while_Super_C_types_a_c()
    {
        Assert.Equal([Key.C], ReadAlone("\e[99;9u"));
        Assert.Empty(KeySequences.Read("\e[99;9u"));
    }

    [Fact]
    public void KeySequences_is_needed_while_the_Enter_of_the_keypad_types_a_private_code()
    {
        Assert.Equal([new Key('\uE046')], ReadAlone("\e[57414u"));
        Assert.Equal([Key.Enter], KeySequences.Read("\e[57414u"));
    }

    [Fact]
    public void KeySequences_is_needed_while_an_unknown_number_throws()
    {
        Assert.Throws<NullReferenceException>(() => ReadAlone("\e[29~"));
        Assert.Empty(KeySequences.Read("\e[29~"));
    }

    [Theory]
    [InlineData("\e[", "A", "A")]
    [InlineData("\e[<0;3", "0;8m", "0 ; 8 m")]
    public void SequenceJoiner_is_needed_while_the_late_rest_of_a_sequence_is_typed(
        string first, string rest, string keys)
    {
        Assert.Equal(keys, string.Join(' ', ReadAlone(first, rest)));
    }

    [Fact]
    public void EscapeSequences_reads_the_mouse_while_a_key_that_ends_in_M_is_dropped()
    {
        Assert.Equal([Key.CursorUp], ReadAlone("\eOM", "\e[A"));
    }

    [Fact]
    public void EscapeSequences_uses_hidden_members_while_there_are_no_public_ones()
    {
        var queue = typeof(InputProcessorImpl<char>).GetProperty("InputQueue");
        var parser = Library.GetType("Terminal.Gui.Drivers.AnsiResponseParserBase");

        Assert.True(queue is { CanWrite: false });
        Assert.True(parser is { IsPublic: false });
        Assert.NotNull(parser.GetProperty("HandleMouse"));
        Assert.Null(typeof(IAnsiResponseParser).GetProperty("HandleMouse"));
    }

    [Fact]
    public void TerminalOutput_is_needed_while_a_cell_that_is_drawn_again_is_written_again()
    {
        var output = new LibraryOutput();

        Assert.Contains("x", output.Draw("x"));
        Assert.Contains("x", output.Draw("x"));
    }

    [Fact]
    public void TerminalOutput_is_needed_while_the_only_choice_is_16_colours_or_true_colour()
    {
        var choices = typeof(OutputBase).GetProperties().Select(property => property.Name)
            .Where(name => name.Contains("Color", StringComparison.Ordinal));

        Assert.Equal([nameof(OutputBase.Force16Colors)], choices);
    }

    [Fact]
    public void ToneDrawing_moves_on_itself_while_a_hidden_wide_character_takes_one_column()
    {
        var buffer = new OutputBufferImpl();
        buffer.SetSize(10, 1);
        buffer.Clip = new Region(new(5, 0, 5, 1));

        buffer.AddStr("日");

        Assert.Equal(1, buffer.Col);
    }

    [Fact]
    public void FieldView_places_the_cursor_while_an_accent_moves_it_past_the_next_letter()
    {
        using var plain = new TextField();
        using var ours = new FieldView();

        Assert.Equal(2, TypeAccent(plain));
        Assert.Equal(1, TypeAccent(ours));

        static int TypeAccent(TextField field)
        {
            field.Text = "ab";
            field.InsertionPoint = 1;
            field.NewKeyDownEvent(new Key('\u0301'));
            return field.InsertionPoint;
        }
    }

    [Fact]
    public void ConsoleDriver_avoids_the_ANSI_driver_while_its_termios_is_too_small_for_macOS()
    {
        const int BytesOnMacOs = 72;
        var helper = Library.GetType("Terminal.Gui.Drivers.UnixRawModeHelper");

        var termios = helper?.GetNestedType("Termios", AnyAccess);

        Assert.NotNull(termios);
        Assert.InRange(Marshal.SizeOf(termios), 1, BytesOnMacOs - 1);
    }

    /// <summary>No test may measure what the library's wait costs, so this one notices a change of
    /// the setting by which the console turns that wait off.</summary>
    [Fact]
    public void LoopPause_waits_for_input_while_the_library_can_only_limit_its_turns()
    {
        var settings = typeof(Application).GetProperties()
            .Concat(typeof(IApplication).GetProperties())
            .Where(property => property.CanWrite)
            .Select(property => property.Name)
            .Where(name => name.Contains("Iterations", StringComparison.Ordinal)
                || name.Contains("Idle", StringComparison.Ordinal)
                || name.Contains("Wait", StringComparison.Ordinal));
        using var terminal = new SilentTerminal();

        new LoopPause(terminal, new FakeTimeProvider()).Wait(awaitsView: false);

        Assert.Equal([nameof(Application.MaximumIterationsPerSecond)], settings.Distinct());
        Assert.Equal(LoopPause.IdleTimeMax, terminal.Waited);
    }

    [Fact]
    public void The_native_program_empties_a_method_while_that_runs_when_the_library_is_loaded()
    {
        var path = Path.Combine(Checkout.Root, "src/MesosMock/TerminalGui.Substitutions.xml");
        var stub = Assert.Single(XDocument.Load(path).Descendants("method"));
        var owner = Library.GetType($"{stub.Parent?.Attribute("fullname")?.Value}");

        var methods = owner?.GetMethods(AnyAccess | BindingFlags.Static) ?? [];

        var initializer = Assert.Single(
            methods, method => method.IsDefined(typeof(ModuleInitializerAttribute)));
        Assert.Equal(
            $"{initializer.ReturnType} {initializer.Name}()", stub.Attribute("signature")?.Value);
    }

    /// <summary>The keys that the library makes of pieces that come 0.2 s apart.</summary>
    private static List<Key> ReadAlone(params string[] pieces)
    {
        var arrived = new ConcurrentQueue<char>();
        var time = new VirtualTimeProvider();
        using var input = new AnsiInputProcessor(arrived, time);
        List<Key> keys = [];
        input.KeyDown += (_, key) => keys.Add(key);
        foreach (var piece in pieces)
        {
            piece.ToList().ForEach(arrived.Enqueue);
            input.ProcessQueue();
            time.Advance(TimeSpan.FromSeconds(0.2));
            input.ProcessQueue();
        }

        return keys;
    }

    private sealed class LibraryOutput : OutputBase
    {
        private readonly StringBuilder _written = new();
        private readonly OutputBufferImpl _buffer = new();

        public LibraryOutput() => _buffer.SetSize(1, 1);

        public string Draw(string text)
        {
            _written.Clear();
            _buffer.Move(0, 0);
            _buffer.AddStr(text);
            Write(_buffer);
            return _written.ToString();
        }

        protected override void Write(StringBuilder output) => _written.Append(output);

        protected override bool SetCursorPositionImpl(int screenPositionX, int screenPositionY) =>
            true;
    }

    private sealed class SilentTerminal : ITerminalKeeper
    {
        public TimeSpan Waited { get; private set; }

        public bool WaitForInput(TimeSpan timeout)
        {
            Waited += timeout;
            return false;
        }

        public void Dispose()
        {
        }
    }
}
