namespace MesosMock.Scenarios.Files;

/// <summary>Reads the steps of a file in their order, with action lines and expressions.</summary>
/// <param name="file">Collects names and mistakes.</param>
/// <param name="hasLinter">Whether the cluster has a linter.</param>
/// <param name="isLearned">Whether the framework's healthy state has already been learned.</param>
/// <param name="design">Has the time limit for <c>steady</c>.</param>
internal sealed class StepReader(
    ScenarioFile file, bool hasLinter, bool isLearned, FrameworkDesign design)
{
    public const string TogetherKey = "together";
    public const string PlacementKey = "placement";
    public const string AwaitLintKey = "await_lint";

    private const string StepKey = "step";
    private const string CountStart = "count(";
    private const double Median = 0.5;
    private const int TogetherMax = 1_000_000;

    // A short recovery timeout must not shorten the time that the framework has to start.
    private static readonly TimeSpan StartTime = TimeSpan.FromMinutes(1);

    private static readonly string[] ForAll = ["after", "at", "id", AwaitLintKey];
    private static readonly string[] ForExpressions = ["since", "because"];

    // The step verbs and their allowed keys, in the order of the enum Verb.
    private static readonly (string Verb, string[] Keys)[] Verbs =
    [
        ("do",
        [
            "when", "every", "times", "within", "down", "optional", TogetherKey, PlacementKey,
            .. ForExpressions, ShownKeys.Say, ShownKeys.Pane,
        ]),
        ("wait", ["within", "hold", .. ForExpressions]),
        ("need", ["within", .. ForExpressions]),
        ("expect", ["within", "late", "hold", "otherwise", .. ForExpressions]),
        ("never", ["until", "otherwise", .. ForExpressions]),
        ("let", []),
        ("repeat", [StepKey]),
        ("crash", ["trigger", "following", "down", "within", "optional", "because"]),
    ];

    private static readonly string[] VerbNames = [.. Verbs.Select(form => form.Verb)];

    private static readonly string[] AllKeys =
    [
        .. VerbNames,
        .. ForAll,
        .. Verbs.SelectMany(form => form.Keys).Union(ShownKeys.All),
    ];

    private static readonly OptionType<string> Word = OptionTypes.Text("a name", _ => null);
    private static readonly OptionType<int> Rounds = OptionTypes.Integer(1, 1_000_000);
    private static readonly OptionType<int> TaskCount = OptionTypes.Integer(1, TogetherMax);
    private static readonly OptionType<int> JobNumber = OptionTypes.Integer(1, int.MaxValue);
    private static readonly OptionType<int> JobsOfPair = OptionTypes.Integer(0, 2);

    private static readonly OptionType<IReadOnlyList<int>> TaskCounts = OptionTypes.List(
        OptionTypes.Integer(0, TogetherMax), "the tasks of each agent, such as [2, 1]");

    private static readonly OptionType<IReadOnlyList<string>> AgentNames =
        OptionTypes.List(Word, "a list of agents, such as [\"S0\", \"S1\"]");

    private static readonly OptionType<Verdict> Otherwise =
        OptionTypes.Choice(("fail", Verdict.Fail), ("weak", Verdict.Weak));

    // For each step ID, the number of "until" keys that precede it.
    private readonly Dictionary<string, int> _ids = [];
    private readonly List<(ScenarioTable Table, string Id)> _untils = [];
    private bool _isDisturbed;
    private bool _isLearned = isLearned;

    /// <inheritdoc cref="ScenarioOverrides.Talk"/>
    public TalkNames? Talk { get; init; }

    public static string SelectorOfCount(string count) => count[CountStart.Length..^1];

    public IReadOnlyList<Step> ReadAll(ScenarioTable root)
    {
        var steps = ReadSteps(root, "");
        var open = _untils.Where((until, index) => index >= _ids.GetValueOrDefault(until.Id));
        foreach (var (table, id) in open)
        {
            var needsAdvice = !_ids.ContainsKey(id) && !file.IsFull;
            var suggestion = needsAdvice ? NearestName.Suggest(id, _ids.Keys) : "";
            table.Report("until", $"until: no later step has the id \"{id}\"{suggestion}");
        }

        return steps;
    }

    private List<Step> ReadSteps(ScenarioTable parent, string prefix)
    {
        var value = parent.Find(StepKey);
        if (value is TomlUnreadable)
        {
            return [];
        }

        var items = (value as TomlArray)?.Items ?? [];
        var areAllTables = items.TrueForAll(item => item is TomlTable or TomlUnreadable);
        if (items.Count == 0 || !areAllTables)
        {
            parent.Report(
                StepKey, "steps are missing; allowed: step = [{…}, {…}] or tables [[step]]");
            return [];
        }

        var steps = new List<Step>();
        foreach (var (index, item) in items.Index())
        {
            if (item is not TomlTable table)
            {
                continue;
            }

            var number = $"{prefix}{index + 1}";
            var step = Read(new ScenarioTable(file, table, $"step {number}: "), number);
            if (step is { Verb: Verb.Show } && Talk is null)
            {
                file.ShownOnly.Add(step);
            }
            else if (step is not null)
            {
                steps.Add(step);
            }
        }

        return steps;
    }

    private Step? Read(ScenarioTable table, string number)
    {
        var areAllKeysKnown = table.RefuseOthersThan(AllKeys);
        string[] verbs = [.. table.Keys.Where(key => VerbNames.Contains(key))];
        var shown = ShownKeys.Read(table, Talk);
        if (verbs is [] && shown is not null)
        {
            ShownKeys.RefuseBeside(table, AllKeys);
            return new(Verb.Show) { Number = number, Line = table.Line, Shown = shown };
        }

        if (verbs.Length > 1)
        {
            table.Report(
                verbs[1], $"{verbs[0]} and {verbs[1]} cannot be combined; a step has one verb");
        }
        else if (verbs.Length == 0 && areAllKeysKnown)
        {
            var known = VerbNames.Concat(ShownKeys.All);
            table.Report("", $"has no verb; allowed: {string.Join(", ", known)}");
        }

        // A step without a verb is read as a "do" step, so that its other mistakes are found, too.
        var verbIndex = Array.FindIndex(VerbNames, name => verbs.Contains(name));
        var verb = verbIndex < 0 ? Verb.Do : (Verb)verbIndex;
        var step = ReadTimes(table, new Step(verb) { Number = number, Line = table.Line });
        step = ReadLinks(table, step);
        if (verbs.Length != 1)
        {
            // Register the id even of an invalid step, since other steps may refer to it.
            RegisterId(table, step);
            return null;
        }

        CheckKeys(table, step);

        // The tasks that the first action finds after a wait are the healthy state.
        _isLearned |= !_isDisturbed && (verb == Verb.Wait || table.Find("when") is not null);
        step = ReadVerb(table, step, verbs[0]);
        var hasOwnLimit = table.Find("within") is not null || step.Late is not null;
        if (step.IsOnlySteady && !hasOwnLimit && design.Timeout is { } timeout)
        {
            var rest = step.Verb == Verb.Expect ? FrameworkDesign.CalmTimeDefault : StartTime;
            step = step with { Within = timeout + rest, HasStatedTimeout = true };
        }

        var id = RegisterId(table, step);
        return StepNeeds.AddTo(step with { Id = id, Shown = shown }, file.Variables);
    }

    private static Step ReadTimes(ScenarioTable table, Step step) => step with
    {
        After = table.ReadDuration("after"),
        At = table.ReadDuration("at"),
        AwaitLint = table.ReadDuration(AwaitLintKey) ?? TimeSpan.Zero,
        Within = table.ReadDuration("within") ?? Step.WithinDefault,
        Late = table.ReadDuration("late"),
        Down = table.ReadDuration("down") ?? TimeSpan.Zero,
        IsOptional = table.TryRead("optional", OptionTypes.Boolean, out var optional) && optional,
        Hold = table.ReadDuration("hold") ?? TimeSpan.Zero,
        Every = ReadInterval(table),
        Times = ReadRounds(table, step.Verb),
        Otherwise = table.TryRead("otherwise", Otherwise, out var worst) ? worst : Verdict.Fail,
    };

    private static DurationDistribution? ReadInterval(ScenarioTable table) =>
        table.RequireUnit("every") && table.TryRead("every", OptionTypes.Distribution, out var time)
            ? time
            : null;

    private static int? ReadRounds(ScenarioTable table, Verb verb)
    {
        var key = verb == Verb.Repeat ? "repeat" : "times";
        return table.TryRead(key, Rounds, out var count) ? count : null;
    }

    private Step ReadLinks(ScenarioTable table, Step step)
    {
        if (table.TryRead("since", Word, out var since) && !_ids.ContainsKey(since))
        {
            table.Report("since", $"since: no earlier step has the id \"{since}\""
                + NearestName.Suggest(since, file.IsFull ? [] : _ids.Keys));
        }

        return step with
        {
            Since = since,
            Until = table.TryRead("until", Word, out var until) ? until : null,
            Because = ReadText(table, "because", table.Find("because"), check: _ => null),
        };
    }

    /// <returns>The id of the step; null without one.</returns>
    private string? RegisterId(ScenarioTable table, Step step)
    {
        if (table.TryRead("id", Word, out var id))
        {
            AddName(table, "id", id);
            _ids[id] = _untils.Count;
        }

        if (step.Until is { } until)
        {
            _untils.Add((table, until));
        }

        return id;
    }

    private static void CheckKeys(ScenarioTable table, Step step)
    {
        var (verb, own) = Verbs[(int)step.Verb];
        var verbSpecificKeys = table.Keys.Intersect(AllKeys).Except([verb, .. ForAll]);
        var isDoWithoutWhen = step.Verb == Verb.Do && table.Find("when") is null;
        foreach (var key in verbSpecificKeys)
        {
            var problem = key switch
            {
                ShownKeys.Bug => $"bug and {verb} cannot be combined; a step has one verb",
                _ when !own.Contains(key) =>
                    $"{key} does not go with {verb}; it is for {ListVerbsWith(key)}",
                PlacementKey when table.Find(TogetherKey) is null => "placement needs together",
                "within" when table.Find(TogetherKey) is not null => null,
                "within" or "since" or "because" when isDoWithoutWhen =>
                    $"{key} needs a when in a step with do",
                "times" when table.Find("every") is null => "times needs every",
                "late" when step.Late <= step.Within =>
                    $"late must be longer than within, {DurationText.Format(step.Within)}",
                "every" when step.Every?.Sample(Median) == TimeSpan.Zero =>
                    "every must be above 0s",
                _ => null,
            };
            if (problem is not null)
            {
                table.Report(key, problem);
            }
        }
    }

    private static string ListVerbsWith(string key) =>
        string.Join(", ", Verbs.Where(form => form.Keys.Contains(key)).Select(form => form.Verb));

    private Step ReadVerb(ScenarioTable table, Step step, string verb) => step.Verb switch
    {
        Verb.Do => ReadDo(table, step),
        Verb.Crash => ReadCrash(table, step),
        Verb.Let => step with { Counts = [.. ReadCounts(table)] },
        Verb.Repeat => step with { Steps = ReadSteps(table, $"{step.Number}.") },
        _ => step with { Expression = ReadExpression(table, verb) },
    };

    private Step ReadDo(ScenarioTable table, Step step)
    {
        step = step with { Expression = ReadExpression(table, "when") };
        step = ReadLines(table, step, "do");

        var hasDown = table.Find("down") is not null;
        if (step.Lines.Contains(Step.Pause) && !hasDown)
        {
            table.Report("do", "pause needs its time, as in down = \"20s\"");
        }
        else if (hasDown && step.Lines.Count > 0 && !step.Lines.Any(Step.IsStop))
        {
            table.Report("down", "down needs restart or pause in a step with do");
        }

        return ReadTogether(table, step);
    }

    private Step ReadTogether(ScenarioTable table, Step step)
    {
        if (ReadTaskCounts(table) is not { } together || step.Lines is [])
        {
            return step;
        }

        var action = step is { Lines: [var line], Every: null }
            ? ActionLines.Parse(Template.Fill(line, ValueOf))
            : null;
        if (action is null || !(action.FailsAgents() || action.EndsTasks))
        {
            table.Report(
                TogetherKey,
                "together needs one failure of agents or tasks, such as agents kill or tasks kill");
        }
        else if (action.DrawsTargets())
        {
            table.Report(TogetherKey, "together chooses the targets, so it needs --mode all");
        }

        return step with { Together = together, Placement = ReadPlacement(table, step) };

        string ValueOf(string name) => file.Variables.GetValueOrDefault(name, Template.SampleValue);
    }

    private static Together? ReadTaskCounts(ScenarioTable table)
    {
        if (table.Find(TogetherKey) is not TomlArray)
        {
            return table.TryRead(TogetherKey, TaskCount, out var tasks) ? new([tasks]) : null;
        }

        if (!table.TryRead(TogetherKey, TaskCounts, out var counts))
        {
            return null;
        }

        if (counts.Sum(count => (long)count) is < 1 or > TogetherMax)
        {
            table.Report(TogetherKey, $"together needs 1 to {TogetherMax} tasks in all");
            return null;
        }

        return new(counts);
    }

    private Placement? ReadPlacement(ScenarioTable parent, Step step)
    {
        if (parent.Table(PlacementKey) is not { } given)
        {
            return null;
        }

        var table = new ScenarioTable(file, given, $"step {step.Number}: {PlacementKey}: ");
        if (table.RefuseOthersThan([Placement.AgentsKey, Placement.FromJobKey, Placement.JobsKey]))
        {
            table.Require(Placement.AgentsKey, AgentNames);
        }

        var fromJob = table.TryRead(Placement.FromJobKey, JobNumber, out var number) ? number : 1;
        int? jobs = table.TryRead(Placement.JobsKey, JobsOfPair, out var count) ? count : null;
        if (!table.TryRead(Placement.AgentsKey, AgentNames, out var agents))
        {
            return null;
        }

        if (agents is [])
        {
            table.Report(Placement.AgentsKey, "agents needs at least one agent");
        }

        return new([.. agents.Distinct()], fromJob) { Jobs = jobs };
    }

    private Step ReadCrash(ScenarioTable table, Step step)
    {
        var point = ReadExpression(table, "crash");
        if (point is not null && !CrashPoint.IsValid(point))
        {
            table.Report("crash", "crash: must be one call or event, such as \"call(ACCEPT)\"");
        }

        step = step with { Expression = point, Following = ReadExpression(table, "following") };
        _isDisturbed = true;
        step = ReadLines(table, step, "trigger");
        if (step.Lines.FirstOrDefault(Step.IsStop) is { } stop)
        {
            table.Report("trigger", $"trigger: {stop} needs a step of its own, before the crash");
        }

        return step;
    }

    private Step ReadLines(ScenarioTable table, Step step, string key)
    {
        var given = table.Find(key);
        TomlValue?[] values = [given];
        if (given is TomlArray array && array.Items.Count > 0)
        {
            values = [.. array.Items];
        }

        List<string> lines = [];
        foreach (var item in values)
        {
            if (ReadText(table, key, item, FindProblem) is { } text)
            {
                var restart = ActionLines.Parse(ActionOfRestart(text) ?? "");
                lines.Add(restart is null ? text : Step.RestartFor(restart));
            }
        }

        _isDisturbed |= lines.Any(line => line != Step.Work);
        return step with { Lines = lines };

        // The step "restart" has the options of the action.
        static string? ActionOfRestart(string line) =>
            line.Split(' ')[0] == Step.Restart ? $"{SchedulerActions.Noun} {line}" : null;

        string? FindProblem(string line)
        {
            var restart = ActionOfRestart(line);
            var isOfStep = restart is not null || line is Step.Work or Step.Pause;
            if (isOfStep && !values.OfType<TomlString>().Any(value => value.Value == line))
            {
                return $"{line} cannot come from a variable";
            }

            if (line is Step.Work or Step.Pause)
            {
                return null;
            }

            if (ActionLineParser.Parse(restart ?? line, out var parsed) is { } refusal)
            {
                return refusal.Message;
            }

            var info = parsed!.Action.Info; // not refused, so parsed
            if (info.Role == ActionRole.FreshCluster)
            {
                return $"{info.Name} would end the scenario's cluster; each run has a fresh one";
            }

            return ActionLines.FindDanger(line) ?? ActionLines.FindPairProblem(line, info);
        }
    }

    private string? ReadExpression(ScenarioTable table, string key) =>
        ReadText(table, key, table.Find(key), text => CheckExpression(key, text));

    /// <returns>The mistake in the expression; null for none.</returns>
    private string? CheckExpression(string key, string text)
    {
        if (!WaitExpression.TryParse(text, isOfScenario: true, out var parsed, out var error))
        {
            return error;
        }

        var words = parsed!.Words; // valid, so parsed
        if (parsed.NeedsLinter && !hasLinter)
        {
            return "lint(…) needs the linter, and [lint] enabled is false";
        }

        if (!words.Contains(WaitParser.SteadyWord))
        {
            return null;
        }

        if (key == "never")
        {
            return "steady cannot be used in a never: each do makes it false";
        }

        return LearnAndFindProblem(WaitParser.SteadyWord);
    }

    private IEnumerable<KeyValuePair<string, string>> ReadCounts(ScenarioTable table)
    {
        foreach (var entry in table.Table("let")?.Entries ?? [])
        {
            var text = ReadText(
                table, "let", entry.Value, filled => CheckCount(entry.Key, entry.Value, filled));
            AddName(table, "let", entry.Key);
            if (text is not null)
            {
                yield return KeyValuePair.Create(entry.Key, SelectorOfCount(text));
            }
        }
    }

    /// <returns>The mistake in a value of <c>let</c>; null for none.</returns>
    private static string? CheckCount(string name, TomlValue written, string filled)
    {
        var isCount = written is TomlString raw && IsCount(raw.Value) && IsCount(filled);
        if (!isCount)
        {
            return $"{name} must be a count, such as \"count(task(state=RUNNING))\"";
        }

        // Append a comparison, so that the count can be parsed as an expression.
        if (!WaitExpression.TryParse($"{filled} > 0", out _, out var expressionError))
        {
            return expressionError;
        }

        var isValid = Selector.TryParse(SelectorOfCount(filled), out _, out var selectorError);
        return isValid ? null : selectorError;
    }

    private static bool IsCount(string text) =>
        text.StartsWith(CountStart, StringComparison.Ordinal) && text.EndsWith(')');

    /// <summary>Reads a text whose variables are filled in while the scenario runs.</summary>
    /// <returns>The text as written in the file; null if it is missing or invalid.</returns>
    private string? ReadText(
        ScenarioTable table, string key, TomlValue? value, Func<string, string?> check)
    {
        if (value is null or TomlUnreadable)
        {
            return null;
        }

        if (value is not TomlString text)
        {
            table.Report(value.Span, $"{key} is {value.TypeName}; allowed: a text");
            return null;
        }

        if (table.Fill(key, text, isOfRun: true) is not { } filled)
        {
            return null;
        }

        var problem = check(filled);
        var builtIn = file.FindNamesWithoutValue(text.Value)
            .Where(name => !file.Names.Contains(name));
        if (problem is null && builtIn.Any(Template.IsReplicas))
        {
            problem = LearnAndFindProblem($"{{{Template.Replicas}}}");
        }

        if (problem is not null)
        {
            table.Report(text.Span, $"{key}: {problem}");
            return null;
        }

        return text.Value;
    }

    /// <returns>The error, if it is too late to learn the framework's healthy state.</returns>
    private string? LearnAndFindProblem(string word)
    {
        var isStated = design.Replicas is not null
            || (design.Healthy is not null && word == WaitParser.SteadyWord);
        var isLate = _isDisturbed && !_isLearned && !isStated;
        _isLearned = true;
        return isLate
            ? $"the first {word} learns the normal state, so it must come before the first do; "
                + "begin with { wait = \"steady\", within = \"60s\" }"
            : null;
    }

    private void AddName(ScenarioTable table, string key, string name)
    {
        if (file.FindNameProblem(name) is { } problem)
        {
            table.Report(key, $"{key}: {problem}");
        }

        file.Names.Add(name);
    }
}
