using MesosMock.Observing.Judging;

namespace MesosMock.Console.Commands;

/// <summary>Why a step that the speaker has asked for is not played yet.</summary>
internal enum TalkWait
{
    Cluster,
    Restart,
    Verdict,
    Steady,
}

/// <summary>Plays the script of <c>--script</c>, one step for each press of a key.</summary>
internal sealed class Talk(ConsoleApp app)
{
    public const string KeyName = "next-step";

    // The first snapshot after an action's answer may have been taken before the action.
    private const int ViewsAfterAction = 2;

    private readonly Dictionary<TalkAction, long> _numbers = [];
    private readonly Queue<TalkAction> _unsent = [];
    private (TalkAction Action, Intent.Act Act)? _sent;
    private int _viewsAwaited;
    private long _resets;
    private bool _isAsked;
    private string? _said;

    public KeyBinding Key => field ??= new(
        KeyName, "Space", "plays the next step of --script", _ => Ask());

    /// <summary>Null without <c>--script</c>.</summary>
    public TalkScript? Script => Context.Facts.Script;

    /// <summary>How many steps are played.</summary>
    public int Played { get; private set; }

    /// <summary>Null after the last step.</summary>
    public TalkStep? Next => Script?.Steps.ElementAtOrDefault(Played);

    /// <summary>The line for the audience.</summary>
    public string Caption => _said ?? Script?.Title ?? "";

    /// <summary>Null unless the speaker has asked for the next step, and that waits.</summary>
    public TalkWait? Wait => _isAsked && Next is { } step ? FindWait(step) : null;

    private ConsoleContext Context => app.Context;

    /// <summary>Goes on in a fresh cluster. Its first snapshot says whether to start over.
    /// </summary>
    public void Continue(Talk earlier)
    {
        Played = earlier.Played;
        _said = earlier._said;
        _resets = earlier._resets;
    }

    public void Update(ObservedView view)
    {
        if (view.Origin.Resets != _resets)
        {
            _resets = view.Origin.Resets;
            Played = 0;
            _said = null;
        }

        _viewsAwaited = Math.Max(0, _viewsAwaited - 1);
        PlayIfReady();
    }

    /// <summary>A refused action ends its step, but not the talk: the speaker may have done the
    /// same by hand.</summary>
    public void OnReply(Intent.Act act, CallReply reply)
    {
        if (_sent is not { } sent || !ReferenceEquals(sent.Act, act))
        {
            return;
        }

        _viewsAwaited = ViewsAfterAction;
        if (reply.Content is ReplyContent.Action { Result.Sequence: var number })
        {
            _numbers[sent.Action] = number;
        }
        else
        {
            _unsent.Clear();
        }

        SendNext();
    }

    /// <summary>A second press ends the wait, since a framework may never become steady.</summary>
    private void Ask()
    {
        if (Next is not { } step)
        {
            return;
        }

        var changesCluster = step is { Actions: not [] } or { Bug: not null };
        if (changesCluster && Context.RefusesChanges())
        {
            return;
        }

        if (Wait is not (null or TalkWait.Cluster))
        {
            Play(step);
            return;
        }

        _isAsked = true;
        PlayIfReady();
    }

    private void PlayIfReady()
    {
        // A step may close the filter, whose further letters would then act as keys.
        if (_isAsked && !Context.IsFiltering && Next is { } step && FindWait(step) is null)
        {
            Play(step);
        }
    }

    private TalkWait? FindWait(TalkStep step)
    {
        if (Context.View is not { } view || _sent is not null)
        {
            return TalkWait.Cluster;
        }

        // A failure before the restarted demo has subscribed would miss its bug.
        if ((step.Actions is not [] || step.AwaitsSteady) && IsDemoStarting(view))
        {
            return TalkWait.Restart;
        }

        // A verdict would count the restart for a bug as the framework's behaviour.
        var awaitsVerdict = step.AwaitsSteady || step.Bug is not null;
        if (awaitsVerdict && (_viewsAwaited > 0 || view.Stories.Any(IsVerdictDue)))
        {
            return TalkWait.Verdict;
        }

        var isStoryOpen = view.Stories.Any(IsOpen);
        var isSteady = view.Health is not [] && view.Health.All(one => IsSettled(one, isStoryOpen));
        return step.AwaitsSteady && !isSteady ? TalkWait.Steady : null;
    }

    private bool IsDemoStarting(ObservedView view)
    {
        if (Context.Sources.Demo is not { PlantedAt: var plantedAt } || plantedAt == default
            || view.Scheduler is { State: SchedulerState.Exited })
        {
            return false;
        }

        return !view.Frameworks.Any(one => one.ReregisteredAt >= plantedAt);
    }

    /// <summary>A story that waits for the end of its failure may wait for the next step.</summary>
    private static bool IsVerdictDue(ActionStory story) => IsOpen(story) && story.Awaits is null;

    private static bool IsOpen(ActionStory story) => story is
    {
        IsListed: true, Source: StorySource.Action, ShownVerdict: Verdict.Open, EndedAt: null,
    };

    /// <summary>A framework that has failed will not become steady, and the talk goes on to show
    /// that, unless a later story has yet to judge it. One that has only subscribed has nothing to
    /// break yet.</summary>
    private static bool IsSettled(FrameworkHealth health, bool isStoryOpen) => health.State switch
    {
        HealthState.Failing => !isStoryOpen,
        HealthState.Recovering => false,
        HealthState.Steady => health.HasServices || health.Jobs is not null,
        _ => true,
    };

    private void Play(TalkStep step)
    {
        _isAsked = false;
        Played++;
        _said = step.Say ?? _said;
        Context.Rehearsal.Follow(app.Pane);
        if (step.Pane is { } pane)
        {
            Show(pane);
        }

        if (step.Bug is { } name && Context.Sources.Demo is { } demo)
        {
            demo.Plant(demo.Bugs.FirstOrDefault(bug => bug.Name == name));
        }

        Context.Rehearsal.AddPlayed(step, app.Pane);
        foreach (var action in step.Actions)
        {
            _unsent.Enqueue(action);
        }

        SendNext();
    }

    /// <summary>A filter that the speaker has left behind would hide what the step is to show.
    /// </summary>
    private void Show(string pane)
    {
        app.Commands.Run($"pane {pane}");
        if (!pane.Contains('/'))
        {
            app.Pane.UseFilter("");
        }
    }

    private void SendNext()
    {
        _sent = null;
        if (!_unsent.TryDequeue(out var action))
        {
            return;
        }

        var line = action.Line;
        if (action.Undone is { } undone)
        {
            if (!_numbers.TryGetValue(undone, out var number))
            {
                _unsent.Clear();
                Context.Refuse($"nothing to undo: \"{undone.Title}\" was not done in this cluster");
                return;
            }

            line = $"{line} {number}";
        }

        // The script is the speaker's answer to any question.
        var act = new Intent.Act(line);
        _sent = (action, act);
        Context.Send(act);
    }
}
