using System.Buffers.Text;
using System.Collections.Immutable;
using System.Text;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Emulation;

/// <summary>The content that an emulated custom executor puts into its updates: by default
/// none.</summary>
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

    private ImmutableDictionary<TaskState, Bytes?> FrameworkMessages { get; init; } = [];

    /// <summary>The labels of the executor's updates; null for none.</summary>
    private Labels? Labels { get; init; }

    /// <exception cref="ArgumentException">The rule has an unknown state, or invalid data.
    /// </exception>
    public static ExecutorScript FromRule(ExecutorRuleOptions rule) => Silent
        .WithTable("message", rule.Message)
        .WithTable("send_message", rule.SendMessage)
        .WithTable("data", rule.Data)
        .WithTable("labels", rule.Labels);

    /// <summary>What is wrong with a text for an update's data; null if it is valid.</summary>
    public static string? CheckData(string text) => Base64.IsValid(text) ? null : "is not Base64";

    /// <summary>Sets one part of an emulated executor's updates, by a key such as
    /// <c>message.FINISHED</c> or <c>labels.wallTime</c>.</summary>
    /// <returns>Null if the key or its value is invalid.</returns>
    public ExecutorScript? With(string key, string value)
    {
        if (key.Split('.', 2) is not [var table, var name])
        {
            return null;
        }

        if (table == "labels")
        {
            return WithLabel(name, value);
        }

        if (StateOf(name) is not { } state)
        {
            return null;
        }

        return table switch
        {
            "message" => this with { Messages = Messages.SetItem(state, value) },
            "send_message" => this with
            {
                FrameworkMessages =
                    FrameworkMessages.SetItem(state, new Bytes(Encoding.UTF8.GetBytes(value))),
            },
            "data" when CheckData(value) is null => this with
            {
                Data = Data.SetItem(state, new Bytes(Convert.FromBase64String(value))),
            },
            _ => null,
        };
    }

    /// <summary>Copies a status update, with this custom executor's configured content in place of
    /// the command executor's.</summary>
    public TaskStatusInfo Reword(TaskStatusInfo status) => status with
    {
        Message = Messages.GetValueOrDefault(status.State),
        Data = Data.GetValueOrDefault(status.State),
        Labels = Labels,
    };

    /// <summary>The data of the MESSAGE that the executor sends before it reports a task state;
    /// null for none.</summary>
    public Bytes? MessageBefore(TaskState state) => FrameworkMessages.GetValueOrDefault(state);

    private ExecutorScript WithTable(
        string table, IEnumerable<KeyValuePair<string, string>> entries)
    {
        var script = this;
        foreach (var (name, value) in entries)
        {
            var key = $"{table}.{name}";
            script = script.With(key, value);
            if (script is null)
            {
                throw new ArgumentException(
                    $"executor_rule: {key} has an unknown state, or no Base64");
            }
        }

        return script;
    }

    private ExecutorScript WithLabel(string key, string value)
    {
        var current = Labels?.Items ?? [];
        var others = current.Where(label => label.Key != key);
        var added = new Label { Key = key, Value = value };
        return this with { Labels = new Labels { Items = [.. others, added] } };
    }

    private static TaskState? StateOf(string name) =>
        EnumNames<TaskState>.TryParse(name, out var state) && States.Contains(state) ? state : null;
}
