using System.Drawing;
using MesosMock.Protocol.V1;
using MesosMock.Simulation.Master;

namespace MesosMock.Console.Panes;

/// <summary>The first screen: frameworks, and agents with their tasks and offers. Its keys act on
/// what is under the cursor.</summary>
internal sealed class BoardPane(ConsoleSources sources, RatiosPane ratios) : Pane('1', "Board")
{
    // The cursor's first task is chosen among so many tasks of so many agents.
    private const int FirstAgents = 200;
    private const int FirstTasks = 5;

    // The page of a group lists so many agents.
    private const int ListedMax = 1_000;

    private readonly BoardHead _head = new(sources);

    private BoardData? _data;
    private BoardGroups? _groups;
    private string? _groupKey;
    private BoardPicture? _picture;
    private Size _size = new(78, 11);

    private BoardTarget _cursor;
    private TaskView? _task;

    // Until the user moves the cursor or acts, it is on an old running task.
    private bool _hasUserChosen;

    public override TargetKind? Targets => _cursor.Kind switch
    {
        BoardKind.Nothing => null,
        BoardKind.Framework => TargetKind.Framework,
        BoardKind.Task => TargetKind.Task,
        BoardKind.Offers => TargetKind.Offer,
        _ => TargetKind.Agent,
    };

    public override string? SelectedSelector => Targets is { } kind && Selection is [_, ..] keys
        ? ChaosRequest.SelectorOf(ChaosMenus.NounOf(kind), keys)
        : null;

    private BoardPicture Picture => Draw(_size);

    /// <summary>The agents under the cursor: of a group, or the one of a task or an offer.
    /// </summary>
    private IReadOnlyList<AgentView> Agents => _cursor.Kind switch
    {
        BoardKind.Group => _groups?.Find(_cursor.Id)?.Agents ?? [],
        BoardKind.Nothing or BoardKind.Framework => [],
        _ => _data?.View.FindAgent(new(_cursor.Id)) is { } agent ? [agent] : [],
    };

    private IReadOnlyList<TargetKey> Selection => _cursor.Kind switch
    {
        BoardKind.Framework => [new(_cursor.Id)],
        BoardKind.Task => KeysOf(_task),
        BoardKind.Offers => OffersOf(Agents),
        _ => [.. Agents.Select(agent => new TargetKey(agent.Id.Value))],
    };

    // Earlier releases called this pane "overview".
    public override bool IsCalled(string name) =>
        base.IsCalled(name) || name.Equals("overview", StringComparison.OrdinalIgnoreCase);

    public override void Watch(ClusterView view) => _head.Watch(view);

    public override void Update(ClusterView view)
    {
        (_data, _picture) = (new(view), null);
        _task = _task is null ? null : TaskRows.FindNewest(_task, view);
        if (!_hasUserChosen)
        {
            _task = _data.Agents.Take(FirstAgents).SelectMany(agent => agent.Tasks.Take(FirstTasks))
                .Where(task => task.State == TaskState.Running).MinBy(task => task.LaunchedAt);
            _cursor = _task is null
                ? default
                : new(BoardKind.Task, _task.AgentId.Value, TaskRows.KeyOf(_task));
        }
    }

    public override void WriteNote(TextLine line)
    {
        if (_data is { } data)
        {
            var frameworks = data.View.Frameworks;
            _ = line.Add(Counts.Of(data.Agents.Count, "agent")).Add(" · ")
                .AddCount(frameworks.Sum(framework => framework.RunningTasks)).Add(" running · ")
                .Add(Counts.Of(frameworks.Sum(framework => framework.Offers.Count), "offer"))
                .Add(Picture.Note is [_, ..] note ? $" · {note}" : "");
        }
    }

    /// <summary>The board at a size; the same object until something changes.</summary>
    public BoardPicture Draw(Size size)
    {
        if (_picture?.Size != size)
        {
            (_size, _picture) = (size, Compose(size));
        }

        // The cursor's place may be gone, or be another kind of place at this size.
        if (_picture is { Selected: null, Spots.Count: > 0 } lost)
        {
            var agents = lost.Spots.Where(spot => spot.Target.Kind == BoardKind.Agent);
            Put(agents.FirstOrDefault(spot => spot.Target.Id == _cursor.Id)
                ?? agents.FirstOrDefault() ?? lost.Spots[0]);
        }
        else if (_picture.Selected is { Target.Kind: BoardKind.Agent }
            && _cursor.Kind != BoardKind.Agent)
        {
            (_cursor, _task) = (new(BoardKind.Agent, _cursor.Id), null);
        }

        return _picture ??= Compose(size);
    }

