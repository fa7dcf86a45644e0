using System.Drawing;
using MesosMock.Observing.Judging;
using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>One framework's line on the board: its present health, and the account of its jobs.
/// </summary>
/// <param name="id">The framework.</param>
/// <param name="name">Its name, fitted to the screen.</param>
/// <param name="view">The cluster.</param>
internal sealed class FrameworkLine(FrameworkId id, string name, ObservedView view)
{
    private const string Gap = "  ";
    private const string TurnLimitsOff = "to turn the time limits off";
    private const int NameWidthMax = 25;

    // The cursor's column, the sign and a space stand before the name.
    private const int BeforeName = 3;
    private const int TrendWidthMin = 16;
    private const int TrendWidthMax = 38;

    /// <summary>Null for a framework that the mock does not judge, such as one of its background.
    /// </summary>
    public FrameworkHealth? Health { get; private init; }

    public BoardTarget Target => new(BoardKind.Framework, id.Value);

    public int NameWidth => TextColumns.Of(name);

    public HealthState State => Health?.State
        ?? (view.FindFramework(id) is { IsConnected: false } ? HealthState.Failing : default);

    public bool HasJobs => Jobs is not null;

    private JobsView? Jobs => FindJobs(id, view);

    /// <summary>The lines of all frameworks, the oldest first. One that the master has forgotten
    /// stays while the cursor is on it.</summary>
    public static List<FrameworkLine> ListAll(
        ObservedView view, BoardTarget cursor, bool hasCountdown)
    {
        string[] names = [.. view.Health.Select(health => health.Name)];
        var lines = view.Health
            .Select(one => hasCountdown ? one : one with { TimeLeft = null })
            .Select(one => new FrameworkLine(one.Id, Fit(one.Name, names), view) { Health = one })
            .ToList();

        // A framework that has come back under a new id has one line for both.
        var judged = view.Health.Select(health => health.Id).ToHashSet();
        var others = view.Frameworks.Where(framework => !judged.Contains(framework.Id)
            && (framework.IsConnected || !names.Contains(framework.Info.Name)));
        lines.AddRange(others.Select(
            other => new FrameworkLine(other.Id, IdText.Of(other, view.Frameworks), view)));
        if (cursor.Kind == BoardKind.Framework && !lines.Exists(line => line.Has(cursor))
            && view.FindFrameworkName(new FrameworkId(cursor.Name)) is { } gone
            && !names.Contains(gone))
        {
            lines.Insert(0, new FrameworkLine(new(cursor.Name), Fit(gone, names), view));
        }

        return lines;
    }

    public static JobsView? FindJobs(FrameworkId id, ObservedView view) =>
        view.Health.FirstOrDefault(health => health.Id == id)?.Jobs;

    public bool Has(BoardTarget cursor) =>
        cursor.Kind is BoardKind.Framework or BoardKind.Jobs && cursor.Name == id.Value;

    /// <param name="picture">The board.</param>
    /// <param name="y">The row.</param>
    /// <param name="nameWidth">The width of the longest name of all lines.</param>
    /// <param name="hasJobsRow">Whether the jobs have the next row.</param>
    /// <param name="limitsKey">The key that turns the time limits off; null for none.</param>
    /// <returns>The room that is left for a sparkline; empty if there is too little.</returns>
    public Rectangle Draw(
        BoardPicture picture, int y, int nameWidth, bool hasJobsRow, string? limitsKey)
    {
        var row = new Rectangle(0, y, picture.Size.Width - 1, 1);
        var textStart = BeforeName + nameWidth + Gap.Length;
        var label = new BoardSpot(Target, 0, y, BeforeName + NameWidth + 1, row);
        picture.Put(label, DescribeName(), isAlarm: State == HealthState.Failing);

        var beside = hasJobsRow ? null : Jobs;
        var room = row.Right - textStart;
        var usual = Health is { } known
            ? Describe(known, beside is not null, room)
            : DescribeUnjudged();
        var withSilence = AddSilence(usual, limitsKey, room) ?? AddQuestion(usual, limitsKey, room);
        var text = withSilence ?? usual;

        // A queue often waits for a retry, which must not move its account each time.
        var isRoutine = Health is { HasServices: false, Problem: not { Damage: Damage.Dead } }
            && State != HealthState.Failing && withSilence is null;
        var x = textStart - 1;
        var jobsRoom = room - text.Columns - Gap.Length;
        if (beside is not null && isRoutine)
        {
            x = DrawJobs(picture, DescribeJobs(beside, jobsRoom), x, row) + 1;
        }

        if (beside is not null && !isRoutine)
        {
            // The text makes room for the warning that the jobs have stopped.
            var jobs = DescribeJobs(beside, jobsRoom);
            var needsRoom = Health is { Pace.IsWarning: true } && withSilence is null;
            x = DrawText(x, needsRoom ? row.Right - jobs.Columns - Gap.Length : row.Right);
            x = DrawJobs(picture, jobs, x + 1, row);
        }
        else
        {
            x = DrawText(x, row.Right);
        }

        if (hasJobsRow && Jobs is { } below)
        {
            DrawJobs(picture, DescribeJobs(below, room), textStart - 1, row with { Y = y + 1 });
        }

        var width = Math.Min(TrendWidthMax, row.Right - x - Gap.Length);
        return width >= TrendWidthMin ? new(row.Right - width, y, width, 1) : Rectangle.Empty;

        // Like the jobs, the text has a blank column before it.
        int DrawText(int start, int right)
        {
            var end = Math.Min(start + 1 + text.Columns, Math.Max(start, right));
            picture.Put(start + 1, y, end - start - 1, text);
            return end;
        }
    }

