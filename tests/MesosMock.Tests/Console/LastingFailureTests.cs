namespace MesosMock.Tests.Console;

/// <summary>These tests fail for an action or a fault that <c>ActiveFailures</c> does not list or
/// cannot end.</summary>
public sealed class LastingFailureTests
{
    private static readonly string[] LeftByHeal =
        ["agents drain", "agents deactivate", "ratio set"];

    // These faults do all their harm when they fire, so nothing is left to list or to heal.
    private static readonly string[] OverAtOnce =
        ["agent.gone-by-operator", "conn.reset", "framework.removed", "wire.huge-offers"];

    private static readonly Dictionary<string, string> Arguments = new()
    {
        ["agents reconfigure"] = "--resources cpus:8",
        ["tasks force"] = "FAILED",
        ["tasks message"] = "hello",
        ["frameworks error"] = "oops",
        ["ratio set"] = "failed=0.5",
        ["fault add"] = "update.lost",
        ["fault arm"] = "1",
        ["fault fire"] = "1",
    };

    /// <summary>The actions on the framework's process need a host, and heal leaves them to the
    /// console; see <see cref="SchedulerConsoleTests"/>.</summary>
    public static TheoryData<string> Failures =>
    [
        .. ActionCatalogue.Infos
            .Where(action => action.Role is ActionRole.Failure or ActionRole.AgentFailure)
            .Where(action => action.Noun != SchedulerActions.Noun)
            .Select(action => action.Name),
        .. FaultCatalogue.All.Select(fault => fault.Id),
    ];

    [SampledTheory(1)]
    [MemberData(nameof(Failures))]
    public void A_failure_with_an_undo_line_is_listed_and_can_be_ended(string name)
    {
        using var console = DrivenConsole.ReadyFor(name);
        var failure = Inject(name, console);
        if (failure.UndoAction is null)
        {
            Assert.Equal(UndoKind.None, ActionCatalogue.Read(failure.Line, out _)?.Undo);
            return;
        }

        if (OverAtOnce.Contains(name))
        {
            Assert.True(Assert.Single(console.Cluster.Cluster.View.Faults).HasRunOut);
            return;
        }

        var isLeft = LeftByHeal.Contains(name);
        Assert.True(ChangesOf(console) is not [], "ActiveFailures does not list it");
        Assert.Equal(isLeft, ChangesOf(console).Any(change => change.LineBesideHeal is not null));

        console.Press("!");
        Assert.False(Lasts(failure, console));
        Assert.Empty(ChangesOf(console));
        Assert.All(console.Answers, answer => Assert.True(answer.Reply.IsSuccess, answer.Line));
    }

    [SampledTheory(1)]
    [InlineData("tasks unready", "1 task unready: web-1")]
    [InlineData("agents maintenance", "maintenance for S0, S1, 1:00 left")]
    public void Its_letter_in_the_list_ends_a_failure(string name, string badge)
    {
        using var console = DrivenConsole.ReadyFor(name);
        var failure = Inject(name, console);
        Assert.Contains(badge, console.Screen());

        console.Press("F", "a");

        Assert.False(Lasts(failure, console));
        Assert.Empty(ChangesOf(console));
    }

    [Fact]
    public void An_unready_task_leaves_the_list_when_its_time_is_over()
    {
        using var console = DrivenConsole.ReadyFor("tasks unready");
        console.Cluster.Act("tasks unready all --for 5s");
        Assert.Single(ChangesOf(console));

        console.Cluster.Advance(20);

        Assert.Empty(ChangesOf(console));
    }

    [Fact]
    public void A_machine_in_maintenance_is_listed_until_its_window_ends()
    {
        using var console = new DrivenConsole();
        console.Cluster.Act("agents maintenance agent(S1) --in 10s --for 1m");

        console.Cluster.Advance(20);
        var change = Assert.Single(ChangesOf(console));
        Assert.Equal(
            "S1 in maintenance, 0:50 left", ActiveChangeText.LineOf(change, console.Cluster.Now));

        console.Cluster.Advance(60);
        Assert.Empty(ChangesOf(console));
    }

    private static ActionResult Inject(string name, DrivenConsole console)
    {
        var action = ActionCatalogue.Infos.FirstOrDefault(info => info.Name == name);
        var targets = action?.Targets is null ? "" : "all";
        var line = action is null
            ? $"fault add {name}"
            : $"{name} {targets} {Arguments.GetValueOrDefault(name)}";

        var reply = console.Cluster.Apply(new Command.Act(line));

        Assert.True(reply.IsSuccess, $"{line}: {reply.Body}");
        console.Refresh();
        return Assert.IsType<ReplyContent.Action>(reply.Content).Result;
    }

    private static IReadOnlyList<ActiveChange> ChangesOf(DrivenConsole console) =>
        console.Cluster.Cluster.View.ActiveChanges;

    /// <summary>Asks the action itself, and so does not depend on the list.</summary>
    private static bool Lasts(ActionResult failure, DrivenConsole console) =>
        console.Cluster.Cluster.FindRefusals([$"undo {failure.Sequence}", $"{failure.UndoAction}"])
            is [null, null];
}
