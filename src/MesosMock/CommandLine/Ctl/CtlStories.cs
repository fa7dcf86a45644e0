using System.Text.Json;

namespace MesosMock.CommandLine;

/// <summary><c>ctl stories</c>: what followed each action, as text.</summary>
internal static class CtlStories
{
    public const string Name = "stories";

    public static IEnumerable<string> LinesOf(JsonElement answer) =>
        answer.GetProperty(Name).EnumerateArray().SelectMany(LinesOfStory)
            .DefaultIfEmpty("no action has a story yet");

    private static IEnumerable<string> LinesOfStory(JsonElement story)
    {
        yield return $"#{story.GetProperty("seq")} {story.GetProperty("title")}";
        foreach (var step in story.GetProperty("steps").EnumerateArray())
        {
            var after = TimeSpan.FromSeconds(step.GetProperty("after").GetDouble());
            var arrow = step.GetProperty("caused").GetBoolean() ? "->" : "  ";
            yield return $"{SpanText.Offset(after),9} {arrow} {step.GetProperty("text")}";
        }

        foreach (var line in DescribeEnd(story))
        {
            yield return $"    {line}";
        }

        var others = story.GetProperty("overlaps");
        if (others.GetArrayLength() > 0)
        {
            yield return $"    overlaps with #{string.Join(", #", others.EnumerateArray())}";
        }

        if (story.GetProperty("no_effect").GetString() is { } reason)
        {
            yield return $"    {reason}; try: {story.GetProperty("suggested_action")}";
        }
    }

    /// <summary>The verdict and then its details, as in the console.</summary>
    private static string[] DescribeEnd(JsonElement story)
    {
        if (story.GetProperty("heal").GetBoolean() || !story.GetProperty("listed").GetBoolean())
        {
            return [$"{story.GetProperty("effect")}"];
        }

        var summary = story.GetProperty("summary");
        var line = $"{VerdictWords.Of($"{story.GetProperty("shown_verdict")}")}: {summary}";

        // The whole text of an unclear story is its reason again, or that with a remedy.
        var details = story.GetProperty("unclear").GetString() ?? $"{story.GetProperty("end")}";
        return details == $"{summary}" ? [line] : [line, $"  {details}"];
    }
}
