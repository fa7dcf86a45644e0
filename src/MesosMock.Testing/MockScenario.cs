using System.Collections.ObjectModel;
using MesosMock.Scenarios.Reports;
using MesosMock.Scenarios.Supervision;
using Microsoft.Extensions.Logging;

namespace MesosMock.Testing;

/// <summary>Runs a scenario file (docs/guides/SCENARIOS.md) as a test, on a cluster of its
/// own.</summary>
/// <example>
/// <code>
/// await MockScenario.RunAsync(
///     "agent-dies.toml", cluster => cluster.StartFramework("./scheduler", "{url}"));
/// </code>
/// </example>
public static class MockScenario
{
    /// <summary>Runs a scenario against a framework that the cluster starts.</summary>
    /// <param name="file">The file, relative to the folder of the test project.</param>
    /// <param name="startFramework">Starts the framework. A step <c>restart</c> calls it again, and
    /// so does a further attempt, with a fresh cluster.</param>
    /// <param name="options">Variables, seed and work; null for the defaults.</param>
    /// <param name="cancellationToken">Ends the scenario.</param>
    /// <returns>The report, as <c>mesosmock scenario run</c> prints it.</returns>
    /// <exception cref="ArgumentException">The file cannot be read or has mistakes.</exception>
    /// <exception cref="ExpectationException">A step failed or could not be run, or the
    /// scenario does not apply.</exception>
    public static async Task<string> RunAsync(
        string file,
        Func<MockCluster, RunningFramework> startFramework,
        MockScenarioOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(startFramework);
        options ??= new();
        var scenario = Load(file, options);
        var lines = TextReport.Begin(scenario).ToList();
        await AttemptLoop.RunAsync(
            scenario,
            attempt => PlayAsync(attempt, startFramework, options, lines, cancellationToken),
            onMiss: result => lines.AddRange(TextReport.Miss(result)),
            cancellationToken).ConfigureAwait(false);
        cancellationToken.ThrowIfCancellationRequested();
        return string.Join('\n', lines);
    }

    /// <summary>Runs a scenario against a scheduler in this process.</summary>
    /// <param name="file">The file, relative to the folder of the test project.</param>
    /// <param name="runScheduler">Runs the scheduler until its token is cancelled, which happens at
    /// the end and for a step <c>restart</c>. An exception counts as exit code 1.</param>
    /// <param name="options">Variables, seed and work; null for the defaults.</param>
    /// <param name="cancellationToken">Ends the scenario.</param>
    /// <returns>The report, as <c>mesosmock scenario run</c> prints it.</returns>
    /// <exception cref="ArgumentException">The file cannot be read or has mistakes.</exception>
    /// <exception cref="ExpectationException">A step failed or could not be run.</exception>
    public static Task<string> RunAsync(
        string file,
        Func<MockCluster, CancellationToken, Task> runScheduler,
        MockScenarioOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(runScheduler);
        return RunAsync(file, StartScheduler, options, cancellationToken);

        RunningFramework StartScheduler(MockCluster cluster) => cluster.Keep(
            new RunningFramework("scheduler", (_, token) => runScheduler(cluster, token)));
    }

    /// <summary>Plays one attempt, and adds its lines to the report.</summary>
    /// <exception cref="ExpectationException">The result is final, and fails the test.</exception>
    private static async Task<ScenarioResult> PlayAsync(
        Scenario scenario,
        Func<MockCluster, RunningFramework> startFramework,
        MockScenarioOptions options,
        List<string> lines,
        CancellationToken cancellationToken)
    {
        MockCluster cluster = null!; // set before a step needs it
        RunningFramework? newest = null;
        var plan = new FrameworkPlan
        {
            Start = _ =>
            {
                newest = startFramework(cluster);
                return newest;
            },
            Work = options.Work is { } work ? () => RunWorkAsync(work, cluster) : null,
        };
        cluster = await StartClusterAsync(scenario, options, plan).ConfigureAwait(false);
        await using (cluster.ConfigureAwait(false))
        {
            var mock = cluster.Mock!; // it was started in this process
            var run = new RunPlan
            {
                OnStep = step => lines.AddRange(TextReport.Progress(step)),
                WorkAdvice = "set the option Work, and add the step { do = \"work\" }",
            };
            var runner = new ScenarioRunner(mock.Server, mock.Supervisor, run, TimeProvider.System);

            // Runs on the thread pool, so that the runner does not depend on the test runner's
            // threads.
            var result = await Task.Run(() => runner.PlayAsync(scenario, cancellationToken))
                .ConfigureAwait(false);
            cancellationToken.ThrowIfCancellationRequested();
            if (result.NextAttempt is not null)
            {
                return result;
            }

            result = result with { Output = newest?.Process.LastLines ?? [] };
            lines.AddRange(TextReport.End(result, again: null));
            var hasFailed = result.Verdict switch
            {
                Verdict.Fail or Verdict.Unclear or Verdict.NotApplicable => true,
                Verdict.Weak => options.FailOnWeak,
                _ => false,
            };
            if (hasFailed)
            {
                var report = string.Join('\n', lines);
                throw await cluster.Waits.FailAsync(report, scenario.Server.Cluster.Seed)
                    .ConfigureAwait(false);
            }

            return result;
        }
    }

