using MesosMock.Protocol.V1;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Running;

/// <summary>
/// Compares what a scenario file says of its story with the failures of one run, as a pure
/// function. The mock does not control the framework, so a run may miss the story's situation.
/// Names may differ in each run, so any piece of work may stand for one of the story.
/// </summary>
internal static class StoryComparison
{
    /// <param name="story">The file.</param>
    /// <param name="told">The failures that the framework was told of.</param>
    /// <param name="hits">What the steps with <c>together</c>, and the refused steps, have hit.
    /// </param>
    /// <param name="steps">The results of all steps.</param>
    public static StoryMatch Compare(
        Scenario story,
        IReadOnlyList<ToldFailure> told,
        IReadOnlyList<StepHit> hits,
        IReadOnlyList<StepResult> steps)
    {
        if (FindExcess(story, hits, steps) is { } excess)
        {
            return excess;
        }

        var counts = FailureCounts.Of(told);
        var lack = hits.Select(hit => FindLack(hit, counts)).FirstOrDefault(one => one is not null)
            ?? FindLackOfAgents(story, hits, counts)
            ?? FindLackOfStates(story, told);
        if (lack is not null)
        {
            return lack;
        }

        var clauses = hits.SelectMany(FindUnverified).Concat(story.Failed.FindUnverified(counts));
        return StoryMatch.Same with { Unverified = [.. clauses.Distinct()] };
    }

    /// <summary>Says that the steps so far have hit more than in the story; null if they have not.
    /// </summary>
    public static string? DescribeSurplus(Scenario story, List<StepHit> hits)
    {
        if (story.Told.Count == 0)
        {
            return null;
        }

        var (inRun, inStory) = SumHarm(hits);
        if (inRun.Agents > inStory.Agents)
        {
            return $"it hit {inRun.Agents} agents, the story only {inStory.Agents}";
        }

        return inRun.Tasks > inStory.Tasks
            ? $"it hit {inRun.Tasks} tasks, the story only {inStory.Tasks}"
            : null;
    }

    /// <summary>A framework with a limit of three tries rightly gives up a task at its third
    /// failure. That says nothing about a story in which no task failed more than twice. The same
    /// holds for a limit that all its tasks share.</summary>
    private static StoryMatch? FindExcess(
        Scenario story, IReadOnlyList<StepHit> hits, IReadOnlyList<StepResult> steps)
    {
        var worst = StepVerdict.OfScenario(steps, isAborted: false);
        if (!worst.IsRemarkable)
        {
            return null;
        }

        // A step that has failed for another reason makes the run final.
        var deciding = steps.Where(step => step.Verdict == worst.Verdict).ToList();
        var work = deciding.MinBy(step => step.Missing?.Failures ?? 0)?.Missing;
        if (FindMostLosses(story) is { } inStory && work?.Failures > inStory)
        {
            var difference = $"{work.Name} is missing, but it has failed more often than in the "
                + $"story: {work.Failures} times, not {inStory}";
            return new(Likeness.TooMuch, difference);
        }

        var earlier = steps.TakeWhile(step => step.Verdict != worst.Verdict).ToList();
        var before = hits.Where(hit => earlier.Exists(step => step.Step == hit.Step)).ToList();

        // A step on agents without "together" may have hit fewer tasks than in the story, so the
        // run may have no more in all.
        var lacksCount = earlier.Exists(
            step => step.Step.Together is null && step.Facts.Any(one => one.Agents is not []));
        var (ofRun, ofStory) = SumHarm(before);
        if (lacksCount && ofRun.Agents <= ofStory.Agents)
        {
            return null;
        }

        var isExplained = deciding.TrueForAll(step => MayExplain(before, step.Judgement));
        return isExplained && DescribeSurplus(story, before) is { } surplus
            ? new(Likeness.TooMuch, surplus) { HasHitMore = true }
            : null;
    }

    /// <summary>One task more than in the story explains one missing task, or an exit. If three are
    /// missing, the framework has not even replaced as many as the story had lost.</summary>
    private static bool MayExplain(List<StepHit> hits, Judgement judgement)
    {
        var problem = judgement.Problem ?? judgement.Difference;
        if (problem is not { Damage: Damage.Lost, IsOfFlow: false })
        {
            return problem is { IsExit: true };
        }

        var (inRun, inStory) = SumHarm(hits);
        var missing = Math.Max(problem.Tasks.Count, problem.Expected - problem.Found);
        return inRun.Agents > inStory.Agents || missing <= inRun.Tasks - inStory.Tasks;
    }

    private static (Harm InRun, Harm InStory) SumHarm(List<StepHit> hits)
    {
        var ofAgents = hits.Where(hit => hit.Harm.Agents > 0);
        var inRun = new Harm(hits.Sum(hit => hit.Harm.Tasks), hits.Sum(hit => hit.Harm.Agents));
        var inStory = new Harm(
            hits.Sum(hit => hit.Step.Together?.Tasks ?? 0),
            ofAgents.Sum(hit => hit.Step.Together?.Agents ?? 0));
        return (inRun, inStory);
    }

