namespace MesosMock.TestSupport;

/// <summary>Edits with which tests make variants of samples and of documented commands.</summary>
internal static class TextEdits
{
    /// <summary>Replaces a text, and fails unless it occurs exactly once.</summary>
    public static string ReplaceOnce(this string text, string old, string replacement)
    {
        var parts = text.Split(old);
        Assert.True(parts.Length == 2, $"'{old}' occurs {parts.Length - 1} times in:\n{text}");
        return string.Join(replacement, parts);
    }
}
