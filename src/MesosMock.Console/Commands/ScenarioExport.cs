namespace MesosMock.Console.Commands;

/// <summary>The command <c>scenario export FILE</c>, and its form.</summary>
internal static class ScenarioExport
{
    public const string Command = "scenario export";

    private const string OneStory = "story";
    private const string WholeRun = "all";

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
                Send(Unquote(path), marked, story: null, context);
                break;
            default:
                context.Refuse($"scenario {rest}", $"allowed here: {Command} FILE");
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
            $"export {scope} actions as a scenario",
            [CreateFileField()],
            texts => Send(texts[0], marked, story: null, context));
    }

    public static Form FormOf(StoryChoice story, ConsoleContext context)
    {
        var help = $"{OneStory}: with the faults of that time; {WholeRun}: every action so far";
        FormField[] fields = [CreateFileField(), new("actions", help, OneStory)];
        return new Form($"keep as a test: {story.Title}", fields, texts =>
        {
            var scope = texts[1].ToLowerInvariant();
            if (scope is not (OneStory or WholeRun))
            {
                context.Refuse(Command, $"actions: allowed are {OneStory} and {WholeRun}");
                return;
            }

            long? number = scope == OneStory ? story.Sequence : null;
            Send(texts[0], marked: new HashSet<long>(), number, context);
        });
    }

    /// <summary>Shows the exported scenario file, which begins with instructions for running
    /// it.</summary>
    public static void Complete(ScenarioText scenario, string place, ConsoleContext context)
    {
        context.Show(new LastAction("export", $"✓ {scenario.RunLine}", Undo: "", IsRefused: false)
        {
            UndoLine = context.UndoLine,
        });
        context.Open(new TextPage(
            $"{scenario.What} exported", $"{SafeText.Of(place)}\n\n{scenario.Text.TrimEnd()}"));
    }

    private static string Unquote(string text)
    {
        var isQuoted = text is ['"', .., '"'] or ['\'', .., '\''];
        return isQuoted ? text[1..^1] : text;
    }

    private static FormField CreateFileField() =>
        new("file", "a new file, for mesosmock scenario run", FindFreeName());

    private static string FindFreeName() => Enumerable.Range(1, int.MaxValue)
        .Select(number => number == 1 ? "scenario.toml" : $"scenario-{number}.toml")
        .First(name => !Path.Exists(name));

    private static void Send(
        string path, IReadOnlySet<long> marked, long? story, ConsoleContext context)
    {
        if (context.View is not { } view || context.Sources.Journal is not { } journal)
        {
            context.Refuse(Command, "no data from the server yet");
        }
        else if (path.Length == 0)
        {
            context.Refuse(Command, "the name of the file is missing");
        }
        else
        {
            var source = new ScenarioSource(path, view, journal, marked) { Story = story };
            context.Send(new Intent.Export(source));
        }
    }
}
