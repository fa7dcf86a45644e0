using System.Collections.Concurrent;
using Terminal.Gui.Drivers;

namespace MesosMock.Tests.Console;

/// <summary>A sequence that a slow link delivers in pieces is one key, or nothing.</summary>
public sealed class SplitSequenceTests : IDisposable
{
    private const double Gap = 0.2;
    private const double Stall = 20;

    private readonly HeadlessConsole _console = new();

    public static TheoryData<string, string> Sequences => new()
    {
        { "\e[A", "Up" },
        { "\eOD", "Left" },
        { "\e[1;2D", "Shift-Left" },
        { "\e[6~", "PgDn" },
        { "\e[[B", "F2" },
        { "\eOM", "Enter" },
        { "\e[106;1:1u", "j" },
        { "\e[<0;30;8M", "" },
        { "\e[<0;30;8m", "" },
        { "\e[M !K", "" },
        { "\e[200~K y\e[Aq\n\e[201~", "" },
        { "\e[?62;4c", "" },
        { "\e[8;35;120t", "" },
        { "\e[?2026;2$y", "" },
        { "\e]11;rgb:ffff/cccc/dddd\a", "" },
        { "\e]10;rgb:ffff/cccc/dddd\e\\", "" },
        { "\e_Gi=1;OK\e\\", "" },
    };

    public void Dispose() => _console.Dispose();

    [Theory]
    [MemberData(nameof(Sequences))]
    public void A_sequence_that_is_cut_anywhere_presses_only_its_key(string bytes, string key)
    {
        for (var cut = 1; cut < bytes.Length; cut++)
        {
            var keys = Receive(Gap, bytes[..cut], bytes[cut..], "g");

            Assert.Equal($"{(cut == 1 ? "Esc" : key)} g".Trim(), keys);
        }
    }

    [Theory]
    [MemberData(nameof(Sequences))]
    public void A_sequence_may_arrive_character_by_character(string bytes, string key)
    {
        string[] rest = [.. bytes[2..].Select(one => $"{one}")];

        Assert.Equal(key, Receive(Gap, [bytes[..2], .. rest]));
        Assert.Equal("Esc", Receive(Gap, ["\e", bytes[1..2], .. rest]));
    }

    [Theory]
    [InlineData("\e[", "A", "Up")]
    [InlineData("\eO", "D", "Left")]
    [InlineData("\e", "[A", "Esc")]
    [InlineData("\e[<0;3", "0;8m", "")]
    [InlineData("\e[<0;30;8", "m", "")]
    [InlineData("\e[200~K", " y q\e[201~", "")]
    [InlineData("\eP>|tm", "ux 3.4\e\\", "")]
    public void The_rest_is_no_key_even_after_a_stall(string first, string rest, string keys) =>
        Assert.Equal(keys, Receive(Stall, first, rest));

    [Theory]
    [InlineData("\e[", "g", "g")]
    [InlineData("\e[<0;1", "3", "3")]
    [InlineData("\e[<0;1", "\e[B", "Down")]
    [InlineData("\e[200~K y", "\e", "Esc")]
    [InlineData("\e]11;rgb", "\e[B", "Down")]
    public void A_sequence_that_never_ends_leaves_the_keys_working(
        string start, string later, string keys) =>
        Assert.Equal(keys, Receive(Stall, start, later));

    [Theory]
    [InlineData("\e[23$")] // Shift-F11 in rxvt
    [InlineData("\e[3$")]
    [InlineData("\e[23^")]
    public void A_key_of_rxvt_does_not_swallow_the_next_ones(string key) =>
        Assert.Equal(": a g", Receive(0, $"{key}:ag"));

    [Theory]
    [InlineData("\e[", ":", ":")]
    [InlineData("\e[", "c", "c")]
    [InlineData("\e[", ":ag", ": a g")]
    [InlineData("\eO", ":", ":")]
    [InlineData("\eO", "g", "g")]
    [InlineData("\e[3", "j", "j")]
    public void A_later_character_that_fits_no_known_sequence_is_a_key(
        string start, string later, string keys) =>
        Assert.Equal(keys, Receive(Gap, start, later));

    [Theory]
    [InlineData("g", "g")]
    [InlineData("P", "P")]
    [InlineData("\e", "Esc")]
    [InlineData("\e[B", "Down")]
    public void A_lone_Esc_is_quick_and_so_is_the_key_after_it(string next, string key)
    {
        Assert.Equal(["Esc"], _console.Receive("\e", pause: 0.06));
        Assert.Equal([key], _console.Receive(next, pause: 0.06));
    }

    [Theory]
    [InlineData("[", "Esc [")]
    [InlineData("[[", "Esc [ [")]
    [InlineData("[g]", "Esc [ g ]")]
    [InlineData("]", "Esc ]")]
    public void Brackets_that_the_user_types_after_Esc_are_keys(string typed, string keys)
    {
        var early = Receive(Gap, ["\e", .. typed.Select(one => $"{one}")]);

        Assert.Equal(keys, $"{early} {Receive(Stall, "")}".Trim());
    }

    [Fact]
    public void A_field_gets_a_paste_in_pieces_but_no_half_of_a_letter()
    {
        Receive(Gap, ":", "\e[20", "0~agents", " add\e", "[201~", "\ufffd", "\ufffd 2");

        Assert.Contains("agents add 2", _console.Screen());
    }

    [Fact]
    public void A_paste_beyond_all_bounds_still_ends_at_its_mark() =>
        Assert.Equal("g", Receive(Gap, $"\e[200~{new string('K', 100_000)}\e[2", "01~g"));

    [Fact]
    public void The_driver_of_macOS_joins_pieces_too()
    {
        var arrived = new ConcurrentQueue<ConsoleKeyInfo>();
        using var input = new NetInputProcessor(arrived);
        var read = EscapeSequences.Register(input, _console.Time);
        List<string?> keys = [];
        input.KeyDown += (_, key) => keys.Add(KeyReader.NameOf(key));

        Send(new('[', ConsoleKey.None, shift: false, alt: true, control: false));
        Send(new('A', ConsoleKey.A, shift: true, alt: false, control: false));
        Send(new('\e', ConsoleKey.Escape, shift: false, alt: false, control: false));
        Send(new('\0', ConsoleKey.DownArrow, shift: false, alt: false, control: false));

        Assert.Equal(["Up", "Esc", "Down"], keys);

        void Send(ConsoleKeyInfo key)
        {
            arrived.Enqueue(key);
            read();
            _console.Time.Advance(TimeSpan.FromSeconds(Gap));
            read();
            input.ProcessQueue();
        }
    }

    private string Receive(double pause, params string[] pieces) =>
        string.Join(' ', pieces.SelectMany(piece => _console.Receive(piece, pause)));
}
