using static MesosMock.Scenarios.Export.ScenarioWriter;

namespace MesosMock.Scenarios.Export;

/// <summary>Writes a rehearsal as the script of a talk. Unlike a test, it has each action as the
/// speaker has done it, and neither pauses nor assertions.</summary>
internal sealed class TalkWriter
{
    private readonly ObservedView _view;
    private readonly StartState _start;
    private readonly LastingNames _names;
    private readonly Queue<RehearsalNote> _notes;
    private readonly List<DoneAction> _undoable = [];
    private readonly List<Row> _rows = [];

    private TalkWriter(ScenarioSource source, Rehearsal rehearsal, ExportScope scope)
    {
        _view = source.View;
        _start = new(scope, _view);
        _notes = new(rehearsal.Notes);
        Run = new(_view);
        var actions = Run.Actions.ToList();
        var agents = new AgentsByTasks(actions, _view.AllAgents.Count, new HashSet<int>(), _start);
        _names = new(_view, _start, actions, agents);
        actions.ForEach(Add);
        AddNotesBefore(long.MaxValue);
    }

    private PastRun Run { get; }

    /// <returns>The text, or why there is none.</returns>
    public static (ScenarioText? Scenario, string Problem) Write(
        ScenarioSource source, Rehearsal rehearsal)
    {
        var scope = ExportScope.Of(marked: new HashSet<long>(), source.View);
        var writer = new TalkWriter(source, rehearsal, scope);
        var count = writer._rows.Count(row => row.Keys is not []);
        if (count == 0)
        {
            return (Scenario: null, Problem: "nothing was done yet; rehearse the talk first");
        }

        var runLine = ExportCommand.LineOfTalk(source, rehearsal);
        List<string> notes = [.. source.View.Options.Rerun?.Notes ?? []];
        if (writer.Run.Warning is { } warning)
        {
            notes.Add(warning);
        }

        string[] lines =
        [
            "# Exported from the console (see mesosmock help scenario-files). To give the talk:",
            Comment($"  {runLine}"),
            .. notes.Select(Comment),
            "# For a line that the audience reads, add say = \"TEXT\" to a step.",
            SeedLineOf(source.View),
            .. NameLineOf(scope.Tested.StatedName),
            "",
            "step = [",
            .. writer._rows.SelectMany(LinesOf).Select(line => $"  {line}"),
            "]",
        ];
        var text = string.Join('\n', lines) + "\n";
        return writer.FindReadBackProblem(source.Path, text) is { } cause
            ? Refuse(cause)
            : (new(text, $"a talk of {Counts.Of(count, "step")}", runLine), Problem: "");
    }

    private string? FindReadBackProblem(string path, string text)
    {
        // The console has shown these panes and bugs, so they exist.
        var shown = _rows.ConvertAll(row => row.Shown);
        var panes = shown.Select(step => step.Pane).OfType<string>();
        var names = new TalkNames(
            Panes: [.. panes.Select(pane => TalkStep.NameOfPane(pane).ToLowerInvariant())],
            Bugs: [.. shown.Select(step => step.Bug).OfType<string>()]);
        var loaded = TalkReader.Read(path, text, names);
        if (loaded.Script is not { Steps: var steps })
        {
            return ReadBack.FindProblem(loaded.Problems);
        }

        var actions = _rows.Count(row => row.Line is not null);
        return ReadBack.FindDifference(
            MeaningOf(shown, actions), MeaningOf(steps, steps.Sum(step => step.Actions.Count)));

        static Dictionary<string, string> MeaningOf(IEnumerable<TalkStep> all, int count) => new()
        {
            ["the number of actions"] = $"{count}",
            [ShownKeys.Say] = List(all.Select(step => step.Say)),
            [ShownKeys.Pane] = List(all.Select(step => step.Pane)),
            [ShownKeys.Bug] = List(all.Select(step => step.Bug)),
        };

        static string List(IEnumerable<string?> texts) =>
            $"[{string.Join(", ", texts.OfType<string>().Select(Quote))}]";
    }

