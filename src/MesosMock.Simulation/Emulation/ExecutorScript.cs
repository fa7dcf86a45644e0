using System.Buffers.Text;
using System.Collections.Immutable;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Emulation;

/// <summary>What an emulated custom executor puts into its updates: by default nothing.</summary>
internal sealed record ExecutorScript
{
    public static ExecutorScript Silent { get; } = new();

    /// <summary>The states that an executor reports.</summary>
    public static IReadOnlyList<TaskState> States { get; } =
    [
        TaskState.Starting, TaskState.Running, TaskState.Killing, TaskState.Finished,
        TaskState.Failed, TaskState.Killed,
    ];

    private ImmutableDictionary<TaskState, string> Messages { get; init; } = [];

    private ImmutableDictionary<TaskState, Bytes?> Data { get; init; } = [];

    /// <summary>Null for none.</summary>
    private Labels? Labels { get; init; }

    /// <exception cref="ArgumentException">The rule has an unknown state, or invalid data.
    /// </exception>
    public static ExecutorScript Of(ExecutorRuleOptions rule) => new[]
        {
            rule.Message.Select(entry => ($"message.{entry.Key}", entry.Value)),
            rule.Data.Select(entry => ($"data.{entry.Key}", entry.Value)),
            rule.Labels.Select(entry => ($"labels.{entry.Key}", entry.Value)),
        }
        .SelectMany(entries => entries)
        .Aggregate(Silent, (script, entry) => script.With(entry.Item1, entry.Value)
            ?? throw new ArgumentException(
                $"executor_rule: {entry.Item1} has an unknown state, or no Base64"));

    /// <summary>Sets a key such as <c>message.FINISHED</c> or <c>labels.wallTime</c>.</summary>
    /// <returns>Null if the key or its value is invalid.</returns>
    public ExecutorScript? With(string key, string value) => key.Split('.', 2) switch
    {
        ["message", var name] when StateOf(name) is { } state =>
            this with { Messages = Messages.SetItem(state, value) },
        ["data", var name] when StateOf(name) is { } state && Base64.IsValid(value) =>
            this with { Data = Data.SetItem(state, new Bytes(Convert.FromBase64String(value))) },
        ["labels", var name] => this with
        {
            Labels = new()
            {
                Items =
                [
                    .. (Labels?.Items ?? []).Where(label => label.Key != name),
                    new() { Key = name, Value = value },
                ],
            },
        },
        _ => null,
    };

    /// <summary>An update in this executor's words instead of the command executor's.</summary>
    public TaskStatusInfo Reword(TaskStatusInfo status) => status with
    {
        Message = Messages.GetValueOrDefault(status.State),
        Data = Data.GetValueOrDefault(status.State),
        Labels = Labels,
    };

    private static TaskState? StateOf(string name) =>
        EnumNames<TaskState>.TryParse(name, out var state) && States.Contains(state) ? state : null;
}
