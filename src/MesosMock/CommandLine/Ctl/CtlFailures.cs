namespace MesosMock.CommandLine;

/// <summary>Follows whether the failures of a ctl script were judged. A script is a test if it
/// waits for <c>steady</c>; any other only controls the mock.</summary>
internal sealed class CtlFailures
{
    private bool _isTest;
    private bool _isJudged;

    /// <summary>The file and line of the last failure; null for none.</summary>
    public string? Place { get; private set; }

    /// <summary>The wait that judges the last failure after the last line; null for none. Only this
    /// one fails on a miss, since a later line may make an earlier failure hit.</summary>
    public CtlRequest? LastWait
    {
        get
        {
            var expression = _isJudged ? WaitExpression.AlwaysTrue : WaitParser.SteadyWord;
            return _isTest && Place is not null
                ? CtlRequest.FromWords([CtlQuery.Wait, expression]).FailingOnMiss()
                : null;
        }
    }

    /// <summary>Notes a line that has succeeded.</summary>
    public void Add(string place, CtlRequest request)
    {
        if (request.Action?.Action.Info.Role is ActionRole.Failure or ActionRole.AgentFailure)
        {
            Place = place;
            _isJudged = false;
        }
        else if (request.AwaitsSteady)
        {
            _isTest = true;
            _isJudged = true;
        }
    }
}
