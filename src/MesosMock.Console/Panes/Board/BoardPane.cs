using System.Diagnostics.CodeAnalysis;
using System.Drawing;
using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>The first screen: frameworks, and agents with their tasks and offers. Its keys act on
/// what is under the cursor.</summary>
internal sealed class BoardPane : Pane
{
    private const string NextTrouble = "next-trouble";
    private const string NothingSelected = "nothing is selected: the board is empty";

    private readonly ConsoleSources _sources;
    private readonly RatiosPane _ratios;

    private BoardHead _head;
    private BoardHeight _height;
    private Trends _trends = new();
    private Instant? _watchedRun;
    private BoardAgents _agents;
    private BoardScope _scope;
    private BoardCursor _cursor;
    private ObservedView? _view;
    private string _troubleKey = "";
    private string _openKey = "";
    private string? _limitsKey;
    private AgentCells? _cells;
    private Trend? _charted;
    private BoardPicture? _picture;
    private Size _size = new(78, 11);

    public BoardPane(ConsoleSources sources, RatiosPane ratios)
        : base('1', "Board")
    {
        _sources = sources;
        _ratios = ratios;
        StartAfresh();
    }

    public override TargetKind? Targets => Cursor.Kind switch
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

    public override TaskView? SelectedTask => _cursor.Task;

    /// <summary>Where the agents stand in the present picture.</summary>
    public BoardLayout Layout
    {
        get
        {
            Draw(_size);
            return _scope.Layout;
        }
    }

    public BoardPicture Picture => Draw(_size);

    private BoardTarget Cursor => _cursor.Target;

    private RowKeys Keys => field ??= new(() => Picture.Selected is null ? null : Targets, Choose)
    {
        IsOnBoard = true,
    };

    /// <summary>The group whose label is under the cursor; null for none.</summary>
    private BoardGroup? SelectedGroup => Cursor.Kind == BoardKind.Group
        ? _scope.Layout.Groups.FirstOrDefault(group => group.Name == Cursor.Name)
        : null;

    public override BoardNeed FindNeed(BoardRoom room) => _height.Choose(room, _scope, _view);

    public override void Watch(ObservedView view)
    {
        if (_watchedRun != view.StartedAt)
        {
            _watchedRun = view.StartedAt;
            _trends = new();
        }

        _trends.Watch(view);
    }

    public override void Update(ObservedView view)
    {
        // Finding a key may need the picture, so it cannot be done while the picture is drawn.
        _troubleKey = FindKey(NextTrouble);
        _openKey = FindKey("open");
        _limitsKey = MayAct() ? FindKey(GlobalKeys.Suggested) : null;

        // A remote mock may have restarted, and may use the same ids again.
        if (_view is not null && _view.StartedAt != view.StartedAt)
        {
            StartAfresh();
        }

        _view = view;
        _picture = null;
        _head.Update(view);
        _agents.Update(view);
        _scope.OnNewStates();

        // The first hint of the large demo is about a rack, so it needs the groups at any size.
        _scope.IsForAudience = _sources.Demo is { IsLarge: true };
        _cursor.StartsOnGroup = _scope.IsForAudience && !view.HasActions;
        _cursor.Update(view, _scope);
    }

    public override Selection? FindSelection()
    {
        if (Picture.Selected is null || _view is not { } view)
        {
            return null;
        }

        if (Cursor.Kind == BoardKind.Framework)
        {
            var framework = view.FindFramework(new FrameworkId(Cursor.Name));
            return framework is null ? null : Selection.Of([framework], view);
        }

        var group = SelectedGroup;
        AgentView[] single = Cursor.Agent is { } agent ? [agent.View] : [];
        var agents = Selection.Of(group?.Targets ?? single, view);
        if (SelectedTask is { } task)
        {
            // A lost task may name an earlier id of the agent beside which it stands.
            return Selection.Of([task], view) with { Agents = single, Offers = agents.Offers };
        }

        return agents with
        {
            Tasks = [.. agents.Tasks.Take(1)],
            Group = group is null ? null : new(group.Name, group.FindCondition(view)),
        };
    }

