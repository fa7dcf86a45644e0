namespace MesosMock.Scenarios.Running;

/// <summary>Exit codes of the program, which also appear in reports.</summary>
internal static class ExitCodes
{
    public const int Good = 0;

    /// <summary>The request failed, for example because a file is not valid TOML.</summary>
    public const int Refused = 1;

    /// <summary>Invalid command line or configuration.</summary>
    public const int Usage = 2;

    /// <summary>No mock master is reachable, or no framework subscribed to be judged.</summary>
    public const int NotReachable = 3;

    /// <summary>No step or check failed, but one could not be carried out, or nothing was
    /// tested.</summary>
    public const int Broken = 4;

    public const int Internal = 5;

    /// <summary>Interrupted by Ctrl-C; the usual code in shells.</summary>
    public const int Interrupted = 130;
}