    /// <summary>How often the story has failed one piece of work at most. <c>[told]</c> has only
    /// the failures that the steps bring about; <c>failed</c> also has those by chance.</summary>
    /// <returns>Null if the file does not say.</returns>
    private static int? FindMostLosses(Scenario story)
    {
        if (story.Told.Count == 0)
        {
            return null;
        }

        // A stored export may have "of_one_work = 3" for any number from 3 on.
        var told = story.Told.Values.Max(CountLosses);
        var counted = story.Failed.OfOneWork;
        var mayBeMore = counted == FailureCounts.OfOneWorkMax && told != counted;
        return mayBeMore ? null : Math.Max(told, counted);
    }

    private static StoryMatch? FindLack(StepHit hit, FailureCounts counts)
    {
        var step = hit.Step;
        if (hit.IsPart)
        {
            var part = TooLittle($"step {step.Number} hit only a part of the story's tasks");
            return part with { IsPart = true };
        }

        // A stored export may have "together = 1" with a placement where an earlier step has
        // failed the pair's first task.
        var hasPair = step.Together is { IsAnyShared: true } ? hit.HasPair : counts.OnOneAgent > 1;
        if (step.Placement is { } placement && !hasPair)
        {
            var lack = TooLittle($"no agent ran {placement.PairText} at step {step.Number}");
            return lack with { LacksPair = true };
        }

        if (hit.Tasks == 0)
        {
            return TooLittle($"step {step.Number} found nothing to hit");
        }

        if (hit.LacksSecondTask)
        {
            return TooLittle($"no two tasks ran at step {step.Number}, so none failed together");
        }

        return hit.LacksSecondAgent
            ? TooLittle($"no two agents ran tasks at step {step.Number}")
            : null;
    }

    /// <summary>A stored export may have two steps with <c>together = 1</c> for overlapping
    /// failures on two agents. Each step may get its task, but both on the same agent.</summary>
    private static StoryMatch? FindLackOfAgents(
        Scenario story, IReadOnlyList<StepHit> hits, FailureCounts counts)
    {
        var hasTwoSteps = hits.DistinctBy(hit => hit.Step.Number).Count() > 1;
        return hasTwoSteps && story.Failed.Agents > 1 && counts.Agents < 2
            ? TooLittle("in the story tasks failed on two agents, and now on one")
            : null;
    }

    private static StoryMatch? FindLackOfStates(Scenario story, IReadOnlyList<ToldFailure> told)
    {
        var works = told.GroupBy(failure => failure.Replica, failure => failure.State)
            .Select(states => states.ToArray())
            .OrderBy(states => states.Length)
            .ToList();
        foreach (var (name, states) in story.Told.OrderByDescending(work => work.Value.Length))
        {
            var nearest = works.OrderBy(other => other.Except(states).Count())
                .MinBy(other => CountLacking(states, other)) ?? [];
            works.Remove(nearest);
            if (CountLacking(states, nearest) > 0)
            {
                return TooLittle("the framework has not met the same failures: in the story it was "
                    + $"told {Describe(states)} for {name}, and now {Describe(nearest)}");
            }
        }

        return null;
    }

    /// <summary>What a pass has not shown, such as 3 lost tasks when only 2 ran.</summary>
    private static IEnumerable<string> FindUnverified(StepHit hit)
    {
        var wanted = hit.Step.Together!; // without it, the run has too little
        if (hit.Spared is not [])
        {
            var names = Counts.Names(hit.Spared, name => name, "task");
            yield return $"that it survives the loss of {names} (a similar task stood in)";
        }

        if (hit.Tasks < wanted.Tasks)
        {
            yield return $"that it survives {wanted.Tasks} lost tasks (only {hit.Tasks} ran)";
        }
        else if (hit.AgentsWithTasks < wanted.AgentsWithTasks)
        {
            yield return $"that it survives lost tasks on {wanted.AgentsWithTasks} agents "
                + $"(only {hit.AgentsWithTasks} had any)";
        }
        else if (wanted.IsAnyShared && !hit.HasPair)
        {
            yield return "that it survives an agent with several tasks (none had two)";
        }
    }

    /// <summary>How many states of the story a piece of work was not told. The framework may have
    /// gained or lost PARTITION_AWARE since, so TASK_LOST stands for each state that replaces it.
    /// </summary>
    private static int CountLacking(TaskState[] inStory, TaskState[] inRun)
    {
        if (inStory.Contains(TaskState.Lost) || inRun.Contains(TaskState.Lost))
        {
            inStory = WithoutPartitionAwareness(inStory);
            inRun = WithoutPartitionAwareness(inRun);
        }

        return inStory.CountBy(state => state)
            .Sum(one => Math.Max(0, one.Value - inRun.Count(one.Key)));
    }

