using System.Drawing;
using MesosMock.Observing.Judging;

namespace MesosMock.Console.Commands;

/// <summary>The lines of the panel beside every pane: the stories of the actions, warnings, and one
/// hint.</summary>
internal sealed class StoryPanel(ConsoleApp app, Func<string, int, IReadOnlyList<string>> wrap)
{
    private const int HeadLines = 1;
    private const int FailureRowsMax = 4;

    // The newest story needs its head, a step, its verdict and a hint.
    private const int NewsRowsMin = 4;

    // A single row of calls and events would not be worth reading.
    private const int MessageRowsMin = 2;

    // From this number of free rows on, one stays blank above the calls and events.
    private const int SpacedMessageRows = 5;

    private const string Separator = " · ";
    private const string Earlier = "earlier:";

    private const string TitleOfStories = $"What followed {StoryText.Legend}";

    // A passed story keeps its steps for this long after its verdict.
    private static readonly TimeSpan FoldTime = TimeSpan.FromSeconds(15);

    private readonly MessageDigest _messages = new(app.Context.Sources);

    // Each frame replaces it, since the width and the names change.
    private PanelLines _fitter = new(Width: 0, wrap);

    /// <summary>Whether the panel needs a row for a failure beside the newest story.</summary>
    public bool HasOlderFailure => FindOlderFailures() is not [];

    /// <summary>The key of the list is offered once there is more than the panel shows.</summary>
    public string Title => Context.Verdicts.All.Count switch
    {
        0 when !Context.HasTalk => "Next step",
        0 => "What followed",
        1 => TitleOfStories,
        _ => $"{TitleOfStories} ─ press {app.KeyOf(GlobalKeys.Stories)} for all verdicts",
    };

    private ConsoleContext Context => app.Context;

    private WarningLines Warnings => new(app, _fitter);

    public IReadOnlyList<ToneText> Write(Size size)
    {
        if (Context.View is not { } view)
        {
            return [];
        }

        if (app.Pane.Number == SchedulerKeys.OutputPaneNumber)
        {
            Context.Hints.Followed.Add(HintTopic.Output);
        }

        _fitter = new PanelLines(size.Width, wrap).WithNamesOf(view);
        var top = WriteFailures(Math.Clamp(size.Height - NewsRowsMin, 1, FailureRowsMax));
        top.AddRange(Warnings.FitRefusals(view, size with { Height = size.Height - top.Count }));
        var room = size with { Height = size.Height - top.Count };
        var experiment = SuggestExperiment(room);
        room.Height -= experiment.Length;
        List<ToneText> lines =
            room.Height > 0 ? [.. top, .. WriteNews(view, room), .. experiment] : top;
        if (HasRoomForMessages(view))
        {
            AddMessages(lines, view, size.Height - lines.Count);
        }

        return lines;
    }

    /// <summary>The line of the next experiment, if its key works here and the news leave it a row.
    /// </summary>
    private ToneText[] SuggestExperiment(Size room)
    {
        var hasRow = room.Height >= NewsRowsMin;
        return hasRow && app.Pane == app.Deck.Board
            && Context.Experiments.Suggest(room.Width) is { } line
            ? [_fitter.Cut(line)]
            : [];
    }

    /// <summary>Calls and events would distract from a story, a check or an exit. They come
    /// before the first action, and again once the newest story has folded.</summary>
    private bool HasRoomForMessages(ObservedView view)
    {
        if (Context.Checks.Current is not null || Context.Checks.Test is not null
            || view.Scheduler is { State: SchedulerState.Exited } or { LikelyCause: not null })
        {
            return false;
        }

        var isFolded = Context.Verdicts.Current is [.., var newest]
            && IsFolded(newest, isNewest: true, view);
        return isFolded || !view.HasActions;
    }

    private void AddMessages(List<ToneText> lines, ObservedView view, int rows)
    {
        if (rows < MessageRowsMin || _messages.Read(view) is not [_, ..] messages)
        {
            return;
        }

        if (rows >= SpacedMessageRows)
        {
            lines.Add(ToneText.Of(Tone.Text, ""));
            rows--;
        }

        lines.AddRange(messages.TakeLast(rows));
    }

