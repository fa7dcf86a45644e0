using System.Diagnostics;
using MesosMock.Load.Clients;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Fills a mock with tasks that keep running.</summary>
internal static class Filling
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(3);

    /// <summary>Launches tasks and waits until all of them run.</summary>
    /// <returns>The tasks' frameworks, which must stay connected for as long as the tasks are
    /// needed.</returns>
    /// <exception cref="TimeoutException">The tasks are not running in time.</exception>
    public static async Task<LoadSession> RunAsync(
        ITarget server, long tasks, CancellationToken cancellation, int frameworks = 10)
    {
        var each = tasks / frameworks;
        var session = await LoadSession.StartAsync(
            new()
            {
                TaskName = LoadOptions.RunningName,
                Frameworks = frameworks,
                TasksMax = each,
                TasksPerOffer = (int)Math.Min(10, each),
                InFlightMax = 500,
                Connections = 2,
            },
            server.EndPoint);
        try
        {
            await WaitAsync(session, each * frameworks, cancellation);
            return session;
        }
        catch (Exception)
        {
            await session.DisposeAsync();
            throw;
        }
    }

    private static async Task WaitAsync(
        LoadSession session, long tasks, CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        while (session.Tally.Tasks < tasks)
        {
            if (watch.Elapsed > WaitMax)
            {
                var got = session.Tally;
                throw new TimeoutException(
                    $"only {got.Tasks} of {tasks} tasks run; {got.FirstError}");
            }

            await Task.Delay(PollInterval, cancellation);
        }
    }
}
