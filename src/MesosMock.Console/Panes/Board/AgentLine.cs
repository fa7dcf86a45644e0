using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>Draws an agent in one line, from left to right: its name, its use or its trouble, its
/// offers, and its tasks. A row names the tasks, and a tile has a symbol for each.</summary>
internal sealed class AgentLine(
    BoardPicture picture, ObservedView view, BoardAgent agent, Rectangle area)
{
    public const string Divider = "│";

    /// <summary>From this width beside the name on, a line has a bar for the use.</summary>
    public const int BarRoom = 14;

    /// <summary>From this width beside the name on, a tile has a gap and four symbols.</summary>
    public const int GapRoom = 8;

    private const int WideBarRoom = 48;
    private const string OfferSign = "◇";

    // The cursor's column, the symbol and a space stand before the name of a task in a row.
    private const int BeforeTaskName = 3;
    private const int TaskNameMin = 6;
    private const int TaskColumn = 13;

    // A row cuts names rather than show fewer tasks than this.
    private const int NamedTasksMin = 2;

    private readonly TaskChoice _tasks =
        new(agent, picture.FindSelectedTask(agent), scrolls: false);
    private int _x = area.X;
    private bool _isTile;

    /// <summary>Whether only the mouse reaches the parts of the line.</summary>
    public bool IsClickOnly { get; init; }

    /// <summary>The agents of the layout that are in the same condition. They all get the same
    /// words, so that one state has one look.</summary>
    public IReadOnlyList<BoardAgent> Peers { get; init; } = [];

    /// <summary>Whether the label of the agent's group names its condition.</summary>
    public bool IsStateAtLabel { get; init; }

    private int Room => area.Right - _x;

    private AgentCondition Condition => agent.View.Condition;

    private Tone AgentTone => ActiveChangeText.ToneOf(Condition);

    private bool IsLost => AgentTone == Tone.Failed;

    private bool IsWell => Condition == AgentCondition.Well;

    public void DrawRow(string name)
    {
        var head = BeginHead().Add(MarkOf(BoardTarget.Of(agent))).Add(name);
        var barWidth = BarWidthOf(Room - TextColumns.Of(name));
        DrawAgent(head, barWidth, WidthOfNames);
        DrawOffers(before: MarkOf(BoardTarget.Of(agent, BoardKind.Offers)));
        if (!TryDrawNames())
        {
            // Without the place of an offer, the symbols would touch the words of the trouble.
            PutGap(agent.MayHaveOffers || Room <= _tasks.Total ? 0 : 1);
            DrawSymbols();
        }

        FillRest();
    }

    /// <summary>The cursor's mark for all parts of a tile stands in its first column, so the
    /// divider there takes no room from the tasks.</summary>
    public void DrawTile(string name, bool hasDivider)
    {
        _isTile = true;
        var room = Room - TextColumns.Of(name);
        var barWidth = BarWidthOf(room);
        var gap = room >= GapRoom ? 1 : 0;
        var head = BeginHead();
        if (picture.Cursor.Agent == agent)
        {
            head.Add(BoardPicture.CursorMark);
        }
        else
        {
            picture.Put(_x, area.Y, Tone.Border, hasDivider ? Divider : " ");
            _x++;
        }

        head.Add(name);
        if (IsWell || barWidth > 0)
        {
            DrawAgent(head, barWidth, one => gap + CountTasks(one));
            DrawBeforeOffers(hasBar: barWidth > 0);
        }
        else
        {
            // The sign stays with the name, since it would look like a task among the symbols.
            PutHead(head.Add(ActiveChangeText.SignOf(Condition)));
            PutGap(agent.MayHaveOffers ? 0 : 1);
        }

        DrawOffers(before: "");
        PutGap(gap);
        DrawSymbols();
        FillRest();
    }

    private static int BarWidthOf(int room) => room switch
    {
        >= WideBarRoom => 8,
        >= BarRoom => 4,
        _ => 0,
    };

    private static int WidthOf(TaskView task) => BeforeTaskName + TaskLook.MarkOf(task).Length
        + TextColumns.Of(TaskLook.LabelOf(task));

    private static int CountTasks(BoardAgent one) => one.Tasks.Count + one.UnlistedTasks;

    private static int WidthOfNames(BoardAgent one)
    {
        var rest = CountTasks(one) - NamedTasksMin;
        var names = one.Tasks.Take(NamedTasksMin)
            .Sum(task => Math.Min(WidthOf(task), TaskColumn - 1));
        return rest > 0 ? names + $" +{rest}".Length : names;
    }

    private TextLine BeginHead() => new TextLine().In(IsWell ? Tone.Title : AgentTone);

    /// <param name="head">The agent's name, padded to the width of all names.</param>
    /// <param name="barWidth">The width of the bar for the use; 0 for none.</param>
    /// <param name="tasksWidthOf">The room that an agent's trouble should leave for tasks.</param>
    private void DrawAgent(TextLine head, int barWidth, Func<BoardAgent, int> tasksWidthOf)
    {
        if (IsWell)
        {
            PutHead(head);
            DrawUse(barWidth);
            return;
        }

        // The words take at least the room in which other agents have their use and their offer.
        var offerWidth = agent.MayHaveOffers ? 2 : 0;
        var start = head.Columns + 1;
        var widthMin = barWidth + 2 - offerWidth;
        BoardAgent[] alike = [agent, .. Peers];
        var wordsRoom = Math.Max(widthMin, Room - start - offerWidth - alike.Max(tasksWidthOf));
        PutHead(head.Add(' ').Add(FitCondition(alike, wordsRoom)).PadTo(start + widthMin));
    }

    private void PutHead(TextLine head) =>
        Put(BoardTarget.Of(agent), head, isAlarm: !IsWell && !agent.View.HasLeft);

    /// <summary>The longest wording that fits for all those agents, in the width of the widest.
    /// </summary>
    private string FitCondition(BoardAgent[] alike, int room)
    {
        var sign = ActiveChangeText.SignOf(Condition);
        var word = IsStateAtLabel ? sign : $"{sign} {AgentConditions.WordOf(Condition)}";
        var joint = IsStateAtLabel ? " " : ", ";
        if (word.Length > room)
        {
            return sign;
        }

        // The tasks matter more than a long wording.
        var isBrief = !_isTile && alike.Max(CountTasks) > NamedTasksMin;
        var outlooks = alike.Select(one => UnconfirmedTasks.OutlookOf(one.View, view))
            .Select(wordings => isBrief ? wordings.TakeLast(1) : wordings)
            .Select(wordings => wordings.Select(outlook => word + joint + outlook));
        string[] texts =
        [
            .. outlooks.Select(wordings => wordings.FirstOrDefault(Fits, word)),
        ];
        return texts[0].PadRight(texts.Max(text => text.Length));

        bool Fits(string text) => text.Length <= room;
    }

    private void DrawUse(int width)
    {
        if (width == 0)
        {
            return;
        }

        var line = new TextLine().Add(' ');
        AgentLoad.OfCpus(agent.View, view).WriteUse(line, width);
        picture.Put(_x, area.Y, line.Columns, line.Finish());
        _x += line.Columns;
    }

    /// <summary>A tile without a bar has only this column to show a shortage.</summary>
    private void DrawBeforeOffers(bool hasBar)
    {
        if (!hasBar && AgentLoad.IsShort(agent.View, view))
        {
            picture.Put(_x, area.Y, Tone.Lost, AgentLoad.TakenSign);
        }

        PutGap(agent.MayHaveOffers ? 1 : 0);
    }

    /// <summary>The place of offers stays while there is none, so that the cursor can wait there.
    /// </summary>
    private void DrawOffers(string before)
    {
        if (!agent.MayHaveOffers)
        {
            return;
        }

        var target = BoardTarget.Of(agent, BoardKind.Offers);
        var isRefused = agent.OfferNote?.RefusedTask is not null;
        var sign = agent.View.Offers.Count > 0 ? OfferSign : " ";
        var line = new TextLine().In(isRefused || IsLost ? Tone.Failed : Tone.Accent);
        line.Add(before).Add(isRefused ? ThemeMarks.Failed : sign);
        Put(target, line, isAlarm: isRefused || IsLost);
    }

    /// <returns>False if the tasks that matter do not all fit with their names.</returns>
    private bool TryDrawNames()
    {
        var count = CountWholeNames();
        var nameRoom = Room;

        // All tasks of a lost agent are in trouble, so one name tells as much as all their symbols.
        var needed = IsWell ? _tasks.Needed : Math.Min(_tasks.Needed, 1);
        var wanted = Math.Max(needed, _tasks.Ranked.Take(NamedTasksMin).Count());
        for (; wanted > count; wanted--)
        {
            var share = ((Room - WidthOfRest(wanted)) / wanted) - BeforeTaskName;
            if (share >= TaskNameMin)
            {
                count = wanted;
                nameRoom = share;
                break;
            }
        }

        if (count < needed)
        {
            return false;
        }

        var shown = _tasks.Take(count);
        var spare = Room - WidthOfRest(count) - shown.Sum(WidthOf);
        var needsStates = IsWell && shown.Any(agent.IsTroubled);

        // The columns leave room for a count of further tasks, so that rows with one align, too.
        var column = Math.Min(TaskColumn, (Room - " +9".Length) / NamedTasksMin);
        foreach (var (place, task) in shown.Index())
        {
            var start = _x;
            spare -= DrawName(task, nameRoom, spare);

            // Spare room aligns the names of all rows, unless a state may need it.
            var padding = Math.Max(column - (_x - start), 0);
            if (place < shown.Length - 1 && spare > 0 && !needsStates)
            {
                padding = Math.Min(padding, spare);
                spare -= padding;
                PutGap(padding);
            }
        }

        if (_tasks.Total > count)
        {
            var rest = BoardTarget.Of(agent, BoardKind.MoreTasks);
            DrawRest($"{MarkOf(rest)}+{_tasks.Total - count}", count);
        }

        return true;
    }

    private int CountWholeNames()
    {
        var count = 0;
        var used = 0;
        foreach (var (place, task) in _tasks.Ranked.Index())
        {
            used += WidthOf(task);
            if (used > Room)
            {
                break;
            }

            if (used + WidthOfRest(place + 1) <= Room)
            {
                count = place + 1;
            }
        }

        return count;
    }

    private int WidthOfRest(int shown) =>
        _tasks.Total > shown ? $" +{_tasks.Total - shown}".Length : 0;

    /// <returns>The spare room that the task's state has taken.</returns>
    private int DrawName(TaskView task, int nameRoom, int spare)
    {
        var target = BoardTarget.Of(agent, task);
        var look = TaskLook.Of(task, agent);
        var mark = TaskLook.MarkOf(task);
        var name = TaskLook.Fit(TaskLook.LabelOf(task), task, nameRoom - mark.Length, view);
        var line = new TextLine().Add(look.Tone, MarkOf(target)).Add(look.Sign).Add(' ')
            .Add(Tone.Accent, mark).Add(look.NameTone, name);
        var width = Math.Min(line.Columns, BeforeTaskName + nameRoom);

        // The trouble of an agent explains that of its tasks.
        var needsState = agent.IsTroubled(task) && IsWell;
        var state = needsState && look.State?.Length < spare ? $" {look.State}" : "";
        Put(target, line.Add(state), look.IsAlarm, width + state.Length);
        return state.Length;
    }

    private void DrawSymbols()
    {
        var count = Math.Min(_tasks.Ranked.Count(), Room);
        while (count > 0 && count + WidthOfRest(count) - 1 > Room)
        {
            count--;
        }

        var rest = $"+{_tasks.Total - count}";
        var needed = Math.Min(Math.Max(1, _tasks.Needed), _tasks.Ranked.Count());
        if (count < needed)
        {
            // The symbols matter more than the number of the others.
            count = Math.Min(needed, Math.Max(1, Room - 1));
            rest = "+";
        }

        foreach (var task in _tasks.Take(count))
        {
            var look = TaskLook.Of(task, agent);
            var sign = new TextLine().Add(look.Tone, look.Sign);
            Put(BoardTarget.Of(agent, task), sign, look.IsAlarm);
        }

        if (_tasks.Total > count)
        {
            DrawRest(rest, count);
        }
    }

    private void DrawRest(string text, int shown)
    {
        // The outage of an agent explains the trouble of its tasks, so that needs no second alarm.
        var isPartitioned = AgentTone == Tone.Unreachable;
        var tone = IsLost || isPartitioned ? AgentTone : _tasks.ToneOfRest(shown);
        var target = BoardTarget.Of(agent, BoardKind.MoreTasks);
        Put(target, new TextLine().Add(tone, text), isAlarm: tone != Tone.Dim && !isPartitioned);
    }

    /// <summary>Fills the line of a lost agent like its card, so that it stands out.</summary>
    private void FillRest()
    {
        if (IsLost)
        {
            picture.Put(_x, area.Y, Room, ToneText.Of(Tone.Failed, ""), RowLook.Alarm);
        }
        else if (AgentTone == Tone.Unreachable && Room > 1)
        {
            picture.Put(_x + 1, area.Y, Tone.Unreachable, new string('░', Room - 1));
        }
    }

    private string MarkOf(BoardTarget target) =>
        target == picture.Cursor ? BoardPicture.CursorMark : " ";

    private void PutGap(int width = 1)
    {
        if (IsLost)
        {
            picture.Put(_x, area.Y, width, ToneText.Of(Tone.Failed, ""), RowLook.Alarm);
        }

        _x += width;
    }

    private void Put(BoardTarget target, TextLine text, bool isAlarm, int? width = null)
    {
        var columns = Math.Min(width ?? text.Columns, Room);
        if (columns > 0)
        {
            var spot = new BoardSpot(target, _x, area.Y, columns, area)
            {
                IsClickOnly = IsClickOnly,
                IsInsideTile = _isTile && target.Kind != BoardKind.Agent,
            };
            picture.PutWithoutMark(spot, text, isAlarm);
            _x += columns;
        }
    }
}
