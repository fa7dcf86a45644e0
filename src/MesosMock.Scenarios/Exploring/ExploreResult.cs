using static MesosMock.Scenarios.Reports.TerminalLines;

namespace MesosMock.Scenarios.Exploring;

/// <summary>What came of a run of <c>explore</c>.</summary>
/// <param name="Facts">The framework.</param>
/// <param name="Bursts">How many bursts got a verdict.</param>
/// <param name="Findings">One for each cause.</param>
internal sealed record ExploreResult(
    FrameworkFacts Facts, int Bursts, IReadOnlyList<ExploreFinding> Findings)
{
    /// <summary>How many failed bursts did not fail again.</summary>
    public int Unconfirmed { get; init; }

    /// <summary>The troubles that never had an effect.</summary>
    public IReadOnlyList<string> Unreached { get; init; } = [];

    public int ExitCode => Facts.Seen.Info is null ? ExitCodes.NotReachable
        : Findings.Count > 0 ? ExitCodes.Refused
        : Bursts == 0 || Unconfirmed > 0 ? ExitCodes.Broken
        : ExitCodes.Good;

    /// <param name="again">The words of the command that runs the file of a finding.</param>
    public IEnumerable<string> Summarize(Func<ExploreFinding, IEnumerable<string>> again) =>
    [
        "",
        $"{Counts.Of(Findings.Count, "finding")} in {Counts.Of(Bursts, "burst")}",
        .. Findings.SelectMany(finding => finding.Explain().Concat(Again(Indent, again(finding)))),
        .. Notes().OfType<string>().SelectMany(note => Wrap("", note).Prepend("")),
    ];

    // Why the framework was never steady has been told when that was seen.
    private string?[] Notes() => Facts.AbortReason is not null ? []
        : Facts.FindUnmetNeed(Needs.Tasks) is { } lack ? [lack]
        :
        [
            Unconfirmed > 0
                ? $"{Counts.Of(Unconfirmed, "burst")} failed once, and not again"
                : null,
            Unreached.Count > 0
                ? $"never reached (not drawn, or without effect): {string.Join(", ", Unreached)}"
                : null,
            "faults that are never injected, since a correct framework may fail with them, or "
                + "they need another setup: "
                + string.Join(", ", Trouble.UnusedFaults),
        ];
}

/// <summary>A burst that fails, as small as it could be made.</summary>
/// <param name="Number">The number of the burst that it was shrunk from.</param>
/// <param name="Burst">What is left of that.</param>
/// <param name="Result">Its verdict.</param>
/// <param name="File">The same as a scenario file.</param>
internal sealed record ExploreFinding(int Number, Burst Burst, CheckResult Result, string File)
{
    /// <summary>How many bursts failed with its cause.</summary>
    public int Bursts { get; init; }

    /// <summary>How often its file was run; 0 if the run was interrupted before.</summary>
    public int Runs { get; init; }

    public int Failures { get; init; }

    public string FileName => $"burst-{Number}.toml";

    /// <summary>The file with a comment that says what it shows.</summary>
    public string Text =>
        string.Concat(Wrap("# ", $"{Burst}: {Result.Sentence}. {Repetition}")
            .Select(line => $"#{line[1..]}\n")) + File;

    private string Repetition => Runs == 0
        ? "The run was interrupted before the file was tried."
        : $"The file failed in {Failures} of {Runs} runs.";

    public IEnumerable<string> Explain() =>
    [
        "",
        .. Wrap($"{Result.Word.ToUpperInvariant(),-9}", $"{Burst}: {Result.Sentence}"),
        .. Burst.Parts.Where(part => part.Trouble.StopsProcess).SelectMany(part =>
            Wrap(Indent, $"{part.Trouble.Name} stops its process: {part.Trouble.Step.Text}")),
        .. GradeText.Evidence(Result),
        .. Wrap(Indent, $"{Counts.Of(Bursts, "burst")} failed like this. {Repetition} The "
            + $"framework's output is in {Result.Check.Id}.log."),
    ];
}
