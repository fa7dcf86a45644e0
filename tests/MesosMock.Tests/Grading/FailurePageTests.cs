using MesosMock.Simulation.Emulation;

namespace MesosMock.Tests.Grading;

/// <summary>Generates the documentation's table of failures, with their actions, faults, ratios and
/// <c>grade</c> checks.</summary>
public sealed class FailurePageTests
{
    private const string Head = """
        # Failures

        There are three ways to cause a failure, and each has its own name for it. Each of these
        lines partitions agents of a running mock:

        <!-- shows: fault agent.partition-return added -->

        ```sh
        mesosmock ctl agents partition agent:S0
        mesosmock ctl fault add agent.partition-return --every 5m
        mesosmock ctl ratio set agent_partitioned=0.1
        ```

        The first is an [action](../../guides/CONTROL.md), which happens now. The second adds a
        [fault](FAULTS.md), which fires by a rule. The third sets a
        [ratio](../../guides/CONSOLE.md#ratios), which hits at random. A
        [check](../../guides/GRADE.md) uses them, and also judges your framework:
        `mesosmock grade --only agent-returns -- ./scheduler '{url}'`.

        Their defaults can differ. The master notices `agents partition` after 1 s, and
        `agent.partition-return` after 75 s. In
        [the console](../../guides/CONSOLE.md#break-something), `:` finds a failure by its common
        names, such as "shortage", "OOM" or "netsplit". This table is generated.

        | failure | action | fault | ratio | check |
        |---|---|---|---|---|

        """;

    // The table's explicit rows. The remaining faults, and the grade checks that add a fault by its
    // id, come from the catalogues.
    private static readonly Row[] Known =
    [
        new("An agent dies", "agents kill", "agent-dies", "agent_killed"),
        new("agent.partition-return", "agents partition", "agent-returns", "agent_partitioned"),
        new("agent.restart", "agents restart", "agent-restarts", "agent_restarted"),
        new("agent.return-new-id", "agents new-id", "agent-new-id", "agent_new_id"),
        new("agent.gone-by-operator", "agents gone", "agent-gone", "agent_gone"),
        new("An agent is drained", "agents drain", "agent-drained"),
        new("An agent goes into maintenance", "agents maintenance", "agent-maintenance"),
        new("agent.black-hole", "agents black-hole", "agent-black-hole"),
        new("A task fails", "tasks force", "task-failed", "task_failed"),
        new("A task is lost", "tasks force", "task-lost", "task_lost"),
        new("A task of a service exits with 0", "tasks force", "task-finished"),
        new("An executor sends an unknown message", "tasks message", "executor-message"),
        new("update.rare-states", "tasks force", "task-rare-ends", "task_dropped,task_gone"),
        new("task.crash-loop", "tasks crash-loop", "crash-loop"),
        new("task.stuck-staging", "tasks stick"),
        new("task.health-flap", "tasks flap-health"),
        new("launch.lost", "tasks drop"),
        new("kill.lost", "tasks ignore-kill"),
        new("update.lost", "tasks drop"),
        new("update.duplicate", "tasks duplicate"),
        new("update.reorder", "tasks hold"),
        new("master.failover", "master failover", "master-failover,master-learns,master-redirects"),
        new("The master ends the event stream", "frameworks disconnect", "stream-closed"),
        new("conn.reset", "frameworks reset"),
        new("conn.silent", "frameworks silence", "stream-silent,stream-quiet"),
        new("conn.slow", "frameworks throttle"),
        new("framework.removed", "frameworks expire", "id-removed"),
        new("The framework's process crashes", "scheduler restart", "scheduler-restart"),
        new("An offer that the framework holds is rescinded", "offers rescind", "offer-held"),
        new("offer.timeout", "offers expire"),
        new("offer.drought", "frameworks no-offers", "offer-drought"),
        new("A resource shortage", "resources shortage", "offer-small", "resources_lost"),
        new("message.held", "messages hold"),
    ];

    private static readonly Check[] PlainChecks =
        [.. SimulatedGrade.Plain().Checks.Except([CheckCatalogue.Baseline])];

    private static IEnumerable<Row> Rows =>
        Known.UnionBy(FaultCatalogue.All.Select(fault => new Row(fault.Id)), row => row.Failure);

    [Fact]
    public void The_manual_page_about_failures_is_generated_from_the_catalogues() => Golden.Verify(
        Path.Combine("..", "..", "..", "docs/reference/catalogues/FAILURES.md"),
        Head.ReplaceLineEndings("\n") + string.Concat(Rows.Select(LineOf)));

    [Fact]
    public void The_failures_manual_uses_only_known_names_and_has_every_plain_grade_check()
    {
        var faults = Known.Select(row => row.Failure).Where(text => !text.Contains(' '));
        var ratios = Known.SelectMany(row => Split(row.Ratios));
        var checks = Rows.SelectMany(ChecksOf).ToArray();

        Assert.All(faults, id => Assert.NotNull(FaultCatalogue.Find(id)));
        Assert.All(Known, row => Assert.NotNull(ActionCatalogue.Find(row.Action)));
        Assert.Empty(ratios.Except(EmulationSettings.All.Select(setting => setting.Name)));
        Assert.Empty(checks.Except(CheckCatalogue.All.Select(check => check.Id)));
        Assert.Empty(PlainChecks.Select(check => check.Id).Except(checks));
    }

    private static string LineOf(Row row)
    {
        var fault = FaultCatalogue.Find(row.Failure);
        string[][] names =
            [Split(row.Action), Split(fault?.Id ?? ""), Split(row.Ratios), ChecksOf(row)];
        var cells = names.Select(cell => string.Join(", ", cell.Select(name => $"`{name}`")));
        return $"| {fault?.Title ?? row.Failure} | {string.Join(" | ", cells)} |\n";
    }

    private static string[] ChecksOf(Row row)
    {
        var adding = PlainChecks.Where(
            check => check.Steps.SelectMany(step => step.Step.Lines)
                .Any(line => line.Contains($"fault add {row.Failure}")));
        return [.. Split(row.Checks).Union(adding.Select(check => check.Id))];
    }

    private static string[] Split(string names) =>
        names.Split(',', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>A row of the documentation's table of failures, named by a fault id, or by a
    /// sentence if there is no such fault.</summary>
    private sealed record Row(
        string Failure, string Action = "", string Checks = "", string Ratios = "");
}
