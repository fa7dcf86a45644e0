using MesosMock.Protocol.V1;
using MesosMock.Simulation;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Running;

/// <summary>Plays a step with <c>together</c>. Each <c>yield</c> lasts until the next turn.
/// </summary>
/// <param name="run">The scenario.</param>
/// <param name="actions">Runs the action lines.</param>
/// <param name="step">The step.</param>
/// <param name="wanted">Its <c>together</c>.</param>
internal sealed class JointFailure(ScenarioRun run, ActionSteps actions, Step step, Together wanted)
{
    // Each move takes the time of a launch, and is a failure that the story did not have.
    private const int MovesMax = 3;

    // A framework that has seemed to hold offers may only have been slow then.
    private static readonly TimeSpan QuickAnswer = TimeSpan.FromMilliseconds(250);

    // The placement that the step waits for. Null if it has hit no pair at once in the story, or
    // the step before has failed one in its place.
    private readonly Placement? _placement =
        !wanted.IsAnyShared || ReferenceEquals(step, run.StepWithLostPair) ? null : step.Placement;

    private TimeSpan _until;
    private int _moves;
    private bool _hasFoundTargetDown;

    private Simulator Simulator => run.Cluster.Simulator;

    private Step? Next =>
        run.Scenario.AllSteps.SkipWhile(one => !ReferenceEquals(one, step)).ElementAtOrDefault(1);

    /// <summary>Fails as many tasks as the story did. New agents first make up for further failed
    /// ones, so that the framework keeps the room that it had in the story.</summary>
    public IEnumerable<bool> Play()
    {
        _until = run.Now + step.Within;
        foreach (var turn in Arrange())
        {
            yield return turn;
        }

        var line = step.Lines[0];
        var hit = Find();
        NoteShortfall(hit);
        NoteExtraFailures(hit);
        TellNextStep(hit);
        if (_hasFoundTargetDown && hit is not { IsEmpty: false })
        {
            // The next steps judge whether the framework should have replaced those tasks.
            run.Shortfall ??= $"an earlier failure left no task for step {step.Number}";
            run.Notes.Add("it hit nothing, since an earlier failure has taken its tasks");
            run.Steering.OnDone(step);
            yield break;
        }

        if (hit is null && _placement is { } placement && !step.IsOptional)
        {
            string[] details = [Explain(placement), "the step selects nothing now"];
            run.Conclude(step, Verdicts.Broken, details, run.NewestDo);
            yield break;
        }

        var agents = hit as HitAgents;
        if (hit?.Line is { } wider)
        {
            actions.NoteSubstitutes(line);
            line = Template.Escape(wider);
            if (agents is not null)
            {
                actions.Further.Add(agents);
            }
        }

        if (hit?.Note is { } note)
        {
            run.Notes.Add(note);
        }

        foreach (var turn in AddAgents(agents?.Spares ?? 0).Concat(actions.RunLines(step, [line])))
        {
            yield return turn;
        }

        run.Steering.OnDone(step);
    }

    private IEnumerable<bool> Arrange()
    {
        do
        {
            while (FindPreparation() is { } turns)
            {
                foreach (var turn in turns)
                {
                    yield return turn;
                }
            }

            // A job may end meanwhile, and then the steering goes on.
            foreach (var turn in step.Placement is null && _moves == 0 ? [] : OfferAllAgents())
            {
                yield return turn;
            }
        }
        while (MustWait(Find()));
    }

    /// <returns>What must happen next before the failure; null for nothing.</returns>
    private IEnumerable<bool>? FindPreparation()
    {
        var hit = Find();
        if (PlanMove(hit) is { } move)
        {
            return Move(move.Task, [.. move.Withheld]);
        }

        return MustWait(hit) ? WaitOneTurn(hit) : null;
    }

    private IEnumerable<bool> WaitOneTurn(JointHit? hit)
    {
        _hasFoundTargetDown |= hit is { IsAnySelectedDown: true };
        if (step.Placement is not null)
        {
            run.Steering.Demand();
        }
        else if (LacksSecondAgent(hit))
        {
            // The placement of a later step may allow only one agent.
            run.Steering.Release();
        }

        yield return true;
    }

