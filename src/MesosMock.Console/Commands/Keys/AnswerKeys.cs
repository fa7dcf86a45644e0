using JudgementText = MesosMock.Observing.Judging.JudgementText;
using StoryQuestion = MesosMock.Observing.Judging.Question;

namespace MesosMock.Console.Commands;

/// <summary>The keys that answer the question of an unclear story, and the lines that offer them.
/// They are capitals, since y copies and n goes to the next match. A pane's own key comes first.
/// </summary>
internal static class AnswerKeys
{
    public const string Yes = "answer-yes";
    public const string No = "answer-no";

    /// <param name="findQuestion">Finds the question that is shown; null for none.</param>
    public static KeyBinding[] Create(Func<StoryQuestion?> findQuestion)
    {
        return
        [
            CreateKey(Yes, "Y", "yes", question => question.Yes),
            CreateKey(No, "N", "no", question => question.No),
        ];

        KeyBinding CreateKey(
            string name, string key, string word, Func<StoryQuestion, AppStatement> choose)
        {
            return new(name, key, $"answers the question of an unclear story with {word}", Answer)
            {
                PageLabel = word,
                Applies = () => findQuestion() is not null,
            };

            void Answer(ConsoleContext context)
            {
                if (findQuestion() is { } question)
                {
                    context.Act(SetExpectation.LineOf(choose(question)));
                }
            }
        }
    }

    /// <summary>The question of the newest story, which the panel shows; null for none.</summary>
    public static StoryQuestion? FindNewest(ConsoleContext context) =>
        context.Verdicts.Current is [.., var newest] ? FindIn(newest) : null;

    /// <returns>Null unless an answer would decide the entry's verdict.</returns>
    public static StoryQuestion? FindIn(StoryEntry? entry) =>
        entry is { Run: null } or { State: CheckState.Unclear }
            ? entry.Parts.Select(story => story.Question).OfType<StoryQuestion>()
                .LastOrDefault()
            : null;

    /// <summary>Both answers with their statements, and with their keys if the user may act.
    /// </summary>
    public static ToneText[] Describe(StoryQuestion question, ConsoleContext context)
    {
        return
        [
            LineOf(FindKey(Yes, context), "yes, a pass: ", question.Yes),
            LineOf(FindKey(No, context), "no, a fail:  ", question.No),
            .. question.WantsNumber is { } own ? [OfNumber(own)] : Array.Empty<ToneText>(),
        ];

        static ToneText OfNumber(AppStatement number) => new TextLine()
            .Add(Tone.Text, $"    If {JudgementText.Wants(number)}, type ")
            .Add(Tone.Key, $":{SetExpectation.LineOf(number)}")
            .Finish();

        static ToneText LineOf(string? key, string answer, AppStatement statement)
        {
            var line = key is null
                ? new TextLine().Add(Tone.Text, "    If ")
                : new TextLine().Add(Tone.Text, "    Press ").Add(Tone.Key, key)
                    .Add(Tone.Text, " for ");

            return line.Add(Tone.Text, answer).Add(Tone.Dim, statement.Line).Finish();
        }
    }

    /// <summary>Both keys in one line; null unless the user has them.</summary>
    public static ToneText? Suggest(ConsoleContext context) =>
        FindKey(Yes, context) is { } yes && FindKey(No, context) is { } no
            ? KeyHints.Instruct((yes, "for yes (a pass)"), (no, "for no (a fail)"))
            : null;

    private static string? FindKey(string name, ConsoleContext context)
    {
        var bindings = context.Dialog is StoryPage page ? page.Bindings : context.PaneBindings();

        return context.IsReadOnly ? null : context.FindKey(name, bindings);
    }
}
