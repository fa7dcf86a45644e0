namespace MesosMock.Configuration.Tables;

/// <summary>A command-line flag that overrides a key of the file.</summary>
/// <param name="Key">Path of the key, such as <c>log.level</c>.</param>
/// <param name="Flag">The flag, such as <c>--log-level</c>.</param>
/// <param name="Text">The given value.</param>
/// <param name="IsNumber">Whether the key is a number.</param>
internal sealed record FlagValue(string Key, string Flag, string Text, bool IsNumber)
{
    /// <summary>Whether the flag replaces only the default, and not a value in the file.</summary>
    public bool IsFallback { get; init; }

    /// <summary>Why the value cannot be used, unless something overrides it; null if it
    /// can.</summary>
    public string? Problem { get; init; }

    /// <summary>The value; a number may have any form of TOML, such as <c>0x13ba</c>.</summary>
    public string Value
    {
        get
        {
            if (!IsNumber)
            {
                return Text;
            }

            try
            {
                var document = TomlDocument.Parse($"x = {Text}");
                var number = document.Root.Entries[0].Value;
                return TomlText.TextOf(number) ?? Text;
            }
            catch (Exception error) when (error is TomlSyntaxException or ArgumentException)
            {
                // Not a number: return the text, and let the configuration key's type report the
                // error.
                return Text;
            }
        }
    }
}