    public override void WriteNote(TextLine line)
    {
        if (_view is not { } view)
        {
            return;
        }

        var layout = Layout;
        if (_scope.Opened is { } group)
        {
            line.Add(group.Title);
            var outside = _agents.Troubled.Count(agent => !_scope.Shows(agent));
            if (outside > 0)
            {
                line.Add($" · trouble on {Counts.Of(outside, "other agent")}");
            }

            line.Add($" · press {FindKey("back")} to go back");
        }
        else
        {
            var offers = view.Frameworks.Sum(framework => framework.Offers.Count);
            var (running, unconfirmed) = UnconfirmedTasks.Count(view);
            line.Add(Counts.Of(_agents.PresentCount, "agent"));
            line.Add(running > 0 ? $" · {Counts.Of(running, "task")} running" : "");
            line.Add(unconfirmed > 0 ? $" · {unconfirmed:N0} {UnconfirmedTasks.Word}" : "");
            line.Add(offers > 0 ? $" · {Counts.Of(offers, "offer")}" : "");
        }

        if (layout.GroupKey is { } key)
        {
            line.Add($" · grouped by {key}");
        }

        if (layout.Size == AgentSize.Cell)
        {
            line.Add($" · {Counts.Of(layout.AgentsPerCell, "agent")} per symbol");
        }
    }

    /// <summary>Draws the board for a size; returns the same picture until something changes.
    /// </summary>
    public BoardPicture Draw(Size size)
    {
        if (_picture?.Size == size && _picture.Cursor == Cursor)
        {
            return _picture;
        }

        var group = SelectedGroup;
        if (size != _size && group is not null)
        {
            _scope.KeepGroups();
        }

        _size = size;
        _picture = Compose();
        if (_picture.Selected is null && FindSubstitute(_picture, group) is { } substitute)
        {
            _cursor.Set(substitute);
            _picture = Compose();
        }

        return _picture;
    }

    /// <summary>Moves the cursor to a point; false if nothing is there.</summary>
    public bool TryMoveCursorTo(int x, int y)
    {
        var spot = Picture.FindAt(x, y);
        Move(spot);
        return spot is not null;
    }

    protected override IEnumerable<KeyBinding> CreateBindings() =>
    [
        .. Keys.CreateShortcuts(),
        .. Keys.Create(),
        OutputPage.KeyFor(() => SelectedTask),
        _ratios.CreateFailureBinding(),
        ExperimentSession.Binding,
        new("chaos", "x", "opens the menu of actions", OpenMenu),
        new("group-by", "s", "groups the agents by the next attribute, by state, or not at all",
            _ => GroupByNext()),
        RowKeys.CreateDescribe(Describe),
        new("filter", "/", "filters the list of agents, tasks or offers", FilterList)
        {
            TakesOnlyFreeKeys = true,
        },
        new("open", "Enter", "zooms in on what is selected, or explains its state", Open)
        {
            // Nothing else says that the count of jobs leads to a page.
            FindRank = () => Cursor.Kind == BoardKind.Jobs ? KeyRank.First : KeyRank.Usual,
        },
        new("back", "Esc", "zooms out again", _ => CloseGroup())
        {
            Applies = () => _scope.IsInGroup,
        },
        new(NextTrouble, "n", "goes to the next agent or task in trouble", GoToNextTrouble)
        {
            LeavesKeyFree = true,
        },
        KeyBinding.Rare("up", "Up k", "moves up", _ => StepVertically(-1)),
        KeyBinding.Rare("down", "Down j", "moves down", _ => StepVertically(1)),
        KeyBinding.Rare("left", "Left h", "moves left", _ => StepSideways(-1)),
        KeyBinding.Rare("right", "Right l", "moves right", _ => StepSideways(1)),
        KeyBinding.Rare("first", "Home g PgUp", "moves to the start", _ => MoveToStop(0)),
        KeyBinding.Rare("last", "End G PgDn", "moves to the end", _ => MoveToStop(^1)),
    ];

    [MemberNotNull(nameof(_head), nameof(_height))]
    [MemberNotNull(nameof(_agents), nameof(_scope), nameof(_cursor))]
    private void StartAfresh()
    {
        _head = new(_sources);
        _height = new(_head);
        _agents = new();
        _scope = new(_agents);
        _cursor = new(_agents);
    }

