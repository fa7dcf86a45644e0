namespace MesosMock.Client.Files;

/// <summary>A file that was just written. On Windows, a virus scanner may hold it for a
/// moment.</summary>
internal static class NewFile
{
    private const int RetriesMax = 20;
    private const int SharingViolation = unchecked((int)0x8007_0020);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>Renames the file, and tries again for a second while that is refused.</summary>
    public static void Rename(string from, string to, bool replaces)
    {
        for (var retries = 0; ; retries++)
        {
            try
            {
                File.Move(from, to, replaces);
                return;
            }
            catch (Exception error) when (retries < RetriesMax && IsRefusal(error))
            {
                // A refused rename has changed nothing.
                Thread.Sleep(Pause);
            }
        }
    }

    private static bool IsRefusal(Exception error) =>
        error is UnauthorizedAccessException or IOException { HResult: SharingViolation };
}
