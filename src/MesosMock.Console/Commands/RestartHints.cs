using MesosMock.Observing.Judging;

namespace MesosMock.Console.Commands;

/// <summary>The hints for a framework that the user stops and starts by hand.</summary>
internal static class RestartHints
{
    /// <summary>The next step after the user has stopped or restarted the framework; null if
    /// neither has happened since the last action.</summary>
    public static ToneText? Suggest(ConsoleContext context)
    {
        if (context.IsReadOnly || context.Checks.Playing is not null
            || context.View is not { Scheduler: null } view)
        {
            return null;
        }

        var isStopped = IsStopped(view);
        if (!isStopped && !HasRestarted(view))
        {
            return null;
        }

        // A fresh cluster has no story, so the key that needs the story comes first.
        if (context.Checks.Current is { Entry.IsReplay: true, State: CheckState.Pass })
        {
            return context.Verdicts.IsNewestExported
                ? context.Hints.Offer(ResetKeys.Hint)
                : context.Hints.Offer(ScenarioExport.Hint, ResetKeys.Hint);
        }

        if (HasFailureToReplay(view))
        {
            return SchedulerKeys.HintAfterFailure(context);
        }

        if (isStopped)
        {
            return new TextLine().Add(Tone.Text, $"Start it again at {context.Sources.Url}. ")
                .Add(context.Hints.Offer((ResetKeys.Name, "to start over")))
                .Finish();
        }

        return new TextLine().Add(Tone.Text, "For a fresh cluster, stop your framework, press ")
            .Add(Tone.Key, KeyIn(context))
            .Add(Tone.Text, ", and start it again")
            .Finish();
    }

    /// <summary>Says that a fresh cluster has no fresh framework, until the user goes on with it
    /// all the same.</summary>
    /// <returns>Null if no framework of an earlier cluster is connected.</returns>
    public static ToneText? WarnOfEarlierId(ConsoleContext context)
    {
        if (context.IsReadOnly || context.View is not { Origin: var origin } view
            || view.HasActions)
        {
            return null;
        }

        var old = view.Frameworks.FirstOrDefault(
            one => one.IsConnected && origin.EarlierFrameworks.Contains(one.Id));
        if (old is null)
        {
            return null;
        }

        return new TextLine()
            .Add(Tone.Changing, $"{SafeText.Of(old.Info.Name)} has come back with its id of an ")
            .Add(Tone.Changing, "earlier cluster")
            .Add(Tone.Text, "; for a fresh start, stop it, delete the id if it saves one, press ")
            .Add(Tone.Key, KeyIn(context))
            .Add(Tone.Text, ", and start it again")
            .Finish();
    }

    private static string KeyIn(ConsoleContext context) =>
        context.KeyOf(ResetKeys.Name, context.Everywhere);

    /// <summary>Whether every framework is gone, and no failure that goes on explains that.
    /// </summary>
    private static bool IsStopped(ObservedView view) => view.Health is not []
        && view.Health.All(health => health is { Doubt: null, Problem: { } problem }
            && (problem.IsExit || problem.Kind is ProblemKind.Removed
                || (problem.Kind is ProblemKind.NotSubscribed && HasLasted(health, view))))
        && !view.Frameworks.Any(framework => framework is { IsConnected: true, IsPhantom: false });

    /// <summary>A running framework subscribes again within its usual delay.</summary>
    private static bool HasLasted(FrameworkHealth health, ObservedView view) =>
        view.Now - health.Since >= StoryVerdict.UsualDelay * view.Clock.Speed;

    /// <summary>Whether a framework has taken the place of one with its name.</summary>
    private static bool HasRestarted(ObservedView view)
    {
        var lastAction = view.Stories.LastOrDefault(story => story.Source == StorySource.Action);
        var gone = view.Frameworks.Concat(view.CompletedFrameworks).Where(one => !one.IsConnected);
        return view.Frameworks.Any(framework => framework is { IsConnected: true, IsPhantom: false }
            && (lastAction is null || framework.RegisteredAt > lastAction.Time)
            && gone.Any(old => old.Info.Name == framework.Info.Name));
    }

    /// <summary>The story of the configuration is left out, since the restart itself fails it.
    /// </summary>
    private static bool HasFailureToReplay(ObservedView view) =>
        StoryChoice.FindToReplay(view) is { } failed
        && view.Stories.All(story =>
            story.Sequence != failed.Sequence || story.Source != StorySource.Configuration);
}
