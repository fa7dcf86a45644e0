using System.Drawing;
using EventType = MesosMock.Protocol.V1.Scheduler.EventType;

namespace MesosMock.Console.Commands;

/// <summary>What stands beside a held message: the last calls and events, and the last output of
/// the framework. Both follow each step.</summary>
internal sealed class BreakContext(ConsoleContext console)
{
    // More than the highest terminal shows.
    private const int RecordsMax = 100;

    private const int TitleRows = 2;

    private readonly List<TrafficRecord> _records = [];
    private long _lastSequence;

    public IReadOnlyList<ToneText> Write(Size size, Func<string, int, IReadOnlyList<string>> wrap)
    {
        if (console.View is not { } view || size.Height < TitleRows)
        {
            return [];
        }

        var room = size.Height - TitleRows;
        var output = WriteOutput(view, size.Width, wrap).TakeLast(room / 2).ToList();
        var messageRows = view.Scheduler is null ? room - output.Count : room - (room / 2);
        var messages = WriteMessages(view, messageRows);
        var gap = Enumerable.Repeat(ToneText.Of(Tone.Text, ""), messageRows - messages.Count);
        return
        [
            TitleOf("Last messages", size.Width),
            .. messages,
            .. gap,
            TitleOf("Output of the framework", size.Width),
            .. output,
        ];
    }

    private static ToneText TitleOf(string title, int width) => new TextLine()
        .Add(Tone.Dim, "─ ").Add(Tone.Title, title)
        .Add(Tone.Dim, $" {new string('─', Math.Max(0, width - title.Length - 3))}")
        .Finish();

    private static IEnumerable<ToneText> WriteOutput(
        ObservedView view, int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        if (view.Scheduler is not { Output: [_, ..] lines })
        {
            var reason = view.Scheduler is null
                ? "none: the mock has not started a command after --"
                : "none yet";
            return [ToneText.Of(Tone.Dim, $"  {reason}")];
        }

        return lines.TakeLast(RecordsMax).SelectMany(line =>
            ToneText.Of(OutputLines.ToneOf(line), $"  {line.Text}").Wrap(width, wrap));
    }

    private static bool IsWorthShowing(TrafficRecord record) => record.Message switch
    {
        // Heartbeats go on while time stands still, and would push the rest out.
        TrafficMessage.ToScheduler { Event.Type: EventType.Heartbeat } => false,

        // A held event is recorded again when it is delivered, and would look like a duplicate.
        TrafficMessage.ToScheduler =>
            record.Interference is not { IsAtBreakpoint: true, Kind: InterferenceKind.Held },
        _ => true,
    };

    private List<ToneText> WriteMessages(ObservedView view, int count)
    {
        if (console.Sources.Traffic?.Read(_lastSequence) is [.., var last] news)
        {
            _lastSequence = last.Sequence;
            _records.AddRange(news.Where(IsWorthShowing));
            _records.RemoveRange(0, Math.Max(0, _records.Count - RecordsMax));
        }

        return [.. MessageDigest.WriteEach(_records, view, count)];
    }
}