    /// <summary>The unopened failures, without one that the panel shows as its newest story.
    /// </summary>
    private List<StoryEntry> FindOlderFailures()
    {
        var verdicts = Context.Verdicts;
        var newest = verdicts.Current is [.., var last] ? last : null;
        return [.. verdicts.Unopened.Where(entry => !ReferenceEquals(entry, newest))];
    }

    /// <summary>The newest failures share the rows. The last one counts the others.</summary>
    private List<ToneText> WriteFailures(int height)
    {
        var failures = FindOlderFailures();
        var rowsEach = height / Math.Max(1, failures.Count);
        List<ToneText> rows = [];
        foreach (var entry in failures.TakeLast(height).Reverse())
        {
            var others = rows.Count == height - 1 ? failures.Count - height : 0;
            var hint = ToneText.Of(Tone.Dim, others > 0 ? $" (and {others} more)" : "");
            var text = new TextLine().Add((entry.Verdict with { Prefix = Earlier }).Body)
                .Add(Tone.Dim, Separator + entry.Title).Finish();
            var whole = _fitter.Fit(new TextLine().Add(text).Add(hint).Finish());
            var cut = (_fitter with { Width = _fitter.Width - hint.Columns }).Cut(text);
            List<ToneText> wrapped = [.. whole.Wrap(_fitter.Width, wrap)];
            rows.AddRange(
                wrapped.Count <= rowsEach ? wrapped : [new TextLine().Add(cut).Add(hint).Finish()]);
        }

        return rows;
    }

    private IReadOnlyList<ToneText> WriteNews(ObservedView view, Size size)
    {
        // A story explains an exit that followed an action.
        if (!IsExitInStory(view) && StartPanel.Write(Context, size, _fitter) is { } ofTrouble)
        {
            return ofTrouble;
        }

        if (new TestPanel(Context, size, _fitter).Write(view) is { } ofTest)
        {
            return ofTest;
        }

        if (view.Scheduler is { State: SchedulerState.Exited } exited
            && !IsExitInStory(view) && !IsEndOfWork(view))
        {
            return WriteExit(exited, size.Height);
        }

        var awaitsFramework = view is { HasFramework: false, Health: [], UnknownFrameworks: [] };
        var isCancelledStart = awaitsFramework && view.Scheduler is null
            && Context.Checks.Playing is null;
        if (Context.Checks.Current is { } run && !isCancelledStart)
        {
            return WriteCheck(run, view, size);
        }

        if (awaitsFramework)
        {
            return WriteWelcome(view, size);
        }

        if (size.Height <= 2 && Context.Verdicts.Current is [.., var newest])
        {
            return WriteInLowPanel(newest, size.Height);
        }

        var hasStories = view.StoriesByLastAction.Count > 0;
        var warningsMax = hasStories ? CountRowsForWarnings(view, size) : size.Height;
        if (IsExitInStory(view))
        {
            // Hide the warnings: a dead framework's stack trace is more useful than its overdue
            // calls.
            warningsMax = 0;
        }

        var lines = Warnings.Fit(view, size with { Height = warningsMax });
        if (!hasStories && lines.Count == 0)
        {
            var start = Context.IsReadOnly || Context.HasTalk
                ? ToneText.Of(Tone.Dim, StoryText.NoneYet)
                : SuggestStart();
            return [.. (Context.Checks.Suggest() ?? start).Wrap(size.Width, wrap)];
        }

        // While a story goes on, its steps matter more than a hint.
        var urgent = RestartHints.Suggest(Context) ?? ExpectationKeys.SuggestUrgently(Context);
        var hint = ChooseHint(view);
        var last = hasStories ? view.StoriesByLastAction[^1] : null;
        var isOver = last is { VerdictSoFar: not null }
            or { Outcome: StoryOutcome.Recovered or StoryOutcome.Unharmed };
        var mayReplay = last is { Outcome: StoryOutcome.Failed } or { IsDisturbed: true };
        var isHintDue = isOver || mayReplay || urgent is not null;
        var asks = AnswerKeys.FindNewest(Context) is not null;
        var reservesLastLine = hint is not null && isHintDue && !asks && size.Height > 3;
        var height = reservesLastLine ? size.Height - 1 : size.Height;

        AddStories(lines, view, size with { Height = height });
        if (hint is not null && lines.Count < size.Height)
        {
            lines.Add(hint);
        }

        return lines;
    }

