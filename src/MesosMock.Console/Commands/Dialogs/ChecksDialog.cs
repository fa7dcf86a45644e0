namespace MesosMock.Console.Commands;

/// <summary>The dialog that lists a framework's <c>grade</c> checks with their verdicts, and below
/// each the experiments that have tried its failure. Enter plays the selected row, or cancels a
/// check that is running.</summary>
internal sealed class ChecksDialog(CheckSession checks, ExperimentSession experiments) : Chooser
{
    private const int IdColumns = 26;
    private const int StateColumns = 12;
    private const string TriedLabel = "experiment";

    private IReadOnlyList<Row> _all = [];
    private List<Row> _found = [];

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
            if (_found.ElementAtOrDefault(Selected) is not { Check: var check } row)
            {
                return "";
            }

            if (row.Tried is var (experiment, _))
            {
                return $"An experiment, not the check. Press Enter to {experiment.Title} again.";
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

    /// <summary>The check that plays, else an experiment that has failed, else the next check.
    /// </summary>
    private Row? DefaultRow
    {
        get
        {
            var isAtChecks = checks.Current is { Entry.IsReplay: false } || checks.Playing is { };
            var failed = _all.FirstOrDefault(row => row.Tried?.State == CheckState.Fail);
            var check = checks.Playing?.Entry ?? checks.Next;
            return (isAtChecks ? null : failed) ?? (check is null ? null : new(check));
        }
    }

    private bool IsSelectedPlaying => checks.Playing is { } run
        && _found.ElementAtOrDefault(Selected)?.IsLike(new(run.Entry)) is true;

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
            var dialog = new ChecksDialog(checks, context.Experiments);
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

        var rows = ListRows(entries);
        if (!rows.SequenceEqual(_all))
        {
            var wanted = _found.ElementAtOrDefault(Selected);
            _all = rows;
            Search();
            SelectRow(wanted ?? DefaultRow);
        }

        base.Synchronize();
    }

    public override void Write(int place, TextLine line)
    {
        if (_found[place].Tried is var (experiment, end))
        {
            line.Add(Tone.Text, $"  ╰ {TriedLabel}");
            WriteState(line, end).Add(Tone.Text, experiment.Title);
            return;
        }

        var check = _found[place].Check;
        var run = FindRun(check);
        var applies = check.Obstacle is null;
        var state = run?.State;
        var text = check.Description;
        if (run is null && check.Obstacle is { } obstacle)
        {
            state = CheckState.NotApplicable;
            text = obstacle;
        }

        line.Add(applies ? Tone.Title : Tone.Dim, check.Id);
        WriteState(line, state).Add(applies ? Tone.Text : Tone.Dim, text);
    }

    public override bool Press(string key, ConsoleContext context)
    {
        if (key != "Tab")
        {
            return base.Press(key, context);
        }

        checks.ChooseNextFramework();
        Synchronize();
        SelectRow(DefaultRow);
        return true;
    }

    public override void Enter(ConsoleContext context)
    {
        Synchronize();
        if (_found.ElementAtOrDefault(Selected) is not { } row)
        {
            return;
        }

        context.Close(this);
        if (IsSelectedPlaying)
        {
            checks.Cancel();
        }
        else if (row.Tried is var (experiment, _))
        {
            experiments.Play(experiment);
        }
        else
        {
            checks.Play(row.Check);
        }
    }

    protected override void Search()
    {
        bool MatchesAllWords(Row row) => Text.Split(' ').All(word => Matches(row, word));

        _found = [.. _all.Where(MatchesAllWords).OrderBy(row => row.Check.Id != Text.Trim())];
    }

    private static TextLine WriteState(TextLine line, CheckState? state)
    {
        line.PadTo(IdColumns);
        if (state is { } known)
        {
            var verdict = $"{CheckText.SignOf(known)} {CheckText.WordOf(known)}";
            line.Add(CheckText.ToneOf(known), verdict);
        }
        else
        {
            line.Add(Tone.Dim, "not played");
        }

        return line.PadTo(IdColumns + StateColumns);
    }

    /// <summary>The checks with a failed experiment come first, and then those with any. The checks
    /// that do not apply come last.</summary>
    private List<Row> ListRows(IReadOnlyList<CheckEntry> entries)
    {
        var tried = experiments.ListTried().ToLookup(one => one.Experiment.Failure.Check);
        return
        [
            .. from check in entries
               let own = tried[check.Id].OrderBy(one => one.State != CheckState.Fail).ToList()
               let hasFailed = own is [{ State: CheckState.Fail }, ..]
               orderby !hasFailed, own is [], check.Obstacle is not null
               from row in own.Select(one => new Row(check, one)).Prepend(new(check))
               select row,
        ];
    }

    private bool Matches(Row row, string word)
    {
        var text = row.Tried is var (experiment, _)
            ? $"{TriedLabel} tried {experiment.Title}"
            : row.Check.Description;
        var state = row.Tried?.State ?? FindRun(row.Check)?.State;
        return $"{row.Check.Id} {text}".Contains(word, StringComparison.OrdinalIgnoreCase)
            || (state is { } known && CheckText.WordOf(known) == word);
    }

    private CheckRun? FindRun(CheckEntry check) =>
        checks.Playing is { } run && run.Entry.Id == check.Id ? run : checks.FindVerdict(check.Id);

    /// <summary>Selects a row, or the first one if it is not listed.</summary>
    private void SelectRow(Row? wanted)
    {
        var place = _found.FindIndex(row => wanted is not null && row.IsLike(wanted));
        Select(Math.Max(0, place));
    }

    /// <param name="Check">The check.</param>
    /// <param name="Tried">An experiment with its failure; null for the check's own row.</param>
    private sealed record Row(
        CheckEntry Check, (Experiment Experiment, CheckState State)? Tried = null)
    {
        public bool IsLike(Row other) =>
            Check.Id == other.Check.Id && Tried?.Experiment == other.Tried?.Experiment;
    }
}
