namespace MesosMock.Scenarios.Grading;

/// <summary>A step of a check, whose time limits may depend on the framework.</summary>
/// <param name="Step">The step without its time limits.</param>
internal sealed record CheckStep(Step Step)
{
    /// <summary>The placeholder in a <c>because</c> text for the number of journal entries that the
    /// step's expression counted.</summary>
    public const string CountPlaceholder = "{count}";

    public const string Steady = WaitParser.SteadyWord;

    /// <summary>Waits for <c>steady</c> at the end of a round of the check.</summary>
    public static CheckStep Recovery { get; } =
        Expect(Steady, TimeLimit.Prompt) with { Late = TimeLimit.Timeout, AwaitsRecovery = true };

    /// <summary>The harm that a failure of the step shows.</summary>
    public Damage Damage { get; init; } = Damage.Wrong;

    /// <summary>The time limit in the step's <c>within</c> key; null for the default.</summary>
    public TimeLimit? Within { get; init; }

    /// <summary>The time limit in the step's <c>late</c> key; null for none.</summary>
    public TimeLimit? Late { get; init; }

    /// <summary>The order of the keys in the check's file, which <c>--show</c> keeps.</summary>
    public IReadOnlyList<string> KeyOrder { get; init; } = [];

    /// <summary>The step's <c>because</c>, if that has <see cref="CountPlaceholder"/>; else null.
    /// It must have no other variable.</summary>
    public string? BecauseWithCount { get; init; }

    /// <summary>Roughly how long the step takes. Only steps read from a check's file have an
    /// estimate.</summary>
    public TimeSpan Estimate { get; init; }

    /// <summary>Whether the step waits for the first running task after a start.</summary>
    public bool AwaitsFirstTask { get; init; }

    public bool AwaitsRecovery { get; private init; }

    /// <summary>Whether the step waits for the retry of a batch framework's task.</summary>
    public bool AwaitsRetry { get; init; }

    /// <summary>Whether this <c>need</c> follows the recovery of jobs, since only their ends show
    /// the harm that leaves it unmet.</summary>
    public bool IsLastForJobs { get; init; }

    /// <summary>The words in which the console suggests the step's action as an experiment; null if
    /// it does not. The action must leave the cluster all its agents.</summary>
    public string? Suggested { get; init; }

    public Predicate<FrameworkFacts> Fits { get; init; } = _ => true;

    public bool IsCrash => Step.Verb == Verb.Crash;

    /// <summary>Whether the step waits for the replacement of an unreachable task.</summary>
    public bool AwaitsReplacement => Uses(CheckFile.ReplacementLimit);

    /// <summary>The step's actions, with sample values for variables.</summary>
    public IEnumerable<ParsedAction> Actions => Step.Lines
        .Select(line => ActionLines.Parse(Template.Fill(line, _ => Template.SampleValue)))
        .OfType<ParsedAction>();

    public static CheckStep Do(string line) => new(new Step(Verb.Do) { Lines = [line] });

    public static CheckStep Sleep(TimeSpan time) => new(new Step(Verb.Sleep) { After = time });

    public static CheckStep Never(string expression) => Watch(Verb.Never, expression, within: null);

    public static CheckStep Wait(string expression, TimeLimit within) =>
        Watch(Verb.Wait, expression, within);

    public static CheckStep Need(string expression, TimeLimit within) =>
        Watch(Verb.Need, expression, within);

    public static CheckStep Expect(string expression, TimeLimit within) =>
        Watch(Verb.Expect, expression, within);

    public CheckStep After(TimeSpan time) => this with { Step = Step with { After = time } };

    public CheckStep Because(string reason) => this with { Step = Step with { Because = reason } };

    public CheckStep Named(string id) => this with { Step = Step with { Id = id } };

    public CheckStep Since(string id) => this with { Step = Step with { Since = id } };

    public CheckStep Optional() => this with { Step = Step with { IsOptional = true } };

    /// <summary>Makes the step's actions hit the one task that the check has chosen.</summary>
    public CheckStep AimedAtOwnTask()
    {
        var lines = Step.Lines
            .Select(line => TaskSelectors.Edit(line, _ => [TaskSelectors.OwnTask]));
        return this with { Step = Step with { Lines = [.. lines] } };
    }

    public CheckStep OtherwiseWeak() => this with { Step = Step with { Otherwise = Verdict.Weak } };

    /// <summary>Whether the step is sure to run the action of this name.</summary>
    public bool Runs(string action) =>
        !Step.IsOptional && Actions.Any(parsed => parsed.Action.Info.Name == action);

    public bool Uses(string variable) => Within?.Variable == variable
        || Late?.Variable == variable
        || Step.Templates.SelectMany(Template.NamesIn).Contains(variable);

    private static CheckStep Watch(Verb verb, string expression, TimeLimit? within) =>
        new(new Step(verb) { Expression = expression }) { Within = within };
}

/// <summary>A fixed time, or a variable that <see cref="CheckFile"/> sets for each framework.
/// </summary>
/// <param name="Time">The fixed time.</param>
/// <param name="Variable">The variable's name; null for a fixed time.</param>
internal readonly record struct TimeLimit(TimeSpan Time, string? Variable)
{
    public const string PromptName = "prompt";
    public const string TimeoutName = "timeout";

    /// <summary>How long the framework's recovery may take before it is judged slow.</summary>
    public static TimeLimit Prompt => Named(PromptName);

    /// <summary>How long the framework's recovery may take before the step times out.</summary>
    public static TimeLimit Timeout => Named(TimeoutName);

    public static implicit operator TimeLimit(TimeSpan time) => new(time, Variable: null);

    public static TimeLimit Named(string variable) => new(TimeSpan.Zero, variable);
}
