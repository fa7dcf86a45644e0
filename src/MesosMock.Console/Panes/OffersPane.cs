namespace MesosMock.Console.Panes;

internal sealed class OffersPane : TablePane<OfferView>
{
    private const int NamesMax = 3;

    private string _whyNone = "";

    public OffersPane()
        : base('5', "Offers", TargetKind.Offer)
    {
        Columns =
        [
            new("OFFER", 8, (offer, line) => line.Add(ShortId.Of(offer.Id.Value))) { IsId = true },
            new("FRAMEWORK", 18, (offer, line) => line.Add(NameOf(offer.FrameworkId)))
            {
                IsWide = true,
                GrowthMax = 30,
            },
            new("AGENT", 6, (offer, line) => line.Add(ShortId.Of(offer.AgentId.Value))),
            new("ROLE", 12, (offer, line) => line.Add(offer.Role)) { Priority = 2 },
            NumberColumn("CPU", 7, row => row.Resources.Cpus, "0.0#"),
            NumberColumn("MEM", 9, row => row.Resources.Mem),
        ];
    }

    protected override IReadOnlyList<TableColumn<OfferView>> Columns { get; }

    protected override Placeholder EmptyText => new("no offers", _whyNone);

    public override Selection? FindSelection() =>
        View is { } view ? Selection.Of(Model.Targets(), view) : null;

    public override void Adopt(Selection selection)
    {
        if (selection.Offers is [var offer, ..])
        {
            Model.SelectKey(KeyOf(offer));
        }
    }

    protected override IReadOnlyList<OfferView> RowsOf(ClusterView view)
    {
        OfferView[] rows = [.. view.Frameworks.SelectMany(framework => framework.Offers)];
        if (rows.Length == 0)
        {
            _whyNone = WhyNone(view);
        }

        return rows;
    }

    private static string WhyNone(ClusterView view)
    {
        if (view.Frameworks.Count == 0)
        {
            return "a framework has to subscribe";
        }

        var suppressing = view.Frameworks
            .Where(framework => framework.Roles.All(role => role.IsSuppressed))
            .Select(framework => framework.Info.Name).ToArray();
        if (suppressing.Length == 0)
        {
            return "offers are declined, or nothing is free";
        }

        var names = string.Join(", ", suppressing.Take(NamesMax));
        if (suppressing.Length > NamesMax)
        {
            names += $" and {suppressing.Length - NamesMax:N0} others";
        }

        var verb = suppressing.Length == 1 ? "has" : "have";
        return $"{names} {verb} suppressed all roles";
    }

    /// <summary>Offers change all the time, so the cursor stays with the agent.</summary>
    protected override OfferView FindNewest(OfferView row)
    {
        var offers = View?.FindAgent(row.AgentId)?.Offers ?? default;
        return offers.FirstOrDefault(offer => offer.FrameworkId == row.FrameworkId, row);
    }

    protected override IEnumerable<KeyBinding> CreateOwnBindings() => [];

    protected override string IdOf(OfferView row) => row.Id.Value;

    protected override bool WriteDetail(OfferView row, int index, TextLine line)
    {
        switch (index)
        {
            case 0:
                line.Add(Tone.Dim, "framework ")
                    .Add(Tone.Text, NameOf(row.FrameworkId)).Add("  ").Add(row.FrameworkId.Value);
                return true;
            case 1:
                line.Add(Tone.Dim, "agent ")
                    .Add(Tone.Text, View?.FindAgent(row.AgentId)?.Hostname ?? "").Add("  ")
                    .Add(row.AgentId.Value);
                return true;
            case 2:
                line.Add(Tone.Dim, "resources ").Add(Tone.Text, row.Resources.Text);
                return true;
            default:
                return false;
        }
    }
}
