using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Exploring;

/// <summary>Names the services that a fault sequence has drawn, so that the file of its finding
/// hits the same ones, whatever their ids and agents are in the next run.</summary>
internal static class PinnedTargets
{
    /// <param name="steps">The steps of the sequence.</param>
    /// <param name="results">Their results, in the same order.</param>
    /// <param name="problem">What was wrong at the end; null if that is not known.</param>
    public static IEnumerable<CheckStep> Pin(
        IReadOnlyList<CheckStep> steps, IReadOnlyList<StepResult> results, Problem? problem)
    {
        // Several steps with {agent} need one agent, also after its tasks have moved.
        var usesOfAgent = steps.SelectMany(step => step.Step.Templates)
            .Count(text => Template.NamesIn(text).Contains(Template.Agent));
        foreach (var (index, step) in steps.Index())
        {
            var facts = results.ElementAtOrDefault(index)?.Facts ?? [];
            var lines = step.Step.Lines.Select((line, number) =>
                PinLine(line, facts.ElementAtOrDefault(number), usesOfAgent == 1, problem));
            yield return step with { Step = step.Step with { Lines = [.. lines] } };
        }
    }

    private static string PinLine(
        string line, ActionFacts? facts, bool mayPinAgent, Problem? problem)
    {
        var services = facts?.Tasks.Where(task => task.IsService).ToList() ?? [];
        var parsed = ActionLines.Parse(Template.Fill(line, _ => Template.SampleValue));
        var namesAgent = Template.NamesIn(line).Contains(Template.Agent);
        if (services is [] || parsed is not { Selectors: [_] } || (namesAgent && !mayPinAgent))
        {
            return line;
        }

        var named = problem?.Tasks ?? [];
        var task = services.Find(one => named.Contains(one.Name) || named.Contains(one.Id));
        var arguments = new ActionArguments();
        foreach (var name in parsed.Arguments.Given.Except([ActionNames.Mode.Name]))
        {
            arguments.Given.Add(name);
            arguments.Set(name, parsed.Arguments.Required(name));
        }

        var selector = SelectorOf(task ?? services[0]);
        var withoutMode = parsed with { Arguments = arguments };
        return Template.Escape(ActionFormatter.WithSelectors(withoutMode, [selector]));
    }

    private static string SelectorOf(TaskIdentity task)
    {
        var own = Selector.Of(task.Selector);
        var running = FieldCondition.Of(TargetField.State, "RUNNING");
        return new Selector(own.Kind, own.Names, own.Fields.Add(running)).ToStringWithParentheses();
    }
}
