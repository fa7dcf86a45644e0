namespace MesosMock.Console.Commands;

/// <summary>Suggests the first experiment that was not tried on the framework, and plays it.
/// </summary>
internal sealed class ExperimentSession(ConsoleContext context)
{
    public const string KeyName = "experiment";

    // If each task has a name of its own, new apps keep coming.
    private const int AppsPlayedMax = 6;

    // The apps are listed at most this often, because that reads many tasks.
    private static readonly TimeSpan AppsInterval = TimeSpan.FromSeconds(1);

    private (TriedFramework Framework, Instant At, IReadOnlyList<string> Names)? _apps;
    private ExperimentRun? _run;
    private bool _isAskedFor;

    // The key must not break something that the screen has not named.
    private Experiment? _named;

    public static KeyBinding Binding { get; } = new(
        KeyName, "Space", "tries the suggested experiment, or stops its repetitions",
        context => context.Experiments.Press());

    /// <summary>The first experiment that was not tried; null for none.</summary>
    public Experiment? Next => ListAll().FirstOrDefault(IsWorthTrying);

    public bool IsPlaying => _run is not null;

    private TriedFramework? Framework => context.Checks.Framework is { } framework
        ? new(framework.Info.Name, context.Sources.Demo?.Bug)
        : null;

    private ExperimentTargets? Targets =>
        context is { Checks.Framework: { } framework, View: { } view }
            ? new(framework, view)
            : null;

    /// <summary>The first screen has another hint, so the line comes after the first verdict.
    /// </summary>
    private bool IsDue => _isAskedFor || !context.Tried.IsEmpty || context.Checks.Runs is not [];

    private string Key => context.KeyOf(KeyName, context.PaneBindings());

    public void Update(ObservedView view)
    {
        context.Tried.Update(view, context.Verdicts.Current, context.Sources.Demo?.Bug);

        // A remote mock may have restarted.
        var isOtherCluster = _run?.StartedAt != view.StartedAt;
        if (isOtherCluster || context.IsReadOnly || context.Checks.Playing is not null)
        {
            _run?.Cancel();
        }

        Advance(view);
    }

    public void OnReply(Intent.Act act, CallReply reply) => _run?.OnReply(act, reply);

    /// <summary>The experiments that were tried on the framework, with their ends.</summary>
    public IReadOnlyList<(Experiment Experiment, CheckState State)> ListTried()
    {
        if (Framework is not { } framework)
        {
            return [];
        }

        return
        [
            .. from experiment in ListAll().Union(context.Tried.ListPlayed(framework))
               let state = context.Tried.Find(framework, experiment)
               where state is not null
               select (experiment, state.Value),
        ];
    }

    /// <summary>Plays an experiment, or says why that is not possible now.</summary>
    public void Play(Experiment experiment)
    {
        if (context.RefusesChanges())
        {
            return;
        }

        if (FindObstacle() is { } obstacle)
        {
            context.Notify(obstacle, Tone.Lost);
        }
        else if (Framework is { } framework && context.View is { } view)
        {
            _run = new(experiment, framework) { StartedAt = view.StartedAt };
            Advance(view);
        }
    }

    /// <summary>The line of the panel; null while there is nothing to suggest.</summary>
    public ToneText? Suggest(int width)
    {
        if (context.IsReadOnly || context.HasTalk || context.Checks.Test is not null || !IsDue
            || context.FindKey(KeyName, context.PaneBindings()) is null)
        {
            return null;
        }

        if (_run is { } run && (run.AwaitsTask || run.Experiment.IsRepeated))
        {
            return DescribeProgress(run, width);
        }

        // After a check, the panel offers the next check.
        var followsCheck = context.Checks.Current is { Entry.IsReplay: false };
        if (followsCheck || FindObstacle() is not null)
        {
            return null;
        }

        if (Next is { } next)
        {
            _named = next;
            var label = next.Second is null ? "Not tried yet" : "Not tried together";
            var whole = LineOf(label, next.Title, "to try it");
            return whole.Columns <= width ? whole : KeyHints.Instruct((Key, $"to {next.Title}"));
        }

        return ListAll().Any()
            ? new TextLine().Add(Tone.Text, "All suggestions were tried. ")
                .Add(context.Hints.Offer((GlobalKeys.Trial, "for their verdicts, and more checks")))
                .Finish()
            : null;
    }

    private void Press()
    {
        if (context.RefusesChanges())
        {
            return;
        }

        _isAskedFor = true;
        if (_run is { HasNextStep: true } run)
        {
            run.Cancel();
            context.Notify($"stopped: {run.Experiment.Title}");
        }
        else if (FindObstacle() is { } obstacle)
        {
            context.Notify(obstacle, Tone.Lost);
        }
        else if (Next is not { } next)
        {
            var key = context.KeyOf(GlobalKeys.Trial, context.Everywhere);
            context.Notify($"nothing is left to suggest; press {key} for more checks");
        }
        else if (next == _named)
        {
            Play(next);
        }
        else
        {
            _named = next;
            context.Notify($"press {Key} again to {next.Title}", Tone.Text);
        }
    }

