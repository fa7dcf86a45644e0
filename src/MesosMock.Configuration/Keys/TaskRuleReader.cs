using MesosMock.Protocol.V1;

namespace MesosMock.Configuration.Keys;

/// <summary>Reads one <c>[[task_rule]]</c> table.</summary>
internal static class TaskRuleReader
{
    private static readonly string[] EndStates =
    [
        .. new[]
        {
            TaskState.Finished, TaskState.Failed, TaskState.Killed, TaskState.Error,
            TaskState.Lost, TaskState.Dropped, TaskState.Unreachable, TaskState.Gone,
            TaskState.GoneByOperator,
        }.Select(EnumNames<TaskState>.ShortName),
    ];

    private static readonly OptionType<string> Match =
        OptionTypes.Text("a selector of tasks such as \"task(web-*)\"");

    private static readonly OptionType<string> Reason =
        OptionTypes.Text(TextTypes.Reason.To(EnumNames<TaskStatusReason>.Name));

    public static TaskRuleOptions Read(SectionReader section)
    {
        var rule = ReadKeys(section, new TaskRuleOptions { Match = ReadMatch(section, Match) });
        var endTable = section.Section("end");
        var shares = endTable.ReadAll(fallback: 0, OptionTypes.Ratio);
        string[] endKeys = [.. shares.Select(share => share.Key)];
        EmulationReader.CheckSum(endTable, endKeys, shares.Sum(share => share.Value));

        var reasonTable = section.Section("reason");
        var reasons = reasonTable.ReadAll(fallback: "", Reason);
        return rule with
        {
            End = ByState(endTable, shares, EndStates, "an end state"),
            Reason = ByState(reasonTable, reasons, EndStates, "an end state"),
        };
    }

    /// <summary>Reads those TOML keys of a task rule that have a default.</summary>
    public static TaskRuleOptions ReadKeys(SectionReader section, TaskRuleOptions rule) => rule with
    {
        RunFor = section.Read("run_for", rule.RunFor, OptionTypes.DistributionOrOff),
        ReadyAfter = section.Read("ready_after", rule.ReadyAfter, OptionTypes.DistributionOrOff),
        ExitStatus = section.Read("exit_status", rule.ExitStatus ?? 1, OptionTypes.Integer(1, 255)),
    };

    /// <summary>Reads the selector of a rule for tasks or executors.</summary>
    public static string ReadMatch(SectionReader section, OptionType<string> type)
    {
        var match = section.ReadRequired("match", fallback: "all", type);
        if (!Selector.TryParse(match, out _, out var error))
        {
            section.Problem("match", error);
        }

        return match;
    }

    /// <summary>Keys the entries of a TOML table by the short names of their task states.</summary>
    public static List<KeyValuePair<string, T>> ByState<T>(
        SectionReader section,
        IReadOnlyList<KeyValuePair<string, T>> entries,
        string[] states,
        string description)
    {
        var named = new List<KeyValuePair<string, T>>();
        foreach (var (key, value) in entries)
        {
            var state = EnumNames<TaskState>.TryParse(key, out var known)
                ? EnumNames<TaskState>.ShortName(known)
                : key;
            if (!states.Contains(state, StringComparer.Ordinal))
            {
                section.Problem(
                    key,
                    $"is not {description}; allowed: {string.Join(", ", states)}"
                        + NearestName.Suggest(state, states));
            }

            var earlier = named.FindIndex(entry => entry.Key == state);
            if (earlier >= 0)
            {
                section.Warning(key, $"is the same state as {entries[earlier].Key}; remove one");
            }

            named.Add(new(state, value));
        }

        return named;
    }
}
