using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Faults;

/// <summary>Writes the documentation page of all faults from the catalogue.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static partial class FaultPage
{
    private const string Introduction =
        """
        # Faults

        This page lists every fault, and how a framework survives it. Add a fault to a running
        mock with `mesosmock ctl fault add ID`, or write a rule into the configuration file:

            [[fault]]
            fault = "update.duplicate"
            target = "task(web-*)"
            probability = 0.1
            parameters = { copies = 3, spacing = "uniform(1s,5s)" }

        An **active** fault fires by itself; without `at` or `every` it fires once, as soon as it
        has a target. A **passive** fault waits for an opportunity, such as an update or a launch.

        | key of a rule | meaning |
        |---|---|
        | `target` | a [selector](CONTROL.md#lines), such as `agent(S1)` |
        | `mode` | how many targets: `one`, `all`, `3` or `30%` |
        | `probability` | chance of firing at each opportunity; 0 is off |
        | `at` | when an active fault fires, or a passive one begins |
        | `every` | period; a passive fault fires once per period |
        | `skip` | number of opportunities to skip first |
        | `max` | maximum number of firings |
        | `cooldown` | pause after each firing |
        | `for` | time after which the rule heals |
        | `dry_run` | only write to the journal, and break nothing |
        | `armed` | `false` waits until you arm or fire the rule |

        - A selector of agents or frameworks also selects their tasks, offers and calls.
        - With the modes `one` and `all`, a passive fault takes every opportunity. With `3` or
          `30%` it affects only that many targets.
        - The [seed](CONCEPTS.md#seeds) decides when a rule fires; call order and other rules don't.
        - A changed rule also applies to open streams.
        - Healing ends a fault. An entry below says so if there is more to know.
        - A task's *successors* are its framework's later tasks with the same name.
        - "(TASK_LOST)" after a state is what a framework without PARTITION_AWARE gets instead.
        - Parameters are listed with their defaults. A time is a duration or a distribution, in
          simulated time unless stated. A share is `0.3` or `"30%"`. A list has commas, and `""`
          means all. Task states and message types are written like `gone-by-operator`.
          `mesosmock help ID` lists all allowed values.

        The page is generated from the code: see [Writing a fault](WRITING_A_FAULT.md).

        """;

    // Longer lists of values are task states or message types, which the introduction explains.
    private const int ValuesLengthMax = 120;

    /// <summary>Writes the page.</summary>
    public static string Write() => Introduction.ReplaceLineEndings("\n") + string.Concat(
        from fault in FaultCatalogue.All
        group EntryOf(fault) by FamilyOf(fault) into family
        select $"\n## {family.Key}\n{string.Concat(family)}");

    /// <summary>Wraps a paragraph or a list item of Markdown at 120 columns.</summary>
    internal static string Wrap(string text)
    {
        var indent = new string(' ', Bullet().Match(text).Length);
        var end = text.Length > 120 ? text.LastIndexOf(' ', 120) : -1;
        return end <= indent.Length
            ? $"{text}\n"
            : $"{text[..end]}\n{Wrap(indent + text[(end + 1)..])}";
    }

    private static string FamilyOf(FaultDefinition fault) => fault.Id.Split('.')[0] switch
    {
        "agent" or "agents" => "Agents",
        "master" or "auth" or "tls" => "Masters",
        "conn" or "subscribe" or "framework" => "Connections and subscriptions",
        "update" or "time" => "Status updates",
        "offer" => "Offers",
        "kill" or "recon" => "Kills and reconciliation",
        "launch" or "task" => "Launches and tasks",
        "wire" => "Encoding of events",
        "call" or "message" => "Calls and messages",
        "read" => "Read-only endpoints",
        _ => "Other faults",
    };

    private static string EntryOf(FaultDefinition fault) => $"\n### {fault.Id}\n"
        + Wrap($"*{(fault.ActsByItself ? "Active" : "Passive")}, "
            + $"on {TextTypes.WordOf(fault.Target)}s.* {fault.Does}"
            + (fault.Heals == FaultCatalogue.OnlyStops ? "" : $" *Healing:* {fault.Heals}"))
        + Wrap($"- **To survive:** {fault.Must} Seen in {string.Join("; ", fault.Evidence)}.")
        + string.Concat(fault.Parameters.Select(parameter => Wrap(
            $"- `{parameter.Name} = {(parameter.Default is "" ? "\"\"" : parameter.Default)}`"
            + $"{ValuesOf(parameter)}: {parameter.Help}")));

    /// <summary>The allowed values, unless the default and the introduction tell them.</summary>
    private static string ValuesOf(FaultParameter parameter) => parameter switch
    {
        { Type: "duration", Default: not "never" } when parameter.Allowed.Contains("never") =>
            " (or never)",
        { Type: "duration" or "boolean" or "ratio" or "text" } => "",
        { Allowed.Length: > ValuesLengthMax } => "",
        _ => $" ({Filler().Replace(parameter.Allowed, "")})",
    };

    [GeneratedRegex("^ *(- )?")]
    private static partial Regex Bullet();

    [GeneratedRegex("""^(an integer from |"" for \w+, or (some of )?)""")]
    private static partial Regex Filler();
}
