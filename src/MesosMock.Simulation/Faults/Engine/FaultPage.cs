using System.Text;

namespace MesosMock.Simulation.Faults;

/// <summary>Writes the documentation page of all faults from the catalogue.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class FaultPage
{
    private const string Introduction =
        """
        # Faults

        What can the mock break, and what must a framework do about it? This page lists every
        fault. Add one to a running mock with `mesosmock ctl fault add ID`, or write a rule into
        the configuration file:

            [[fault]]
            fault = "update.duplicate"
            target = "task(web-*)"
            probability = 0.1
            parameters = { copies = 3, spacing = "uniform(1s,5s)" }

        There are two kinds of faults:

        - An **active** fault acts by itself, for example by partitioning an agent. Without `at`
          or `every` it acts once, as soon as it has a target.
        - A **passive** fault waits for an opportunity, such as a status update or a launch.

        | key | meaning |
        |---|---|
        | `target` | a [selector](CONTROL.md), such as `agent(S1)` or `task(web-*)` |
        | `mode` | how many targets: `one`, `all`, `3` or `30%` |
        | `probability` | chance of firing at each opportunity; 0 is off |
        | `at` | when an active fault fires, or a passive one begins |
        | `every` | period; a passive fault fires once in each |
        | `skip` | opportunities to let pass first |
        | `max` | how often it fires at most |
        | `cooldown` | pause after each firing |
        | `for` | time after which it heals by itself |
        | `dry_run` | only write to the journal, and break nothing |
        | `armed` | `false` waits until you arm or fire it |

        - A selector of agents or frameworks also selects their tasks, offers and calls.
        - A passive fault takes every opportunity with the modes `one` and `all`. With `3` or
          `30%` it affects only that many of its targets.
        - The [seed](CONCEPTS.md#seeds) decides when a rule fires. The order of calls and other
          rules do not change that.
        - A changed rule also applies to streams that are already open.
        - Times are simulated time, unless a parameter says real time.
        - A task's *successor* is a task that the same framework launches later with the same name.

        This page is generated from the code: see [Writing a fault](WRITING_A_FAULT.md).

        """;

    /// <summary>Writes the page.</summary>
    public static string Write()
    {
        var page = new StringBuilder(Introduction.ReplaceLineEndings("\n"));
        page.Append("\n| rank | fault | acts on | what |\n|---|---|---|---|\n");
        foreach (var fault in FaultCatalogue.All)
        {
            page.Append(
                $"| {fault.Rank} | [`{fault.Id}`](#{AnchorOf(fault)}) | {KindOf(fault)} "
                + $"| {fault.Title} |\n");
        }

        foreach (var fault in FaultCatalogue.All)
        {
            Write(fault, page);
        }

        return page.ToString();
    }

    private static void Write(FaultDefinition fault, StringBuilder page)
    {
        page.Append($"\n## {fault.Id}\n\n{fault.Title}. ");
        page.Append(fault.ActsByItself
            ? $"Active; acts on {KindOf(fault)}s.\n\n"
            : $"Passive; acts on {KindOf(fault)}s.\n\n");
        page.Append($"- **Does**: {fault.Does}\n");
        page.Append($"- **A correct framework must**: {fault.Must}\n");
        page.Append($"- **Healing**: {fault.Heals}\n");
        page.Append($"- **Seen in**: {string.Join("; ", fault.Evidence)}\n");
        if (fault.Parameters.Count == 0)
        {
            return;
        }

        page.Append("\n| parameter | default | values | meaning |\n|---|---|---|---|\n");
        foreach (var parameter in fault.Parameters)
        {
            page.Append(
                $"| `{parameter.Name}` | `{Shown(parameter.Default)}` | {parameter.Allowed} "
                + $"| {parameter.Help} |\n");
        }
    }

    private static string Shown(string text) => text.Length == 0 ? "\"\"" : text;

    private static string KindOf(FaultDefinition fault) => TextTypes.WordOf(fault.Target);

    /// <summary>The anchor of a heading, as repository sites name it.</summary>
    private static string AnchorOf(FaultDefinition fault) =>
        fault.Id.Replace(".", "", StringComparison.Ordinal);
}
