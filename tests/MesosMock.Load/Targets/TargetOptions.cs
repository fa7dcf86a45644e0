using MesosMock.Load.Clients;

namespace MesosMock.Load.Targets;

/// <summary>How a server under load is set up.</summary>
internal sealed record TargetOptions
{
    public int Agents { get; init; } = 10;

    public TimeSpan AllocationInterval { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>Whether updates wait for acknowledgements. Default true.</summary>
    public bool RequiresAcknowledgement { get; init; } = true;

    /// <summary>Port to listen on. Default 0: a free one.</summary>
    public int Port { get; init; }

    public int FramesPerSecondMax { get; init; } = 10;

    /// <summary>File for the journal. Default null: none.</summary>
    public string? JournalFile { get; init; }

    /// <summary>Whether the resources that tasks use are subtracted from offers.</summary>
    public bool IsFinite { get; init; }

    /// <summary>Whether the linter judges the clients. Default true.</summary>
    public bool HasLinter { get; init; } = true;

    /// <summary>Whether a mock may use only the first core. Needs taskset.</summary>
    public bool HasOneCore { get; init; }

    /// <summary>The share of tasks that fail, as the file has it. Default 0.</summary>
    public string FailingShare { get; init; } = "0";

    /// <summary>The configuration file of a mock: no delays, and a fixed seed.</summary>
    public override string ToString() =>
        $$"""
        seed = 1
        port = {{Port}}
        [log]
        level = "error"
        [master]
        allocation_interval = "{{AllocationInterval.TotalMilliseconds}}ms"
        [mesos]
        agent_count = {{Agents}}
        capacity = "{{(IsFinite ? "finite" : "infinite")}}"
        {{(HasLinter ? "" : "[lint]\nenabled = false")}}
        [journal]
        file = "{{JournalFile}}"
        [console]
        fps = {{FramesPerSecondMax}}
        [emulation]
        require_acknowledgement = {{(RequiresAcknowledgement ? "true" : "false")}}
        [emulation.task_state]
        delay_task_staging = 0.0
        delay_task_starting = 0.0
        delay_task_next_state = 0.0
        ratio_task_failed = {{FailingShare}}
        [[task_rule]]
        match = "task({{LoadOptions.RunningName}}-*)"
        run_for = "30d"
        """;
}