    /// <summary>Moves the cursor to a point; false if nothing is there.</summary>
    public bool Point(int x, int y) => Move(Picture.FindAt(x, y));

    protected override IEnumerable<KeyBinding> CreateBindings() =>
    [
        OnAgent("fail", "f", "fail", "fails the task; on an agent, its first running task",
            context => Force("FAILED", context)),
        OnAgent("drop", "d", "drop", "drops the task: TASK_DROPPED",
            context => Force("DROPPED", context)),
        OnAgent("cut-off", "c", "cut off", "partitions the agent for a minute",
            context => ActOnAgents("agents partition", context)),
        OnAgent("kill", "K", "kill", "kills the agent; asks first",
            context => ActOnAgents("agents kill", context)),
        OnAgent("rescind", "r", "rescind", "rescinds the agent's offers", Rescind),
        OutputPage.KeyFor(() => _cursor.Kind == BoardKind.Task ? _task : null),
        new("ratio", "R", "ratio", "sets the share of tasks that fail", ratios.AskForFailures),
        new("chaos", "x", "more", "opens the menu of actions", OpenMenu),
        new("group-by", "b", "group", "groups the agents by the next attribute, or by state",
            _ => GroupByNext())
        {
            Applies = () => Picture.Note.Length > 0,
        },
        new("open", "Enter", "", "explains the state; lists a group's agents, or offers", Open),
        KeyBinding.Rare("up", "Up k", "moves up", _ => Step(Picture.FindBelow, -1)),
        KeyBinding.Rare("down", "Down j", "moves down", _ => Step(Picture.FindBelow, 1)),
        KeyBinding.Rare("left", "Left h", "moves left", _ => Step(Picture.FindBeside, -1)),
        KeyBinding.Rare("right", "Right l", "moves right", _ => Step(Picture.FindBeside, 1)),
        KeyBinding.Rare("first", "Home g PgUp", "moves to the start",
            _ => Move(Picture.Spots is [var first, ..] ? first : null)),
        KeyBinding.Rare("last", "End G PgDn", "moves to the end",
            _ => Move(Picture.Spots is [.., var last] ? last : null)),
    ];

    private static string Describe(IReadOnlyList<AgentView> agents) => string.Join(
        '\n',
        agents.Take(ListedMax)
            .Select(agent => $"{ShortId.Of(agent.Id.Value)}  {agent.Hostname}  "
                + $"{AgentConditions.WordOf(agent.Condition)}, "
                + Counts.Of(agent.Tasks.Count, "task"))
            .Concat(agents.Count > ListedMax ? [$"and {agents.Count - ListedMax:N0} more"] : []));

    private static TargetKey[] OffersOf(IEnumerable<AgentView> agents) =>
        [.. agents.SelectMany(agent => agent.Offers)
            .Select(offer => new TargetKey(offer.Id.Value))];

    private KeyBinding OnAgent(
        string name, string key, string word, string help, Action<ConsoleContext> run) =>
        new(name, key, word, help, context =>
        {
            _hasUserChosen = true;
            run(context);
        })
        {
            Applies = () => Picture.Selected is { Target.Kind: not BoardKind.Framework },
        };

    private IReadOnlyList<TargetKey> KeysOf(params TaskView?[] tasks) => _data is { } data
        ? TaskRows.NamesOf([.. tasks.OfType<TaskView>()], TaskRows.AllOf(data.View))
        : [];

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
        if (AgentCards.FindColumns(data.Agents.Count, area.Size) is { } columns)
        {
            new AgentCards(picture, data, _task).Draw(columns, area);
        }
        else if (data.Agents.Count > 0)
        {
            var key = _groupKey ?? BoardGroups.KeysOf(data)[0];
            _groups = _groups?.Data == data && _groups.Key == key ? _groups : new(data, key);
            new AgentCells(picture, data).Draw(_groups, area);
        }

