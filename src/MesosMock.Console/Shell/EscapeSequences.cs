using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Terminal.Gui.Drivers;

namespace MesosMock.Console.Shell;

/// <summary>Takes the input from the library that it would lose or misread: a key right after Esc,
/// a sequence in pieces, and the sequences of <see cref="KeySequences"/>.</summary>
internal static class EscapeSequences
{
    // The screen of a fresh cluster has the input of the one before.
    private static readonly ConditionalWeakTable<IInputProcessor, Action> Registered = [];

    /// <returns>Hands the library what has arrived. Call it in each turn of the loop.</returns>
    public static Action Register(IInputProcessor input, TimeProvider time) =>
        Registered.GetOrAdd(input, _ =>
        {
            ReadKeys(input);
            return JoinPieces(input, time);
        });

    private static Action JoinPieces(IInputProcessor input, TimeProvider time) => input switch
    {
        InputProcessorImpl<char> ansi => Divert(ansi, one => [one], one => one, one => one, time),
        InputProcessorImpl<ConsoleKeyInfo> net =>
            Divert(net, SplitAlt, key => key.KeyChar, KeyInfoOf, time),

        // The console of Windows reports keys and clicks as whole records.
        _ => DoNothing,
    };

    private static void DoNothing()
    {
    }

    /// <summary>Puts a joiner between the queue that the driver fills and the parser.</summary>
    private static Action Divert<T>(
        InputProcessorImpl<T> input,
        Func<T, T[]> split,
        Func<T, char> characterOf,
        Func<char, T> recordOf,
        TimeProvider time)
        where T : struct
    {
        var arrived = input.InputQueue;
        Queues<T>.Of(input) = new();
        var joiner = new SequenceJoiner<T>(input.InputQueue, characterOf, recordOf, time);
        return () =>
        {
            List<T> piece = [];
            while (arrived.TryDequeue(out var record))
            {
                piece.AddRange(split(record));
            }

            joiner.Take(piece);
        };
    }

    /// <summary>.NET takes the first two characters of a sequence for a key with Alt, if they come
    /// alone.</summary>
    private static ConsoleKeyInfo[] SplitAlt(ConsoleKeyInfo key) =>
        key.KeyChar is '[' or 'O' or ']' && key.Modifiers.HasFlag(ConsoleModifiers.Alt)
            ? [KeyInfoOf('\e'), KeyInfoOf(key.KeyChar)]
            : [key];

    private static ConsoleKeyInfo KeyInfoOf(char character) =>
        new(character, ConsoleKey.None, shift: false, alt: false, control: false);

    private static void ReadKeys(IInputProcessor input)
    {
        ReadMouse(input);

        // The library looks for expected responses before it looks for keys.
        foreach (var ending in KeySequences.Endings)
        {
            input.GetParser().ExpectResponse(
                ending,
                value: null,
                text => Press(input, text ?? ""),
                abandoned: null,
                persistent: true);
        }
    }

    /// <summary>Gives the library only real reports of the mouse. It would drop all else that ends
    /// in M or m, such as Esc O M, the keypad's Enter.</summary>
    private static void ReadMouse(IInputProcessor input)
    {
        var parser = input.GetParser();
        var reports = new AnsiMouseParser();
        SetHandleMouse(parser, value: false);
        parser.ExpectResponse("M", value: "<", Raise, abandoned: null, persistent: true);
        parser.ExpectResponse("m", value: "<", Raise, abandoned: null, persistent: true);

        void Raise(string? report)
        {
            if (reports.IsMouse(report) && reports.ProcessMouseInput(report) is { } mouse)
            {
                input.RaiseMouseEventParsed(mouse);
            }
        }
    }

    // In Terminal.Gui 2.5.0, the property is public, but its class is not.
    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "set_HandleMouse")]
    private static extern void SetHandleMouse(
        [UnsafeAccessorType("Terminal.Gui.Drivers.AnsiResponseParserBase, Terminal.Gui")]
        object parser,
        bool value);

    private static void Press(IInputProcessor input, string text)
    {
        foreach (var key in KeySequences.Read(text))
        {
            input.RaiseKeyDownEvent(key);
        }
    }

    // In Terminal.Gui 2.5.0, an application can supply neither a queue nor a parser.
    private static class Queues<T>
        where T : struct
    {
        [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "<InputQueue>k__BackingField")]
        public static extern ref ConcurrentQueue<T> Of(InputProcessorImpl<T> input);
    }
}
