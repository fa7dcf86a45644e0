using MesosMock.Protocol.V1;
using MesosMock.Simulation.Emulation;

namespace MesosMock.Configuration.Keys;

/// <summary>Reads one <c>[[executor_rule]]</c> table.</summary>
internal static class ExecutorRuleReader
{
    private const string ById = "by id";

    private static readonly OptionType<string> Match = OptionTypes.Text(
        "a selector such as \"framework(aurora)\", for the first task of an executor");

    private static readonly OptionType<TimeSpan?> IdleTimeout = CreateIdleTimeoutType();

    private static readonly OptionType<string> Data = OptionTypes.Text(
        "bytes in Base64, such as \"b2s=\"", ExecutorScript.CheckData);

    private static readonly string[] States =
        [.. ExecutorScript.States.Select(EnumNames<TaskState>.ShortName)];

    public static ExecutorRuleOptions Read(SectionReader section)
    {
        var rule = new ExecutorRuleOptions { Match = TaskRuleReader.ReadMatch(section, Match) };
        return ReadKeys(section, rule) with
        {
            Message = ReadByState(section.Section("message"), OptionTypes.AnyText),
            Data = ReadByState(section.Section("data"), Data),
            Labels = section.Section("labels").ReadAll(fallback: "", OptionTypes.AnyText),
            SendMessage = ReadByState(section.Section("send_message"), OptionTypes.AnyText),
        };
    }

    /// <summary>Reads those TOML keys of an executor rule that have a default.</summary>
    public static ExecutorRuleOptions ReadKeys(SectionReader section, ExecutorRuleOptions rule) =>
        rule with
        {
            IdleTimeout = section.Read("idle_timeout", rule.IdleTimeout, IdleTimeout),
            RegisterAfter = section.Read(
                "register_after", rule.RegisterAfter, OptionTypes.DistributionOrOff),
            RunFor = section.Read("run_for", rule.RunFor, OptionTypes.DistributionOrOff),
            CrashAfter = section.Read(
                "crash_after", rule.CrashAfter, OptionTypes.DistributionOrOff),
            Echo = section.Read("echo", rule.Echo, OptionTypes.Boolean),
            SendStarting = section.Read("send_starting", rule.SendStarting, OptionTypes.Boolean),
        };

    private static OptionType<TimeSpan?> CreateIdleTimeoutType()
    {
        var type = OptionTypes.OrWord(OptionTypes.DurationOrOff, ById, OffAsNever);
        return type with { Format = FormatIdleTimeout };
    }

    // An executor's idle timeout of "off" is stored as Never, since null already stands for the
    // setting "by id".
    private static TimeSpan? OffAsNever(TimeSpan? timeout) => timeout ?? ExecutorRuleOptions.Never;

    private static string FormatIdleTimeout(TimeSpan? timeout)
    {
        if (timeout is null)
        {
            return TomlText.Quote(ById);
        }

        return timeout == ExecutorRuleOptions.Never
            ? TomlText.Quote("never")
            : OptionTypes.Duration.Format(timeout.Value);
    }

    private static List<KeyValuePair<string, string>> ReadByState(
        SectionReader table, OptionType<string> type) =>
        TaskRuleReader.ByState(
            table, table.ReadAll(fallback: "", type), States, "a state that an executor reports");
}