    private Selection? Choose(ConsoleContext context)
    {
        _cursor.Hold();
        var selection = FindSelection();
        if (selection is null)
        {
            NotifyNoSelection(context);
        }

        return selection;
    }

    private void NotifyNoSelection(ConsoleContext context) => context.Notify(
        Cursor.Kind == BoardKind.Framework
            ? "the master does not know this framework"
            : NothingSelected,
        Tone.Lost);

    private BoardPicture Compose()
    {
        var picture = new BoardPicture(_size, Cursor, SelectedTask);
        if (_view is not { } view)
        {
            picture.Put(1, 0, Tone.Dim, NoDataText);
            return picture;
        }

        var top = _head.CountRows(_size, view);
        var layout = _scope.Arrange(new Rectangle(0, top, _size.Width, _size.Height - top));
        var charted = layout.Chart.IsEmpty ? null : FindChartedTrend(view);
        _head.Draw(
            picture, view, one => one.Id == charted?.Id ? null : _trends.Find(one.Id), _limitsKey);
        if (charted is not null)
        {
            new TrendChart(charted, layout.Chart).Draw(picture, _trends.Marks);
        }

        new BoardBody(picture, view, layout).Draw(FindHint(layout));
        if (layout.Size == AgentSize.Cell)
        {
            if (_cells is null || !_cells.IsFor(layout, view))
            {
                _cells = new AgentCells(layout, view);
            }

            _cells.Draw(picture);
        }

        return picture;
    }

    /// <summary>The hint beside the line about the cursor; null for none.</summary>
    private ToneText? FindHint(BoardLayout layout)
    {
        if (_agents.Troubled.Count > 0)
        {
            return HintOf(_troubleKey, "for the next problem");
        }

        var isOnCell = Cursor.Agent is not null && layout.Size == AgentSize.Cell;
        if (isOnCell || Cursor.Kind == BoardKind.Group)
        {
            return HintOf(_openKey, "to zoom in");
        }

        var isOnTile = Cursor.Kind == BoardKind.Agent && layout.Size == AgentSize.Tile;
        return isOnTile && Cursor.Agent?.Tasks.Count > 0 ? HintOf(_openKey, "for its tasks") : null;

        static ToneText HintOf(string key, string text) => new TextLine()
            .Add(Tone.Dim, "press ").Add(Tone.Key, key).Add(Tone.Dim, $" {text}").Finish();
    }

    /// <summary>The history of the framework under the cursor, also by one of its tasks. On an
    /// agent, the chart stays with the framework that it had.</summary>
    private Trend? FindChartedTrend(ObservedView view)
    {
        var isOnLine = Cursor.Kind is BoardKind.Framework or BoardKind.Jobs;
        FrameworkId?[] wanted =
        [
            isOnLine ? new FrameworkId(Cursor.Name) : SelectedTask?.FrameworkId,
            _charted?.Id,
            view.Health is [var oldest, ..] ? oldest.Id : null,
        ];
        _charted = wanted.OfType<FrameworkId>().Select(_trends.Find).OfType<Trend>()
            .FirstOrDefault();
        return _charted;
    }

    /// <summary>What is nearest to a subject that the board no longer has; null if it is empty.
    /// </summary>
    /// <param name="picture">The picture without the subject.</param>
    /// <param name="group">The group that the cursor was on; null for none.</param>
    private BoardTarget? FindSubstitute(BoardPicture picture, BoardGroup? group)
    {
        if (Cursor.Kind is BoardKind.Framework or BoardKind.Jobs
            && picture.Spots.Where(spot => spot.Target.Kind == BoardKind.Framework).ToList()
                is [var top, ..] lines)
        {
            return (lines.Find(spot => spot.Target.Name == Cursor.Name) ?? top).Target;
        }

        var layout = _scope.Layout;
        var member = group?.Agents[0];
        var ranges = layout.GroupKey is null ? layout.Groups : [];
        if (ranges.FirstOrDefault(one => one.Agents.Contains(member)) is { } range)
        {
            return BoardTarget.Of(range);
        }

        var shown = layout.Slots.SelectMany(slot => slot.Agents);
        var wanted = member ?? Cursor.Agent;
        if ((shown.FirstOrDefault(one => one == wanted) ?? shown.FirstOrDefault()) is { } agent)
        {
            return BoardTarget.Of(agent);
        }

        return picture.Spots is [var first, ..] ? first.Target : null;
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
        if (FindNextOnCard(step) is { } next)
        {
            _cursor.MoveTo(next);
        }
        else if (picture.Selected is { } from)
        {
            Move(picture.FindBelow(from, step));
        }
    }

