namespace MesosMock.Console.Panes;

/// <summary>The pane that lists the outstanding offers, and below them the ended ones, the newest
/// first.</summary>
internal sealed class OffersPane : TablePane<OfferRow>
{
    private Func<ToneText, IEnumerable<ToneText>> _wrap = text => [text];

    // Until the user selects an offer, the cursor stays at the top.
    private bool _hasUserChosen;

    // An ended offer on which the cursor waits for the next offer of its agent.
    private TargetKey? _waitsOn;

    public OffersPane()
        : base('5', "Offers", TargetKind.Offer)
    {
        Columns =
        [
            new("OFFER", 6, (row, line) => line.Add(row.Offer.Id.Value))
            {
                IsId = true,
                HasShortNames = true,
                WriteShown = (row, line) => line.Add(ShortId.Of(row.Offer.Id.Value)),
            },
            new("FRAMEWORK", 10, (row, line) => line.Add(NameOf(row.Offer.FrameworkId)))
            {
                IsWide = true,
                GrowthMax = 3,
                Priority = 1,
            },
            new("AGENT", 5, (row, line) => line.Add(ShortId.Of(row.Offer.AgentId.Value))),
            new("ROLE", 8, (row, line) => line.Add(row.Offer.Role)) { Priority = 4 },
            NumberColumn("CPU", 5, row => row.Offer.Resources.Cpus, "0.0#", priority: 2),
            NumberColumn("MEM", 9, row => row.Offer.Resources.Mem, priority: 3),
            new("STATE", 11, (row, line) => line.Add(row.Tone, row.State)),
            new("AGE", 6, (row, line) => line.Add(row.DescribeAge(Now)))
            {
                IsRight = true,
                IsDuration = true,
                Number = row => row.AgeAt(Now).TotalMilliseconds,
                Priority = 1,
            },
            new("HELD", 6, (row, line) => line.Add(row.DescribeTime(Now)))
            {
                IsRight = true,
                IsDuration = true,
                Number = row => row.HeldFor(Now).TotalMilliseconds,
                Priority = 3,

                // Until an offer ends, this would only repeat its age.
                WriteShown = (row, line) => line.Add(row.End is null ? "" : row.DescribeTime(Now)),
            },
            new("RESULT", 18, (row, line) => line.Add(row.Result)) { IsWide = true },
        ];
    }

    public override bool IsOnFirstScreen => true;

    protected override IReadOnlyList<TableColumn<OfferRow>> Columns { get; }

    protected override Placeholder EmptyText => View is { Frameworks.Count: > 0 }
        ? new("no offers", $"press {FindKey(RowKeys.Describe)} on an agent to see why")
        : new("no offers", "a framework has to subscribe");

    private Instant Now => View?.Now ?? default;

    /// <summary>An offer that ends would take the cursor down into the history.</summary>
    public override void Update(ObservedView view)
    {
        var followsAgent = Model.TrySelected(out var before)
            && (before.End is null || KeyOf(before) == _waitsOn);

        // Beside another pane, the list shows its newest offers.
        _hasUserChosen = HasFocus() && (_hasUserChosen || Model.Selected > 0);
        _waitsOn = null;
        base.Update(view);
        if (!_hasUserChosen)
        {
            Model.Select(0);
        }
        else if (followsAgent && Model.TrySelected(out var row))
        {
            _waitsOn = KeyOf(row);
            Model.SelectKey(KeyOf(FindNewest(row)));
        }
    }

    public override Selection? FindSelection() => View is { } view
        ? Selection.Of([.. LiveTargets().Select(row => row.Offer)], view)
        : null;

    public override void ApplySelection(Selection selection)
    {
        if (selection.Offers is [var offer, ..])
        {
            // The board's offer may have ended while another pane was open.
            _hasUserChosen = true;
            _waitsOn = KeyOf(FindNewest(new OfferRow(offer)));
            Model.SelectKey(_waitsOn.Value);
        }
    }

