using System.Drawing;
using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>The first screen: frameworks, and agents with their tasks and offers. Its keys act on
/// what is under the cursor.</summary>
internal sealed class BoardPane(ConsoleSources sources, RatiosPane ratios) : Pane('1', "Board")
{
    // Limits on the agents and tasks that are searched for the cursor's initial task.
    private const int FirstAgents = 200;
    private const int FirstTasks = 5;

    // The dialog that describes an agent group lists at most this many agents.
    private const int ListedMax = 1_000;

    private const string NothingSelected = "nothing is selected: the board is empty";

    private readonly BoardHead _head = new(sources);
    private readonly TaskFollower _follower = new();

    private BoardData? _data;
    private BoardGroups? _groups;
    private string? _groupKey;
    private BoardPicture? _picture;
    private Size _size = new(78, 11);

    private BoardTarget _cursor;
    private TaskView? _task;

    // Until the user moves the cursor or acts, the cursor stays on an old running task.
    private bool _hasUserChosen;

    public override TargetKind? Targets => _cursor.Kind switch
    {
        BoardKind.Nothing or BoardKind.Jobs => null,
        BoardKind.Framework => TargetKind.Framework,
        BoardKind.Task => TargetKind.Task,
        BoardKind.Offers => TargetKind.Offer,
        _ => TargetKind.Agent,
    };

    public override string? SelectedSelector
    {
        get
        {
            if (Targets is not { } kind)
            {
                return null;
            }

            var keys = FindSelection()?.KeysOf(kind) ?? [];
            return keys.Count > 0 ? ChaosRequest.SelectorOf(ChaosMenus.NounOf(kind), keys) : null;
        }
    }

    public override TaskView? SelectedTask => _cursor.Kind == BoardKind.Task ? _task : null;

    private RowKeys Keys => field ??= new(() => Picture.Selected is null ? null : Targets, Choose);

    private BoardPicture Picture => Draw(_size);

    // The board has a note in its frame only while it shows groups of agents.
    private bool ShowsGroups => Picture.Note.Length > 0;

    /// <summary>The agents under the cursor: a group's agents, or the agent of a task or an
    /// offer.</summary>
    private IReadOnlyList<AgentView> Agents => _cursor.Kind switch
    {
        BoardKind.Group => _groups?.Find(_cursor.Id)?.Agents ?? [],
        BoardKind.Nothing or BoardKind.Framework or BoardKind.Jobs => [],
        _ => CursorAgent is { } agent ? [agent] : [],
    };

    private AgentView? CursorAgent => _data?.View.FindAgent(new AgentId(_cursor.Id));

    // Earlier releases called this pane "overview".
    public override bool IsCalled(string name) =>
        base.IsCalled(name) || name.Equals("overview", StringComparison.OrdinalIgnoreCase);

    public override void Watch(ClusterView view) => _head.Watch(view);

    public override void Update(ClusterView view)
    {
        _data = new BoardData(view);
        _picture = null;
        if (_follower.Follow(_task, view) is { } replacement)
        {
            MoveTo(replacement);
        }
        else if (_task is not null)
        {
            _task = TaskRows.FindNewest(_task, view);
        }

        if (!_hasUserChosen)
        {
            _task = _data.Agents.Take(FirstAgents)
                .SelectMany(agent => agent.Tasks.Take(FirstTasks))
                .Where(task => task.State == TaskState.Running)
                .MinBy(task => task.LaunchedAt);
            _cursor = _task is null
                ? default
                : new BoardTarget(BoardKind.Task, _task.AgentId.Value, TaskRows.KeyOf(_task));
        }
    }

    public override Selection? FindSelection()
    {
        if (Picture.Selected is null || _data?.View is not { } view)
        {
            return null;
        }

        if (SelectedTask is { } task)
        {
            return Selection.Of([task], view);
        }

        if (_cursor.Kind == BoardKind.Framework)
        {
            var framework = view.FindFramework(new FrameworkId(_cursor.Id));
            return framework is null ? null : Selection.Of([framework], view);
        }

        var agents = Selection.Of(Agents, view);
        var condition = _cursor.Kind == BoardKind.Group ? _groups?.FindCondition(Agents) : null;
        return agents with { Tasks = [.. agents.Tasks.Take(1)], Condition = condition };
    }

    public override void WriteNote(TextLine line)
    {
        if (_data is { } data)
        {
            var frameworks = data.View.Frameworks;
            var running = BoardData.CountRunning(data.View);
            var offers = frameworks.Sum(framework => framework.Offers.Count);
            line.Add(Counts.Of(data.Agents.Count, "agent")).Add(" · ");
            line.AddCount(running).Add(" running · ").Add(Counts.Of(offers, "offer"));
            if (Picture.Note.Length > 0)
            {
                line.Add($" · {Picture.Note}");
            }
        }
    }

