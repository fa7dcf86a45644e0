namespace MesosMock.Console.Commands;

/// <summary>The entry of a task's menu, and its form, which make tasks like it jobs.</summary>
internal static class JobPatternForm
{
    // The letter j moves down in a menu.
    private const char Letter = 'e';
    private const string UsualRunTime = "10s";

    /// <returns>Nothing unless the targets are one task that has not ended.</returns>
    public static MenuEntry[] EntriesOf(IReadOnlyList<TargetKey> tasks, ConsoleContext context)
    {
        if (tasks is not [var key] || FindName(key, context.View) is not { } name)
        {
            return [];
        }

        var pattern = NamedRunTime.PatternOf(WorkLikeness.AppOf(name));

        // The pattern of a long name would not fit into the menu.
        var shortName = ShortNames.Of(name);
        var title = $"tasks like {(shortName == name ? pattern : shortName)} are jobs…";

        return
        [
            new(Letter, title, () => context.Open(FormOf(pattern, context)))
            {
                Help = "Gives all tasks with such a name a run time, so that they count as jobs.",
            },
        ];
    }

    private static string? FindName(TargetKey key, ObservedView? view) => view?.Frameworks
        .Where(framework => key.Framework is "" || framework.Id.Value == key.Framework)
        .SelectMany(framework => framework.Tasks)
        .FirstOrDefault(task => task.Id.Value == key.Id)?.Info.Name;

    private static Form FormOf(string pattern, ConsoleContext context)
    {
        FormField[] fields =
        [
            new("tasks named", "* stands for any text, and ? for one character", pattern),
            new("finish after", "such as 10s or 5s +- 2s; never makes them services", UsualRunTime),
        ];

        return new("say which tasks are jobs", fields, Send) { First = 1 };

        void Send(IReadOnlyList<string> texts)
        {
            if (NamedRunTime.FindProblem(texts[0]) is { } problem)
            {
                context.Refuse(problem);
                return;
            }

            var key = NamedRunTime.Prefix + texts[0];
            context.Act($"{SetExpectation.Name} {key}={ChaosRequest.Quote(texts[1])}");
        }
    }
}
