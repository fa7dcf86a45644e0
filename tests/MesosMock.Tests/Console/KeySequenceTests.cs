namespace MesosMock.Tests.Console;

/// <summary>The bytes of a terminal press only the key that was meant.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class KeySequenceTests
{
    private const string Keypad = "0 1 2 3 4 5 6 7 8 9 . / * - + Enter = ,";

    [SampledTheory(3)]
    [InlineData("\e[99u\e[99;;99u\e[99:67;2;67u\e[99;2u\e[49:33;2u", "c c C C !")]
    [InlineData("\e[27u\e[13u\e[9;2u\e[127u\e[32;;32u", "Esc Enter Shift-Tab Backspace Space")]
    [InlineData("\e[99;65;67u\e[99;65u\e[99:67;66u\e[99;129u", "C C c c")] // the locks
    [InlineData("\e[114;197u\e[1;129A\e[6;65~\e[27;129u", "Ctrl-R Up PgDn Esc")]
    [InlineData("\e[106;1:1u\e[106;1:2u\e[106;1:3u", "j j")] // press, repeat, release
    [InlineData("\e[1;1:2B\e[1;1:3B\e[3;1:3~\e[57414;1:3u", "Down")]
    [InlineData("\e[113;;64u\e[38:49:49;2;49u\e[57409;129;44u", "@ 1 ,")] // German and French
    [InlineData("\e[1082::114;5u\e[1089::99;;1089u", "Ctrl-R с")] // Russian
    [InlineData("\e[0;;26085:26412u", "日 本")] // an input method
    [InlineData("\e[7~\e[8~\e[1;2D\e[24~\e[[B\e[[E", "Home End Shift-Left F12 F2 F5")]
    [InlineData("\e[57427~\e[29~\e[E\e[55296u\e[99999999999u\e[0u\e[?5;1u\e[1uj", "j")]
    [InlineData("\e[99:67;6uj", "j")] // Ctrl-Shift-C
    [InlineData("\e3u", "Alt-3 u")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_sequence_presses_its_key(string bytes, string keys)
    {
        using var console = new HeadlessConsole();

        Assert.Equal(keys.Split(' '), console.Receive(bytes));
    }

    [Theory]
    [InlineData("\e[99;#u")]
    [InlineData("\e[99;#:2;99u")]
    [InlineData("\e[57414;#u")]
    [InlineData("\e[1;#A")]
    [InlineData("\e[1;#P")]
    [InlineData("\e[3;#~")]
    public void A_key_with_Super_Hyper_or_Meta_does_nothing(string pattern)
    {
        using var console = new HeadlessConsole();
        var sequences = Enumerable.Range(0, 256)
            .Where(modifiers => (modifiers & 0b111000) != 0)
            .Select(modifiers => pattern.Replace("#", $"{modifiers + 1}"));

        Assert.Empty(console.Receive(string.Concat(sequences)));
        Assert.Single(console.Receive(pattern.Replace("#", "1")));
    }

    [Fact]
    public void Of_all_private_codes_only_those_of_the_keypad_press_keys()
    {
        using var console = new HeadlessConsole();
        var sequences = Enumerable.Range(0xE000, 0x1900).Select(code => $"\e[{code}u");

        var keys = console.Receive(string.Concat(sequences));

        Assert.Equal(
            $"{Keypad} Left Right Up Down PgUp PgDn Home End Insert Delete".Split(' '), keys);
    }

    [Fact]
    public void The_keypad_works_in_application_mode()
    {
        using var console = new HeadlessConsole();
        var sequences = "pqrstuvwxynojmkMXl".Select(letter => $"\eO{letter}");

        Assert.Equal(Keypad.Split(' '), console.Receive(string.Concat(sequences)));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_field_gets_the_keypad_but_no_shortcut_and_no_media_key()
    {
        using var console = new HeadlessConsole();

        console.Receive(":abc\e[57400u\e[118;9u\e[57428u\e[57363u\e[100:68;2u\e[32u\e[101u");

        Assert.Contains("abc1D e", console.Screen());
    }

    [Theory]
    [InlineData("", "[3 Agents]")]
    [InlineData("\e[?0u", "[1 ")]
    public void Alt_stands_for_Esc_only_where_the_terminal_cannot_tell_them_apart(
        string answer, string pane)
    {
        using var console = new HeadlessConsole();

        console.Receive($"{answer}\e[51;3u");

        Assert.Contains(pane, console.Screen());
    }

    [Theory]
    [InlineData("1", 30, true)]
    [InlineData("3", 30, true)]
    [InlineData("?", 30, true)]
    [InlineData("1", 21, false)]
    public void A_drag_says_how_to_select_text(string key, int column, bool isDrag)
    {
        using var console = new HeadlessConsole();
        _ = console.Press(key).Screen();

        console.Receive($"\e[<0;20;8M\e[<32;{column};8M");
        console.Receive($"\e[<0;{column};8m");

        Assert.Equal(isDrag, console.Screen().Contains("to select text, hold Shift"));
    }

    [Theory]
    [InlineData("\e[57414u")]
    [InlineData("\eOM")]
    [InlineData("\n")]
    public void The_Enter_of_each_keypad_sends_a_dialog(string enter)
    {
        using var console = new HeadlessConsole();

        console.Receive($":offers{enter}");

        Assert.Contains("[5 Offers]", console.Screen());
    }
}