    private static string Fit(string name, string[] others) =>
        IdText.FitAmong(SafeText.Of(name), NameWidthMax, others);

    private TextLine DescribeName()
    {
        var (tone, sign) = (Health, view.FindFramework(id)) switch
        {
            (null, { IsConnected: true }) => (Tone.Dim, ThemeMarks.Running),
            _ => (HealthLook.ToneOf(State), HealthLook.SignOf(State)),
        };
        var nameTone = State == HealthState.Steady || tone == Tone.Dim ? Tone.Title : tone;
        return new TextLine().Add(tone, $"{sign} ").Add(nameTone, name);
    }

    private ToneText Describe(FrameworkHealth health, bool hasJobsBeside, int room)
    {
        var tone = HealthLook.ToneOf(health.State);
        var line = new TextLine();
        Add(tone, HealthText.CountOf(health));
        if (HealthText.RefusalOf(health) is [var withCause, var tally])
        {
            // The panel has the cause, too, so a problem gets its room first.
            var fits = line.Columns + Gap.Length + TextColumns.Of(withCause) <= room;
            Add(tone, fits && health.Problem is null ? SafeText.Of(withCause) : tally);
        }

        // A queue recovers all the time, so its account says more.
        var isPlainQueue = hasJobsBeside
            && health is { HasServices: false, Problem: null, Difference: null };
        if (HealthText.DetectionOf(health, view.Now) is [var whole, var brief])
        {
            Add(tone, line.Columns + Gap.Length + whole.Length <= room ? whole : brief);
        }
        else if (!isPlainQueue && HealthText.NewsOf(health, view.Now) is { } news)
        {
            Add(tone, ShortNames.Of(news));
            line.Add(HealthText.OutlookOf(health));
        }

        if (health is { Problem: null, Difference: null, Refusal: null } && !hasJobsBeside)
        {
            Add(Tone.Dim, HealthText.AssumptionOf(health, view));
        }

        return line.Finish();

        void Add(Tone partTone, string part)
        {
            if (part.Length > 0)
            {
                line.Add(partTone, line.Span.Length == 0 ? part : Gap + part);
            }
        }
    }

    /// <summary>The silence and its key stay whole; the usual text makes room for them.</summary>
    /// <returns>Null unless the framework is silent or stopped.</returns>
    private ToneText? AddSilence(ToneText usual, string? limitsKey, int room)
    {
        if (Health is not { } health || HealthText.SilenceOf(health) is not { } silence)
        {
            return null;
        }

        var key = health.MayTurnLimitsOff ? limitsKey : null;
        var count = ToneText.Of(HealthLook.ToneOf(health.State), HealthText.CountOf(health));
        var none = ToneText.Of(Tone.Text, "");
        var question = HealthText.QuestionOf(health);
        var shortEffect = health.IsProcessStopped ? "for no time limit" : "if so";
        ToneText[] longestFirst =
        [
            Join(usual, question, TurnLimitsOff),
            Join(count, question, TurnLimitsOff),
            Join(none, question, TurnLimitsOff),
            Join(none, question, shortEffect),
        ];
        return longestFirst.FirstOrDefault(
            text => text.Columns <= room, longestFirst[^1]);

        ToneText Join(ToneText before, string asked, string effect)
        {
            var gap = before.Text.Length > 0 ? Gap : "";
            var line = new TextLine().Add(before).Add(Tone.Changing, gap + silence);
            if (key is not null)
            {
                line.Add($"{asked} press ").Add(Tone.Key, key).Add(Tone.Changing, $" {effect}");
            }

            return line.Finish();
        }
    }

