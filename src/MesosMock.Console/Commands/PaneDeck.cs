using System.Drawing;

namespace MesosMock.Console.Commands;

/// <summary>Tracks which pane has the focus, which panes are shown, and which pane to return
/// to.</summary>
/// <param name="panes">The board, and then the lists.</param>
internal sealed class PaneDeck(IReadOnlyList<Pane> panes)
{
    private const int VisitsMax = 50;

    // A verdict with a question takes up to two rows, and each answer one.
    private const int QuestionRows = 4;

    private readonly List<(Pane Pane, string? Filter)> _visits = [];
    private readonly ListPane _offers = panes.OfType<ListPane>().First(one => one.IsOnFirstScreen);

    // The pane and search text that Enter drilled down to; Esc goes back.
    private (Pane Pane, string? Filter)? _drillDown;

    public IReadOnlyList<Pane> Panes => panes;

    public IReadOnlyList<Pane> Tabs => [.. panes.Where(pane => pane.IsListed || pane == Focused)];

    public Pane Focused { get; private set; } = panes[0];

    /// <summary>Whether the focused pane fills the terminal, however large it is.</summary>
    public bool IsZoomed { get; set; }

    /// <summary>The rows of the screen that the lines of a talk take.</summary>
    public int TalkRows { get; set; }

    public Pane Board => panes[0];

    /// <summary>The list that was opened last; initially that of the offers.</summary>
    public ListPane List { get; private set; } =
        panes.OfType<ListPane>().First(pane => pane.IsOnFirstScreen);

    /// <summary>Whether that list needs the place of Offers and Ratios.</summary>
    public bool HasOtherList => !List.IsOnFirstScreen || List.IsDetailed;

    public ScreenLayout Layout { get; private set; }

    public void Show(Pane pane)
    {
        if (pane != Focused)
        {
            _visits.Add((Focused, Focused.Filter));
            if (_visits.Count > VisitsMax)
            {
                _visits.RemoveAt(0);
            }

            Focus(pane);
        }
    }

    public void BeginDrillDown() => _drillDown = (Focused, Focused.Filter);

    /// <summary>Leaves the drill-down that Enter opened, if pane and filter are still the same.
    /// Otherwise the drill-down is forgotten. An open detail must be closed first.</summary>
    public bool TryLeaveDrillDown()
    {
        if (_drillDown is not null && Focused is ListPane { IsDetailed: true })
        {
            return false;
        }

        var isInside = _drillDown == (Focused, Focused.Filter);
        _drillDown = null;
        if (!isInside)
        {
            return false;
        }

        Focused.UseFilter("");
        return GoBack();
    }

    public void Step(int count)
    {
        var tabs = Tabs;
        var place = tabs.IndexOrEnd(pane => pane == Focused);
        Show(tabs[(place + count + tabs.Count) % tabs.Count]);
    }

    public bool GoBack()
    {
        if (_visits.Count == 0)
        {
            return false;
        }

        var (pane, filter) = _visits[^1];
        Focus(pane);
        _visits.RemoveAt(_visits.Count - 1);
        Focused.UseFilter(filter ?? "");
        return true;
    }

    /// <summary>Passes a new snapshot to the panes. Returns how long background work on the rows
    /// took for the previous one.</summary>
    public TimeSpan Update(ObservedView view)
    {
        var cost = TimeSpan.Zero;
        foreach (var pane in panes)
        {
            pane.Watch(view);
            if (pane == Focused || IsShown(pane))
            {
                cost += pane.TakeCost();
                pane.Update(view);
                if (pane != Focused)
                {
                    pane.ReleaseRow();
                }
            }
        }

        return cost;
    }

    /// <summary>Lays out the screen, and updates a pane that was hidden before.</summary>
    /// <param name="body">The area between the tabs and the last action.</param>
    /// <param name="noteRows">The rows at its end that a long note asks for.</param>
    /// <param name="view">The newest snapshot; null before the first one.</param>
    /// <param name="hasOlderFailure">Whether a failure must stay in sight beside the newest story.
    /// </param>
    /// <returns>The rows that the note gets.</returns>
    public int Arrange(
        Rectangle body, int noteRows, ObservedView? view, bool hasOlderFailure = false)
    {
        Pane[] hidden = [.. panes.Where(pane => pane != Focused && !IsShown(pane))];

        // With a framework's process or a failure, a second row offers the next step to a test.
        var summaryRows = view switch
        {
            null or { StoriesByLastAction.Count: 0 } => 0,
            { StoriesByLastAction: [.., { Question: { } question }] } =>
                QuestionRows + (question.WantsNumber is null ? 0 : 1),
            { Scheduler: null } when StoryChoice.FindToReplay(view) is null => 1,
            _ => 2,
        };
        summaryRows += hasOlderFailure ? 1 : 0;
        if (Focused is ListPane { NeedsManyRows: true })
        {
            summaryRows = Math.Min(summaryRows, 1);
        }

        // A note must neither move nor cover the board's agents. It takes its rows from the parts
        // below the board, or else takes only the board's last line.
        var whole = ScreenLayout.Of(body, this, summaryRows);
        var granted = whole.Board.Bottom == body.Bottom ? Math.Min(noteRows, 1) : noteRows;
        var free = body with { Height = Math.Max(0, body.Height - granted) };
        Layout = whole.HasOnlyList
            ? ScreenLayout.Of(free, this, summaryRows)
            : whole.Above(free.Bottom);
        if (view is not null)
        {
            foreach (var pane in hidden.Where(IsShown))
            {
                pane.Update(view);
            }
        }

        return granted;
    }

    /// <returns>An empty rectangle if the pane is not shown.</returns>
    public Rectangle AreaOf(Pane pane) => pane switch
    {
        _ when pane == Board => Layout.Board,
        ListPane { IsOnFirstScreen: true } when Layout.HasPair =>
            pane == _offers ? Layout.Offers : Layout.Ratios,
        _ => pane == List ? Layout.List : Rectangle.Empty,
    };

    private bool IsShown(Pane pane) => !AreaOf(pane).IsEmpty;

    private void Focus(Pane pane)
    {
        Focused = pane;
        if (pane is ListPane list)
        {
            List = list;
        }
    }
}
