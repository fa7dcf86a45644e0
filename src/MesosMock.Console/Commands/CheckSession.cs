using MesosMock.Protocol.V1;

namespace MesosMock.Console.Commands;

/// <summary>The state of the <c>grade</c> checks in the console: the chosen framework, the next
/// check, and the verdicts so far.</summary>
internal sealed class CheckSession(ConsoleContext context)
{
    // Surveys of which checks apply are spaced out, because each one reads all tasks of the
    // framework.
    private static readonly TimeSpan SurveyInterval = TimeSpan.FromSeconds(1);

    private FrameworkId? _chosenId;
    private (FrameworkId Id, int Tasks, long At)? _lastSurvey;

    /// <summary>The runs of <c>grade</c> checks that any console has started, oldest
    /// first.</summary>
    public IReadOnlyList<CheckRun> Runs { get; private set; } = [];

    /// <summary>The running <c>grade</c> check; null if there is none.</summary>
    public CheckRun? Playing => Runs is [.., { IsOver: false } run] ? run : null;

    /// <summary>The test that is being run with <c>--console</c>; null without that flag.</summary>
    public CheckRun? Test => Runs is [{ IsOfCommand: true } run, ..] ? run : null;

    /// <summary>The last run of a <c>grade</c> check, until another action follows it; else
    /// null.</summary>
    public CheckRun? Current
    {
        get
        {
            if (Runs is not [.., var run])
            {
                return null;
            }

            var hasLaterAction = context.View?.StoriesByLastAction is [.., var newest]
                && newest.LastAction > run.LastEntry;
            return hasLaterAction ? null : run;
        }
    }

    /// <summary>The frameworks that a <c>grade</c> check can run against.</summary>
    public IReadOnlyList<FrameworkView> Candidates
    {
        get
        {
            if (context.View is not { } view)
            {
                return [];
            }

            return [.. view.Frameworks.Where(
                framework => framework.IsConnected && !framework.IsPhantom)];
        }
    }

    /// <summary>The chosen framework, or else the first one; null if none is connected. A framework
    /// stays chosen while a check disconnects it.</summary>
    public FrameworkView? Framework
    {
        get
        {
            var chosen = _chosenId is { } id ? context.View?.FindFramework(id) : null;
            if (chosen is not null && (chosen.IsConnected || Playing is not null))
            {
                return chosen;
            }

            return Candidates is [var first, ..] ? first : null;
        }
    }

    /// <summary>The checks for the chosen framework; empty until the runner has answered.</summary>
    public IReadOnlyList<CheckEntry> Entries =>
        Runner?.List is { } list && list.Framework == Framework?.Id ? list.Checks : [];

    /// <summary>The first <c>grade</c> check that applies and has no verdict yet; null for
    /// none.</summary>
    public CheckEntry? Next => Entries.FirstOrDefault(
        check => check.Obstacle is null && FindVerdict(check.Id) is null);

    private ICheckRunner? Runner => context.Sources.CheckRunner;

    private string Key => context.KeyOf(GlobalKeys.Trial, context.Everywhere);

    /// <summary>Synchronizes with the check runner after each snapshot.</summary>
    public void Update()
    {
        ReadRuns();
        if (Runner is { Unavailable: null } && Framework is { } framework && NeedsSurvey(framework))
        {
            Survey();
        }
    }

    /// <summary>Forgets the chosen framework and its checks, because the restarted mock may reuse
    /// IDs.</summary>
    public void BeginRun()
    {
        _chosenId = null;
        _lastSurvey = null;
    }

    /// <summary>Asks the check runner which <c>grade</c> checks apply to the chosen framework
    /// now.</summary>
    public void Survey()
    {
        if (Framework is { } framework)
        {
            _lastSurvey = (framework.Id, framework.RunningTasks, context.Time.GetTimestamp());
            Runner?.Survey(framework.Id);
        }
    }

    public void ChooseNextFramework()
    {
        if (Playing is null && Candidates is { Count: > 0 } all)
        {
            var current = all.IndexOrEnd(candidate => candidate.Id == Framework?.Id);
            var next = (current + 1) % all.Count;
            _chosenId = all[next].Id;
            Survey();
        }
    }

    /// <summary>The last verdict of a check on the chosen framework; null for none.</summary>
    public CheckRun? FindVerdict(string check)
    {
        if (Framework is not { } framework)
        {
            return null;
        }

        return Runs.LastOrDefault(run => run.IsOver
            && run.State != CheckState.Cancelled
            && run.Framework == framework.Info.Name
            && run.Entry.Id == check);
    }

    /// <summary>The <c>grade</c> check run that performed the action with this journal number; null
    /// for none.</summary>
    public CheckRun? FindByStory(long sequence) => Runs.LastOrDefault(run => run.Owns(sequence));

    /// <summary>Runs a <c>grade</c> check, or reports why it cannot run.</summary>
    public void Play(CheckEntry check)
    {
        if (context.RefusesChanges())
        {
            return;
        }

        if (FindRefusal(check) is { } refusal)
        {
            context.Notify(refusal, Tone.Lost);
        }
        else if (check.MayEndFramework)
        {
            var detail = $"{check.Description}\nA correct framework may be gone afterwards.";
            context.Open(new Question($"check {check.Id}", detail, () => Begin(check))
            {
                IsFinal = true,
            });
        }
        else
        {
            Begin(check);
        }
    }

    public void Cancel()
    {
        if (Playing is { } run && !context.RefusesChanges())
        {
            Runner?.Cancel(run.Number);
        }
    }

