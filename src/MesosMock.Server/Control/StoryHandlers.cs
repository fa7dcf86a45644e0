using System.Globalization;
using System.Text.Json;
using MesosMock.Observing.Stories;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>The control API route <c>stories</c>, which returns what followed each
/// action.</summary>
internal sealed class StoryHandlers(EndpointServices services)
{
    /// <param name="whole">The story.</param>
    /// <param name="isForOwner">Asked only if the story has private parts.</param>
    /// <param name="json">Gets the members of the story.</param>
    public static void Write(ActionStory whole, Func<bool> isForOwner, Utf8JsonWriter json)
    {
        var story = whole.HasPrivateParts() && !isForOwner() ? whole.WithoutPrivateParts() : whole;
        json.WriteNumber("seq"u8, story.Sequence);
        json.WriteString("time"u8, JournalJson.TimeOf(story.Time));
        json.WriteString("action"u8, story.Line);
        json.WriteString("effect"u8, story.Effect);
        json.WriteObjects("steps", story.Steps, step =>
        {
            json.WriteNumber("after"u8, SecondsOf(step.After));
            json.WriteString("kind"u8, JournalJson.NameOf(step.Kind));
            json.WriteString("text"u8, step.Text);
            json.WriteBoolean("caused"u8, step.IsCaused);
            json.WriteBoolean("detail"u8, step.IsDetail);
            json.WriteString("offset"u8, SpanText.Offset(step.After));
        });
        json.WriteString("outcome"u8, JournalJson.NameOf(story.Outcome));
        json.WriteString("end"u8, story.End);
        json.WriteNumberOrNull(
            "recovered_after", story.RecoveredAfter is { } time ? SecondsOf(time) : null);
        json.WriteNumbers("overlaps", story.Overlaps);
        json.WriteString("no_effect"u8, story.Suggestion?.Reason);
        json.WriteString("suggested_action"u8, story.Suggestion?.Line);
        json.WriteString("unclear"u8, story.Judgement?.Doubt?.Text);
        json.WriteString("title"u8, story.Title);
        json.WriteStrings("unverified", story.Judgement?.Unverified ?? []);
        json.WriteNumberOrNull("time_left", story.TimeLeft is { } left ? SecondsOf(left) : null);
        json.WriteString("verdict"u8, TextTypes.WordOf(story.Verdict));
        json.WriteString("summary"u8, story.Summary);
        json.WriteBoolean("heal"u8, story.IsHeal);
        json.WriteNumber("tasks_hit"u8, story.TasksHit);
        json.WriteString("shown_verdict"u8, TextTypes.WordOf(story.ShownVerdict));
        json.WriteBoolean("listed"u8, story.IsListed);
        json.WriteString("countdown"u8, story.Countdown);

        var question = story.Question;
        json.WriteString("question"u8, question?.Text);
        json.WriteString("if_yes"u8, question?.Yes.Line);
        json.WriteString("if_no"u8, question?.No.Line);
    }

    public async Task<ControlAnswer?> ListAsync(HttpContext context)
    {
        if (RequestQuery.Of(context)["seq"] is not { } text)
        {
            return AnswerOf(context, (await services.Loop.TakeViewAsync()).Stories);
        }

        if (!long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seq))
        {
            return ControlAnswer.BadRequest("seq must be the number of an action");
        }

        var view = await services.Loop.TakeViewAsync();
        var own = view.Stories.FirstOrDefault(story => story.Sequence == seq);
        ActionStory[] stories = own is not null
            ? [own]
            : [.. view.Stories.Where(story => story.LastAction == seq)];
        if (stories.Length == 0)
        {
            return ControlAnswer.Refuse(
                StatusCodes.Status404NotFound,
                $"action {seq} has no story; the last {KeptStories.StoriesMax} actions have one, "
                    + "except those on time and on files");
        }

        return AnswerOf(context, stories);
    }

    private ControlAnswer AnswerOf(HttpContext context, IEnumerable<ActionStory> stories) =>
        ControlAnswer.Create(json => json.WriteObjects(
            "stories", stories, story => Write(story, () => services.IsOwner(context), json)));

    private static double SecondsOf(TimeSpan span) => Math.Round(span.TotalSeconds, 3);
}
