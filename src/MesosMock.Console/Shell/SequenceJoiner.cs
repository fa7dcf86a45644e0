using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace MesosMock.Console.Shell;

/// <summary>Holds back the pieces of an escape sequence until it is whole. Terminal.Gui 2.5.0 gives
/// up on a sequence after 50 ms, and takes its rest for keys. The library still says what a
/// whole sequence means.</summary>
/// <typeparam name="T">What the library's driver reads for one character.</typeparam>
/// <param name="library">The queue that the library's parser reads.</param>
/// <param name="characterOf">The character of a record; 0 for a key without one.</param>
/// <param name="recordOf">The record of a character.</param>
/// <param name="time">Measures the pauses between pieces.</param>
internal sealed class SequenceJoiner<T>(
    ConcurrentQueue<T> library,
    Func<T, char> characterOf,
    Func<char, T> recordOf,
    TimeProvider time)
{
    // The rest of a longer paste is dropped. A field takes far less, and says so.
    private const int HeldMax = 64 * 1024;

    // Esc in the kitty keyboard protocol, after which the library waits for nothing.
    private const string EscKey = "\e[27u";

    private const char CtrlC = '\x03';

    // The driver decodes each piece alone, and makes this of a letter that was cut in two.
    private const char BrokenLetter = '\ufffd';

    private static readonly TimeSpan EscTime = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    private readonly List<T> _held = [];
    private readonly List<char> _text = [];
    private long _lastPieceAt;

    // Whether the held Esc has acted as a key, since nothing followed it in time.
    private bool _hasEscActed;

    private ReadOnlySpan<char> Text => CollectionsMarshal.AsSpan(_text);

    /// <summary>Takes what has arrived since the last turn of the console, which may be nothing.
    /// </summary>
    public void Take(IReadOnlyList<T> piece)
    {
        var pause = time.GetElapsedTime(_lastPieceAt);
        if (piece.Count == 0)
        {
            Wait(pause);
            return;
        }

        var first = characterOf(piece[0]);
        var isAfterStall = pause >= Patience && piece.Count == 1 && IsTyped(first);
        var isAlone = piece.Count == 1 || Text.Length == 2;
        var isForeign = pause >= EscTime && isAlone && !_hasEscActed
            && !SequenceShapes.MayFollow(Text, first);
        if (isAfterStall || isForeign)
        {
            Clear();
        }

        _lastPieceAt = time.GetTimestamp();
        foreach (var record in piece)
        {
            Take(record);
        }
    }

    private void Wait(TimeSpan pause)
    {
        if (Text is ['\e'])
        {
            if (pause >= EscTime)
            {
                PressEsc();
            }

            return;
        }

        // P is a key of the console, and often follows Esc.
        var timeMax = _hasEscActed && Text is ['\e', 'P', ..] ? EscTime : Patience;
        if (_text.Count > 0 && pause >= timeMax && FindShape() == SequenceShape.Doubtful)
        {
            ReleaseKeys();
        }
    }

    /// <summary>Whether one character after a long pause is a key. A link may stall for any time,
    /// so it belongs to the held sequence if it can end that.</summary>
    private bool IsTyped(char character) => SequenceShapes.HasText(Text)
        ? character is '\e' or CtrlC
        : !SequenceShapes.IsEndOfKey(character);

    private void Take(T record)
    {
        var character = characterOf(record);
        if (_text.Count == 0 && character != '\e')
        {
            if (character != BrokenLetter)
            {
                library.Enqueue(record);
            }

            return;
        }

        _held.Add(record);
        _text.Add(character);
        if (_text.Count > HeldMax)
        {
            // The newest characters may be the mark of the end.
            var dropped = HeldMax - SequenceShapes.PasteEnd.Length;
            _held.RemoveAt(dropped);
            _text.RemoveAt(dropped);
        }

        switch (FindShape())
        {
            case SequenceShape.Whole when !_hasEscActed:
                _held.ForEach(library.Enqueue);
                Clear();
                break;

            // An Esc that has acted may have closed the dialog for which the rest was meant.
            case SequenceShape.Whole or SequenceShape.Unwanted:
                Clear();
                break;
            case SequenceShape.Keys:
                ReleaseKeys();
                break;
            case SequenceShape.Broken:
                TakeAgain(from: Text is [_, .., '\e', _] ? _held.Count - 2 : _held.Count - 1);
                break;
        }
    }

    private SequenceShape FindShape() => SequenceShapes.Of(Text, _hasEscActed);

    private void ReleaseKeys()
    {
        if (!_hasEscActed && KeySequences.FindWithAlt(Text[1]) is { } withAlt)
        {
            // The console knows whether this is one key or two.
            Enqueue(withAlt);
            TakeAgain(from: 2);
            return;
        }

        PressEsc();
        TakeAgain(from: 1);
    }

    private void PressEsc()
    {
        if (_hasEscActed)
        {
            return;
        }

        _hasEscActed = true;
        Enqueue(EscKey);
    }

    private void Enqueue(string sequence)
    {
        foreach (var character in sequence)
        {
            library.Enqueue(recordOf(character));
        }
    }

    private void TakeAgain(int from)
    {
        var rest = _held[from..];
        Clear();
        rest.ForEach(Take);
    }

    private void Clear()
    {
        _held.Clear();
        _text.Clear();
        _hasEscActed = false;
    }
}
