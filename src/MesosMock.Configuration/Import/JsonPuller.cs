using System.Text.Json;

namespace MesosMock.Configuration.Import;

/// <summary>
/// Reads JSON of any size piece by piece: only the value that is asked for is in memory. Whoever is
/// called for a member or an item takes it with one of the methods.
/// </summary>
/// <param name="file">JSON in UTF-8.</param>
internal sealed class JsonPuller(Stream file)
{
    /// <summary>The longest single value that <see cref="Take"/> reads.</summary>
    public const int ValueBytesMax = 64 << 20;

    private byte[] _buffer = new byte[64 * 1024];
    private int _start;
    private int _end;
    private bool _isAtEnd;
    private JsonReaderState _state;

    /// <summary>Bytes that were read and accepted.</summary>
    public long Taken { get; private set; }

    /// <summary>Reads an object; a value of another kind is skipped.</summary>
    /// <param name="member">Called with the name of each member, to take its value.</param>
    public void Object(Action<string> member)
    {
        if (Next(JsonTokenType.StartObject, out _))
        {
            while (!Next(JsonTokenType.EndObject, out var name))
            {
                member(name!); // a member of an object begins with its name
            }
        }
        else
        {
            Skip();
        }
    }

    /// <summary>Reads a list; a value of another kind is skipped.</summary>
    /// <param name="item">Called for each item, to take it.</param>
    public void Array(Action item)
    {
        if (Next(JsonTokenType.StartArray, out _))
        {
            while (!Next(JsonTokenType.EndArray, out _))
            {
                item();
            }
        }
        else
        {
            Skip();
        }
    }

    /// <summary>Reads a list item by item.</summary>
    public void Each(Action<JsonElement> item) => Array(() => Take(item));

    /// <summary>Counts the items of a list, and skips them.</summary>
    public int Count()
    {
        var count = 0;
        Array(() =>
        {
            Skip();
            count++;
        });
        return count;
    }

    /// <summary>Reads a whole value, which is valid until the call ends.</summary>
    public void Take(Action<JsonElement> use)
    {
        while (true)
        {
            var reader = NewReader();
            if (reader.Read() && JsonDocument.TryParseValue(ref reader, out var document))
            {
                using (document)
                {
                    use(document.RootElement);
                }

                Accept(reader);
                return;
            }

            Fill();
        }
    }

    /// <summary>Skips a value of any size.</summary>
    public void Skip()
    {
        var depth = 0;
        while (true)
        {
            var reader = NewReader();
            while (reader.Read())
            {
                depth += reader.TokenType switch
                {
                    JsonTokenType.StartObject or JsonTokenType.StartArray => 1,
                    JsonTokenType.EndObject or JsonTokenType.EndArray => -1,
                    _ => 0,
                };
                if (depth == 0)
                {
                    Accept(reader);
                    return;
                }
            }

            Accept(reader);
            Fill();
        }
    }

    /// <summary>
    /// Takes the next token if it is of a kind, or the name of a member, which goes to the caller.
    /// </summary>
    private bool Next(JsonTokenType kind, out string? name)
    {
        name = null;
        while (true)
        {
            var reader = NewReader();
            if (reader.Read())
            {
                var isWanted = reader.TokenType == kind;
                name = reader.TokenType == JsonTokenType.PropertyName ? reader.GetString() : null;
                if (isWanted || name is not null)
                {
                    Accept(reader);
                }

                return isWanted;
            }

            Fill();
        }
    }

    private Utf8JsonReader NewReader() =>
        new(_buffer.AsSpan(_start, _end - _start), isFinalBlock: false, _state);

    private void Accept(in Utf8JsonReader reader)
    {
        _start += (int)reader.BytesConsumed;
        Taken += reader.BytesConsumed;
        _state = reader.CurrentState;
    }

    /// <exception cref="FormatException">The file ends here, or one value is too long.</exception>
    private void Fill()
    {
        if (_isAtEnd)
        {
            throw new FormatException(
                $"is cut off after {Taken + _end - _start:N0} bytes; save it again");
        }

        if (_start > 0)
        {
            _buffer.AsSpan(_start, _end - _start).CopyTo(_buffer);
            (_start, _end) = (0, _end - _start);
        }

        if (_end == _buffer.Length)
        {
            if (_end > ValueBytesMax)
            {
                throw new FormatException(
                    $"has a value of more than {ValueBytesMax:N0} bytes after {Taken:N0} bytes");
            }

            System.Array.Resize(ref _buffer, _buffer.Length * 2);
        }

        var count = file.Read(_buffer.AsSpan(_end));
        _end += count;
        _isAtEnd = count == 0;
    }
}