    private void Advance(ObservedView view)
    {
        if (_run is not { } run)
        {
            return;
        }

        foreach (var act in run.Advance(view, Targets))
        {
            context.Send(act);
        }

        if (run.State == CheckState.Playing)
        {
            return;
        }

        _run = null;
        context.Tried.Add(run.Framework, run.Experiment, run.State);
        if (run is { State: CheckState.NotApplicable, AwaitsTask: true })
        {
            context.Announce($"no such task ran, so this is left out: {run.Experiment.Title}");
        }
    }

    private IEnumerable<Experiment> ListAll()
    {
        if (Framework is not { } framework || Targets is not { } targets
            || context.View is not { Now: var now })
        {
            return [];
        }

        if (_apps is not { } apps || apps.Framework != framework || now - apps.At >= AppsInterval)
        {
            apps = (framework, now, targets.ListApps());
            _apps = apps;
        }

        CheckFailure[] failures = [.. context.Facts.ListFailures().Where(targets.Allows)];
        return Experiment.ListAll(failures, apps.Names);
    }

    /// <summary>A failure that the framework does not survive alone would only show the same bug in
    /// a repetition or a pair.</summary>
    private bool IsWorthTrying(Experiment experiment)
    {
        if (Framework is not { } framework || FindResult(framework, experiment) is not null)
        {
            return false;
        }

        var appsPlayed = context.Tried.ListPlayed(framework)
            .Count(other => other.App is not null && other.Failure == experiment.Failure);
        return (experiment.App is null || appsPlayed < AppsPlayedMax)
            && experiment.Steps.All(step => FindResult(framework, new(step)) != CheckState.Fail);
    }

    /// <summary>A check's verdict also counts for its failures.</summary>
    private CheckState? FindResult(TriedFramework framework, Experiment experiment)
    {
        var run = experiment.IsSingle ? context.Checks.FindVerdict(experiment.Failure.Check) : null;
        return context.Tried.Find(framework, experiment) ?? run?.State;
    }

    /// <summary>A failure on top of another one would not show which of them is to blame.</summary>
    /// <returns>Null if an experiment may begin.</returns>
    private string? FindObstacle()
    {
        var newest = context.Verdicts.Current.LastOrDefault(IsOfAction);
        var state = newest is { Run: null, Story: { } story }
            ? Experiment.StateOf(story)
            : newest?.State;
        if (state is CheckState.Playing or CheckState.Learning || IsPlaying)
        {
            return "wait for the verdict first";
        }

        if (AnswerKeys.FindNewest(context) is not null)
        {
            return "answer the question first";
        }

        if (context.Checks.Framework is not { } framework
            || framework.ReregisteredAt < context.Sources.Demo?.PlantedAt)
        {
            return "an experiment needs a connected framework";
        }

        // Its tasks decide what can be tried.
        if (context.View?.Now - framework.RegisteredAt < FrameworkDesign.CalmTimeDefault)
        {
            return "the framework has just subscribed; wait until its tasks run";
        }

        var health = context.View?.Health.FirstOrDefault(one => one.Id == framework.Id);
        if (health is { Problem: not null } or { Refusal: not null })
        {
            var key = context.KeyOf(ResetKeys.Name, context.Everywhere);
            return $"the framework has not recovered; press {key} to start over";
        }

        return null;

        static bool IsOfAction(StoryEntry entry) =>
            entry.Story is not { Source: StorySource.Configuration };
    }

    private ToneText DescribeProgress(ExperimentRun run, int width)
    {
        var experiment = run.Experiment;
        var label = run.AwaitsTask
            ? "Waiting for a task"
            : $"Trying {Math.Max(1, run.Done)} of {Experiment.Repetitions}";
        var text = run.AwaitsTask ? experiment.Title : experiment.TitleOf(experiment.Failure);
        var whole = LineOf(label, text, run.HasNextStep ? "to stop" : null);
        return whole.Columns <= width ? whole : LineOf(label, text, effect: null);
    }

    /// <param name="label">What kind of line it is.</param>
    /// <param name="text">The experiment.</param>
    /// <param name="effect">What the key does; null to leave the key out.</param>
    private ToneText LineOf(string label, string text, string? effect)
    {
        var line = new TextLine().Add(Tone.Dim, $"{label}: ").Add(Tone.Text, $"{text}.");
        if (effect is not null)
        {
            line.Add(Tone.Text, " ").Add(KeyHints.Instruct((Key, effect)));
        }

        return line.Finish();
    }
}