    /// <returns>Null if the step hits nothing now.</returns>
    private JointHit? Find()
    {
        JointHit? hit = Parse(step) switch
        {
            null => null,
            { EndsTasks: true } action => new HitTasks(action, wanted, step, run, Next),
            var action => new HitAgents(action, wanted, step, run),
        };
        return hit is { IsEmpty: false } or { IsAnySelectedDown: true } ? hit : null;
    }

    private bool MustWait(JointHit? hit)
    {
        var lacksPair = _placement is not null && hit is not { IsAnyShared: true };
        var wasTargetDown = _hasFoundTargetDown || hit is { IsAnySelectedDown: true };
        var awaitsReplacement = wasTargetDown && (hit?.TaskCount ?? 0) < wanted.TasksMin;
        return (lacksPair || awaitsReplacement || LacksSecondAgent(hit)) && MayWait(_until);
    }

    private bool LacksSecondAgent(JointHit? hit) =>
        wanted.AgentsWithTasks > 1 && hit is { AgentsWithTasks: < 2 };

    /// <returns>A task, and the agents to which it must not go; null for no move.</returns>
    private (ClusterTask Task, IEnumerable<Agent> Withheld)? PlanMove(JointHit? hit)
    {
        if (hit is null || _moves == MovesMax || !MayWait(_until))
        {
            return null;
        }

        if (hit is HitTasks tasks && tasks.PlanMoveForNext() is { } move)
        {
            return move;
        }

        var needed = Math.Max(hit.AgentsWanted, hit is HitAgents && TakesTaskOfNext(hit) ? 2 : 1);
        if (hit.Busy.Count() < needed && hit.FindTaskToMove() is { } task)
        {
            return (task, hit.Busy);
        }

        // An earlier step may have spread the services, or those of one agent are other work. A
        // real task may yet be a job, unless the step ends it as a service.
        var mayStayApart = run.FirstDo is not null || hit is HitTasks;
        var mayBeJobs = Simulator.Options.RunsTasks && hit is not HitTasks { NamesJob: false };
        var isOfServices =
            _placement is { Jobs: 0 } || (_placement is { Jobs: null } && !mayBeJobs);
        var lacksServices = isOfServices && !hit.IsAnyShared;
        return lacksServices && mayStayApart && hit.FindServiceToJoin() is { } join
            ? (join.Task, Simulator.AgentTable.All.Except([join.To]))
            : null;
    }

    private bool TakesTaskOfNext(JointHit hit) =>
        Next is { Together: not null } next && Parse(next) is { } later && hit.TakesTaskOf(later);

    private ParsedAction? Parse(Step failure) =>
        ActionLines.Parse(run.Variables.Fill(failure.Lines[0]));

    /// <summary>No offer moves a task that runs. So the framework loses it while the wrong agents
    /// are not offered.</summary>
    private IEnumerable<bool> Move(ClusterTask task, HashSet<Agent> withheld)
    {
        var from = task.Agent;
        do
        {
            run.Steering.Withhold(withheld);
            yield return true;
        }
        while ((run.Steering.IsChanging || run.Subject.Offers.Any(IsWithheld)) && MayWait(_until));

        if (PlanMove(Find())?.Task != task)
        {
            run.Steering.OfferAll();
            yield break;
        }

        _moves++;
        var before = task.Framework.Tasks.ToHashSet();
        var areServices = from.Tasks.All(Simulator.Observers.FinishedWork.IsService);
        var name = JointHit.NameOf(task);
        run.Notes.Add($"it first sent TASK_LOST to move {name} to another agent");
        var line = $"tasks force {JointHit.Select(task).ToStringWithParentheses()} LOST";
        foreach (var turn in actions.RunLines(step, [Template.Escape(line)]))
        {
            yield return turn;
        }

        while (!task.Framework.Tasks.Any(HasArrived) && !HaveOthersEnded() && MayWait(_until))
        {
            yield return true;
        }

        bool IsWithheld(Simulation.Master.Offer offer) => withheld.Contains(offer.Agent);

        bool HaveOthersEnded() => !areServices && !TaskForecast.Living([from]).Any();

        // The other jobs may be over before a new one runs.
        bool HasArrived(ClusterTask other) =>
            !before.Contains(other) && (other.State == TaskState.Running || !areServices);
    }

