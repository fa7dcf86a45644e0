namespace MesosMock.Tests.Console;

/// <summary>A text field has a shell's keys, and keeps what is typed into it from the board.
/// </summary>
public sealed class TextFieldKeyTests : IDisposable
{
    private const double Pause = 2;
    private const string Line = "agents kill agent:S1";

    private static readonly string[] Fields = ["palette", "form", "draft", "filter", "search"];

    // The bar is typed after the keys, and shows where they have left the cursor.
    private static readonly (string Keys, string Text)[] Edits =
    [
        ("\eb", "agents kill agent:|S1"),
        ("\eb\eb\eb\ef", "agents kill| agent:S1"),
        ("\e[1;3D\e[1;3D\e[1;3C", "agents kill agent|:S1"),
        ("\e[98;3u", "agents kill agent:|S1"),
        ("\u0001\ef\ed", "agents| agent:S1"),
        ("\e\u007f", "agents kill agent:|"),
        ("\e\b\e\b", "agents kill |"),
        ("\u0017", "agents kill |"),
        ("\u0017\u0017\u0017\u0017\eb\ed", "|"),
        ("\eb\u0015", "|"),
        ("\u0001\u0005", "agents kill agent:S1|"),
        ("\eb\eb\u000b", "agents kill |"),
    ];

    private readonly HeadlessConsole _console = new();

    public static TheoryData<string> AllFields => [.. Fields];

    private ConsoleContext Context => _console.App.Context;

    public void Dispose() => _console.Dispose();

    [Theory]
    [MemberData(nameof(AllFields))]
    public void A_field_has_the_keys_of_a_shell(string field)
    {
        var read = Open(field);

        foreach (var (keys, text) in Edits)
        {
            _console.Receive($"\u0015{Line}{keys}|", Pause);

            Assert.Equal(text, read());
        }
    }

    [Theory]
    [MemberData(nameof(AllFields))]
    public void No_key_that_arrives_together_with_Esc_leaves_a_field(string field)
    {
        var read = Open(field);
        var keys = Enumerable.Range(1, 127).Select(code => (char)code);

        foreach (var key in keys.Append('é').Except("\e\u001c\u001d\u001e\u001f"))
        {
            _console.Receive($"\e{key}", Pause);
            _console.Receive("|", Pause);
        }

        Assert.Matches(@"^\|+$", read());
        Assert.True(Context.Dialog is not null || Context.IsFiltering);
        Assert.Empty(_console.Wishes());
    }

    [Theory]
    [InlineData("\e4", "")]
    [InlineData("\e", "4")]
    public void Outside_a_field_Esc_and_a_letter_are_two_keys(string first, string second)
    {
        Context.Open(new TextPage("page", "text"));

        _console.Receive(first, Pause);
        _console.Receive(second, Pause);

        Assert.Equal((null, "Tasks"), (Context.Dialog, _console.App.Pane.Title));
    }

    [Fact]
    public void Esc_closes_a_field_and_a_later_letter_acts()
    {
        Open("palette");

        _console.Receive("\e", pause: 0.06);
        _console.Receive("4");

        Assert.Equal((null, "Tasks"), (Context.Dialog, _console.App.Pane.Title));
    }

    [Fact]
    public void In_a_text_of_several_lines_the_keys_edit_the_line_of_the_cursor()
    {
        var draft = new Draft("draft", "one\ne\u0301e\u0301 日本 two\nthree", _ => { })
        {
            Place = (1, 0),
        };
        Context.Open(draft);

        _console.Receive("\u0005\eb\u0017|", Pause);

        Assert.Equal("one\ne\u0301e\u0301 |two\nthree", draft.Text.ReplaceLineEndings("\n"));
    }

    /// <returns>Reads the field's text.</returns>
    private Func<string> Open(string field)
    {
        switch (field)
        {
            case "palette":
                _console.Press(":");
                var palette = (Chooser)Context.Dialog!;
                return () => palette.Text;
            case "form":
                var form = new Form("form", [new("name", "help", Preset: "")], _ => { });
                Context.Open(form);
                return () => form.Texts[0];
            case "draft":
                var draft = new Draft("draft", "", _ => { });
                Context.Open(draft);
                return () => draft.Text;
            case "filter":
                _console.Press("4", "/");
                return () => _console.App.Pane.Filter ?? "";
            default:
                var page = new TextPage("page", "text");
                Context.Open(page);
                _console.Press("/");
                return () => page.Wanted;
        }
    }
}
