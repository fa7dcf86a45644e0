using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Running;

/// <summary>The variables of a running scenario.</summary>
/// <param name="given">Those of its file.</param>
/// <param name="subject">Knows the ready-made ones.</param>
internal sealed partial class ScenarioVariables(
    IReadOnlyDictionary<string, string> given, FrameworkUnderTest subject)
{
    private readonly Dictionary<string, string> _values = new(given);

    public void Set(string name, long number) => _values[name] = $"{number}";

    /// <summary>The ready-made variables of a step that have no value yet.</summary>
    /// <param name="step">The step.</param>
    /// <param name="withLines">Whether those of its action lines count.</param>
    public IEnumerable<string> FindOpen(Step step, bool withLines = true) =>
        (withLines ? step.Lines : []).Concat(step.Counts.Select(count => count.Value))
            .Append(step.Expression ?? "").Append(step.Following ?? "").Append(step.Because ?? "")
            .SelectMany(Template.NamesIn)
            .Where(name => Template.ReadyMade.Contains(name) && !_values.ContainsKey(name));

    /// <summary>Gives a ready-made variable its value for the rest of the run.</summary>
    /// <returns>Whether it has one by now.</returns>
    public bool TryFix(string name) =>
        subject.Find(name) is { } value && _values.TryAdd(name, value);

    public string Fill(string text) => Template.Fill(text, _values.GetValueOrDefault);

    /// <summary>The journal knows a framework by its name, and a selector does, too.</summary>
    public string FillExpression(string text) => Fill(FrameworkField().Replace(
        text,
        _ => $"framework={(subject.Name is [_, ..] name ? NoLetter().Replace(name, "?") : "*")}"));

    [GeneratedRegex("""\bframework\s*=\s*\{framework\}""")]
    private static partial Regex FrameworkField();

    [GeneratedRegex("[^A-Za-z0-9_.-]")]
    private static partial Regex NoLetter();
}
