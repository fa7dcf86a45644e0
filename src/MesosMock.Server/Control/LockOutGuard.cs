using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>The fault <c>conn.refused</c> also locks out the tests that connect at the master's
/// port. This guard keeps that from lasting: a test that has failed does not heal its fault, and
/// the fault does not expire while simulated time stands still.</summary>
internal sealed class LockOutGuard(EndpointServices services)
{
    /// <summary>The real time for which a refusal may keep all tests out.</summary>
    public const int SecondsMax = 30;

    private const string Remedy = "tests that connect at [control] port are never kept out";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private ITimer? _timer;
    private int _requests;
    private int _secondsLockedOut;

    /// <summary>Refuses an endless refusal to a test that keeps no connection over which it could
    /// heal that.</summary>
    /// <returns>Null for any other action.</returns>
    public static async Task<ControlAnswer?> RefuseAsync(
        HttpContext context, EndpointServices services, string line)
    {
        var isLastRequest = context.Request.Headers.Connection is [{ } value]
            && value.Equals("close", StringComparison.OrdinalIgnoreCase);
        if (!services.IsAtMaster || !SharedCluster.IsNamedIn(context) || !isLastRequest
            || ActionLineParser.Parse(line, out var parsed) is not null || parsed is null
            || AddFault.FindOptions(parsed) is not { Fault: ConnRefused.Id } rule)
        {
            return null;
        }

        var isEndless = ConnRefused.IsEndless(rule)
            || await services.Loop.ReadAsync(cluster => cluster.Simulator.Clock.IsPaused);
        return isEndless
            ? ControlAnswer.Refuse(
                StatusCodes.Status409Conflict,
                "this refusal would not end, and would lock the test out; give it an end and let "
                    + $"time run; {Remedy}")
            : null;
    }

    public async Task<ControlAnswer?> FollowAsync(Func<Task<ControlAnswer?>> requestOfTest)
    {
        Count(+1);
        try
        {
            return await requestOfTest();
        }
        finally
        {
            Count(-1);
        }
    }

    private void Count(int requests)
    {
        lock (_lock)
        {
            _requests += requests;
            _secondsLockedOut = 0;
            if (_timer is null)
            {
                _timer = services.Streams.Time.CreateTimer(OnSecond, null, Interval, Interval);
                services.Stopping.Register(_timer.Dispose);
            }
        }
    }

    private void OnSecond(object? state)
    {
        lock (_lock)
        {
            var isLockedOut = _requests == 0 && services.Loop.Masters.Faults.PortOutages > 0;
            _secondsLockedOut = isLockedOut ? _secondsLockedOut + 1 : 0;
            if (_secondsLockedOut != SecondsMax)
            {
                return;
            }
        }

        _ = HealAsync(); // the loop reports its own errors
    }

    /// <summary>A refusal of the configuration or of the console is its owner's to end.</summary>
    private async Task HealAsync()
    {
        var numbers = await services.Loop.ReadAsync(cluster => cluster.Simulator.Faults.Rules
            .Where(rule => rule is { Definition.Id: ConnRefused.Id, LastFiredAt: not null })
            .Select(rule => rule.Number)
            .Where(services.RulesOfClients.ContainsKey)
            .ToList());
        foreach (var number in numbers)
        {
            services.Logger.RefusalHealed(SecondsMax, Remedy);
            await services.Loop.PostAsync(new Command.Act($"fault heal {number}"));
        }
    }
}
