namespace MesosMock.CommandLine;

/// <summary>Follows whether the failures of a ctl script have tested the framework. A script is a
/// test if it waits for <c>steady</c>; any other only controls the mock.</summary>
internal sealed class CtlFailures(CtlSender sender)
{
    private bool _isTest;

    // The place of the newest failure, as long as it is the last action.
    private string? _lastAction;
    private string? _unjudged;
    private string? _missed;

    /// <summary>Why a script whose lines have all succeeded is no success; null if it is.</summary>
    public RunOutcome? Untested => (_isTest, _unjudged, _missed) switch
    {
        (true, { } place, _) =>
            RunOutcome.Unclear($"{place}: no wait follows this failure; add wait steady"),
        (true, _, { } place) => RunOutcome.Unclear($"{place}: this failure has hit nothing"),
        _ => null,
    };

    /// <summary>Notes a line that has succeeded.</summary>
    public async Task AddAsync(string place, CtlRequest request, CancellationToken token)
    {
        if (request.Action?.Action.Info.Role is { } role)
        {
            var isFailure = role is ActionRole.Failure or ActionRole.AgentFailure;
            _lastAction = isFailure ? place : null;
            _unjudged = _lastAction ?? _unjudged;
        }
        else if (request.IsWait)
        {
            _unjudged = null;
            _isTest |= request.AwaitsSteady;
            if (_isTest && _lastAction is not null)
            {
                // The wait itself must pass, since a later line may still make the failure hit.
                var always = CtlRequest.FromWords([CtlQuery.Wait, "count(agent(*)) >= 0"]);
                var answer = await sender.SendAsync(always.FailingOnMiss(), token);
                _missed = answer.IsGood ? null : _lastAction;
            }
        }
    }
}
