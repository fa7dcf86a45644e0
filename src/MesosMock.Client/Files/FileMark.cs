namespace MesosMock.Client.Files;

/// <summary>Marks a file as the mock's where its content cannot: by the last digits of its time of
/// change. Any later write removes the mark.</summary>
internal static class FileMark
{
    // The mark moves the time by less than 10 ms.
    private const long TicksMax = 100_000;
    private const long Ticks = 50_505;

    public static bool IsOn(FileStream file) =>
        File.GetLastWriteTimeUtc(file.SafeFileHandle).Ticks % TicksMax == Ticks;

    public static void Put(FileStream file)
    {
        try
        {
            var written = File.GetLastWriteTimeUtc(file.SafeFileHandle);
            var marked = written.AddTicks(Ticks - (written.Ticks % TicksMax));
            File.SetLastWriteTimeUtc(file.SafeFileHandle, marked);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The file is another user's. Without the mark, a later run only refuses to replace it.
        }
    }
}
