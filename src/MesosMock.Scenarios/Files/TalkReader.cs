namespace MesosMock.Scenarios.Files;

/// <summary>The values that the keys <c>pane</c> and <c>bug</c> of a talk may have.</summary>
/// <param name="Panes">The names of the console's panes.</param>
/// <param name="Bugs">The bugs of the demo framework; none for another framework.</param>
internal sealed record TalkNames(IReadOnlyList<string> Panes, IReadOnlyList<string> Bugs);

/// <param name="Script">The talk; null if there are problems.</param>
/// <param name="Problems">The mistakes, one line each.</param>
internal sealed record LoadedTalk(TalkScript? Script, IReadOnlyList<string> Problems)
{
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The file's own seed; null without one.</summary>
    public long? Seed { get; init; }
}

/// <summary>Reads a scenario file as a talk. The key takes the place of the clock and the waits,
/// and the stories that of the assertions.</summary>
internal sealed class TalkReader
{
    private const string OnlyInTests = "is only for scenario run";

    private readonly Scenario _scenario;
    private readonly List<TalkStep> _steps = [];
    private readonly List<string> _problems = [];
    private readonly Dictionary<string, TalkAction> _byId = [];
    private readonly List<TalkAction> _undoable = [];
    private bool _awaitsSteady;

    private TalkReader(Scenario scenario) => _scenario = scenario;

    /// <param name="path">The file's name for messages.</param>
    /// <param name="text">The file's text.</param>
    /// <param name="names">The panes and bugs that exist.</param>
    public static LoadedTalk Read(string path, string text, TalkNames names)
    {
        var overrides = ScenarioOverrides.None with { Talk = names, IsLearned = true };
        var loaded = ScenarioReader.Read(path, text, overrides);
        if (loaded.Scenario is not { } scenario)
        {
            return new(Script: null, loaded.Problems);
        }

        var reader = new TalkReader(scenario);
        foreach (var step in scenario.Steps)
        {
            reader.Add(step);
        }

        if (reader is { _steps: [], _problems: [] })
        {
            reader._problems.Add($"{path}: no step has do, say, pane or bug");
        }

        var given = loaded.Rows.Where(row => row.Source != ConfigurationRow.DefaultSource);
        var hasCluster = given.Any(row => !ScenarioReader.OwnKeys.Contains(row.Path));
        var ignored = $"{path}: config, [cluster] and [framework] have no effect in a talk; "
            + "give such keys with --config";
        var script = new TalkScript(scenario.Name, reader._steps);
        return new(reader._problems is [] ? script : null, reader._problems)
        {
            Warnings = hasCluster ? [ignored] : [],
            Seed = loaded.OwnSeed,
        };
    }

    private void Add(Step step)
    {
        if (step.Verb is Verb.Crash or Verb.Repeat || step.Every is not null)
        {
            var key = step.Every is null ? $"{step.Verb}".ToLowerInvariant() : "every";
            Report(step, $"{key} {OnlyInTests}; in a talk, write a step for each action");
            return;
        }

        _awaitsSteady |= step.IsOnlySteady;

        // The mock runs the command of --work by itself.
        var lines = step.Lines.Where(line => line != Step.Work).ToList();
        TalkAction[] actions = [.. lines.Select(line => Read(line, step)).OfType<TalkAction>()];
        if (step.Id is { } id && actions is [var first, ..])
        {
            _byId[id] = first;
        }

        if (actions is [] && step.Shown is null)
        {
            return;
        }

        var shown = step.Shown ?? new();
        _steps.Add(shown with { Actions = actions, AwaitsSteady = _awaitsSteady });
        _awaitsSteady = false;

        // The time of "down" lasts until the next key.
        if (lines.Contains(Step.Pause))
        {
            _steps.Add(new() { Actions = [Describe(SchedulerActions.Resume)] });
        }
        else if (lines.Contains(Step.Restart) && step.Down > TimeSpan.Zero)
        {
            _steps.Add(new() { Actions = [Describe(SchedulerActions.Restart)] });
        }
    }

    /// <returns>Null after a problem.</returns>
    private TalkAction? Read(string written, Step step)
    {
        var line = written switch
        {
            Step.Restart when step.Down > TimeSpan.Zero => SchedulerActions.Kill,
            _ when Step.IsStop(written) => $"{SchedulerActions.Noun} {written}",
            _ => Template.Fill(written, FindValue),
        };
        var open = Template.NamesIn(written).Where(name => FindValue(name) is null).ToList();
        var sample = Template.Fill(written, name => FindValue(name) ?? Template.SampleValue);
        if (ActionLines.Parse(sample) is { Action: UndoAction } undo)
        {
            return ReadUndo(open.FirstOrDefault(), undo, step);
        }

        if (open is [var name, ..])
        {
            Report(step, $"do: {{{name}}} {OnlyInTests}; in a talk, name the target");
            return null;
        }

        if (ActionLineParser.Parse(line, out var parsed) is { } refusal)
        {
            Report(step, $"do: {refusal.Message}");
            return null;
        }

        var action = Describe(line);

        // A restart or a pause ends in a step of its own.
        if (parsed is { Action.Info.Undo: not UndoKind.None } && !Step.IsStop(written))
        {
            _undoable.Add(action);
        }

        return action;
    }

    /// <summary>An undo always names its step, since the speaker may act between the two.</summary>
    private TalkAction? ReadUndo(string? id, ParsedAction undo, Step step)
    {
        var undone = id is null ? _undoable.LastOrDefault() : _byId.GetValueOrDefault(id);
        if (undone is null || (id is null && undo.Arguments.Given.Count > 0))
        {
            Report(step, "do: undo needs an earlier do that can be undone, or its {id}");
            return null;
        }

        _undoable.Remove(undone);
        var deed = PlanText.DeedOf(ActionLines.Parse(undone.Line)!); // the line is valid
        return new(UndoAction.Name, $"undo \"{deed}\"") { Undone = undone };
    }

    private string? FindValue(string name) => name == Template.Framework
        ? SelectorWriter.Quote(_scenario.Assumptions.Name ?? "*")
        : _scenario.Variables.GetValueOrDefault(name);

    private static TalkAction Describe(string line) =>
        new(line, PlanText.TitleOf(ActionLines.Parse(line)!)); // the line is valid

    private void Report(Step step, string message) =>
        _problems.Add($"{_scenario.File}:{step.Line}: step {step.Number}: {message}");
}
