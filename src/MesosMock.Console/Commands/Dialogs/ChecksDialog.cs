namespace MesosMock.Console.Commands;

/// <summary>The checks for a framework, with their verdicts. Enter plays the selected one, or
/// cancels it if it plays.</summary>
internal sealed class ChecksDialog(CheckSession checks) : Chooser
{
    private const int IdColumns = 26;
    private const int StateColumns = 11;

    private IReadOnlyList<CheckEntry> _all = [];
    private IReadOnlyList<CheckEntry> _found = [];

    public override string Title => checks.Framework is { } framework
        ? $"checks for {framework.Info.Name} · Enter {(IsOnPlaying ? "cancels" : "plays")}"
            + (checks.Candidates.Count > 1 ? " · Tab next framework" : "")
        : "checks · no framework is connected";

    public override string Prompt => "search:";

    public override string Detail => _found.ElementAtOrDefault(Selected) is not { } check ? ""
        : FindRun(check) is { } run ? CheckText.TextOf(run)
        : check.Obstacle is { } obstacle ? $"does not apply: {obstacle}"
        : check.Description;

    public override int Count => _found.Count;

    private bool IsOnPlaying =>
        checks.Playing is { } run && run.Entry.Id == _found.ElementAtOrDefault(Selected)?.Id;

    public static void Open(ConsoleContext context)
    {
        var checks = context.Checks;
        if (context.Sources.CheckRunner is null)
        {
            context.Say("the server has not started yet", Tone.Lost);
        }
        else if (context.Sources.CheckRunner.Unavailable is { } reason)
        {
            context.Say(reason, Tone.Lost);
        }
        else if (checks.Framework is null)
        {
            var demo = context.View?.Frameworks.Count == 0 && !context.Facts.IsRemote
                ? $", or press {context.KeyOf(GlobalKeys.Demo, context.Everywhere)} for the demo"
                : "";
            context.Say($"a check needs a connected framework; start yours{demo}", Tone.Lost);
        }
        else
        {
            checks.Survey();
            var dialog = new ChecksDialog(checks);
            dialog.Synchronize();
            context.Open(dialog);
        }
    }

    /// <summary>Takes a new list of the runner. The selection stays on its check.</summary>
    public override void Synchronize()
    {
        if (checks.Entries is var entries && !entries.SequenceEqual(_all))
        {
            var wanted = _found.ElementAtOrDefault(Selected);
            _all = entries;
            Search();
            Select(wanted);
        }

        base.Synchronize();
    }

    public override void Write(int place, TextLine line)
    {
        var check = _found[place];
        var run = FindRun(check);
        var state = run?.State ?? (check.Obstacle is null ? null : CheckState.NotApplicable);
        _ = line.Add(check.Obstacle is null ? Tone.Title : Tone.Dim, check.Id).PadTo(IdColumns);
        _ = state is { } known
            ? line.Add(
                CheckText.ToneOf(known), $"{CheckText.SignOf(known)} {CheckText.WordOf(known)}")
            : line;
        _ = line.PadTo(IdColumns + StateColumns).Add(
            check.Obstacle is null ? Tone.Text : Tone.Dim,
            run is null ? check.Obstacle ?? check.Description : check.Description);
    }

    public override bool Press(string key, ConsoleContext context)
    {
        if (key != "Tab")
        {
            return base.Press(key, context);
        }

        checks.ChooseNextFramework();
        Synchronize();
        Select(null);
        return true;
    }

    public override void Enter(ConsoleContext context)
    {
        Synchronize();
        if (_found.ElementAtOrDefault(Selected) is not { } check)
        {
            return;
        }

        context.Close(this);
        if (IsOnPlaying)
        {
            checks.Cancel();
        }
        else
        {
            checks.Play(check);
        }
    }

    protected override void Search() => _found =
    [
        .. _all.Where(check => Text.Split(' ').All(word => Has(check, word)))
            .OrderBy(check => check.Id != Text.Trim())
            .ThenBy(check => check.Obstacle is not null),
    ];

    private bool Has(CheckEntry check, string word) =>
        $"{check.Id} {check.Description}".Contains(word, StringComparison.OrdinalIgnoreCase)
        || (FindRun(check) is { } run && CheckText.WordOf(run.State) == word);

    private CheckRun? FindRun(CheckEntry check) =>
        checks.Playing is { } run && run.Entry.Id == check.Id ? run : checks.FindVerdict(check);

    /// <param name="check">Null for the check that plays, or else the next one.</param>
    private void Select(CheckEntry? check)
    {
        var id = (check ?? checks.Playing?.Entry ?? checks.Next)?.Id;
        Select(_found.Index().FirstOrDefault(row => row.Item.Id == id).Index);
    }
}
