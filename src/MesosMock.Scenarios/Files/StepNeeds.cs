using System.Text.RegularExpressions;
using LintCatalogue = MesosMock.Observing.Lint.LintCatalogue;

namespace MesosMock.Scenarios.Files;

/// <summary>Finds out from a step's actions and expressions what it needs and awaits.</summary>
internal static partial class StepNeeds
{
    public static Step AddTo(Step step, IReadOnlyDictionary<string, string> variables)
    {
        var actions = step.Lines
            .Select(line => ActionLines.Parse(Fill(line))?.Action.Info)
            .OfType<ActionInfo>()
            .ToArray();
        string?[] texts = [step.Expression, step.Following];
        var expressions = texts.OfType<string>()
            .Select(text => ParseExpression(Fill(text)))
            .OfType<WaitExpression>()
            .ToArray();

        var changesProcess =
            step.Verb == Verb.Crash || step.Lines.Select(Fill).Any(ActionLines.ChangesProcess);
        var onlyChangesCluster = step is { Verb: Verb.Do, Expression: null }
            && !changesProcess
            && !step.Lines.Contains(Step.Work)
            && actions.All(action => action.Targets is null or TargetKind.Agent);
        return step with
        {
            NeedsFramework = step.Verb != Verb.Never && !onlyChangesCluster,
            NeedsProcess = changesProcess
                || expressions.Any(expression => expression.Words.Contains(ProcessCondition.Word)),
            AsksLinter = expressions.Any(expression => expression.NeedsLinter),
            AwaitsExit = expressions.Any(expression => expression.AwaitsExit),
            AwaitedEvent = ReadLeadingType("event", step.Expression ?? ""),
            AwaitedCall = ReadLeadingType("call", step.Expression ?? ""),
            LintRule = FindRule(ReadLeadingType("lint", Fill(step.Expression ?? ""))),
        };

        string Fill(string text) =>
            Template.Fill(text, name => variables.GetValueOrDefault(name, Template.SampleValue));
    }

    private static WaitExpression? ParseExpression(string text) =>
        WaitExpression.TryParse(text, isOfScenario: true, out var parsed, out _) ? parsed : null;

    private static string? FindRule(string? name) => LintCatalogue.All
        .FirstOrDefault(rule => rule.Id.Equals(name, StringComparison.OrdinalIgnoreCase))?.Id;

    private static string? ReadLeadingType(string function, string expression)
    {
        var match = LeadingMessage().Match(expression);
        return match.Groups["function"].Value == function ? match.Groups["type"].Value : null;
    }

    // Captures SUBSCRIBED from "event(SUBSCRIBED, framework=web) and …".
    [GeneratedRegex(@"^\s*(?<function>event|call|lint)\s*\(?(?<type>[\w-]*)")]
    private static partial Regex LeadingMessage();
}
