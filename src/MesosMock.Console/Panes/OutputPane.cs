namespace MesosMock.Console.Panes;

/// <summary>Shows the output of the framework's process.</summary>
internal sealed class OutputPane() : TablePane<OutputLine>('0', "Output", targets: null)
{
    private Func<string, IReadOnlyList<string>> _wrap = text => [text];
    private bool _hasProcess;

    public override bool Follows => true;

    public override bool IsListed => _hasProcess;

    public override int DetailRows => 3;

    protected override IReadOnlyList<TableColumn<OutputLine>> Columns { get; } =
    [
        new("TEXT", 30, WriteText) { IsWide = true },
        new("FROM", 6, (row, line) => line.Add(Tone.Dim, NameOf(row.Source))) { Priority = 1 },
    ];

    protected override Placeholder EmptyText =>
        _hasProcess
            ? new("no output yet")
            : new("no output", "mesosmock -- COMMAND runs a framework");

    protected override string MissingRows =>
        View?.Scheduler?.Output is [{ Number: > 1 } oldest, ..]
            ? $"{oldest.Number - 1:N0} older lines dropped"
            : "";

    public override void Watch(ClusterView view) => _hasProcess = view.Scheduler is not null;

    public override void FitDetail(int width, Func<string, int, IReadOnlyList<string>> wrap) =>
        _wrap = text => wrap(text, width);

    protected override IReadOnlyList<OutputLine> RowsOf(ClusterView view) =>
        view.Scheduler?.Output ?? [];

    protected override string IdOf(OutputLine row) => $"line {row.Number}";

    protected override IEnumerable<KeyBinding> CreateOwnBindings() => [];

    protected override bool WriteDetail(OutputLine row, int index, TextLine line)
    {
        var parts = _wrap(row.Text);
        if (index >= parts.Count)
        {
            return false;
        }

        line.Add(parts[index]);
        return true;
    }

    private static void WriteText(OutputLine row, TextLine line) =>
        line.Add(row.Source == OutputSource.Mock ? Tone.Accent : Tone.Text, row.Text);

    private static string NameOf(OutputSource source) => source switch
    {
        OutputSource.Stdout => "stdout",
        OutputSource.Stderr => "stderr",
        _ => "mock",
    };
}
