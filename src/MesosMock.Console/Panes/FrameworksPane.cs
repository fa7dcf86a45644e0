using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

internal sealed class FrameworksPane : TablePane<FrameworkView>
{
    private readonly ArmedFaults<FrameworkView> _faults =
        new(TargetKind.Framework, (fault, row, view) => fault.Selector!.IsFor(row, view));

    private readonly ConsoleSources _sources;

    private Dictionary<FrameworkId, int> _unknownTaskCounts = [];

    public FrameworksPane(ConsoleSources sources)
        : base('2', "Frameworks", TargetKind.Framework)
    {
        _sources = sources;
        Columns =
        [
            new("NAME", 18, (framework, line) => line.Add(framework.Info.Name))
            {
                IsWide = true,
                GrowthMax = 40,
            },
            new("ID", 14, (framework, line) => line.Add(framework.Id.Value))
            {
                IsId = true,
                HasShortNames = true,
                Priority = 2,
            },
            new("STATE", 19, WriteState) { WidthMin = 14 },
            NumberColumn("TASKS", 7, row => CountTasks(row)),
            NumberColumn("OFFERS", 6, row => row.Offers.Count),
            NumberColumn("ENDED TASKS", 11, row => row.CompletedTasks.Count, priority: 1) with
            {
                FileTitle = "ended",
            },
            NumberColumn("CPU", 7, row => row.Used.Cpus, "0.0#", priority: 1),
        ];
    }

    protected override IReadOnlyList<TableColumn<FrameworkView>> Columns { get; }

    protected override Placeholder EmptyText => View is { UnknownFrameworks: [_, ..] names }
        ? new("the new master knows no framework yet", $"{names.Count:N0} had tasks before")
        : new("no frameworks", $"subscribe one at {_sources.Url}/api/v1/scheduler");

    public override Selection? FindSelection() =>
        View is { } view ? Selection.Of(LiveTargets(), view) : null;

    public override void ApplySelection(Selection selection)
    {
        if (selection.Frameworks is [var id, ..])
        {
            Model.SelectKey(new TargetKey(id.Value));
        }
    }

    protected override IReadOnlyList<FrameworkView> RowsOf(ObservedView view)
    {
        _faults.Update(view);
        _unknownTaskCounts = view.UnknownTasks.CountBy(task => task.FrameworkId).ToDictionary();
        return [.. view.Frameworks, .. view.UnrecoveredFrameworks];
    }

    protected override string IdOf(FrameworkView row) => row.Id.Value;

    protected override void Explain(FrameworkView row, ObservedView view, ConsoleContext context) =>
        Explanations.OfFramework(row, view, context);

    protected override bool WriteDetail(FrameworkView row, int index, TextLine line)
    {
        switch (index)
        {
            case 0:
                WriteState(row, line);
                _faults.WriteNames(row, line);
                if (IsUnknown(row))
                {
                    line.Add(Tone.Dim, "  until it subscribes or its agents reregister");
                }
                else if (row.IsRecovered)
                {
                    line.Add(Tone.Dim, "  known from its agents");
                }
                else
                {
                    var duration = View is null ? TimeSpan.Zero : View.Now - row.RegisteredAt;
                    line.Add(Tone.Dim, "  registered for ").In(Tone.Text).AddTime(duration);
                }

                line.Add(Tone.Dim, "  stream ").Add(Tone.Text, row.StreamId ?? "none");
                return true;
            case 1:
                line.Add(Tone.Dim, "roles");
                for (var i = 0; i < row.Roles.Count; i++)
                {
                    var role = row.Roles[i];
                    line.Add(Tone.Text, " ").Add(role.Role)
                        .Add(Tone.Away, role.IsSuppressed ? " (suppressed)" : "");
                }

                return true;
            case 2:
                line.Add(Tone.Dim, "used  ").Add(Tone.Text, ResourceWords.Of(row.Used));
                return true;
            case 3:
                line.Add(Tone.Dim, "offered  ").Add(Tone.Text, ResourceWords.Of(row.Offered));
                return true;
            case 4 when View is { } view:
                return WriteFindings(row, view, line);
            default:
                return false;
        }
    }

    protected override Tone ProblemToneOf(FrameworkView row) =>
        row.IsConnected ? Tone.Text : Tone.Lost;

    protected override string? FindEnd(FrameworkView row) =>
        row is { IsConnected: false, UnregisteredAt: not null }
            ? $"{NameOf(row.Id)} is over: removed"
            : null;

    protected override FrameworkView FindNewest(FrameworkView row) =>
        View?.FindFramework(row.Id) ?? row;

    protected override IEnumerable<KeyBinding> CreateOwnBindings() =>
        [new("open", "Enter", "lists the row's tasks", OnRow(Open))];

    private static void Open(FrameworkView row, ConsoleContext context)
    {
        var words = SafeText.Of(row.Info.Name).Split(' ', StringSplitOptions.RemoveEmptyEntries);

        // A pane's search text has no quotes, so only a name of one word can be matched exactly.
        var column = words.Length == 1 ? "framework:=" : "framework:";
        context.Goto("tasks /" + string.Join(' ', words.Select(word => column + word)));
    }

    private bool WriteFindings(FrameworkView framework, ObservedView view, TextLine line)
    {
        var findings = FindingText.About(framework, view).ToArray();
        if (findings.Length == 0)
        {
            return false;
        }

        var lint = view.Lint with { Findings = findings };
        line.Add(Tone.Dim, "lint  ")
            .Add(FindingText.ToneOf(findings[0]), lint.Summarize())
            .Add(Tone.Dim, $"; press {FindKey(RowKeys.Describe)} for details");
        return true;
    }

    private void WriteState(FrameworkView framework, TextLine line)
    {
        if (IsUnknown(framework))
        {
            line.Add(Tone.Dim, TaskStateText.UnknownToMaster);
        }
        else if (!framework.IsConnected)
        {
            var state = framework.UnregisteredAt is null
                ? $"{ThemeMarks.Lost} disconnected"
                : $"{ThemeMarks.Away} removed";
            line.Add(Tone.Lost, state);
        }
        else if (framework.IsStarved)
        {
            line.Add(Tone.Changing, $"{ThemeMarks.Changing} connected · no offers");
        }
        else
        {
            line.Add(Tone.Running, $"{ThemeMarks.Running} connected");
            _faults.WriteMark(framework, line);
        }
    }

    private int CountTasks(FrameworkView row) =>
        row.Tasks.Count + _unknownTaskCounts.GetValueOrDefault(row.Id);

    private bool IsUnknown(FrameworkView row) => View?.FindFramework(row.Id) is null;
}
