using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The option that says from which verdict on a run exits with 1.</summary>
/// <param name="tested">What gets the verdicts, such as <c>check</c>.</param>
internal sealed class FailOnOption(string tested)
{
    private static readonly TextType<Verdict> Type =
        TextTypes.Choice(("error", Verdict.Fail), ("warning", Verdict.Weak));

    public Option<string?> Option { get; } = TextOptions.Create(
        "--fail-on",
        "SEVERITY",
        $"What causes exit code 1: error (a failed {tested}; the default) or warning (a weak one, "
            + "too).");

    public Verdict Read(ParseResult line, List<string> problems) =>
        TextOptions.Read(line, Option, Type, problems) ?? Verdict.Fail;
}
