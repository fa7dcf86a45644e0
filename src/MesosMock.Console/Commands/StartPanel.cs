using System.Drawing;

namespace MesosMock.Console.Commands;

/// <summary>The panel below the board until a framework has subscribed: how to connect one, or the
/// last output and the likely cause if its start is in trouble.</summary>
internal static class StartPanel
{
    public static IEnumerable<ToneText> Welcome(ConsoleContext context, ObservedView view)
    {
        var url = context.Sources.Url;
        if (DemoKeys.SuggestFailure(context) is { } failure)
        {
            yield return failure;
            yield break;
        }

        if (view.Scheduler is { } scheduler)
        {
            yield return ToneText.Of(Tone.Text, $"{scheduler.Command} has not subscribed yet");
            var output = context.Hints.Offer(SchedulerKeys.OutputHint(context));
            yield return new TextLine().Add(output)
                .Add(Tone.Dim, output.Columns > 0 ? " " : "")
                .Add($"{{url}} in a command stands for {url}")
                .Finish();
            yield break;
        }

        yield return new TextLine().Add("Point your framework at ").Add(Tone.Accent, url).Finish();
        yield return ToneText.Of(Tone.Dim, $"  it subscribes at {url}/api/v1/scheduler");
        if (DescribeOuterAccess(context.Facts.OuterHosts, url) is { } access)
        {
            yield return ToneText.Of(Tone.Dim, $"  from a container or another host: {access}");
        }

        if (context.Sources.Demo is not null)
        {
            yield return new TextLine().Add("or press ").Add(Tone.Key, KeyOf(GlobalKeys.Demo))
                .Add(Tone.Text, " to start the demo framework").Finish();
        }

        string KeyOf(string name) => context.KeyOf(name, context.PaneBindings());
    }

    /// <returns>Null unless the mock has found a likely cause.</returns>
    public static List<ToneText>? Write(ConsoleContext context, Size size, PanelLines fitter)
    {
        if (context.View?.Scheduler is not { LikelyCause: { } cause } scheduler)
        {
            return null;
        }

        var head = context.Checks.Current is { IsOver: true } run
            ? fitter.Fit(CheckText.VerdictOf(run), rowsMax: size.Height / 3)
            : [DescribeProcess(scheduler, context)];
        List<ToneText> lines = [.. head];

        // The note on a refused request stands above these rows.
        var isTold = scheduler.IsCauseRefusal
            && context.View.RequestNotes.Any(note => note.Kind == RequestNoteKind.Refused);
        if (!isTold)
        {
            var advice = ToneText.Of(Tone.Text, $"  likely cause: {cause}");
            lines.AddRange(advice.Wrap(size.Width, fitter.Wrap));
        }

        if (scheduler.ExitCode is not null && context.Checks.Suggest() is { } hint)
        {
            lines.Add(hint);
        }

        // The output may show that the guess is wrong, so it keeps a third of the rows.
        var output = scheduler.ExitCode is null ? FindLatestOutput(scheduler) : scheduler.LastLines;
        var room = Math.Max(size.Height - lines.Count, size.Height / 3);
        var rows = output.TakeLast(room).Select(StoryText.OutputLineOf);
        return [.. rows.Concat(lines).Take(size.Height)];
    }

    private static ToneText DescribeProcess(SchedulerView scheduler, ConsoleContext context)
    {
        var symptom = scheduler.ExitCode is { } code
            ? ToneText.Of(
                Tone.Failed, $"  {ThemeMarks.Failed} the process has exited with code {code}")
            : ToneText.Of(
                Tone.Changing, $"  {ThemeMarks.Changing} the framework has not subscribed yet");
        if (SchedulerKeys.OutputHint(context) is not [var (output, text)])
        {
            return symptom;
        }

        return new TextLine().Add(symptom)
            .Add(Tone.Dim, "; press ").Add(Tone.Key, context.KeyOf(output, context.Everywhere))
            .Add(Tone.Dim, $" {text}")
            .Finish();
    }

    /// <summary>The lines after the mock's note of the latest start.</summary>
    private static IEnumerable<string> FindLatestOutput(SchedulerView scheduler) => scheduler.Output
        .Reverse()
        .TakeWhile(line => line.Source != OutputSource.Mock)
        .Reverse()
        .Select(line => line.Text);

    /// <returns>Null if the URL says all that is known.</returns>
    private static string? DescribeOuterAccess(IReadOnlyList<string>? hosts, string url)
    {
        if (hosts is null || !Uri.TryCreate(url, UriKind.Absolute, out var own) || !own.IsLoopback)
        {
            return null;
        }

        return hosts is []
            ? "start the mock with --ip 0.0.0.0"
            : string.Join(" or ", hosts.Select(host => $"{own.Scheme}://{host}:{own.Port}"));
    }
}
