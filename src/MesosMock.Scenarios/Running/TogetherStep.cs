using MesosMock.Simulation;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Running;

/// <summary>Plays a step with <c>together</c>. Each <c>yield</c> lasts until the next turn.
/// </summary>
internal sealed class TogetherStep(ScenarioRun run, ActionSteps actions, Step step)
{
    // A framework that keeps offers for later may never answer, so it gets only this time.
    private static readonly TimeSpan QuickAnswer = TimeSpan.FromMilliseconds(250);

    private TimeSpan _until;

    private Simulator Simulator => run.Cluster.Simulator;

    /// <summary>Fails as many tasks as the story did, as far as they run. The comparison at the end
    /// of the run says whether they were enough.</summary>
    public IEnumerable<bool> Play()
    {
        _until = run.AnsweringNow + step.Within;
        var line = step.Lines[0];
        if (ActionLines.Parse(run.Variables.Fill(line)) is { } action)
        {
            foreach (var turn in AwaitTargets(action))
            {
                yield return turn;
            }

            var targets = new TogetherTargets(action, step, run);
            targets.Reduce(run.Scenario);
            run.Hits.Add(targets.Hit);
            if (targets.Line is { } chosen)
            {
                actions.NoteSubstitutes(line);
                actions.Further.Add(targets.NamedAgents, targets.Agents);
                line = Template.Escape(chosen);
            }

            if (targets.Note is { } note)
            {
                run.Notes.Add(note);
            }

            foreach (var turn in AddAgents(targets.Spares))
            {
                yield return turn;
            }
        }

        foreach (var turn in actions.RunLines(step, [line]))
        {
            yield return turn;
        }

        run.Steering.OnDone(step);
    }

    /// <summary>Waits for enough tasks, and then ends the limit on offers. If a job ends meanwhile,
    /// it waits again.</summary>
    private IEnumerable<bool> AwaitTargets(ParsedAction action)
    {
        do
        {
            while (MustWait(action))
            {
                if (step.Placement is not null)
                {
                    run.Steering.Demand();
                }

                yield return true;
            }

            foreach (var turn in step.Placement is null ? [] : OfferAllAgents())
            {
                yield return turn;
            }
        }
        while (MustWait(action));
    }

    /// <summary>Jobs come and go, and so do the services of a framework that is recovering. Steady
    /// services stay where they are, so a wait would not help.</summary>
    private bool MustWait(ParsedAction action)
    {
        var targets = new TogetherTargets(action, step, run);
        var mayChange = targets.IsOfJobs || run.Subject.Problem is not null;

        // A job that the step names might end before a second agent has a task.
        var hit = targets.Hit;
        var lacksTasks = hit.Tasks == 0 || hit.LacksSecondTask || hit.LacksPair
            || (hit.LacksSecondAgent && !targets.NamesJob);
        return lacksTasks && mayChange && MayWait(_until);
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

    /// <summary>Waits until the framework has answered the offers of these agents. If it still had
    /// one at the failure, it could replace its task there, and a missing REVIVE would not show.
    /// </summary>
    private IEnumerable<bool> AwaitAnswers(List<Agent> agents)
    {
        var answerTime = run.Steering.HoldsOffers ? QuickAnswer : SteeredOffers.AnswerTime;
        var until = run.AnsweringNow + answerTime;
        var offers = run.Subject.Offers.IntersectBy(agents, offer => offer.Agent).ToHashSet();
        while (offers.Overlaps(run.Subject.Offers) && MayWait(until))
        {
            yield return true;
        }
    }

    private bool MayWait(TimeSpan until) =>
        run.AnsweringNow < until && !run.IsOver && !run.Subject.HasExited;
}
