namespace MesosMock.Console.Commands;

/// <summary>The command <c>scenario export FILE</c>, and its form.</summary>
internal static class ScenarioExport
{
    public const string Command = "scenario export";

    private const string OneStory = "this one";
    private const string WholeRun = "all";
    private const string AsTest = "test";
    private const string AsTalk = "talk";

    private static readonly FormField KindField = new(
        "export as",
        $"type {AsTest} (for scenario run), or {AsTalk} (to present with --script)",
        AsTest);

    public static readonly (string Name, string Text) Hint =
        (GlobalKeys.Export, "to export it as a test");

    /// <summary>Runs a typed export command; without a file name it opens the export
    /// form.</summary>
    /// <param name="rest">The text after the word <c>scenario</c>.</param>
    /// <param name="marked">The numbers of the marked entries; empty for all.</param>
    /// <param name="context">The console.</param>
    public static void Run(string rest, IReadOnlySet<long> marked, ConsoleContext context)
    {
        switch (rest.Split(' ', 2, StringSplitOptions.TrimEntries))
        {
            case ["export"]:
                context.Open(FormOf(marked, context));
                break;
            case ["export", var path]:
                Send(Unquote(path), AsTest, marked, story: null, context);
                break;
            default:
                context.Refuse($"allowed here: {Command} FILE");
                break;
        }
    }

    public static Form FormOf(IReadOnlySet<long> marked, ConsoleContext context)
    {
        var failed = context.View is { } view ? StoryChoice.FindToReplay(view) : null;
        if (marked.Count == 0 && failed is not null)
        {
            return FormOf(failed, context);
        }

        var scope = marked.Count > 0 ? "the marked" : "all";
        return new Form(
            $"export {scope} actions",
            [CreateFileField(), KindField],
            texts => Send(texts[0], texts[1], marked, story: null, context));
    }

    public static Form FormOf(StoryChoice story, ConsoleContext context)
    {
        var help = $"\"{OneStory}\" with what led to it, or \"{WholeRun}\" your actions so far";
        FormField[] fields =
            [CreateFileField(), new("failures to export", help, OneStory), KindField];
        return new Form($"export: {story.Title}", fields, texts =>
        {
            var scope = texts[1].ToLowerInvariant();
            if (scope is not (OneStory or WholeRun))
            {
                context.Refuse($"failures to export: type \"{OneStory}\" or \"{WholeRun}\"");
                return;
            }

            long? number = scope == WholeRun ? null : story.Sequence;
            Send(texts[0], texts[2], marked: new HashSet<long>(), number, context);
        });
    }

    /// <summary>Shows the exported scenario file below its path and the command that runs it.
    /// </summary>
    public static void Complete(ScenarioText scenario, string place, ConsoleContext context)
    {
        context.Announce($"✓ {scenario.What} exported");
        context.Open(new TextPage(
            $"{scenario.What} exported",
            $"{SafeText.Of(place)}\n{scenario.RunLine}\n\n{scenario.Text.TrimEnd()}"));
    }

    private static string Unquote(string text)
    {
        var isQuoted = text is ['"', .., '"'] or ['\'', .., '\''];
        return isQuoted ? text[1..^1] : text;
    }

    private static FormField CreateFileField() =>
        new("file", "a new scenario file", FindFreeName());

    private static string FindFreeName() => Enumerable.Range(1, int.MaxValue)
        .Select(number => number == 1 ? "scenario.toml" : $"scenario-{number}.toml")
        .First(name => !Path.Exists(name));

    private static void Send(
        string path, string kind, IReadOnlySet<long> marked, long? story, ConsoleContext context)
    {
        if (context.View is not { } view)
        {
            context.Refuse("no data from the server yet");
        }
        else if (path.Length == 0)
        {
            context.Refuse("the name of the file is missing");
        }
        else if (kind.Equals(AsTalk, StringComparison.OrdinalIgnoreCase))
        {
            var source = new ScenarioSource(path, view, Marked: new HashSet<long>());
            context.Send(new Intent.Export(source with { Rehearsal = context.Rehearsal.Finish() }));
        }
        else if (kind.Equals(AsTest, StringComparison.OrdinalIgnoreCase))
        {
            var source = new ScenarioSource(path, view, marked) { Story = story };
            context.Send(new Intent.Export(source));
        }
        else
        {
            context.Refuse($"{KindField.Name}: type \"{AsTest}\" or \"{AsTalk}\"");
        }
    }
}
