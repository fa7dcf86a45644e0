using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;

namespace MesosMock.Console.Commands;

/// <summary>What a remote console has instead of checks: the failures of
/// <c>grade</c>, one after the other and without a verdict. The common ones come first.</summary>
internal sealed class Trials
{
    private const string Fail = "tasks force {task} FAILED";
    private const string AddAgent = "agents add";

    private static readonly Trial[] All =
    [
        new("fail a task", "force FAILED", Fail),
        new("cut an agent off", "partition", "agents partition {agent}"),
        new("fail the master over", "failover", "master failover"),
        new("close the framework's stream", "disconnect", "frameworks disconnect {framework}"),
        new("lose a task", "force LOST", "tasks force {task} LOST"),
        new("silence the framework's stream", "silence", "frameworks silence {framework}"),
        BeforeFailure("lose a launch", "launch.lost", "--max 1"),
        BeforeFailure("rescind an offer that is being accepted", "offer.rescind-race",
            "--max 1 race=on-accept"),
        BeforeFailure("send each update three times", "update.duplicate",
            "--for 15s copies=3 spacing=1s"),
        BeforeFailure("send an event of an unknown type", "wire.unknown",
            "--for 10s kind=event-type"),
        BeforeFailure("send events byte by byte", "wire.fragment", "--for 10s split=bytes size=1"),
        new("let a task finish", "force FINISHED", "tasks force {task} FINISHED"),
        new("fail the master over, with agents that return late", "failover --agents-back",
            "master failover --gap 2s --agents-back uniform(10s,30s)"),
        new("restart an agent", "restart", "agents restart {agent}"),
        new("bring an agent back with a new id", "new-id", "agents new-id {agent}"),
        new("drain an agent", "drain", AddAgent, "agents drain {agent} --grace 2s"),
        new("kill an agent", "agents kill", AddAgent, "agents kill {agent}"),
        new("mark an agent as gone", "gone", AddAgent, "agents gone {agent}"),
        new("make a task crash again and again", "crash-loop",
            "tasks crash-loop {task} --for 40s after=1s"),
        new("lose a KILL", "kill.lost", Add("kill.lost", "--for 60s drop_first=1"),
            "agents partition {agent} --return-after 20s"),
        BeforeFailure("lose an update", "update.lost", "--max 1 state=failed"),
        BeforeFailure("leave out all optional fields", "update.sparse", "--for 15s"),
        BeforeFailure("report an ended task as running", "update.after-terminal",
            "--max 1 after=2s"),
        new("send 5,000 updates", "update.storm", Add("update.storm", "n=5000")),
        new("make no offers for 20 s", "no-offers", "frameworks no-offers {framework} --for 20s",
            Fail),
        BeforeFailure("lose the answer to an ACCEPT", "call.ambiguous", "--max 1 call=accept"),
        new("reset the stream three times", "conn.reset",
            Add("conn.reset", "flap=3 flap_every=3s")),
        new("answer calls with 403", "conn.one-way", Add("conn.one-way", "for=30s")),
        new("refuse SUBSCRIBE for 20 s", "call.status-noise",
            Add("call.status-noise", "--for 20s call=subscribe status=503"),
            "frameworks disconnect {framework}"),
        new("remove the framework", "expire", "frameworks expire {framework}"),

        // A correct framework may exit at this one.
        new("let another scheduler take its id; it may leave, but not fight", "framework.duel",
            Add("framework.duel", "--for 20s steal_for=20s flip_every=2s")),
    ];

    // A trial that was refused or cancelled has no story, and must not block the others.
    private readonly HashSet<Trial> _begun = [];

    /// <summary>Names the next trial; null if there is none, or no task to try it on.</summary>
    public string? Describe(ClusterView view) =>
        FindNext(view) is { } next && FindTask(view) is not null
            ? $"{next.Text} ({Array.IndexOf(All, next) + 1} of {All.Length})"
            : null;

    public void RunNext(ConsoleContext context)
    {
        if (context.View is not { } view || FindTask(view) is not { } task)
        {
            context.Say("a trial needs a running task", Tone.Lost);
        }
        else if (FindNext(view) is not { } next)
        {
            context.Say($"all {All.Length} trials are done");
        }
        else if (!context.RefusesChanges())
        {
            _ = _begun.Add(next);
            Array.ForEach(next.Lines, line => context.Act(Fill(line, task, view)));
        }
    }

    private static string Add(string fault, string options) =>
        $"fault add {fault} --target {{framework}} {options}";

    /// <summary>The failure makes the framework launch a task, and so meet the fault.</summary>
    private static Trial BeforeFailure(string text, string fault, string options) =>
        new(text, fault, Add(fault, options), Fail);

    /// <summary>An old task is most likely a service, which the framework has to replace.</summary>
    private static TaskView? FindTask(ClusterView view) => view.Frameworks
        .Where(framework => framework.IsConnected)
        .SelectMany(framework => framework.Tasks)
        .FirstOrDefault(task => task.State == TaskState.Running
            && view.FindAgent(task.AgentId)?.Condition == AgentCondition.Well);

    private static string Fill(string line, TaskView task, ClusterView view) => Regex.Replace(
        line,
        "{(task|agent|framework)}",
        match => match.Groups[1].Value is var kind && kind == "task"
            ? ChaosRequest.SelectorOf(kind, TaskRows.NamesOf([task], TaskRows.AllOf(view)))
            : ChaosRequest.SelectorOf(
                kind, [new(kind == "agent" ? task.AgentId.Value : task.FrameworkId.Value)]));

    private Trial? FindNext(ClusterView view)
    {
        var done = view.Stories.Select(story => story.Line.Split(' ')).ToArray();
        return Array.Find(All, trial => !_begun.Contains(trial)
            && !done.Any(words => trial.Keywords.Split(' ').All(words.Contains)));
    }

    /// <param name="Text">What it does.</param>
    /// <param name="Keywords">The trial is skipped if an earlier action had these words.</param>
    /// <param name="Lines">Its actions.</param>
    private sealed record Trial(string Text, string Keywords, params string[] Lines);
}
