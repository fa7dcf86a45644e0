using MesosMock.Observing.Judging;

namespace MesosMock.Console.Commands;

/// <summary>The page with the lost and the repeated jobs, and their launches.</summary>
internal static class JobsPage
{
    public static TextPage Of(JobsView jobs)
    {
        List<string> lines = [JobsText.Of(jobs), JobsText.TasksOf(jobs), ""];
        lines.AddRange(JobsText.List(jobs, time => $"{JournalTrail.TimeOf(time):HH:mm:ss.fff}"));
        if (jobs is { AreAlike: false, Lost: 0, Twice: 0 })
        {
            lines.Add("no job is lost, and none has finished twice");
        }

        // A line break in a name must not begin a line of the page.
        return new("lost and repeated jobs", string.Join('\n', lines.Select(SafeText.Of)));
    }
}
