namespace MesosMock.Scenarios.Running;

/// <summary>The verdicts of a scenario's steps so far, with their evidence.</summary>
internal sealed class StepResults(
    IScenarioHost host, IClusterJournal journal, TestedFramework subject)
{
    private readonly Dictionary<string, StepResult> _results = [];

    public IEnumerable<StepResult> All => _results.Values;

    /// <summary>The steps that <see cref="ScenarioEnd"/> has added.</summary>
    public List<Step> Implied { get; } = [];

    /// <summary>Reports a result, and keeps it if it is the step's worst so far.</summary>
    public void Record(StepResult result)
    {
        result = WithStall(result);
        host.Report(result);
        var earlier = _results.GetValueOrDefault(result.Step.Number);
        if (earlier is null
            || StepVerdict.RankOf(result.Judgement) > StepVerdict.RankOf(earlier.Judgement))
        {
            _results[result.Step.Number] = result;
        }
        else if (StepVerdict.RankOf(result.Judgement) == StepVerdict.RankOf(earlier.Judgement)
            && result.Unverified.Except(earlier.Unverified).Any())
        {
            string[] unverified = [.. earlier.Unverified.Union(result.Unverified)];
            _results[result.Step.Number] =
                result with { Judgement = result.Judgement with { Unverified = unverified } };
        }
    }

    /// <returns>Null if the step has no verdict yet.</returns>
    public StepResult? Find(Step step) => _results.GetValueOrDefault(step.Number);

    /// <summary>Records how many repetitions of a step with <c>every</c> ran, and how many were
    /// refused.</summary>
    public void NoteRounds(Step step, int rounds, int refused, string reason)
    {
        var note = $"{rounds} rounds";
        if (refused > 0)
        {
            note += $"; {refused} refused, the last: {reason}";
        }

        _results[step.Number] = _results[step.Number] with { Details = [note] };
    }

    /// <summary>The evidence from a journal entry on, including that entry.</summary>
    public IReadOnlyList<Evidence> EvidenceSince(long since) =>
        new JournalCursor(journal, after: Math.Max(0, since - 1)).ReadEvidence(tasks: []);

    /// <summary>The scenario's result, without the lint findings.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="firstEntry">The last entry before the scenario.</param>
    /// <param name="skip">Creates the result for a step that has no result.</param>
    public ScenarioResult Close(Scenario scenario, long firstEntry, Func<Step, StepResult> skip)
    {
        var hasFailed = _results.Values.Any(step => step.Verdict == Verdict.Fail);
        var timeline = hasFailed ? subject.MarkDamage() : subject.Timeline;
        var damaged =
            timeline.Lanes.Where(lane => lane is { Kind: LaneKind.Task, Damage: not null });
        var steps = scenario.AllSteps.Concat(Implied).Select(step => Find(step) ?? skip(step));
        var cursor = new JournalCursor(journal, after: firstEntry);
        return new ScenarioResult(scenario, [.. steps])
        {
            Framework = subject.Describe(),
            Standstill = subject.Standstill,
            Timeline = timeline,
            Evidence = cursor.ReadEvidence([.. damaged.Select(lane => lane.Name)]),
        };
    }

    private StepResult WithStall(StepResult result)
    {
        if (subject.FindStall() is not { } stall)
        {
            return result;
        }

        var weighed = StepVerdict.AfterStall(result.Judgement, stall);
        if (weighed.OutsideCause is not { } doubt)
        {
            return result;
        }

        return result with
        {
            Judgement = weighed.Judgement,
            Details = [$"unclear: {doubt.Text}", .. result.Details],
        };
    }
}