    /// <summary>The states that a framework without PARTITION_AWARE is told instead. An unreachable
    /// task that is then gone is lost only once.</summary>
    private static TaskState[] WithoutPartitionAwareness(TaskState[] states)
    {
        var single = states.Where((state, place) =>
            state is not (TaskState.Gone or TaskState.GoneByOperator)
            || place == 0
            || states[place - 1] != TaskState.Unreachable);
        return [.. single.Select(state => ReplacesLost(state) ? TaskState.Lost : state)];

        static bool ReplacesLost(TaskState state) => state is TaskState.Unreachable
            or TaskState.Dropped or TaskState.Gone or TaskState.GoneByOperator or TaskState.Unknown;
    }

    private static int CountLosses(TaskState[] states) =>
        WithoutPartitionAwareness(states).Count(state => state.IsFailure());

    private static string Describe(TaskState[] states) => states is []
        ? "nothing"
        : string.Join(", ", states.CountBy(state => state)
            .Select(one => $"{one.Value} {EnumNames<TaskState>.ShortName(one.Key)}"));

    private static StoryMatch TooLittle(string difference) => new(Likeness.TooLittle, difference);
}

internal enum Likeness
{
    Same,

    /// <summary>The run lacks a failure of the story.</summary>
    TooLittle,

    /// <summary>The run misses work after more harm than the story had.</summary>
    TooMuch,
}

/// <summary>How a run compares with its story.</summary>
/// <param name="Likeness">The answer.</param>
/// <param name="Difference">What differed, as a sentence; null if nothing did.</param>
internal sealed record StoryMatch(Likeness Likeness, string? Difference)
{
    public static StoryMatch Same { get; } = new(Likeness.Same, Difference: null);

    /// <inheritdoc cref="MissedAttempt.LacksPair"/>
    public bool LacksPair { get; init; }

    /// <inheritdoc cref="MissedAttempt.HasHitMore"/>
    public bool HasHitMore { get; init; }

    /// <inheritdoc cref="StepHit.IsPart"/>
    public bool IsPart { get; init; }

    /// <summary>What the user can do after the last attempt, to follow the difference; may be
    /// empty.</summary>
    public string Advice => this switch
    {
        { LacksPair: true } =>
            $"; if the framework avoids that now, delete {StepReader.PlacementKey} there",
        { IsPart: true } => "; if the framework places them differently now, make a new export",
        { Likeness: Likeness.TooMuch } =>
            "; if the framework has no retry limit, "
            + $"delete [{ScenarioReader.ToldKey}] in the export",
        _ => "",
    };

    /// <summary>The smaller differences, which a pass names, as clauses.</summary>
    public IReadOnlyList<string> Unverified { get; init; } = [];

    /// <summary>Whether a run's verdict is about the story. A framework that fails with fewer
    /// failures than in the story has failed all the same.</summary>
    /// <param name="isGreen">Whether the run has found no failure in all its steps.</param>
    public bool LetsCount(bool isGreen) =>
        Likeness == Likeness.Same || (Likeness == Likeness.TooLittle && !isGreen);
}

/// <summary>What one step has failed at once.</summary>
/// <param name="Step">The step.</param>
/// <param name="Tasks">The number of the framework's tasks.</param>
/// <param name="AgentsWithTasks">The number of their agents.</param>
/// <param name="HasPair">Whether one agent had two of them, as the step needs them.</param>
internal sealed record StepHit(Step Step, int Tasks, int AgentsWithTasks, bool HasPair)
{
    /// <summary>What it has hit, as <c>together</c> counts that.</summary>
    public Harm Harm { get; init; }

    /// <summary>The tasks that the step names, and has left alone.</summary>
    public IReadOnlyList<string> Spared { get; init; } = [];

    /// <summary>Whether it has left out what the bug may need, to hit no more than its story.
    /// </summary>
    public bool IsPart { get; init; }

    public bool LacksSecondTask => Step.Together is { Tasks: > 1 } && Tasks < 2;

    public bool LacksSecondAgent =>
        Step.Together is { AgentsWithTasks: > 1 } && AgentsWithTasks < 2;

    public bool LacksPair =>
        Step is { Placement: not null, Together.IsAnyShared: true } && !HasPair;

    public static StepHit Nothing(Step step) =>
        new(step, Tasks: 0, AgentsWithTasks: 0, HasPair: false);
}

/// <summary>A piece of work whose last task has failed, and has no replacement.</summary>
/// <param name="Name">That task's name.</param>
/// <param name="Failures">How many of the work's launches have failed in this run.</param>
internal sealed record MissingWork(string Name, int Failures);

/// <summary>How many tasks and agents have failed. A step on tasks fails no agent.</summary>
internal readonly record struct Harm(int Tasks, int Agents)
{
    public bool Exceeds(Together story) => Tasks > story.Tasks || Agents > story.Agents;
}
