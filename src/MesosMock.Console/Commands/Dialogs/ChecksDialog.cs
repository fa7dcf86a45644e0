namespace MesosMock.Console.Commands;

/// <summary>The dialog that lists a framework's <c>grade</c> checks with their verdicts. Enter runs
/// the selected check, or cancels it if it is running.</summary>
internal sealed class ChecksDialog(CheckSession checks) : Chooser
{
    private const int IdColumns = 26;
    private const int StateColumns = 11;

    private IReadOnlyList<CheckEntry> _all = [];
    private List<CheckEntry> _found = [];

    public override string Title
    {
        get
        {
            if (checks.Framework is not { } framework)
            {
                return IsSelectedPlaying
                    ? "checks · press Enter to cancel"
                    : "checks · no framework is connected";
            }

            var verb = IsSelectedPlaying ? "cancel" : "play one";
            var tabHint = checks.Candidates.Count > 1 ? ", Tab for another framework" : "";
            var name = IdText.Of(framework, checks.Candidates);
            return $"built-in checks of {name} · press Enter to {verb}{tabHint}";
        }
    }

    public override string Prompt => "search:";

    public override string Detail
    {
        get
        {
            if (_found.ElementAtOrDefault(Selected) is not { } check)
            {
                return "";
            }

            if (FindRun(check) is { } run)
            {
                return CheckText.TextOf(run);
            }

            if (check.Obstacle is { } obstacle)
            {
                return $"does not apply: {obstacle}";
            }

            return check.Description;
        }
    }

    public override int Count => _found.Count;

    private CheckEntry? DefaultCheck => checks.Playing?.Entry ?? checks.Next;

    private bool IsSelectedPlaying =>
        checks.Playing is { } run && run.Entry.Id == _found.ElementAtOrDefault(Selected)?.Id;

    public static void Open(ConsoleContext context)
    {
        var checks = context.Checks;
        if (context.Sources.CheckRunner is null)
        {
            context.Notify("the server has not started yet", Tone.Lost);
        }
        else if (context.Sources.CheckRunner.Unavailable is { } reason)
        {
            context.Notify(reason, Tone.Lost);
        }
        else if (checks is { Framework: null, Playing: null })
        {
            var demo = context.View?.Frameworks.Count == 0 && !context.Facts.IsRemote
                ? $", or press {context.KeyOf(GlobalKeys.Demo, context.Everywhere)} for the demo"
                : "";
            context.Notify($"a check needs a connected framework; start yours{demo}", Tone.Lost);
        }
        else
        {
            context.Hints.Followed.Add(HintTopic.Checks);
            checks.Survey();
            var dialog = new ChecksDialog(checks);
            dialog.Synchronize();
            context.Open(dialog);
        }
    }

    /// <summary>Reloads the list of checks from the check runner. The same check stays
    /// selected.</summary>
    public override void Synchronize()
    {
        var entries = checks.Entries;
        if (checks.Playing is { Entry: var playing } && entries.All(one => one.Id != playing.Id))
        {
            // A replay or a scenario needs a row, too, so that Enter can cancel it.
            entries = [playing, .. entries];
        }

        if (!entries.SequenceEqual(_all))
        {
            var wanted = _found.ElementAtOrDefault(Selected);
            _all = entries;
            Search();
            SelectCheck(wanted ?? DefaultCheck);
        }

        base.Synchronize();
    }

    public override void Write(int place, TextLine line)
    {
        var check = _found[place];
        var run = FindRun(check);
        var applies = check.Obstacle is null;
        var state = run?.State;
        var text = check.Description;
        if (run is null && check.Obstacle is { } obstacle)
        {
            state = CheckState.NotApplicable;
            text = obstacle;
        }

        line.Add(applies ? Tone.Title : Tone.Dim, check.Id).PadTo(IdColumns);
        if (state is { } known)
        {
            var verdict = $"{CheckText.SignOf(known)} {CheckText.WordOf(known)}";
            line.Add(CheckText.ToneOf(known), verdict);
        }

        line.PadTo(IdColumns + StateColumns).Add(applies ? Tone.Text : Tone.Dim, text);
    }

    public override bool Press(string key, ConsoleContext context)
    {
        if (key != "Tab")
        {
            return base.Press(key, context);
        }

        checks.ChooseNextFramework();
        Synchronize();
        SelectCheck(DefaultCheck);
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
        if (IsSelectedPlaying)
        {
            checks.Cancel();
        }
        else
        {
            checks.Play(check);
        }
    }

    protected override void Search()
    {
        bool MatchesAllWords(CheckEntry check) => Text.Split(' ').All(word => Matches(check, word));

        var matching = _all.Where(MatchesAllWords).ToList();
        var exact = matching.FindAll(check => check.Id == Text.Trim());
        var others = matching.Except(exact).ToList();
        var applicable = others.Where(check => check.Obstacle is null);
        var notApplicable = others.Where(check => check.Obstacle is not null);
        _found = [.. exact, .. applicable, .. notApplicable];
    }

    private bool Matches(CheckEntry check, string word) =>
        $"{check.Id} {check.Description}".Contains(word, StringComparison.OrdinalIgnoreCase)
        || (FindRun(check) is { } run && CheckText.WordOf(run.State) == word);

    private CheckRun? FindRun(CheckEntry check) =>
        checks.Playing is { } run && run.Entry.Id == check.Id ? run : checks.FindVerdict(check);

    /// <summary>Selects a check, or the first row if the check is not listed.</summary>
    private void SelectCheck(CheckEntry? wanted)
    {
        var place = _found.FindIndex(row => row.Id == wanted?.Id);
        Select(Math.Max(0, place));
    }
}