    /// <summary>Lays out the board for a size; returns the cached picture until something
    /// changes.</summary>
    public BoardPicture Draw(Size size)
    {
        if (_picture?.Size != size)
        {
            _size = size;
            _picture = Compose(size);
        }

        CorrectCursor(_picture);

        // Moving the cursor discards the cached picture of the board.
        _picture ??= Compose(size);
        return _picture;
    }

    /// <summary>Moves the cursor to a point; false if nothing is there.</summary>
    public bool TryMoveCursorTo(int x, int y) => Move(Picture.FindAt(x, y));

    protected override IEnumerable<KeyBinding> CreateBindings() =>
    [
        .. Keys.CreateShortcuts(),
        .. Keys.Create(),
        OutputPage.KeyFor(() => SelectedTask),
        ratios.CreateFailureBinding(),
        new("chaos", "x", "more", "opens the menu of actions", OpenMenu)
        {
            FindRank = () => KeyRank.First,
        },
        new("group-by", "s", "group agents",
            "groups the agents by the next attribute, or by state", _ => GroupByNext())
        {
            Applies = () => ShowsGroups,
        },
        RowKeys.CreateDescribe(Describe),
        new("filter", "/", "", "opens the list of what is selected, to filter it", FilterList)
        {
            TakesOnlyFreeKeys = true,
        },
        new("open", "Enter", "", "explains the state; lists a group's agents, offers or jobs", Open)
        {
            FindWord = () => _cursor.Kind == BoardKind.Jobs ? "list jobs" : null,
        },
        KeyBinding.Rare("up", "Up k", "moves up", _ => StepVertically(-1)),
        KeyBinding.Rare("down", "Down j", "moves down", _ => StepVertically(1)),
        KeyBinding.Rare("left", "Left h", "moves left", _ => StepSideways(-1)),
        KeyBinding.Rare("right", "Right l", "moves right", _ => StepSideways(1)),
        KeyBinding.Rare("first", "Home g PgUp", "moves to the start",
            _ => MoveToSpot(0)),
        KeyBinding.Rare("last", "End G PgDn", "moves to the end",
            _ => MoveToSpot(^1)),
    ];

    private static string Describe(IReadOnlyList<AgentView> agents)
    {
        List<string> lines = [];
        foreach (var agent in agents.Take(ListedMax))
        {
            var condition = AgentConditions.WordOf(agent.Condition);
            var tasks = Counts.Of(agent.Tasks.Count + agent.UnknownTaskCount, "task");
            lines.Add($"{ShortId.Of(agent.Id.Value)}  {agent.Hostname}  {condition}, {tasks}");
        }

        if (agents.Count > ListedMax)
        {
            lines.Add($"and {agents.Count - ListedMax:N0} more");
        }

        return string.Join('\n', lines);
    }

    private Selection? Choose(ConsoleContext context)
    {
        _hasUserChosen = true;
        var selection = FindSelection();
        if (selection is null)
        {
            context.Notify(NothingSelected, Tone.Lost);
        }

        return selection;
    }

    private void MoveTo(TaskView task)
    {
        _task = task;
        _cursor = new BoardTarget(BoardKind.Task, task.AgentId.Value, TaskRows.KeyOf(task));
    }

    /// <summary>Moves the cursor if its target is gone, or is now another kind of target.</summary>
    private void CorrectCursor(BoardPicture picture)
    {
        var isDrawnOnAgent = picture.Selected is { Target.Kind: BoardKind.Agent };
        if (picture.Selected is null && picture.Spots.Count > 0)
        {
            var agents = picture.Spots.Where(spot => spot.Target.Kind == BoardKind.Agent);
            var sameAgent = agents.FirstOrDefault(spot => spot.Target.Id == _cursor.Id);
            SetCursor(sameAgent ?? agents.FirstOrDefault() ?? picture.Spots[0]);
        }
        else if (isDrawnOnAgent && _cursor.Kind != BoardKind.Agent)
        {
            _cursor = new BoardTarget(BoardKind.Agent, _cursor.Id);
            _task = null;
        }
    }

