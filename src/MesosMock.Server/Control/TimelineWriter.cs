using System.Text.Json;
using MesosMock.Observing.Timelines;

namespace MesosMock.Server.Control;

/// <summary>Writes the web page's picture of time: the rows that the console draws, with each time
/// as a share of the picture's width.</summary>
internal sealed class TimelineWriter(ObservedView view, Utf8JsonWriter json, TimeWindow window)
{
    private const int RowsMax = 16;
    private const int TicksMax = 6;
    private const int ShareDigits = 4;

    public void Write(Timeline timeline)
    {
        json.WriteStartObject("timeline"u8);
        json.WriteObjects("ticks", window.FindTicks(view.StartedAt, TicksMax), time =>
        {
            WriteShare("at", TimeWindows.SecondsOf(time, view));
            json.WriteString("time"u8, JournalJson.TimeOf(time));
        });
        json.WriteObjects("marks", timeline.Marks.Where(mark => window.Contains(mark.At)), mark =>
        {
            WriteShare("at", mark.At);
            json.WriteString("text"u8, mark.Text);
        });
        json.WriteObjects("rows", new PictureRows(timeline, window).Arrange(RowsMax), Write);
        json.WriteEndObject();
    }

    private void Write(PictureRow row)
    {
        json.WriteString("label"u8, row.Label);
        json.WriteString("note"u8, row.Note);
        json.WriteString("trouble"u8, row.Trouble is { } kind ? JournalJson.NameOf(kind) : null);
        json.WriteObjects("bars", row.Bars, bar =>
        {
            WriteShare("from", bar.From);
            WriteShare("to", bar.To);
            json.WriteString("kind"u8, JournalJson.NameOf(bar.Kind));
            json.WriteNumber("copies"u8, bar.Copies);
        });
        json.WriteObjects("ends", row.Ends, end =>
        {
            WriteShare("at", end.At);
            json.WriteString("state"u8, end.State);
            json.WriteBoolean("failure"u8, end.IsFailure);
        });
    }

    private void WriteShare(string name, double at) =>
        json.WriteNumber(name, Math.Round(window.ShareOf(at), ShareDigits));
}