    private static Scenario Load(string file, MockScenarioOptions options)
    {
        ArgumentException.ThrowIfNullOrEmpty(file);
        var path = TestRun.PathOf(file);
        var seed = (long?)(TestRun.Seed ?? options.Seed);
        var loaded = ScenarioReader.Load(path, new ScenarioOverrides(options.Variables, seed));
        if (loaded.Scenario is not { } scenario)
        {
            throw new ArgumentException(string.Join(Environment.NewLine, loaded.Problems));
        }

        var unknownNames = options.Variables.Keys.Except(loaded.Variables);
        if (unknownNames.FirstOrDefault() is { } name)
        {
            throw new ArgumentException(
                $"{file} has no variable \"{name}\"{NearestName.Suggest(name, loaded.Variables)}");
        }

        if (scenario.NeedsWork && options.Work is null)
        {
            throw new ArgumentException($"{file}: do = \"work\" needs the option Work");
        }

        var assumptions = scenario.Assumptions with { IsSupervised = options.Supervise };
        return scenario with { Assumptions = assumptions };
    }

    private static Task<MockCluster> StartClusterAsync(
        Scenario scenario, MockScenarioOptions options, FrameworkPlan plan)
    {
        var settings = ServerOptions.WithOpenControl(scenario.Server) with
        {
            Cluster = scenario.Server.Cluster with
            {
                RunsTasks = options.RunTasks,
                IgnoresImages = options.IgnoreImages,
            },
            TaskEnvironment = [.. options.TaskEnvironment],
        };
        var clusterOptions = new MockClusterOptions
        {
            JournalFolder = options.JournalFolder,
            Loggers = options.Loggers,
            Probe = options.Probe,
            Supervise = options.Supervise,
        };
        return MockCluster.StartAsync(settings, clusterOptions, plan, TestRun.FindName());
    }

    /// <returns>Why the work failed; null if it did not.</returns>
    private static async Task<string?> RunWorkAsync(
        Func<MockCluster, Task> work, MockCluster cluster)
    {
        try
        {
            await work(cluster).ConfigureAwait(false);
            return null;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // The work callback is the user's code, and the report shows its error at the
            // scenario's step.
            return $"Work threw {error.GetType().Name}: {error.Message}";
        }
    }
}

/// <summary>Options of a scenario in a test. The scenario file describes the cluster.</summary>
public sealed record MockScenarioOptions
{
    /// <summary>Replaces values of the scenario file's <c>[variables]</c>, as <c>--set</c>
    /// does.</summary>
    /// <value>Default none.</value>
    public IReadOnlyDictionary<string, string> Variables { get; init; } =
        ReadOnlyDictionary<string, string>.Empty;

    /// <summary>A seed that overrides the scenario file's. <c>MESOSMOCK_SEED</c> overrides
    /// both.</summary>
    /// <value>0 to 9223372036854775807. Default null: the file's seed, or 1.</value>
    public ulong? Seed { get; init; }

    /// <summary>A callback that submits work to the framework, for a scenario step <c>do =
    /// "work"</c>.</summary>
    /// <value>Default null: the file must have no work step.</value>
    public Func<MockCluster, Task>? Work { get; init; }

    /// <inheritdoc cref="MockClusterOptions.Probe"/>
    public Func<MockCluster, CancellationToken, Task<bool>>? Probe { get; init; }

    /// <inheritdoc cref="MockClusterOptions.Supervise"/>
    public bool Supervise { get; init; }

    /// <summary>Whether the verdict <c>weak</c> fails the test, too.</summary>
    /// <value>Default false.</value>
    public bool FailOnWeak { get; init; }

    /// <summary>Folder for the journal of a failed scenario.</summary>
    /// <value>Default null: the system's temporary folder.</value>
    public string? JournalFolder { get; init; }

    /// <summary>Logger factory for the mock.</summary>
    /// <value>Default null: no logs.</value>
    public ILoggerFactory? Loggers { get; init; }

    /// <inheritdoc cref="MockClusterOptions.RunTasks"/>
    public bool RunTasks { get; init; }

    /// <inheritdoc cref="MockClusterOptions.IgnoreImages"/>
    public bool IgnoreImages { get; init; }

    /// <inheritdoc cref="MockClusterOptions.TaskEnvironment"/>
    public IReadOnlyDictionary<string, string> TaskEnvironment { get; init; } =
        ReadOnlyDictionary<string, string>.Empty;
}
