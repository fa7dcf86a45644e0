namespace MesosMock.Client.Control;

/// <summary>The commit that the program or the test library was built from.</summary>
internal static class SourceCommit
{
    private const int Digits = 7;

    /// <summary>The commit's first digits; null for sources without a history.</summary>
    public static string? Text { get; } = Read();

    private static string? Read()
    {
        using var resource = typeof(SourceCommit).Assembly.GetManifestResourceStream("commit");
        if (resource is null)
        {
            return null;
        }

        using var reader = new StreamReader(resource);
        return reader.ReadLine()?[..Digits];
    }
}
