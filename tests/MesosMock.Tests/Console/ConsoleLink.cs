using Command = MesosMock.Simulation.Command;

namespace MesosMock.Tests.Console;

/// <summary>Answers a console's requests from a cluster, as the program's threads do.</summary>
internal static class ConsoleLink
{
    /// <param name="app">The console.</param>
    /// <param name="apply">Applies a command to the cluster.</param>
    /// <param name="cluster">That cluster.</param>
    /// <returns>The lines that were sent, with their answers.</returns>
    public static List<(string Line, CallReply Reply)> Obey(
        ConsoleApp app, Func<Command, CallReply> apply, ObservedCluster cluster)
    {
        List<(string Line, CallReply Reply)> answers = [];
        foreach (var intent in app.Context.TakeIntents())
        {
            if (intent is Intent.Check check)
            {
                check.TakeRefusals(cluster.FindRefusals(check.Lines));
                check.TakeEffects?.Invoke(cluster.Forecast(check.Lines));
            }
            else if (intent is Intent.Act act)
            {
                var (line, refusal) = act.IsTyped
                    ? (act.Line, null)
                    : KeyActions.Choose(act.Line, cluster);
                answers.Add((line, refusal ?? apply(new Command.Act(line))));
                app.Complete(act, answers[^1].Reply);
            }
        }

        app.Update(cluster.ViewForConsole(DescriptionPage.FindQuestion(app.Context)));
        return answers;
    }
}