    private BoardPicture Compose(Size size)
    {
        var picture = new BoardPicture(size, _cursor);
        if (_data is not { } data)
        {
            picture.Put(1, 0, Tone.Dim, NoDataText);
            return picture;
        }

        var top = _head.Draw(picture, data.View);
        var area = new Rectangle(0, top, size.Width, size.Height - top);

        // The line of jobs must not rearrange the cards. If they need its row, the last ones do
        // without their bottom border.
        var usual = data.View.Tested?.Jobs is null ? area : area with { Height = area.Height + 1 };
        if (AgentCards.FindColumns(data.Agents.Count, usual.Size) is { } columns)
        {
            var room = AgentCards.Fit(data.Agents.Count, columns, area.Size) ? area : usual;
            new AgentCards(picture, data, _task).Draw(columns, room);
        }
        else if (data.Agents.Count > 0)
        {
            var key = _groupKey ?? BoardGroups.KeysOf(data)[0];
            if (_groups is null || _groups.Data != data || _groups.Key != key)
            {
                _groups = new BoardGroups(data, key);
            }

            new AgentCells(picture, data).Draw(_groups, area);
        }

        return picture;
    }

    private void StepSideways(int step)
    {
        var picture = Picture;
        if (picture.Selected is { } from)
        {
            Move(picture.FindBeside(from, step));
        }
    }

    private void StepVertically(int step)
    {
        // Drawing comes first, because it may correct the cursor.
        var picture = Picture;

        // A card may have more tasks than rows, and then scrolls.
        if (FindNextTask(step) is { } next)
        {
            MoveTo(next);
            _hasUserChosen = true;
            _picture = null;
        }
        else if (picture.Selected is { } from)
        {
            Move(picture.FindBelow(from, step));
        }
    }

    /// <summary>The task above or below the cursor on the same agent; null for none.</summary>
    private TaskView? FindNextTask(int step)
    {
        if (_task is null || _data is null || Agents is not [var agent])
        {
            return null;
        }

        var tasks = _data.TasksOf(agent);
        var place = tasks.IndexOrEnd(task => TaskRows.KeyOf(task) == _cursor.Task);
        var hasCursor = place < tasks.Count;
        return hasCursor ? tasks.ElementAtOrDefault(place + step) : null;
    }

    private void MoveToSpot(Index index) => Move(Picture.Spots.ElementAtOrDefault(index));

    private bool Move(BoardSpot? spot)
    {
        if (spot is not null)
        {
            _hasUserChosen = true;
            SetCursor(spot);
        }

        return spot is not null;
    }

    private void SetCursor(BoardSpot spot)
    {
        if (spot.Target == _cursor)
        {
            return;
        }

        _cursor = spot.Target;
        _picture = null;
        _task = null;
        if (_cursor.Kind == BoardKind.Task && Agents is [var agent])
        {
            var tasks = _data?.TasksOf(agent);
            _task = tasks?.FirstOrDefault(task => TaskRows.KeyOf(task) == _cursor.Task);
        }
    }

    private void GroupByNext()
    {
        if (_data is { } data && _groups is { } groups)
        {
            var keys = BoardGroups.KeysOf(data);
            var place = keys.IndexOrEnd(key => key == groups.Key);
            _groupKey = keys[(place + 1) % keys.Count];
            _picture = null;
        }
    }

    private void FilterList(ConsoleContext context)
    {
        context.Goto($"{ChaosMenus.NounOf(Targets ?? TargetKind.Task)}s");
        context.IsFiltering = true;
    }

    private void OpenMenu(ConsoleContext context)
    {
        var selection = Picture.Selected is null ? null : Choose(context);
        if (Targets is { } kind && selection?.KeysOf(kind) is { Count: > 0 } keys)
        {
            var shortage = ChaosMenus.ShortageEntryOf(context);
            context.Open(ChaosMenus.ForTargets(kind, keys, context, shortage));
            return;
        }

        if (Targets == TargetKind.Offer && selection is not null)
        {
            RowKeys.SuggestOffer(selection, context);
        }

        context.Open(ChaosMenus.ForCluster(context));
    }

    private void Open(ConsoleContext context)
    {
        if (Picture.Selected is { Target.Kind: BoardKind.Offers })
        {
            context.Goto($"offers /agent:={ShortId.Of(_cursor.Id)}");
            return;
        }

        Describe(context);
    }

    private void Describe(ConsoleContext context)
    {
        if (Picture.Selected is null || _data?.View is not { } view)
        {
            context.Notify(NothingSelected, Tone.Lost);
            return;
        }

        switch (_cursor.Kind)
        {
            case BoardKind.Task when _task is { } task:
                TaskDescription.Open(task, view, context);
                break;
            case BoardKind.Framework when view.FindFramework(new(_cursor.Id)) is { } framework:
                Explanations.OfFramework(framework, view, context);
                break;
            case BoardKind.Jobs when view.Tested?.Jobs is { } jobs:
                context.Open(JobsPage.Of(jobs));
                break;
            case BoardKind.Group:
                context.Open(new TextPage(_cursor.Id, Describe(Agents)));
                break;
            case BoardKind.Agent or BoardKind.Offers when CursorAgent is { } agent:
                Explanations.OfAgent(agent, view, context);
                break;
        }
    }
}
