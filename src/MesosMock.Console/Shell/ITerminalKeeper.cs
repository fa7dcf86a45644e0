namespace MesosMock.Console.Shell;

/// <summary>Whether this process may use its terminal.</summary>
internal enum TerminalAccess
{
    Foreground,

    /// <summary>The shell or another job has the terminal.</summary>
    Background,

    /// <summary>The window was closed, or the connection was lost.</summary>
    Gone,
}

/// <summary>Terminal functions that the UI library lacks.</summary>
internal interface ITerminalKeeper : IDisposable
{
    /// <summary>How often the UI library checks for key presses.</summary>
    static readonly TimeSpan TurnInterval = TimeSpan.FromMilliseconds(20);

    TerminalAccess Access => TerminalAccess.Foreground;

    /// <summary>Whether the terminal is there and takes output. It may wait briefly.</summary>
    bool IsReading() => true;

    /// <summary>Called before the UI library takes over the terminal.</summary>
    void Take()
    {
    }

    /// <summary>Waits for terminal input, without reading it. On an unsupported system it sleeps
    /// briefly and returns false.</summary>
    bool WaitForInput(TimeSpan timeout)
    {
        Thread.Sleep(TurnInterval < timeout ? TurnInterval : timeout);
        return false;
    }

    /// <summary>Whether <see cref="TryWrite"/> works; otherwise the library must write.</summary>
    bool CanWrite => false;

    /// <summary>Writes with a timeout, because the terminal may not be reading. Returns whether all
    /// the text was written.</summary>
    bool TryWrite(string text) => false;

    /// <summary>Makes sure that the terminal is restored even if the process is killed.</summary>
    void Guard()
    {
    }

    /// <summary>Keeps the UI library away from a terminal that the process has lost.</summary>
    void Disconnect()
    {
    }

    /// <summary>Called after the UI library has released the terminal.</summary>
    /// <param name="areModesOff">Whether the library got as far as turning them off.</param>
    void GiveBack(bool areModesOff)
    {
    }

    /// <summary>Suspends the process and its job until the shell resumes it.</summary>
    void Stop()
    {
    }

    /// <summary>Restores the terminal without the UI library, when the terminal has stopped reading
    /// output.</summary>
    void Abandon()
    {
    }
}
