using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Running;

/// <summary>The variables of a running scenario.</summary>
/// <param name="given">The variables from the scenario file.</param>
/// <param name="subject">Provides the built-in variables.</param>
internal sealed partial class ScenarioVariables(
    IReadOnlyDictionary<string, string> given, TestedFramework subject)
{
    private readonly Dictionary<string, string> _values = new(given);

    public void Set(string name, long number) => _values[name] = $"{number}";

    /// <summary>Forgets the chosen target task, so that a check that targets a task category hits
    /// the replacement next, and a check of jobs another job.</summary>
    public void ForgetVictim()
    {
        if (subject.Assumptions.Victim is not null || subject.IsCheckOfJobs)
        {
            _values.Remove(Template.Task);
        }
    }

    /// <summary>The built-in variables of a step that have no value yet.</summary>
    /// <param name="step">The step.</param>
    /// <param name="withLines">Whether to include the variables in the step's action lines.</param>
    public IEnumerable<string> FindUnresolved(Step step, bool withLines = true)
    {
        var counted = withLines ? step : step with { Lines = [] };
        var names = counted.Templates.SelectMany(Template.NamesIn);
        return names.Where(name => Template.BuiltIn.Contains(name) && !_values.ContainsKey(name));
    }

    /// <summary>Gives the built-in variables of a step their values, in order.</summary>
    /// <returns>False as soon as a variable has no value yet.</returns>
    public bool TryResolveAll(Step step, bool withLines) =>
        FindUnresolved(step, withLines).All(TryResolve);

    /// <summary>Resolves a built-in variable, which then keeps its value for the rest of the
    /// scenario.</summary>
    /// <returns>Whether this call gave the variable a value.</returns>
    public bool TryResolve(string name) =>
        subject.Find(name) is { } value && _values.TryAdd(name, value);

    public string Fill(string text) => Template.Fill(text, _values.GetValueOrDefault);

    /// <summary>Like <see cref="Fill"/>, but <c>framework={framework}</c> gets the name instead of
    /// the id, since the journal has only names. "my app" becomes the glob <c>my?app</c>.</summary>
    public string FillExpression(string text)
    {
        var glob = string.IsNullOrEmpty(subject.Name)
            ? "*"
            : SpecialCharacter().Replace(subject.Name, "?");
        return Fill(FrameworkField().Replace(text, $"framework={glob}"));
    }

    [GeneratedRegex("""\bframework\s*=\s*\{framework\}""")]
    private static partial Regex FrameworkField();

    [GeneratedRegex("[^A-Za-z0-9_.-]")]
    private static partial Regex SpecialCharacter();
}
