namespace MesosMock.Tests.Console;

/// <summary>Tests texts that have to fit into their space in the console.</summary>
public sealed class TextTests
{
    private const string Uuid = "0c5ec0de-1111-2222-3333-444455556666";

    [Theory]
    [InlineData("one two three", "one two|three")]
    [InlineData("a\n\nb c", "a||b c")]
    [InlineData("12345678 90", "12345678|90")]
    [InlineData("1234567890 a b", "12345678|90 a b")]
    [InlineData("世界世界世", "世界世界|世")]
    public void Console_text_wraps_between_words(string text, string expected) =>
        Assert.Equal(expected, string.Join('|', ToneDrawing.Wrap(text, 8)));

    [Theory]
    [InlineData("web-1", "web-1")]
    [InlineData("a\u001b[31mred\nline", "a·[31mred·line")]
    [InlineData("\u202Eevil\u2066x", "·evil·x")]
    [InlineData("世界 🇩🇪 👩\u200D💻 ✌🏽", "世界 DE 👩 ✌")]
    public void Console_text_replaces_characters_in_names_that_could_corrupt_the_screen(
        string name, string expected) =>
        Assert.Equal(expected, new TextLine().Add(name).ToString());

    [Theory]
    [InlineData($"{Uuid}-S2", "S2")]
    [InlineData($"{Uuid}-0001", "0001")]
    [InlineData($"web-front-{Uuid}", $"web-front-{Uuid}")]
    public void Only_ids_generated_by_a_master_are_shortened(string id, string expected) =>
        Assert.Equal(expected, ShortId.Of(id).ToString());
}
