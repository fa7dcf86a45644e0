using Microsoft.Extensions.Logging;

namespace MesosMock.Testing;

/// <summary>Options of a cluster in a test.</summary>
public sealed record MockClusterOptions
{
    /// <summary>Seed of all IDs, UUIDs and random draws.</summary>
    /// <value>
    /// 0 to 9223372036854775807. Default 1, so that a test does the same each time. The environment
    /// variable <c>MESOSMOCK_SEED</c> replaces it, to repeat a failure.
    /// </value>
    public ulong Seed { get; init; } = 1;

    /// <summary>Number of agents. All are alike.</summary>
    /// <value>1 to 1000000. Default 2.</value>
    public int Agents { get; init; } = 2;

    /// <summary>Simulated seconds per real second.</summary>
    /// <value>Above 0. Default 1.</value>
    public double Speed { get; init; } = 1;

    /// <summary>
    /// Whether tasks run until something breaks or kills them, as services do. Task rules of
    /// <see cref="Configure"/> come first.
    /// </summary>
    /// <value>Default false: a task finishes after 5 s.</value>
    public bool KeepTasksRunning { get; init; }

    /// <summary>Changes other settings: delays, ratios, groups of agents.</summary>
    /// <value>Gets the defaults with seed and agents set. Default null: no change.</value>
    public Func<ClusterOptions, ClusterOptions>? Configure { get; init; }

    /// <summary>Default timeout of waits and expectations, in real time.</summary>
    /// <value>Default 10 s.</value>
    public TimeSpan Patience { get; init; } = MockCluster.PatienceDefault;

    /// <summary>Folder for the journals of failed expectations.</summary>
    /// <value>Default null: the system's temporary folder.</value>
    public string? JournalFolder { get; init; }

    /// <summary>What the control API of a mock elsewhere asks for.</summary>
    /// <value>Default null: the environment variable <c>MESOSMOCK_TOKEN</c>, or nothing.</value>
    public string? Token { get; init; }

    /// <summary>Logger factory for the mock.</summary>
    /// <value>Default null: no logs.</value>
    public ILoggerFactory? Loggers { get; init; }
}