    /// <summary>A hint on what the user can do next; null if the console cannot run
    /// checks.</summary>
    public ToneText? Suggest()
    {
        if (!context.IsReadOnly && Test is { } test && (Playing is null || !test.IsOver))
        {
            return SchedulerKeys.HintForTest(test, context);
        }

        var hint = RestartHints.Suggest(context)
            ?? ExpectationKeys.SuggestUrgently(context)
            ?? SuggestForScheduler();
        if (hint is not null)
        {
            return hint;
        }

        if (Framework is null && Current is not null)
        {
            return ToneText.Of(Tone.Dim, "the next check needs a connected framework");
        }

        if (context.IsReadOnly)
        {
            return null;
        }

        if (Playing is not null)
        {
            return KeyHints.Instruct(($"{Key} Enter", "to cancel the check"));
        }

        // Only a user who has just played a check is offered the next one.
        if (Entries.Count == 0 || Current is null or { Entry.IsReplay: true })
        {
            return null;
        }

        if (Next is { } next)
        {
            return KeyHints.Instruct(($"{Key} Enter", $"to play the next check, {next.Id}"));
        }

        return context.Hints.Followed.Has(HintTopic.Checks)
            ? ToneText.Of(Tone.Dim, "all checks that apply here are played")
            : KeyHints.Instruct((Key, "for the verdicts; all checks that apply here are played"));
    }

    /// <summary>The current check in a few words, for the status line; may be empty.</summary>
    public ToneText Summarize()
    {
        if (Current is not { } run)
        {
            return ToneText.Of(Tone.Dim, "");
        }

        var text = $"{CheckText.SignOf(run.State)} {run.Entry.Id}: {CheckText.WordOf(run)}";
        return ToneText.Of(CheckText.ToneOf(run.State), text);
    }

    /// <summary>A hint on the user's next step in turning a framework's failure into a test; null
    /// for none.</summary>
    private ToneText? SuggestForScheduler()
    {
        if (context.IsReadOnly || context.View is not { } view)
        {
            return null;
        }

        if (Playing is { } playing)
        {
            return playing.Entry.IsReplay
                ? KeyHints.Instruct(($"{Key} Enter", "to cancel the replay"))
                : null;
        }

        if (context.HasTalk)
        {
            return null;
        }

        if (DemoKeys.SuggestFailure(context) is { } failure)
        {
            return failure;
        }

        if (Current is { Entry.IsReplay: true, State: CheckState.Pass })
        {
            var isExported = context.Verdicts.IsNewestExported;
            return isExported ? null : context.Hints.Offer(ScenarioExport.Hint);
        }

        if (Current is { Entry.IsReplay: true, State: CheckState.Unclear or CheckState.Cancelled }
            && view.Scheduler?.State != SchedulerState.Exited)
        {
            return context.Hints.Offer(SchedulerKeys.ReplayHint);
        }

        var newest = view.StoriesByLastAction is [.., var story] ? story : null;
        var hasFailed = Current is { } run
            ? run.State is CheckState.Fail or CheckState.Weak || run.Entry.IsReplay
            : newest is { Outcome: StoryOutcome.Failed } or { IsRemarkable: true };
        var hasCrashed = view.Scheduler is { State: SchedulerState.Exited, ExitCode: not 0 }
            && newest is not { HasAllowedExit: true };
        if (hasFailed || hasCrashed || AnswerKeys.FindNewest(context) is not null)
        {
            return SchedulerKeys.HintAfterFailure(context);
        }

        var mayStillRecover = Current is null && newest is { IsDisturbed: true };
        return mayStillRecover ? SchedulerKeys.HintBeforeVerdict(context) : null;
    }

    private void ReadRuns()
    {
        var playingBefore = Playing?.Number;
        Runs = Runner?.Runs ?? [];

        // Choose the running check's framework, since another console may have started the check.
        _chosenId = Playing?.FrameworkId ?? _chosenId;
        var awaited = Runs.LastOrDefault(run => run.Number == playingBefore);
        if (awaited is { IsOver: true })
        {
            Conclude(awaited);
        }

        if (Runner?.TakeRefusal() is { } refusal)
        {
            context.Notify(refusal, Tone.Lost);
        }
    }

    private string? FindRefusal(CheckEntry check)
    {
        if (Playing is { } other)
        {
            return $"{CheckText.NameOf(other.Entry)} still plays; press {Key} Enter to cancel it";
        }

        if (check.Obstacle is { } obstacle)
        {
            return $"check {check.Id} does not apply: {obstacle}";
        }

        if (context.View is { Clock.IsPaused: true })
        {
            var resumeKey = context.KeyOf("pause", context.Everywhere);
            return $"time is paused; press {resumeKey} to resume it, then play the check";
        }

        return null;
    }

    private void Begin(CheckEntry check)
    {
        if (Runner is not { } runner || Framework is not { } framework)
        {
            context.Announce("the framework is no longer connected", Tone.Lost);
            return;
        }

        _chosenId = framework.Id;
        runner.Play(check, framework);
        context.Status.Clear();
        ReadRuns();
    }

    private void Conclude(CheckRun run)
    {
        var text = CheckText.TextOf(run);
        if (!context.IsReadOnly && !run.Entry.IsReplay && !run.IsOfCommand && Next is { } check)
        {
            text += $" · press {Key} Enter to play {check.Id}";
        }

        context.Announce(text, CheckText.ToneOf(run.State));
        Survey();
    }

    private bool NeedsSurvey(FrameworkView framework)
    {
        if (_lastSurvey is not { } last || last.Id != framework.Id)
        {
            return true;
        }

        var pause = Durations.Max(SurveyInterval, PollPauses.PerTask * framework.RunningTasks);
        return Playing is null
            && last.Tasks != framework.RunningTasks
            && context.Time.GetElapsedTime(last.At) >= pause;
    }
}
