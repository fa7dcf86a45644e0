using System.Text.Json.Serialization;

namespace MesosMock.Testing;

/// <summary>State of a task, as Mesos names it.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<TaskState>))]
public enum TaskState
{
    /// <summary><c>TASK_STAGING</c>: the executor does not have the task yet.</summary>
    [JsonStringEnumMemberName("TASK_STAGING")]
    Staging,

    /// <summary><c>TASK_STARTING</c>: the executor prepares the task.</summary>
    [JsonStringEnumMemberName("TASK_STARTING")]
    Starting,

    /// <summary><c>TASK_RUNNING</c>: the task runs.</summary>
    [JsonStringEnumMemberName("TASK_RUNNING")]
    Running,

    /// <summary><c>TASK_KILLING</c>: the task is being killed.</summary>
    [JsonStringEnumMemberName("TASK_KILLING")]
    Killing,

    /// <summary><c>TASK_FINISHED</c>: the task ended successfully.</summary>
    [JsonStringEnumMemberName("TASK_FINISHED")]
    Finished,

    /// <summary><c>TASK_FAILED</c>: the task ended with an error.</summary>
    [JsonStringEnumMemberName("TASK_FAILED")]
    Failed,

    /// <summary><c>TASK_KILLED</c>: the task was killed.</summary>
    [JsonStringEnumMemberName("TASK_KILLED")]
    Killed,

    /// <summary><c>TASK_ERROR</c>: the task was invalid.</summary>
    [JsonStringEnumMemberName("TASK_ERROR")]
    Error,

    /// <summary><c>TASK_LOST</c>: the task's outcome is unknown.</summary>
    [JsonStringEnumMemberName("TASK_LOST")]
    Lost,

    /// <summary><c>TASK_DROPPED</c>: the task was never launched.</summary>
    [JsonStringEnumMemberName("TASK_DROPPED")]
    Dropped,

    /// <summary><c>TASK_UNREACHABLE</c>: the agent is unreachable.</summary>
    [JsonStringEnumMemberName("TASK_UNREACHABLE")]
    Unreachable,

    /// <summary><c>TASK_GONE</c>: the task no longer runs.</summary>
    [JsonStringEnumMemberName("TASK_GONE")]
    Gone,

    /// <summary><c>TASK_GONE_BY_OPERATOR</c>: an operator marked the agent as gone.</summary>
    [JsonStringEnumMemberName("TASK_GONE_BY_OPERATOR")]
    GoneByOperator,

    /// <summary><c>TASK_UNKNOWN</c>: the master does not know the task.</summary>
    [JsonStringEnumMemberName("TASK_UNKNOWN")]
    Unknown,
}