        return picture;
    }

    private void Step(Func<BoardSpot, int, BoardSpot?> find, int step)
    {
        // A card may have more tasks than rows, and then scrolls.
        var isVertical = find == Picture.FindBelow;
        var tasks = isVertical && _task is not null && Agents is [var agent] && _data is { } data
            ? data.TasksOf(agent)
            : [];
        var place = tasks.TakeWhile(task => TaskRows.KeyOf(task) != _cursor.Task).Count();
        if (place < tasks.Count && tasks.ElementAtOrDefault(place + step) is { } next)
        {
            (_cursor, _task) = (_cursor with { Task = TaskRows.KeyOf(next) }, next);
            (_hasUserChosen, _picture) = (true, null);
        }
        else if (Picture.Selected is { } from)
        {
            _ = Move(find(from, step));
        }
    }

    private bool Move(BoardSpot? spot)
    {
        if (spot is not null)
        {
            _hasUserChosen = true;
            Put(spot);
        }

        return spot is not null;
    }

    private void Put(BoardSpot spot)
    {
        if (spot.Target == _cursor)
        {
            return;
        }

        (_cursor, _picture) = (spot.Target, null);
        _task = _cursor.Kind == BoardKind.Task && Agents is [var agent]
            ? _data?.TasksOf(agent).FirstOrDefault(task => TaskRows.KeyOf(task) == _cursor.Task)
            : null;
    }

    private void GroupByNext()
    {
        if (_data is { } data && _groups is { } groups)
        {
            var keys = BoardGroups.KeysOf(data);
            var place = keys.TakeWhile(key => key != groups.Key).Count();
            (_groupKey, _picture) = (keys[(place + 1) % keys.Count], null);
        }
    }

    private void Force(string state, ConsoleContext context)
    {
        var running = Agents.SelectMany(agent => agent.Tasks)
            .Where(task => task.State == TaskState.Running);
        if (_task is { } ended && ended.State.IsTerminal())
        {
            // Its id may already belong to a new task on another agent.
            context.Say("this task has ended; the arrows move the cursor to another", Tone.Lost);
        }
        else if (KeysOf(_task ?? running.FirstOrDefault()) is [_, ..] keys)
        {
            context.Act(ChaosMenus.RequestOf("tasks force", "task", keys, state));
        }
        else
        {
            context.Say("nothing was done: no task was running on this agent", Tone.Lost);
        }
    }

    private void ActOnAgents(string action, ConsoleContext context) => context.Act(
        ChaosMenus.RequestOf(
            action, "agent", [.. Agents.Select(agent => new TargetKey(agent.Id.Value))]));

    private void Rescind(ConsoleContext context)
    {
        if (Agents is [{ Offers.Count: > 0 } agent])
        {
            // By its agent, since the offer on the screen may just have been replaced.
            context.Act($"offers rescind offer(agent={ShortId.Of(agent.Id.Value)})");
        }
        else if (OffersOf(Agents) is [_, ..] offers)
        {
            context.Act(ChaosMenus.RequestOf("offers rescind", "offer", offers));
        }
        else
        {
            SuggestOffer(context);
        }
    }

    private void SuggestOffer(ConsoleContext context) => context.Suggest(
        _data?.Agents.FirstOrDefault(agent => agent.Offers.Count > 0) is { } other
        && $"{ShortId.Of(other.Id.Value)}" is var id
            ? new("this agent has no outstanding offer", $"rescinds one of {id}",
                $"offers rescind offer(agent={id})")
            : new(
                "no offer is outstanding",
                "rescinds the next one",
                "fault add offer.timeout --max 1 timeout=0s"));

    private void OpenMenu(ConsoleContext context)
    {
        _hasUserChosen = true;
        if (Picture.Selected is not null && Targets is { } kind && Selection is [_, ..] keys)
        {
            context.Open(ChaosMenus.ForTargets(kind, keys, context));
        }
        else if (Targets == TargetKind.Offer)
        {
            SuggestOffer(context);
        }
    }

    private void Open(ConsoleContext context)
    {
        if (Picture.Selected is null || _data?.View is not { } view)
        {
            return;
        }

        var agent = $"{ShortId.Of(_cursor.Id)}";
        switch (_cursor.Kind)
        {
            case BoardKind.Task when _task is { } task:
                Explanations.OfTask(task, view, context);
                break;
            case BoardKind.Framework when view.FindFramework(new(_cursor.Id)) is { } framework:
                Explanations.Of(
                    framework.Info.Name, FindingText.About(framework, view), view, context);
                break;
            case BoardKind.Offers:
                context.Goto($"offers /agent:={agent}");
                break;
            case BoardKind.Group:
                context.Open(new TextPage(_cursor.Id, Describe(Agents)));
                break;
            default:
                Explanations.Of(_cursor.Id, [], view, context);
                break;
        }
    }
}