    /// <summary>The task above or below the cursor on a card, which scrolls to it; null for none.
    /// </summary>
    private BoardTarget? FindNextOnCard(int step)
    {
        var hasCards = Layout.Size == AgentSize.Card;
        if (!hasCards || Cursor is not { Kind: BoardKind.Task, Agent: { } agent })
        {
            return null;
        }

        var tasks = agent.TasksWith(SelectedTask);
        var place = tasks.IndexOrEnd(task => TaskRows.KeyOf(task) == Cursor.Task);
        var next = tasks.ElementAtOrDefault(place + step);
        return next is null ? null : BoardTarget.Of(agent, next);
    }

    private void MoveToStop(Index index) => Move(Picture.Stops.ElementAtOrDefault(index));

    private void Move(BoardSpot? spot)
    {
        if (spot is not null)
        {
            _cursor.MoveTo(spot.Target);
        }
    }

    /// <summary>Goes through the board in reading order, and leaves an opened group only when it
    /// has no further trouble.</summary>
    private void GoToNextTrouble(ConsoleContext context)
    {
        BoardAgent[] shown = [.. Layout.Slots.SelectMany(slot => slot.Agents)];
        var start = SelectedGroup is { } group
            ? Array.IndexOf(shown, group.Agents[0])
            : Array.IndexOf(shown, Cursor.Agent) + 1;
        var outside = _agents.All.Where(agent => !_scope.Shows(agent));
        var next = _cursor.FindNextTrouble([.. shown[start..], .. outside, .. shown[..start]]);
        if (next.Agent is null)
        {
            context.Notify("no agent or task is in trouble");
            return;
        }

        if (!_scope.Shows(next.Agent))
        {
            _scope.CloseAll();
        }

        _cursor.MoveTo(next);
        _picture = null;
    }

    private void GroupByNext()
    {
        Draw(_size);
        _scope.GroupByNext();
        _picture = null;
    }

    /// <summary>The group that Enter opens: that of a label or of a cell; null for none.</summary>
    private BoardGroup? FindGroupToOpen()
    {
        var layout = Layout;
        if (layout.Size == AgentSize.Cell && Cursor.Agent is { } agent)
        {
            return layout.Groups.FirstOrDefault(group => group.Agents.Contains(agent));
        }

        return SelectedGroup;
    }

    private void OpenGroup(BoardGroup group)
    {
        var isOnLabel = Cursor.Kind == BoardKind.Group;
        _scope.Open(group, isByLabel: isOnLabel);
        _cursor.MoveTo(isOnLabel ? BoardTarget.Of(group.Agents[0]) : Cursor);
        _picture = null;
    }

    private void CloseGroup()
    {
        if (_scope.Close() is { } label)
        {
            _cursor.MoveTo(label);
        }

        _picture = null;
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
        var group = FindGroupToOpen();
        if (Cursor is { Kind: BoardKind.Offers or BoardKind.MoreTasks, Agent: { } agent })
        {
            var list = Cursor.Kind == BoardKind.Offers ? "offers" : "tasks";
            context.Goto($"{list} /agent:={agent.Name}");
        }
        else if (group is not null)
        {
            OpenGroup(group);
        }
        else if (Picture.FindInsideTile() is { } inside)
        {
            Move(inside);
        }
        else
        {
            Describe(context);
        }
    }

    private void Describe(ConsoleContext context)
    {
        var isOpen = Picture.Selected is not null && _view is { } view
            && new BoardDescription(view, context).TryOpen(_cursor, SelectedGroup);
        if (!isOpen)
        {
            NotifyNoSelection(context);
        }
    }
}
