using System.Globalization;

namespace MesosMock.Console.Commands;

/// <summary>What one of a shell's editing keys does to a line. Places count graphemes.</summary>
/// <param name="Cursor">The new place of the cursor.</param>
/// <param name="Deleted">How many graphemes are deleted from that place on.</param>
internal readonly record struct LineEdit(int Cursor, int Deleted = 0)
{
    /// <returns>Null for any other key.</returns>
    public static LineEdit? Of(string? key, string line, int cursor)
    {
        if (key is null || KeyNames.IsCharacter(key))
        {
            return null;
        }

        // A grapheme is of the same kind as its first character.
        var text = StringInfo.ParseCombiningCharacters(line).Select(start => line[start]).ToArray();
        cursor = Math.Min(cursor, text.Length);
        return key switch
        {
            "Ctrl-A" => new(0),
            "Ctrl-E" => new(text.Length),
            "Alt-b" or "Alt-Left" => new(FindStart(text, cursor, IsOfWord)),
            "Alt-f" or "Alt-Right" => new(FindEnd(text, cursor)),
            "Alt-d" => Delete(cursor, FindEnd(text, cursor)),
            "Alt-Backspace" => Delete(FindStart(text, cursor, IsOfWord), cursor),
            "Ctrl-W" => Delete(FindStart(text, cursor, one => !char.IsWhiteSpace(one)), cursor),
            "Ctrl-K" => Delete(cursor, text.Length),
            "Ctrl-U" => Delete(0, text.Length),
            _ => null,
        };
    }

    private static LineEdit Delete(int from, int to) => new(from, to - from);

    private static bool IsOfWord(char one) => char.IsLetterOrDigit(one) || char.IsSurrogate(one);

    private static int FindStart(char[] text, int cursor, Func<char, bool> isOfWord) =>
        text.Take(cursor).Reverse().SkipWhile(one => !isOfWord(one)).SkipWhile(isOfWord).Count();

    private static int FindEnd(char[] text, int cursor)
    {
        var rest = text.Skip(cursor).SkipWhile(one => !IsOfWord(one)).SkipWhile(IsOfWord);
        return text.Length - rest.Count();
    }
}
