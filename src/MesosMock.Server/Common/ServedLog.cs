using System.Text;

namespace MesosMock.Server.Common;

/// <summary>The filtered log that the Mesos endpoints serve. Anybody can read those, and the
/// real log file also holds the user's commands and their output, even from other runs.</summary>
/// <param name="bytesMax">The size at which the log starts over, like a file that rolls
/// over.</param>
internal sealed class ServedLog(int bytesMax = 16 * 1024 * 1024)
{
    /// <summary>The only logger category that is served over HTTP. Never log a user's command or
    /// its output there, nor a story or a verdict, which quote them.</summary>
    public const string Category = "MesosMock.Server";

    /// <summary>A line with this property is for the mock's owner, and is not served.</summary>
    public const string PrivateProperty = "PrivateText";

    private readonly Lock _lock = new();

    // Readers share the array, so a byte is never overwritten.
    private byte[] _bytes = [];
    private int _length;

    public void Append(string line)
    {
        var encoded = Encoding.UTF8.GetBytes(line);
        var size = Math.Min(encoded.Length, bytesMax);
        lock (_lock)
        {
            if (_length + size > bytesMax)
            {
                _bytes = [];
                _length = 0;
            }

            var end = _length + size;
            if (end > _bytes.Length)
            {
                Array.Resize(ref _bytes, Math.Min(2 * end, bytesMax));
            }

            encoded.AsSpan(0, size).CopyTo(_bytes.AsSpan(_length));
            _length = end;
        }
    }

    /// <summary>The lines so far; later lines do not change the returned stream.</summary>
    public Stream Open()
    {
        lock (_lock)
        {
            return new MemoryStream(_bytes, 0, _length, writable: false);
        }
    }
}
