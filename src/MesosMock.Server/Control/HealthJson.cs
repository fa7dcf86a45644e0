using System.Text.Json;
using MesosMock.Observing.Stories;

namespace MesosMock.Server.Control;

/// <summary>Writes the present health of the frameworks, for programs and the web page.</summary>
internal static class HealthJson
{
    public const string Member = "health";

    /// <summary>Writes the members of one framework's object.</summary>
    public static void Write(FrameworkHealth health, ObservedView view, Utf8JsonWriter json)
    {
        var text = HealthText.Of(health, view);
        var hasProblem = health.State > HealthState.Steady;
        json.WriteString("framework_id"u8, health.Id.Value);
        json.WriteString("name"u8, StorySteps.Keep(health.Name));
        json.WriteString("state"u8, JournalJson.NameOf(health.State));
        json.WriteString("text"u8, StorySteps.Keep(text));
        json.WriteNumber("running"u8, health.Running);
        json.WriteNumber("expected"u8, health.Expected);
        json.WriteString("since"u8, hasProblem ? JournalJson.TimeOf(health.Since) : null);
        json.WriteNumberOrNull("time_left", SecondsOf(health.TimeLeft));
        json.WriteNumberOrNull("recovered_in", SecondsOf(health.RecoveredIn));
        json.WriteStrings("copies", health.Copies.Select(copy => copy.Task.Value));
        json.WriteString("jobs"u8, health.Jobs is { } jobs ? JobsText.Of(jobs) : null);
        json.WriteString("silence"u8, HealthText.SilenceWithActionOf(health));
        json.WriteString("pace"u8, health.Pace is { } pace ? JobsText.Of(pace) : null);
        json.WriteBoolean("jobs_stopped"u8, health.Pace is { IsWarning: true });
        json.WriteBoolean("unclear"u8, health.IsUnclear);
    }

    private static double? SecondsOf(TimeSpan? span) =>
        span is { } known ? Math.Round(known.TotalSeconds, 3) : null;
}