    /// <summary>Why a SUBSCRIBE has failed comes first, and then how to connect. The stories of
    /// actions get the other rows; those of the configuration have nothing to tell yet.</summary>
    private List<ToneText> WriteWelcome(ObservedView view, Size size)
    {
        var lines = Warnings.Fit(view, size with { Height = size.Height - 1 });
        lines.AddRange(
            StartPanel.Welcome(Context, view).SelectMany(line => line.Wrap(size.Width, wrap)));
        if (view.HasActions)
        {
            AddStories(lines, view, size);
        }

        return [.. lines.Take(size.Height)];
    }

    /// <returns>Null if the user needs no hint, or if the newest story has its own.</returns>
    private ToneText? ChooseHint(ObservedView view)
    {
        if (FindSuggesting() is not null)
        {
            return RestartHints.Suggest(Context);
        }

        if (Context.HasTalk)
        {
            return Context.Checks.Suggest();
        }

        // The ratios of a configuration have a story before the user has done anything.
        var mayStart = !view.HasActions && view.Frameworks.Count > 0 && !Context.IsReadOnly;
        return Context.Checks.Suggest()
            ?? (mayStart ? SuggestStart() : DemoKeys.SuggestBug(Context));
    }

    private ToneText SuggestStart()
    {
        if (Context.Sources.Demo is { IsFramework: true })
        {
            return DemoKeys.Welcome(app);
        }

        var hasTasks = Context.View?.Frameworks.Any(framework => framework.Tasks.Count > 0);
        var target = hasTasks is true ? "a task" : "an agent";
        return ToneText.Of(
            Tone.Text, $"Select {target} with {Context.Hints.Moves}, and press a key below.");
    }

    /// <returns>The newest story if its suggestion is the panel's hint; else null. The hints about
    /// a problem of the framework come first.</returns>
    private ActionStory? FindSuggesting() => Context.View?.Stories is [.., var story]
        && story is { Suggestion: not null, Judgement: not { IsRemarkable: true } }
        && story.Sequence == Context.View.StoriesByLastAction[^1].Sequence
        && !Context.IsReadOnly
        && !ExpectationKeys.OffersLimitsOff(Context) // that offer has the same key
        && story is { Outcome: not StoryOutcome.Failed, IsDisturbed: false }
            ? story
            : null;

    private List<ToneText> WriteInLowPanel(StoryEntry entry, int height)
    {
        if (ShowSuggestion() is { } suggestion)
        {
            return [suggestion];
        }

        var answers = WriteAnswers(height - 1);
        var lines = Summarize(entry, height - answers.Count).Concat<ToneText?>(answers)
            .Append(Context.Checks.Suggest());
        return [.. lines.OfType<ToneText>().Take(height)];
    }

    /// <summary>Whether the exit is the end of a batch framework, whose story has the verdict.
    /// </summary>
    private static bool IsEndOfWork(ObservedView view) => view.StoriesByLastAction switch
    {
        [.., { HasAllowedExit: true, Judgement.HasRecovered: true }] => true,
        [.., { Judgement.Difference.Kind: ProblemKind.JobGivenUp }] => view.Frameworks.Count == 0,
        [.., { Judgement: { HasRecovered: true } or { Problem.Damage: Damage.Twice } }] =>
            view.Scheduler?.ExitCode == 0,
        _ => false,
    };

