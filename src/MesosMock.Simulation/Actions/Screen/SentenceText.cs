using System.Diagnostics;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Actions;

/// <summary>Words the refusals, forecasts and remarks of actions.</summary>
internal static class SentenceText
{
    private const string NothingToUndo = "nothing to undo";

    /// <param name="refusal">The refusal.</param>
    /// <param name="isTyped">Whether the user has typed the line, and so needs a mistake in it
    /// explained in the line's own words.</param>
    public static string Of(ActionRefusal refusal, bool isTyped = false)
    {
        const int Conflict = 409;
        var facts = refusal.Sentence.Facts;
        var isMistake = refusal.Status != Conflict && facts is not SentenceFacts.Received;
        var isOfTypedSelector = facts is SentenceFacts.NoTarget(var kind, var selector)
            && !MayBeOfKey(kind, selector, refusal);
        return (isTyped && isMistake) || isOfTypedSelector ? refusal.Message : Of(refusal.Sentence);
    }

    /// <summary>The refusals of checked lines; null stays null.</summary>
    public static IReadOnlyList<string?> Of(IEnumerable<ActionRefusal?> refusals) =>
        [.. refusals.Select(refusal => refusal is null ? null : Of(refusal))];

    /// <summary>The forecasts of checked lines; null stays null.</summary>
    public static IReadOnlyList<string?> Of(IEnumerable<ActionSentence?> forecasts) =>
        [.. forecasts.Select(forecast => forecast is null ? null : Of(forecast))];

    public static string Of(ActionSentence sentence) => sentence.Facts switch
    {
        null => sentence.Text,
        SentenceFacts.Received(var text) => text,
        SentenceFacts.OfTask(var before, var task, var after) => $"{before}{task.Text}{after}",
        SentenceFacts.TaskEnded(var task, var state) =>
            $"task {task.Text} has ended as {EnumNames<TaskState>.ShortName(state)}",
        SentenceFacts.AgentOfTaskAway(var task) =>
            $"the agent of task {task.Text} cannot be reached",
        SentenceFacts.OfAgent(var agent, var state, var isAsAsked) =>
            $"agent {agent} is {state}{(isAsAsked ? " already" : "")}",
        SentenceFacts.NoFailure(var kind, var name) =>
            $"{TargetNames.OfOne(kind, name).Long} has no failure to undo",
        SentenceFacts.OffersWithheld(var framework) =>
            $"offers to framework {framework} are stopped already",
        SentenceFacts.NoTarget(var kind, var selector) => DescribeMissing(kind, selector),
        SentenceFacts.UnknownFramework(var name) =>
            $"the new master does not know framework {name} yet",
        SentenceFacts.OfField(var name, var after) => LabelOf(name) + after,
        SentenceFacts.OfExpectation(var key, var after) =>
            FieldText.LabelOfExpectation(key) + after,
        SentenceFacts.EmptyField(var name) => $"type a value for \"{FieldText.LabelOf(name)}\"",
        SentenceFacts.NoFile => "saving needs a start with -c FILE, which may be empty",
        SentenceFacts.OfRule(var fault, null) => OfOver(fault),
        SentenceFacts.OfRule(var fault, var state) => $"{state} already: {fault}",
        SentenceFacts.SumTooHigh tooHigh => DescribeSum(tooHigh),
        SentenceFacts.IdleSetting(var name, []) =>
            $"{LabelOf(name)} has no effect while all ratios of agents are 0%",
        SentenceFacts.IdleSetting(var name, var others) => $"{LabelOf(name)} has no effect until "
            + $"you raise {string.Join(" or ", others.Select(LabelOf))}",
        SentenceFacts.Unnoticed(var detection, var field) =>
            $"the agent is back before the master notices, which takes {detection}; "
                + $"raise \"{SettingText.FindLabel(field) ?? FieldText.LabelOf(field)}\"",
        SentenceFacts.EndsTooEarly =>
            "the duration would end the fault before it acts; make it longer, or leave it empty",
        SentenceFacts.InfiniteCapacity(var part) => $"{part} {FiniteCapacity.Needed}",
        SentenceFacts.ActiveAlready(var fault) => $"active already: {fault}",
        SentenceFacts.NoUndo(var action, var title) =>
            $"\"{title}\" cannot be undone{DescribeWhyNoUndo(action)}",
        SentenceFacts.Over(var title) => OfOver(title),
        SentenceFacts.UndoRefused(var title, var reason) =>
            $"cannot undo \"{title}\" now: {Of(reason)}",
        SentenceFacts.UndoSkips(var reason, var next) =>
            $"{Of(reason)}; the next undo takes back \"{next}\"",
        SentenceFacts.NothingToUndo(null) => NothingToUndo,
        SentenceFacts.NothingToUndo(var reason) => $"{NothingToUndo}: {Of(reason)}",
        var facts => throw new UnreachableException($"{facts} has no words."),
    };

    /// <summary>Says which key helps after a refusal.</summary>
    /// <param name="remedy">What helps.</param>
    /// <param name="key">The key that the user has for it.</param>
    public static string OfRemedy(Remedy remedy, string key) => remedy switch
    {
        Remedy.EndFailure => $"press {key} to end that",
        Remedy.ListActive => $"press {key} for what is still active",
        Remedy.ResumeTime => $"press {key} to go on",
        _ => $"for another update, press {key} and the right arrow, and set "
            + $"\"{FieldText.LabelOf(TaskAction.Illegal)}\"",
    };

    public static string OfOver(string title) => $"\"{title}\" is over already";

    /// <summary>The label of a setting is a sentence itself, and so needs quotes.</summary>
    private static string LabelOf(string name) =>
        SettingText.FindLabel(name) is { } label ? $"\"{label}\"" : FieldText.LabelOf(name);

    /// <summary>Whether a key may have written a selector that matches nothing. Keys name their
    /// targets by ids, and only tasks and offers vanish from under them.</summary>
    private static bool MayBeOfKey(TargetKind kind, Selector selector, ActionRefusal refusal) =>
        kind switch
        {
            TargetKind.Offer => true,
            TargetKind.Task => selector.IsExact,
            _ => selector.IsExact && refusal.Nearest.Count == 0,
        };

    private static string DescribeWhyNoUndo(ActionInfo action) => action.Name switch
    {
        "tasks force" => ": the update was sent",
        "offers expire" => ": the offer is gone",
        _ => action.WhyNoUndo is { } reason ? $": {reason}" : "",
    };

    private static string DescribeMissing(TargetKind kind, Selector selector)
    {
        var noun = SelectorParser.WordOf(kind);
        var name = selector.Names.FirstOrDefault() ?? selector.Find(TargetField.Id)?.Globs[0];
        if (name is null || selector.Kind != kind)
        {
            return selector.Find(TargetField.Agent) is { Globs: [var agent] }
                ? $"agent {ShortNames.Of(agent.Text)} has no {noun} now"
                : $"there is no such {noun} now";
        }

        var others = selector.Names.Length > 1 ? ", and the others, too" : "";
        return kind == TargetKind.Offer
            ? $"offer {ShortId.Of(name.Text)} has just ended{others}"
            : $"the master knows no {noun} {ShortNames.Of(name.Text)}";
    }

    private static string DescribeSum(SentenceFacts.SumTooHigh tooHigh)
    {
        var moment = tooHigh.IsLater ? "once the temporary values have ended, " : "";
        return $"{moment}the ratios of {(tooHigh.IsOfAgents ? "agents" : "tasks")} would add up to "
            + $"{SettingText.Percent(tooHigh.Sum)}; lower another one first";
    }
}
