using System.Text;

namespace MesosMock.Tests.Server;

/// <summary>Lines are written to a file whole, or not at all.</summary>
public sealed class LineFileTests
{
    [Theory]
    [InlineData(typeof(IOException))]
    [InlineData(typeof(ArgumentOutOfRangeException))]
    public void A_full_disk_leaves_no_partial_line_in_a_file_and_is_reported_once(Type error)
    {
        var warnings = new List<Exception>();
        using var disk = new SmallDisk(10, (Exception)Activator.CreateInstance(error, "full")!);
        var file = new LineFile(disk, warnings.Add);

        file.WriteLine("12345"u8);
        file.Flush();
        file.WriteLine("67890"u8);
        file.Flush();
        file.WriteLine("1"u8);
        file.Flush();

        Assert.True(file.IsBroken);
        Assert.Equal("12345\n", Encoding.UTF8.GetString(disk.ToArray()));
        Assert.Single(warnings);
    }

    [LinuxFact(Linux.Processes)]
    [System.Runtime.Versioning.UnsupportedOSPlatform("windows")]
    public void A_new_recording_file_is_accessible_only_to_its_owner()
    {
        using var folder = new TemporaryFolder();

        using var file = new LineFile(folder.PathOf("record"), FileMode.Create, _ => { });

        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite,
            File.GetUnixFileMode(folder.PathOf("record")));
    }

    /// <summary>A stream that simulates a full disk: it accepts the bytes that fit, and then
    /// throws.</summary>
    private sealed class SmallDisk(int size, Exception error) : MemoryStream
    {
        public override void Write(ReadOnlySpan<byte> buffer)
        {
            var room = size - (int)Length;
            base.Write(buffer[..Math.Min(room, buffer.Length)]);
            if (room < buffer.Length)
            {
                throw error;
            }
        }
    }
}