    private static bool IsExitInStory(ObservedView view) =>
        view.StoriesByLastAction is [.., { Judgement.Problem.Kind: ProblemKind.ProcessEnded }];

    /// <summary>The last output lines of the framework's process, if its exit is not part of the
    /// newest story.</summary>
    private List<ToneText> WriteExit(SchedulerView scheduler, int height)
    {
        var text = $"the process has exited with code {scheduler.ExitCode}";
        var end = scheduler.ExitCode == 0
            ? ToneText.Of(Tone.Dim, $"  {ThemeMarks.Away} {text}")
            : ToneText.Of(Tone.Failed, $"  {ThemeMarks.Failed} {text}");
        List<ToneText> lines = [.. scheduler.LastLines.Select(StoryText.OutputLineOf), end];
        if (height > 1 && Context.Checks.Suggest() is { } hint)
        {
            lines.Add(hint);
        }

        return [.. lines.TakeLast(height)];
    }

    /// <summary>Warnings get a third of the rows, or all the rows that the stories and the hint
    /// leave empty.</summary>
    private int CountRowsForWarnings(ObservedView view, Size size)
    {
        List<ToneText> stories = [];
        AddStories(stories, view, size);
        return Math.Max(size.Height / 3, size.Height - stories.Count - 1);
    }

    private void AddStories(List<ToneText> lines, ObservedView view, Size size)
    {
        var entries = Context.Verdicts.Current;
        var shownAbove = FindOlderFailures();
        foreach (var entry in entries.Reverse())
        {
            if (lines.Count >= size.Height)
            {
                break;
            }

            if (entry.Story is not { } story || shownAbove.Contains(entry))
            {
                continue;
            }

            const int HeadAndEndLines = 2;
            var isNewest = ReferenceEquals(entry, entries[^1]);
            var room = size with { Height = size.Height - lines.Count };

            // The steps of a ratio would come and go in the room that is left.
            var fits = story.Steps.Count + HeadAndEndLines < room.Height
                && story.VerdictSoFar is null;
            var isWhole = entry.Run is null && !IsFolded(entry, isNewest, view)
                && (isNewest || fits);

            // The newest pass keeps its reasons, and what it has not verified.
            var rowsMax = entry.State == CheckState.Pass && !isNewest ? 1 : room.Height;
            lines.AddRange(isWhole
                ? WriteStory(story, view.Now, room, isNewest)
                : Summarize(entry, rowsMax));
        }
    }

    /// <summary>A pass folds when the next story comes, or when the user has had time to read it.
    /// </summary>
    private static bool IsFolded(StoryEntry entry, bool isNewest, ObservedView view) =>
        entry.State == CheckState.Pass
        && (!isNewest || view.Now - entry.Story?.EndedAt >= FoldTime * view.Clock.Speed);

    private VerdictLine VerdictOf(ActionStory story) =>
        StoryText.VerdictOf(story) with { KeyHint = WaitKeys.Suggest(story, Context) };

    /// <summary>The story of a check, its verdict, and the next check.</summary>
    private List<ToneText> WriteCheck(CheckRun run, ObservedView view, Size size)
    {
        var state = _fitter.Fit(StateOf(run, view), size.Height);
        state.AddRange(WriteAnswers(size.Height - state.Count));
        var nextCheck = size.Height > state.Count ? Context.Checks.Suggest() : null;
        var height = nextCheck is null ? size.Height : size.Height - 1;
        var room = height - state.Count;
        var story = CheckStory.Of(run, view.Stories);
        ToneText[] lines = story is null ? [] : [.. WriteSteps(story, view.Now, room).Take(room)];
        var warnings = Warnings.Fit(view, size with { Height = room - lines.Length });
        List<ToneText> all = [.. warnings, .. lines, .. state];
        if (nextCheck is not null)
        {
            all.Add(nextCheck);
        }

        return all;
    }

