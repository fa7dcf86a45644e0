using System.Text.Json;

namespace MesosMock.Configuration.Import;

/// <summary>
/// Reads JSON of any size piece by piece: only the value that is asked for is in memory. A callback
/// for a member or an item must read or skip that value.
/// </summary>
/// <param name="file">JSON in UTF-8.</param>
internal sealed class JsonPuller(Stream file)
{
    /// <summary>The longest single value that <see cref="ReadValue"/> reads.</summary>
    public const int ValueBytesMax = 64 * 1024 * 1024;

    private byte[] _buffer = new byte[64 * 1024];
    private int _unreadStart;
    private int _unreadEnd;
    private bool _hasFileEnded;
    private JsonReaderState _state;

    public long BytesConsumed { get; private set; }

    /// <summary>Reads a JSON object; a value of another kind is skipped.</summary>
    /// <param name="member">Called with the name of each member, to consume its value.</param>
    public void ReadObject(Action<string> member)
    {
        if (TryConsume(JsonTokenType.StartObject))
        {
            while (!TryConsume(JsonTokenType.EndObject))
            {
                member(ReadMemberName());
            }
        }
        else
        {
            Skip();
        }
    }

    /// <summary>Reads a JSON array; a value of another kind is skipped.</summary>
    /// <param name="item">Called for each item, to consume it.</param>
    public void ReadArray(Action item)
    {
        if (TryConsume(JsonTokenType.StartArray))
        {
            while (!TryConsume(JsonTokenType.EndArray))
            {
                item();
            }
        }
        else
        {
            Skip();
        }
    }

    public void ReadItems(Action<JsonElement> item) => ReadArray(() => ReadValue(item));

    public int SkipAndCountItems()
    {
        var count = 0;
        ReadArray(() =>
        {
            Skip();
            count++;
        });
        return count;
    }

    /// <summary>Passes the next JSON value to a callback. The value is valid only during the
    /// callback.</summary>
    public void ReadValue(Action<JsonElement> use)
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

                Consume(reader);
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
                    Consume(reader);
                    return;
                }
            }

            Consume(reader);
            Fill();
        }
    }

    /// <summary>Consumes the next token if it is of the given kind.</summary>
    private bool TryConsume(JsonTokenType kind)
    {
        var reader = PeekToken();
        if (reader.TokenType != kind)
        {
            return false;
        }

        Consume(reader);
        return true;
    }

    private string ReadMemberName()
    {
        var reader = PeekToken();
        var name = reader.GetString()!; // a member of an object begins with its name
        Consume(reader);
        return name;
    }

    /// <summary>Returns a reader positioned at the next token, without consuming the
    /// token.</summary>
    private Utf8JsonReader PeekToken()
    {
        while (true)
        {
            var reader = NewReader();
            if (reader.Read())
            {
                return reader;
            }

            Fill();
        }
    }

    private Utf8JsonReader NewReader() =>
        new(_buffer.AsSpan(_unreadStart, _unreadEnd - _unreadStart), isFinalBlock: false, _state);

    private void Consume(in Utf8JsonReader reader)
    {
        _unreadStart += (int)reader.BytesConsumed;
        BytesConsumed += reader.BytesConsumed;
        _state = reader.CurrentState;
    }

    /// <exception cref="FormatException">The file ends here, or one value is too long.</exception>
    private void Fill()
    {
        if (_hasFileEnded)
        {
            var fileLength = BytesConsumed + (_unreadEnd - _unreadStart);
            throw new FormatException($"is cut off after {fileLength:N0} bytes; save it again");
        }

        if (_unreadStart > 0)
        {
            _buffer.AsSpan(_unreadStart, _unreadEnd - _unreadStart).CopyTo(_buffer);
            _unreadEnd -= _unreadStart;
            _unreadStart = 0;
        }

        if (_unreadEnd == _buffer.Length)
        {
            if (_unreadEnd > ValueBytesMax)
            {
                throw new FormatException(
                    $"has a value of more than {ValueBytesMax:N0} bytes "
                    + $"after {BytesConsumed:N0} bytes");
            }

            Array.Resize(ref _buffer, _buffer.Length * 2);
        }

        var count = file.Read(_buffer.AsSpan(_unreadEnd));
        _unreadEnd += count;
        _hasFileEnded = count == 0;
    }
}
