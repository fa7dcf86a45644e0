using MesosMock.Simulation;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Running;

/// <summary>Plays the steps with <c>together</c>. Each <c>yield</c> lasts until the next turn.
/// </summary>
/// <param name="run">The scenario.</param>
/// <param name="actions">Runs the action lines.</param>
internal sealed class JointFailures(ScenarioRun run, ActionSteps actions)
{
    // A framework that has seemed to hold offers may only have been slow then.
    private static readonly TimeSpan QuickAnswer = TimeSpan.FromMilliseconds(250);

    private Simulator Simulator => run.Cluster.Simulator;

    /// <summary>Fails as many agents as it takes to hit a number of tasks. New agents first make up
    /// for all but one, so that the framework keeps the room that it had in the story.</summary>
    public IEnumerable<bool> Play(Step step)
    {
        foreach (var turn in AwaitPlacement(step))
        {
            yield return turn;
        }

        var line = step.Lines[0];
        var hit = Find(step);
        NoteShortfall(step, hit);
        if (hit is null && step is { Placement: { } placement, IsOptional: false })
        {
            string[] details = [Explain(step, placement), "the step selects no agent now"];
            run.Conclude(step, Verdicts.Broken, details, run.NewestDo);
            yield break;
        }

        if (hit is { Count: > 1 })
        {
            actions.NoteSubstitutes(line);
            line = Template.Escape(hit.Line);
            run.Notes.Add(
                $"the tasks were spread, so it hit {hit.Count} agents, and added {hit.Spares}");
        }

        var spares = AddAgents(step, hit?.Spares ?? 0);
        foreach (var turn in spares.Concat(actions.RunLines(step, [line])))
        {
            yield return turn;
        }

        run.Steering.OnDone(step);
    }

    private static string Explain(Step step, Placement placement) =>
        $"no agent ran {placement.PairText} at step {step.Number}; "
        + $"if the framework avoids that now, delete {StepReader.PlacementKey} there";

    private HitAgents? Find(Step step) =>
        ActionLines.Parse(run.Variables.Fill(step.Lines[0])) is { } action
            ? HitAgents.Find(action, step, run.Subject.Name, Simulator)
            : null;

    private IEnumerable<bool> AwaitPlacement(Step step)
    {
        if (step.Placement is null)
        {
            yield break;
        }

        var until = run.Now + step.Within;
        do
        {
            while (LacksSharedAgent())
            {
                run.Steering.Demand(step);
                yield return true;
            }

            // A job may end meanwhile, and then the steering goes on.
            foreach (var turn in OfferAllAgents(step))
            {
                yield return turn;
            }
        }
        while (LacksSharedAgent());

        bool LacksSharedAgent() => Find(step) is not { IsAnyShared: true } && MayWait(until);
    }

    private IEnumerable<bool> OfferAllAgents(Step step)
    {
        var released = run.Steering.Release(step);
        while (run.Steering.IsChanging)
        {
            yield return true;
        }

        foreach (var turn in AwaitAnswers(released))
        {
            yield return turn;
        }
    }

    private void NoteShortfall(Step step, HitAgents? hit)
    {
        var tasks = step.Together;
        if (step.Placement is { } placement && hit is not { IsAnyShared: true })
        {
            run.Shortfall ??= Explain(step, placement);
        }
        else if (hit is { Tasks: < 2 })
        {
            run.Shortfall ??= $"no two tasks ran at step {step.Number}, so none failed together";
        }
        else if (hit?.Tasks < tasks)
        {
            run.Notes.Unverified.Add($"that it survives {tasks} lost tasks (only {hit.Tasks} ran)");
        }
        else if (hit is { IsAnyShared: false })
        {
            run.Notes.Unverified.Add("that it survives an agent with several tasks (none had two)");
        }
    }

    private IEnumerable<bool> AddAgents(Step step, int count)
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
