using static MesosMock.Scenarios.Reports.TerminalLines;

namespace MesosMock.Scenarios.Exploring;

/// <summary>The result of a run of <c>explore</c>.</summary>
/// <param name="Facts">The framework.</param>
/// <param name="Sequences">How many sequences got a verdict.</param>
/// <param name="Findings">One finding for each cause.</param>
internal sealed record ExploreResult(
    FrameworkFacts Facts, int Sequences, IReadOnlyList<ExploreFinding> Findings)
{
    /// <summary>How many of the sequences could not be judged, or did not apply.</summary>
    public int Undecided { get; init; }

    /// <summary>How many failing fault sequences did not fail again when rerun.</summary>
    public int Unconfirmed { get; init; }

    /// <summary>The faults that never had an effect.</summary>
    public IReadOnlyList<string> Unreached { get; init; } = [];

    public RunOutcome Outcome
    {
        get
        {
            if (Facts.Seen.Info is null)
            {
                return RunOutcome.NoFramework;
            }

            if (Findings.Count(finding => !finding.Result.IsAsked) is > 0 and var failures)
            {
                return RunOutcome.Failed($"the search has {Counts.Of(failures, "finding")}");
            }

            if (Findings.Count + Unconfirmed is > 0 and var unclear)
            {
                return RunOutcome.OfUnclear("finding", unclear);
            }

            var judged = Sequences - Undecided;
            return judged == 0
                ? RunOutcome.Unclear(
                    $"{RunOutcome.NothingTested}: no sequence could judge the framework")
                : RunOutcome.Passed($"{Counts.Of(judged, "sequence")} judged, and none failed");
        }
    }

    /// <param name="commandFor">The command that runs the file of a finding; null
    /// if the file could not be written, which is then printed.</param>
    public IEnumerable<string> Summarize(Func<ExploreFinding, PrintedCommand?> commandFor)
    {
        List<string> lines =
            ["", $"{Counts.Of(Findings.Count, "finding")} in {Counts.Of(Sequences, "sequence")}"];
        foreach (var finding in Findings)
        {
            lines.AddRange(finding.Explain());
            var command = commandFor(finding);
            lines.AddRange(command is null ? finding.Text.Split('\n') : Again(Indent, command));
        }

        foreach (var note in Notes())
        {
            lines.Add("");
            lines.AddRange(Wrap("", note));
        }

        return lines;
    }

    private List<string> Notes()
    {
        // The reason for an abort was printed when it happened.
        if (Facts.AbortReason is not null)
        {
            return [];
        }

        if (Facts.FindUnmetNeed(Needs.Tasks) is { } lack)
        {
            return [lack];
        }

        var notes = new List<string>();
        if (Unconfirmed > 0)
        {
            notes.Add($"{Counts.Of(Unconfirmed, "sequence")} failed once, and not again");
        }

        if (Unreached.Count > 0)
        {
            var names = string.Join(", ", Unreached);
            notes.Add($"never reached (not drawn, or without effect): {names}");
        }

        notes.Add("faults that are never injected, since a correct framework may fail with them, "
            + $"or they need another setup: {string.Join(", ", ExploreFault.UnusedFaults)}");
        return notes;
    }
}

/// <summary>A failing fault sequence, shrunk as far as possible.</summary>
/// <param name="Number">The number of the original sequence.</param>
/// <param name="Sequence">The sequence after shrinking.</param>
/// <param name="Result">The sequence's verdict.</param>
/// <param name="File">The sequence as a scenario file.</param>
internal sealed record ExploreFinding(
    int Number, FaultSequence Sequence, CheckResult Result, string File)
{
    /// <summary>How many sequences failed with this finding's cause.</summary>
    public int Sequences { get; init; }

    /// <summary>How often the finding's scenario file was run; 0 if <c>explore</c> was interrupted
    /// first.</summary>
    public int Runs { get; init; }

    public int Failures { get; init; }

    /// <summary>The text of the finding's scenario file, with a comment that says what it
    /// shows.</summary>
    public string Text
    {
        get
        {
            // Each line is indented by two spaces, of which the first becomes a #.
            var lines = Wrap("  ", $"{Sequence}: {Result.Sentence}. {Repetition}");
            return string.Concat(lines.Select(line => $"#{line[1..]}\n")) + File;
        }
    }

    /// <summary>The predicate of a sentence about a run that shows the finding.</summary>
    public string Outcome => Result.IsAsked ? "showed a difference" : "failed";

    private string Repetition => Runs == 0
        ? "The run was interrupted before the file was tried."
        : $"The file {Outcome} in {Failures} of {Runs} runs.";

    public IEnumerable<string> Explain() =>
    [
        "",
        .. Wrap($"{Result.Word.ToUpperInvariant(),-9}", $"{Sequence}: {Result.Sentence}"),
        .. Sequence.Faults.Where(fault => fault.StopsProcess).SelectMany(ExplainStop),
        .. GradeText.Evidence(Result),
        .. Result.QuestionLines.SelectMany(line => Wrap(Indent, line)),
        .. Wrap(Indent, $"{Counts.Of(Sequences, "sequence")} {Outcome} like this. {Repetition} "
            + $"The framework's output is in {Result.Check.Id}.log."),
    ];

    private static IEnumerable<string> ExplainStop(ExploreFault fault) =>
        Wrap(Indent, $"{fault.Name} stops its process: {CheckStepWriter.Write(fault.Step)}");
}