    private IEnumerable<bool> OfferAllAgents()
    {
        var released = run.Steering.Release();
        while (run.Steering.IsChanging)
        {
            yield return true;
        }

        foreach (var turn in AwaitAnswers(released))
        {
            yield return turn;
        }
    }

    private void NoteShortfall(JointHit? hit)
    {
        var tasks = wanted.Tasks;
        if (_placement is { } placement && hit is not { IsAnyShared: true })
        {
            run.Shortfall ??= Explain(placement);
        }
        else if (tasks > 1 && hit is { TaskCount: < 2 })
        {
            run.Shortfall ??= $"no two tasks ran at step {step.Number}, so none failed together";
        }
        else if (LacksSecondAgent(hit))
        {
            run.Shortfall ??= $"no two agents ran tasks at step {step.Number}";
        }
        else if (hit?.TaskCount < tasks)
        {
            run.Notes.Unverified.Add(
                $"that it survives {tasks} lost tasks (only {hit.TaskCount} ran)");
        }
        else if (hit is HitAgents && hit.AgentsWithTasks < hit.AgentsWanted)
        {
            run.Notes.Unverified.Add($"that it survives {wanted.AgentsWithTasks} lost agents with "
                + $"tasks (only {hit.AgentsWithTasks} had any)");
        }
        else if (wanted.IsAnyShared && hit is { IsAnyShared: false })
        {
            run.Notes.Unverified.Add("that it survives an agent with several tasks (none had two)");
        }
    }

    private void TellNextStep(JointHit? hit)
    {
        run.StepWithLostTasks = null;
        run.StepWithLostPair = null;
        if (hit is null || !TakesTaskOfNext(hit))
        {
            return;
        }

        run.StepWithLostTasks = Next;
        if (Next is { Placement: { } placement } next && hit.HasPairOf(placement)
            && KindOf(next) == KindOf(step))
        {
            run.StepWithLostPair = next;
        }

        string? KindOf(Step failure) => Parse(failure) is { } action
            ? AddFault.FindOptions(action)?.Fault ?? action.Action.Info.Name
            : null;
    }

    /// <summary>A framework with a retry limit may give up such work.</summary>
    private void NoteExtraFailures(JointHit? hit)
    {
        if (hit is null || run.Scenario.LossesMax is not { } inStory)
        {
            return;
        }

        var earlier = run.Told.Where(told => told.State.IsFailure()).ToLookup(told => told.Replica);
        if (hit.Tasks.FirstOrDefault(one => earlier[one.Replica].Count() >= inStory) is { } task)
        {
            run.Notes.Add(
                $"{JointHit.NameOf(task)} now fails more often than any work in [told]");
        }
    }

    private string Explain(Placement placement) =>
        $"no agent ran {placement.PairText} at step {step.Number}; "
        + $"if the framework avoids that now, delete {StepReader.PlacementKey} there";

    private IEnumerable<bool> AddAgents(int count)
    {
        if (count == 0)
        {
            yield break;
        }

        var before = Simulator.AgentTable.All.ToList();
        foreach (var turn in actions.RunLines(step, [$"{Doubt.AddAgent} {count}"]))
        {
            yield return turn;
        }

        foreach (var turn in AwaitAnswers([.. Simulator.AgentTable.All.Except(before)]))
        {
            yield return turn;
        }
    }

    /// <summary>An agent's first offer must not come with the failure, where it would help a
    /// framework that sends no REVIVE.</summary>
    private IEnumerable<bool> AwaitAnswers(List<Agent> agents)
    {
        var until = run.Now + (run.Steering.HoldsOffers ? QuickAnswer : SteeredOffers.AnswerTime);
        var offers = run.Subject.Offers.IntersectBy(agents, offer => offer.Agent).ToHashSet();
        while (offers.Overlaps(run.Subject.Offers) && MayWait(until))
        {
            yield return true;
        }
    }

    private bool MayWait(TimeSpan until) =>
        run.Now < until && !run.IsOver && !run.Subject.HasExited;
}