    /// <summary>A verdict may take minutes, so a running check shows what it is waiting
    /// for.</summary>
    private static VerdictLine StateOf(CheckRun run, ObservedView view)
    {
        var failure = CheckStory.FindFailure(run, view.Stories);
        var waitsForStep = run is { TimeLeft: null, Note: not null };
        if (run.IsOver || waitsForStep
            || failure is not { Outcome: StoryOutcome.Disturbed or StoryOutcome.Failed })
        {
            return CheckText.VerdictOf(run);
        }

        var text = $"{CheckText.NameOf(run.Entry)}, playing: {failure.Summary}";
        var left = run.TimeLeft is { } time ? HealthText.CountdownOf(time) : null;
        return new(CheckState.Playing, text, left);
    }

    /// <summary>A story's head, and the steps that fit below it.</summary>
    private IEnumerable<ToneText> WriteSteps(ActionStory story, Instant now, int height)
    {
        var chosen = StoryText.Choose(story, height - HeadLines);
        var head = _fitter.Fit(StoryText.HeadOf(story, now));
        if (chosen.LeftOut > 0)
        {
            var key = app.KeyOf(GlobalKeys.Stories);
            var more = $"; press {key} for {Counts.Of(chosen.LeftOut, "more line")}";
            var cut = (_fitter with { Width = _fitter.Width - more.Length }).Cut(head);
            head = new TextLine().Add(cut).Add(Tone.Dim, more).Finish();
        }

        var steps = chosen.Steps.Select(
            one => _fitter.Fit(StoryText.BesideVerdict(one.Step, story), one.FollowsGap));
        return steps.Prepend(head);
    }

    private List<ToneText> Summarize(StoryEntry entry, int height)
    {
        var verdict = entry is { Run: null, Story: { } story } ? VerdictOf(story) : entry.Verdict;
        var isNewest = ReferenceEquals(entry, Context.Verdicts.Current[^1]);
        var rows = _fitter.Fit(verdict with { Prefix = isNewest ? "" : Earlier }, height);
        if (entry.Run is null && rows[^1].Columns + Separator.Length < _fitter.Width)
        {
            var title = Separator + entry.TitleAfterVerdict;
            rows[^1] = new TextLine().Add(rows[^1]).Add(Tone.Dim, title).Finish();
        }

        return rows;
    }

    private List<ToneText> WriteStory(
        ActionStory story, Instant now, Size room, bool isNewest)
    {
        // A question and its answers matter more than the head.
        var answers = isNewest ? WriteAnswers(room.Height - 1) : [];
        var verdictRows = room.Height - Math.Max(HeadLines, answers.Count);
        var footer = _fitter.Fit(VerdictOf(story), verdictRows);
        footer.AddRange(answers);
        if (answers is not [] && footer.Count == room.Height)
        {
            return footer;
        }

        if (isNewest && ShowSuggestion() is { } suggestion)
        {
            footer.AddRange(suggestion.Wrap(room.Width, wrap));
        }

        return [.. WriteSteps(story, now, room.Height - footer.Count), .. footer];
    }

    /// <summary>The answers to the newest story's question; with too few rows, only their keys.
    /// </summary>
    private List<ToneText> WriteAnswers(int height)
    {
        if (height < 1 || AnswerKeys.FindNewest(Context) is not { } question)
        {
            return [];
        }

        var both = AnswerKeys.Describe(question, Context);
        if (both.Length <= height)
        {
            return [.. both.Select(_fitter.Cut)];
        }

        return AnswerKeys.Suggest(Context) is { } keys ? [keys] : [];
    }

    /// <summary>Writes the newest story's suggestion, and records that it was shown.</summary>
    private ToneText? ShowSuggestion()
    {
        if (FindSuggesting() is not { Suggestion: { } suggestion } story)
        {
            return null;
        }

        Context.SuggestingStory = story.Sequence;
        return new TextLine()
            .Add(Tone.Changing, $"  {suggestion.Reason}; ").Add(Tone.Text, "press ")
            .Add(Tone.Key, app.KeyOf(GlobalKeys.Suggested))
            .Add(Tone.Text, $" to {suggestion.Text}")
            .Finish();
    }
}