    /// <summary>A framework that does not subscribe again may have stopped in its reconnect path.
    /// </summary>
    /// <returns>Null unless the line offers the key.</returns>
    private ToneText? AddQuestion(ToneText usual, string? limitsKey, int room)
    {
        if (Health is not { MayTurnLimitsOff: true } health || limitsKey is null)
        {
            return null;
        }

        var tone = HealthLook.ToneOf(health.State);
        var news = HealthText.NewsOf(health, view.Now) ?? "";
        ToneText[] longestFirst =
        [
            Join(usual, TurnLimitsOff),
            Join(usual, "if so"),
            Join(ToneText.Of(tone, news + HealthText.OutlookOf(health)), "if so"),
            Join(ToneText.Of(tone, news), "if so"),
            Join(ToneText.Of(tone, "not subscribed"), "if so"),
        ];
        return longestFirst.FirstOrDefault(text => text.Columns <= room, longestFirst[^1]);

        ToneText Join(ToneText before, string effect) => new TextLine()
            .Add(before).Add(Tone.Changing, $"{HealthText.QuestionOf(health)} press ")
            .Add(Tone.Key, limitsKey).Add(Tone.Changing, $" {effect}")
            .Finish();
    }

    private ToneText DescribeUnjudged() => view.FindFramework(id) switch
    {
        { IsConnected: true } known => ToneText.Of(
            Tone.Dim, $"{Counts.Of(UnconfirmedTasks.CountRunning(known, view), "task")} running"),
        { UnregisteredAt: null } => ToneText.Of(Tone.Failed, "not subscribed"),
        _ => ToneText.Of(Tone.Away, "removed"),
    };

    private bool IsTwiceWrong()
    {
        var problems = view.Stories
            .Where(story => story.IsRemarkable)
            .Select(story => story.Judgement)
            .OfType<Judgement>()
            .SelectMany(judgement => judgement.Differences.Prepend(judgement.Problem));
        return Health is null
            || problems.Any(one => IsOfJobs(one) && one?.Framework == Health.Name)
            || (Health.State == HealthState.Failing && IsOfJobs(Health.Problem));

        // A service that runs twice says nothing about the jobs beside it.
        bool IsOfJobs(Problem? problem) => problem is { Damage: Damage.Twice }
            && !(Health.HasServices && (problem.IsOfWorkload || problem.IsOfHealthyTask));
    }

    /// <summary>The counts, and as much as there is room for of the pace and the advice. A warning
    /// that the jobs have stopped takes the room of the counts.</summary>
    private ToneText DescribeJobs(JobsView jobs, int room)
    {
        const string Advice = $"; {JobsText.Advice}";
        var line = new TextLine();
        foreach (var (text, isWarning) in JobsText.PartsOf(jobs, jobs.Twice > 0 && IsTwiceWrong()))
        {
            line.Add(isWarning ? Tone.Lost : Tone.Text, text);
        }

        var counts = line.Finish();
        var paced = Health?.Pace is { } pace ? AddPace(counts, pace, room) : counts;

        return jobs.AreAlike && paced.Columns + Advice.Length <= room
            ? new TextLine().Add(paced).Add(Tone.Dim, Advice).Finish()
            : paced;
    }

    private static ToneText AddPace(ToneText counts, PaceView pace, int room)
    {
        var whole = JobsText.Of(pace);
        var brief = pace.StoppedFor is { } time ? JobsText.OfStop(time) : whole;
        var tone = pace.IsWarning ? Tone.Lost : Tone.Text;
        ToneText[] longestFirst =
        [
            new TextLine().Add(counts).Add(Tone.Text, "; ").Add(tone, whole).Finish(),
            new TextLine().Add(counts).Add(Tone.Text, "; ").Add(tone, brief).Finish(),
            pace.IsWarning
                ? new TextLine().Add(Tone.Text, "jobs: ").Add(tone, brief).Finish()
                : counts,
        ];

        return longestFirst.FirstOrDefault(text => text.Columns <= room, longestFirst[^1]);
    }

    /// <returns>The first free column.</returns>
    private int DrawJobs(BoardPicture picture, ToneText line, int x, Rectangle row)
    {
        var width = Math.Min(line.Columns + 1, row.Right - x);
        if (width > BeforeName)
        {
            var spot = new BoardSpot(new(BoardKind.Jobs, id.Value), x, row.Y, width, row);
            picture.Put(spot, new TextLine().Add(line));
        }

        return x + width;
    }
}

/// <summary>The signs and colours of a framework's health.</summary>
internal static class HealthLook
{
    public static Tone ToneOf(HealthState state) => state switch
    {
        HealthState.Steady => Tone.Running,
        HealthState.Recovering => Tone.Changing,
        HealthState.Failing => Tone.Failed,
        _ => Tone.Away,
    };

    public static string SignOf(HealthState state) => state switch
    {
        HealthState.Steady => "✓",
        HealthState.Recovering => ThemeMarks.Changing,
        HealthState.Failing => ThemeMarks.Failed,
        _ => ThemeMarks.Away,
    };
}
