using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Faults;

/// <summary>Writes the documentation page of all faults from the catalogue.</summary>
internal static partial class FaultPage
{
    private const string Introduction =
        """
        # Faults

        A fault is a rule that causes a failure, once or repeatedly. These lines make a running mock
        send each status update three times for a minute, and show how often each rule has fired:

        <!-- shows: update.duplicate -->

        ```sh
        mesosmock ctl fault add update.duplicate copies=3 for 1m
        mesosmock ctl faults
        ```

        A rule in [the configuration file](../../guides/CONFIGURATION.md) is on from the start:

            [[fault]]
            fault = "update.duplicate"
            target = "task(web-*)"
            probability = 0.1
            parameters = { copies = 3, spacing = "uniform(1s,5s)" }

        An **active** fault fires by itself; without `at` or `every` it fires once, as soon as it
        has a target. A **passive** fault waits for an opportunity, such as an update or a launch.

        | key of a rule | meaning |
        |---|---|
        | `target` | a [selector](../SELECTORS.md), such as `agent(S1)` |
        | `mode` | how many targets: `one`, `all`, `3` or `30%` |
        | `probability` | chance of firing at each opportunity; 0 is off |
        | `at` | when an active fault fires, or a passive one begins |
        | `every` | period; a passive fault fires once per period |
        | `skip` | number of opportunities to skip first |
        | `max` | maximum number of firings |
        | `cooldown` | pause after each firing |
        | `for` | time after which the rule ends; a fault's own `for` is `parameters.for` |
        | `dry_run` | only write to the journal, and break nothing |
        | `armed` | `false` waits until you arm or fire the rule |

        - A selector of agents or frameworks also selects their tasks, offers and calls.
        - With the modes `one`, `1` and `all`, a passive fault takes every opportunity; `max = 1`
          makes it fire once. With `3` or `30%` it affects only that many targets.
        - A fault's own `for` defaults to that of its rule, unless the rule has `every`. If the rule
          would end before its `at` or `then`, a line is refused and a file gets a warning.
        - The [seed](../../CONCEPTS.md#seeds) decides when a rule fires; call order and other rules
          don't.
        - A changed rule also applies to open streams.
        - `fault heal` ends a fault. *Undo* in an entry says what then happens to its effects.
        - *To survive* may end with files of Apache Mesos, or with what a real framework did wrong.
        - A task's *successors* are its replacements, and later tasks with a name that only it had.
        - "(TASK_LOST)" after a state is what a framework without PARTITION_AWARE gets instead.
        - Parameters are listed with their defaults. A time is a duration or a distribution, in
          simulated time unless stated. A share is `0.3` or `"30%"`. A list has commas, and `""`
          means all. Task states and message types are written like `gone-by-operator`.
          `mesosmock help ID` lists all allowed values.
        - This page is [generated from the code](../../contributing/WRITING_A_FAULT.md).

        """;

    // The fault documentation omits longer lists of allowed values: they are task states or message
    // types, which its introduction explains.
    private const int ValuesLengthMax = 120;

    // The fault documentation describes a parameter once per family if this many of the family's
    // faults share it.
    private const int SharingFaultsMin = 3;

    private const int ColumnsMax = 120;

    /// <summary>Writes the documentation page of all faults.</summary>
    public static string Write()
    {
        var page = new StringBuilder(Introduction.ReplaceLineEndings("\n"));
        foreach (var family in FaultCatalogue.All.GroupBy(FamilyOf))
        {
            page.Append($"\n## {family.Key}\n\n");
            AppendSection(page, [.. family]);
        }

        return page.ToString();
    }

    /// <summary>Wraps a paragraph or a list item of Markdown at 120 columns.</summary>
    internal static string Wrap(string text)
    {
        if (text.Length <= ColumnsMax)
        {
            return $"{text}\n";
        }

        var indent = new string(' ', Bullet().Match(text).Length);
        var breakAt = text.LastIndexOf(' ', ColumnsMax);
        var isFirstWordTooLong = breakAt <= indent.Length;
        if (isFirstWordTooLong)
        {
            return $"{text}\n";
        }

        var firstLine = text[..breakAt];
        var rest = indent + text[(breakAt + 1)..];
        return $"{firstLine}\n{Wrap(rest)}";
    }

    private static string FamilyOf(FaultDefinition fault) => fault.Id.Split('.')[0] switch
    {
        "agent" or "agents" => "Agents",
        "master" or "auth" or "tls" => "Masters",
        "conn" or "subscribe" or "framework" => "Connections and subscriptions",
        "update" or "time" => "Status updates",
        "offer" or "operation" => "Offers",
        "kill" or "recon" => "Kills and reconciliation",
        "launch" or "task" => "Launches and tasks",
        "wire" => "Encoding of events",
        "call" or "message" => "Calls and messages",
        "read" => "Read-only endpoints",
        _ => "Other faults",
    };

    /// <summary>Documents the parameters that a family of faults shares, and then its
    /// faults.</summary>
    private static void AppendSection(StringBuilder page, FaultDefinition[] family)
    {
        var sharedTexts = new List<string>();
        var parameters = family.SelectMany(fault => fault.Parameters);
        foreach (var group in parameters.GroupBy(TextOf))
        {
            if (group.Count() >= SharingFaultsMin)
            {
                sharedTexts.Add(group.Key);
                var introduction = IntroduceShared(group.First().Name, family);
                page.Append(Wrap($"{introduction} {group.Key}")).Append('\n');
            }
        }

        foreach (var fault in family)
        {
            AppendEntry(page, fault, sharedTexts);
        }
    }

    private static string IntroduceShared(string name, FaultDefinition[] family)
    {
        var others = string.Join(", ", family.Where(LacksParameter).Select(fault => fault.Id));
        return others is "" ? "All these faults take" : $"All these faults except {others} take";

        bool LacksParameter(FaultDefinition fault) =>
            fault.Parameters.All(parameter => parameter.Name != name);
    }

    private static void AppendEntry(
        StringBuilder page, FaultDefinition fault, List<string> sharedTexts)
    {
        var kind = fault.ActsByItself ? "active" : "passive";
        var target = TextTypes.WordOf(fault.Target);
        var healing = fault.Heals == FaultCatalogue.OnlyStops ? "" : $" *Undo:* {fault.Heals}";
        var evidence = fault.Evidence is [] ? "" : $" ({string.Join("; ", fault.Evidence)})";
        page.Append(Wrap($"- **{fault.Id}** ({kind}, on {target}s): {fault.Does}{healing}"));
        page.Append(Wrap($"  - *To survive:* {fault.Must}{evidence}"));
        foreach (var text in fault.Parameters.Select(TextOf).Except(sharedTexts))
        {
            page.Append(Wrap($"  - {text}"));
        }
    }

    private static string TextOf(FaultParameter parameter)
    {
        var defaultText = parameter.Default is "" ? "\"\"" : parameter.Default;
        return $"`{parameter.Name} = {defaultText}`{ValuesOf(parameter)}: {parameter.Help}";
    }

    /// <summary>A parameter's allowed values for the fault documentation, unless its default and
    /// the introduction make them obvious.</summary>
    private static string ValuesOf(FaultParameter parameter) =>
        parameter.ValuesOnPage is { Length: <= ValuesLengthMax } values ? $" ({values})" : "";

    /// <summary>The indentation of a line and its bullet, if any: <c>"  - "</c>.</summary>
    [GeneratedRegex("^ *(- )?")]
    private static partial Regex Bullet();
}