    public override void WriteNote(TextLine line)
    {
        base.WriteNote(line);
        var unoffered = View?.OfferReport?.Agents.FirstOrDefault(note => note.Reasons.Count > 0);
        if (unoffered is not null && HasFocus())
        {
            line.Add($" · {ShortId.Of(unoffered.Agent.Value)}: {unoffered.Reasons[0]}");
        }
    }

    public override void FitDetail(int width, Func<string, int, IReadOnlyList<string>> wrap) =>
        _wrap = text => text.Wrap(width, wrap);

    protected override IReadOnlyList<OfferRow> RowsOf(ObservedView view)
    {
        var ended = view.OfferReport?.Ended ?? [];
        var outstanding = view.Agents.SelectMany(agent => agent.Offers);
        return
        [
            .. outstanding.Select(offer => new OfferRow(offer)),
            .. ended.Reverse().Select(end => new OfferRow(end.Offer, end)),
        ];
    }

    protected override string CountRows()
    {
        var ended = View?.OfferReport?.Ended.Count ?? 0;
        var outstanding = Model.Total - ended;
        if (Model.Query.Filter.Length > 0 || ended == 0)
        {
            return base.CountRows();
        }

        return outstanding > 0
            ? $"{Counts.Of(outstanding, "outstanding offer")}, {ended:N0} ended"
            : Counts.Of(ended, "ended offer");
    }

    protected override void Select(int place, ConsoleContext context)
    {
        _hasUserChosen = true;
        _waitsOn = null;
        base.Select(place, context);
    }

    /// <summary>If an offer leaves the list, the cursor moves to an outstanding offer for the same
    /// agent.</summary>
    protected override OfferRow FindNewest(OfferRow row) =>
        FindOutstanding(row) is { } offer ? new OfferRow(offer) : row;

    protected override string? FindEnd(OfferRow row)
    {
        if (FindOutstanding(row)?.Id == row.Offer.Id)
        {
            return null;
        }

        // An offer may leave the list without an outcome, as in a master failover.
        var name = ShortId.Of(row.Offer.Id.Value);
        return row.End is null ? $"{name} is over" : $"{name} is over: {row.State}";
    }

    protected override void RefuseEnded(string end, ConsoleContext context)
    {
        if (View is { } view && view.Agents.All(agent => agent.Offers.Count == 0))
        {
            RowKeys.SuggestNextOffer(end, context);
            return;
        }

        base.RefuseEnded(end, context);
    }

    protected override string IdOf(OfferRow row) => row.Offer.Id.Value;

    protected override void Explain(OfferRow row, ObservedView view, ConsoleContext context) =>
        Explanations.OfOffer(row, view, context);

    protected override bool WriteDetail(OfferRow row, int index, TextLine line)
    {
        var offer = row.Offer;
        TextLine[] lines =
        [
            new TextLine().Add(row.Tone, row.Describe(Now)).Add(Tone.Text, $"  {row.Result}"),
            Labelled("resources", offer.Resources.Text),
            Labelled("framework", $"{NameOf(offer.FrameworkId)}  {offer.FrameworkId.Value}"),
            Labelled("agent", $"{offer.Hostname}  {offer.AgentId.Value}"),
        ];
        if (lines.SelectMany(text => _wrap(text.Finish())).ElementAtOrDefault(index) is not { } one)
        {
            return false;
        }

        line.Add(one);
        return true;
    }

    private static TextLine Labelled(string label, string text) =>
        new TextLine().Add(Tone.Dim, $"{label} ").Add(Tone.Text, text);

    /// <summary>The row's own offer if it is outstanding, or else the next offer for the same agent
    /// and framework; null for none.</summary>
    private OfferView? FindOutstanding(OfferRow row)
    {
        var offers = View?.FindAgent(row.Offer.AgentId)?.Offers ?? default;
        return offers.FirstOrDefault(offer => offer.Id == row.Offer.Id)
            ?? offers.FirstOrDefault(offer => offer.FrameworkId == row.Offer.FrameworkId);
    }
}
