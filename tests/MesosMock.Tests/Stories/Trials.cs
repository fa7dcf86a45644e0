using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Stories;

/// <summary>The failures that <c>grade</c> injects, as action lines that a user would type, the
/// common ones first.</summary>
internal static class Trials
{
    private const string Fail = "tasks force {task} FAILED";
    private const string AddAgent = "agents add";

    private static readonly Trial[] All =
    [
        new("fail a task", Fail),
        new("cut an agent off", "agents partition {agent}"),
        new("fail the master over", "master failover"),
        new("close the framework's stream", "frameworks disconnect {framework}"),
        new("lose a task", "tasks force {task} LOST"),
        new("silence the framework's stream", "frameworks silence {framework}"),
        BeforeFailure("lose a launch", "launch.lost", "--max 1"),
        BeforeFailure("rescind an offer that is being accepted", "offer.rescind-race",
            "--max 1 race=on-accept"),
        BeforeFailure("send each update three times", "update.duplicate",
            "--for 15s copies=3 spacing=1s"),
        BeforeFailure("send an event of an unknown type", "wire.unknown",
            "--for 10s kind=event-type"),
        BeforeFailure("send events byte by byte", "wire.fragment", "--for 10s split=bytes size=1"),
        new("let a task finish", "tasks force {task} FINISHED"),
        new("fail the master over, with agents that return late",
            "master failover --gap 2s --agents-back uniform(10s,30s)"),
        new("restart an agent", "agents restart {agent}"),
        new("bring an agent back with a new id", "agents new-id {agent}"),
        new("drain an agent", AddAgent, "agents drain {agent} --grace 2s"),
        new("kill an agent", AddAgent, "agents kill {agent}"),
        new("mark an agent as gone", AddAgent, "agents gone {agent}"),
        new("make a task crash again and again",
            "tasks crash-loop {task} --for 40s after=1s"),
        new("lose a KILL", Add("kill.lost", "--for 60s drop_first=1"),
            "agents partition {agent} --return-after 20s"),
        BeforeFailure("lose an update", "update.lost", "--max 1 state=failed"),
        BeforeFailure("leave out all optional fields", "update.sparse", "--for 15s"),
        BeforeFailure("report an ended task as running", "update.after-terminal",
            "--max 1 after=2s"),
        new("send 5,000 updates", Add("update.storm", "n=5000")),
        new("make no offers for 20 s", "frameworks no-offers {framework} --for 20s",
            Fail),
        BeforeFailure("lose the answer to an ACCEPT", "call.ambiguous", "--max 1 call=accept"),
        new("reset the stream three times",
            Add("conn.reset", "flap=3 flap_every=3s")),
        new("answer calls with 403", Add("conn.one-way", "for=30s")),
        new("refuse SUBSCRIBE for 20 s",
            Add("call.status-noise", "--for 20s call=subscribe status=503"),
            "frameworks disconnect {framework}"),
        new("remove the framework", "frameworks expire {framework}"),

        // A correct framework may exit when another scheduler takes its id.
        new("let another scheduler take its id; it may leave, but not fight",
            Add("framework.duel", "--for 20s steal_for=20s flip_every=2s")),
    ];

    /// <summary>Yields each failure's name and action lines, aimed at a task that is running at
    /// that moment. Ends early if no task runs.</summary>
    public static IEnumerable<(string Name, string[] Lines)> For(HandRun run)
    {
        foreach (var (index, trial) in All.Index())
        {
            var view = run.Cluster.View;
            if (FindTask(view) is not { } task)
            {
                yield break;
            }

            yield return (
                $"{trial.Text} ({index + 1} of {All.Length})",
                Array.ConvertAll(trial.Lines, line => Fill(line, task, view)));
        }
    }

    private static string Add(string fault, string options) =>
        $"fault add {fault} --target {{framework}} {options}";

    /// <summary>A failure to inject that adds a fault and then fails a task, so that the
    /// framework's relaunch triggers the fault.</summary>
    private static Trial BeforeFailure(string text, string fault, string options) =>
        new(text, Add(fault, options), Fail);

    /// <summary>Picks an old task to fail: it is most likely a service, which the framework has to
    /// replace.</summary>
    private static TaskView? FindTask(ObservedView view) => view.Frameworks
        .Where(framework => framework.IsConnected)
        .SelectMany(framework => framework.Tasks)
        .FirstOrDefault(task => task.State == TaskState.Running
            && view.FindAgent(task.AgentId)?.Condition == AgentCondition.Well);

    private static string Fill(string line, TaskView task, ObservedView view) => Regex.Replace(
        line,
        "{(task|agent|framework)}",
        match => match.Groups[1].Value is var kind && kind == "task"
            ? ChaosRequest.SelectorOf(kind, TaskRows.NamesOf([task], TaskRows.AllOf(view)))
            : ChaosRequest.SelectorOf(
                kind, [new(kind == "agent" ? task.AgentId.Value : task.FrameworkId.Value)]));

    private sealed record Trial(string Text, params string[] Lines);
}