    private void Add(DoneAction action)
    {
        var row = AddNotesBefore(action.Entry.Sequence);
        if (row is not { Shown.Actions: not [] })
        {
            row = new(new());
            _rows.Add(row);
        }

        var undone = action.FindUndone(_undoable);
        if (undone is null)
        {
            _undoable.Add(action);
        }
        else
        {
            _undoable.Remove(undone);
        }

        row.Action = action;
        row.Line = action.Parsed.Action is UndoAction ? FindUndoLine(undone) : FindLine(action);
        row.AwaitsSteady |= row.Line is not null && WasSteady(action);
    }

    /// <returns>The last row that was added; null for none.</returns>
    private Row? AddNotesBefore(long entry)
    {
        Row? last = null;
        while (_notes.TryPeek(out var note) && note.Entry < entry)
        {
            last = new(_notes.Dequeue().Step) { AwaitsSteady = note.Step.AwaitsSteady };
            _rows.Add(last);
        }

        return last;
    }

    /// <returns>Null if no step can repeat the action.</returns>
    private string? FindLine(DoneAction action)
    {
        var info = action.Parsed.Action.Info;
        if (info.Role is ActionRole.File or ActionRole.FreshCluster or ActionRole.HeldMessage)
        {
            return null;
        }

        // The seed gives the agents the same ids, and the audience has seen an agent fail.
        var namesOffer = action.Parsed.Selectors.Any(one => one.Kind == TargetKind.Offer);
        var keepsTargets = info.Targets == TargetKind.Agent && !namesOffer
            && action.Parsed.Selectors.All(one => one.Kind != TargetKind.Task);
        if (keepsTargets || action.Parsed.DrawsTargets())
        {
            return Template.Escape(ShortId.Shorten(action.Line));
        }

        var step = new WrittenStep(action);
        _names.Write(step, story: null);
        return step.Line;
    }

    /// <returns>Null if the undone action has no step.</returns>
    private string? FindUndoLine(DoneAction? undone)
    {
        if (_rows.Find(row => row.Line is not null && row.Action == undone) is not { } target)
        {
            return null;
        }

        target.Id ??= $"step-{_rows.Count(row => row.Id is not null) + 1}";
        return $"{UndoAction.Name} {{{target.Id}}}";
    }

    /// <summary>Failures that have overlapped in the rehearsal must not wait for each other.
    /// </summary>
    private bool WasSteady(DoneAction action)
    {
        var time = action.Entry.Time;
        var earlier = _view.Stories
            .Where(story => story is { IsListed: true, Source: StorySource.Action })
            .Where(story => story.Sequence < action.Entry.Sequence)
            .ToList();
        return action.Parsed.Action.Info.HasStory
            && (earlier is [] ? _start.AwaitsSteady : earlier.TrueForAll(IsOver));

        bool IsOver(ActionStory story) => story.EndedAt <= time
            || (story.Time + story.RecoveredAfter <= time && !(story.Repair?.Time < time));
    }

    private static IEnumerable<string> LinesOf(Row row)
    {
        if (row is { Action: { } action, Line: null })
        {
            yield return Comment($"no step can repeat this: {ShortId.Shorten(action.Line)}");
        }

        if (row.AwaitsSteady)
        {
            yield return $"{{ wait = \"{WaitParser.SteadyWord}\" }},";
        }

        if (row.Keys is not [])
        {
            yield return $"{{ {string.Join(", ", row.Keys)} }},";
        }
    }

    private sealed class Row(TalkStep shown)
    {
        public TalkStep Shown => shown;

        public DoneAction? Action { get; set; }

        /// <summary>The value of <c>do</c>; null for none.</summary>
        public string? Line { get; set; }

        /// <summary>Null unless a later step undoes this one.</summary>
        public string? Id { get; set; }

        public bool AwaitsSteady { get; set; }

        public string[] Keys =>
        [
            .. KeyOf("do", Line),
            .. KeyOf("id", Id),
            .. KeyOf(ShownKeys.Bug, shown.Bug),
            .. KeyOf(ShownKeys.Pane, Escape(shown.Pane)),
            .. KeyOf(ShownKeys.Say, Escape(shown.Say)),
        ];

        private static string? Escape(string? text) => text is null ? null : Template.Escape(text);

        private static string[] KeyOf(string key, string? value) =>
            value is null ? [] : [$"{key} = {Quote(value)}"];
    }
}
