using MesosMock.Protocol.V1;
using MesosMock.Simulation;
using MesosMock.Simulation.Master;
using MesosMock.Simulation.Selectors;

namespace MesosMock.Scenarios.Running;

/// <summary>Plays a step with <c>together</c>. Each <c>yield</c> lasts until the next turn.
/// </summary>
/// <param name="run">The scenario.</param>
/// <param name="actions">Runs the action lines.</param>
/// <param name="step">The step.</param>
/// <param name="wanted">Its <c>together</c>.</param>
internal sealed class JointFailure(ScenarioRun run, ActionSteps actions, Step step, Together wanted)
{
    // A framework that has seemed to hold offers may only have been slow then.
    private static readonly TimeSpan QuickAnswer = TimeSpan.FromMilliseconds(250);

    private TimeSpan _until;
    private bool _hasMovedTask;
    private bool _hasFoundAgentDown;

    private Simulator Simulator => run.Cluster.Simulator;

    /// <summary>Whether this step, or it and the next one, need tasks on two agents.</summary>
    private bool NeedsTwoAgents => wanted.AgentsWithTasks > 1
        || run.Scenario.AllSteps.SkipWhile(other => !ReferenceEquals(other, step)).Skip(1)
            .FirstOrDefault() is { Together: not null, IsOptional: false };

    /// <summary>Fails as many agents as it takes to hit a number of tasks. New agents first make up
    /// for the further ones, so that the framework keeps the room that it had in the story.
    /// </summary>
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
        if (_hasFoundAgentDown && hit is not { Count: > 0 })
        {
            // The next steps judge whether the framework should have replaced those tasks.
            run.Shortfall ??= $"an earlier failure left no task for step {step.Number}";
            run.Notes.Add("it hit nothing, since an earlier failure has taken its tasks");
            run.Steering.OnDone(step);
            yield break;
        }

        if (hit is null && step is { Placement: { } placement, IsOptional: false })
        {
            string[] details = [Explain(placement), "the step selects no agent now"];
            run.Conclude(step, Verdicts.Broken, details, run.NewestDo);
            yield break;
        }

        if (hit is { KeepsLine: false })
        {
            actions.NoteSubstitutes(line);
            actions.Further.Add(hit);
            line = Template.Escape(hit.Line);
        }

        if (hit?.Count > wanted.Agents)
        {
            run.Notes.Add(
                $"the tasks were spread, so it hit {hit.Count} agents, and added {hit.Spares}");
        }

        foreach (var turn in AddAgents(hit?.Spares ?? 0).Concat(actions.RunLines(step, [line])))
        {
            yield return turn;
        }

        run.Steering.OnDone(step);
    }

    private IEnumerable<bool> Arrange()
    {
        do
        {
            while (MustWait() || FindTaskToMove() is not null)
            {
                run.Steering.Demand(step);
                foreach (var turn in FindTaskToMove() is { } task ? Move(task) : [true])
                {
                    yield return turn;
                }
            }

            // A job may end meanwhile, and then the steering goes on.
            foreach (var turn in step.Placement is null && !_hasMovedTask ? [] : OfferAllAgents())
            {
                yield return turn;
            }
        }
        while (MustWait());
    }

    /// <returns>Null if the step hits no agent now.</returns>
    private HitAgents? Find()
    {
        var action = ActionLines.Parse(run.Variables.Fill(step.Lines[0]));
        var hit = action is null ? null : new HitAgents(action, wanted, step.Placement, run);
        return hit is { Count: > 0 } or { IsAnySelectedDown: true } ? hit : null;
    }

    private bool MustWait()
    {
        var hit = Find();
        var lacksPair = step.Placement is not null && hit is not { IsAnyShared: true };
        _hasFoundAgentDown |= hit is { IsAnySelectedDown: true };
        var awaitsReplacement = _hasFoundAgentDown && (hit?.Tasks ?? 0) < wanted.TasksMin;
        return (lacksPair || awaitsReplacement || LacksSecondAgent(hit)) && MayWait(_until);
    }

    private bool LacksSecondAgent(HitAgents? hit) =>
        wanted.AgentsWithTasks > 1 && hit is { AgentsWithTasks: < 2 };

    private ClusterTask? FindTaskToMove() =>
        !_hasMovedTask && NeedsTwoAgents && MayWait(_until) ? Find()?.FindTaskToMove() : null;

    /// <summary>No choice of offers keeps a framework from putting all its tasks on one agent. So
    /// it loses one of them while that agent is not offered.</summary>
    private IEnumerable<bool> Move(ClusterTask task)
    {
        var from = task.Agent;
        do
        {
            run.Steering.Withhold(from);
            yield return true;
        }
        while ((run.Steering.IsChanging || run.Subject.Offers.Any(IsOfAgent)) && MayWait(_until));

        if (FindTaskToMove() != task)
        {
            run.Steering.OfferAll();
            yield break;
        }

        _hasMovedTask = true;
        run.Notes.Add(
            $"one agent ran all tasks, so it first moved {ShortId.Words(task.Id.Value)} "
            + "to another one with TASK_LOST");
        var line = $"tasks force {SelectorWriter.Write(TargetKind.Task, [task.Id.Value])} LOST";
        foreach (var turn in actions.RunLines(step, [Template.Escape(line)]))
        {
            yield return turn;
        }

        while (!task.Framework.Tasks.Any(HasArrived) && !HaveOthersEnded() && MayWait(_until))
        {
            yield return true;
        }

        bool IsOfAgent(Simulation.Master.Offer offer) => offer.Agent == from;

        bool HaveOthersEnded() => !TaskForecast.Living([from]).Any();

        // The other jobs may be over before a new one runs.
        bool HasArrived(ClusterTask other) => other.Agent != from && other.Agent.IsReachable
            && (other.State == TaskState.Running || !from.Tasks.All(IsService));

        bool IsService(ClusterTask other) => Simulator.Observers.FinishedWork.IsService(other);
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

    private void NoteShortfall(HitAgents? hit)
    {
        var tasks = wanted.Tasks;
        if (step.Placement is { } placement && hit is not { IsAnyShared: true })
        {
            run.Shortfall ??= Explain(placement);
        }
        else if (tasks > 1 && hit is { Tasks: < 2 })
        {
            run.Shortfall ??= $"no two tasks ran at step {step.Number}, so none failed together";
        }
        else if (LacksSecondAgent(hit))
        {
            run.Shortfall ??= $"no two agents ran tasks at step {step.Number}";
        }
        else if (hit?.Tasks < tasks)
        {
            run.Notes.Unverified.Add($"that it survives {tasks} lost tasks (only {hit.Tasks} ran)");
        }
        else if (wanted.IsAnyShared && hit is { IsAnyShared: false })
        {
            run.Notes.Unverified.Add("that it survives an agent with several tasks (none had two)");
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
