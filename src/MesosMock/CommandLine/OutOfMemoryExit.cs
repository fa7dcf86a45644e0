namespace MesosMock.CommandLine;

/// <summary>
/// Ends the program with one line when any thread runs out of memory. It acts where the exception
/// is thrown: Kestrel, the streams and the loop would each catch it, and the mock would go on
/// without the request or the event. Only the executable does this, never the test library.
/// </summary>
internal static class OutOfMemoryExit
{
    public const string Message = $"{CommandLineProgram.Name}: out of memory or threads; raise the "
        + "limit (ulimit, or that of the container)";

    // How long other threads that run out of memory are held back from logging it. They are not
    // held for ever, since the exit may need one of them, or its locks.
    private static readonly TimeSpan ExitTimeMax = TimeSpan.FromSeconds(5);

    private static int _exitingThread;

    public static void Install(TextWriter errors)
    {
        var domain = AppDomain.CurrentDomain;
        domain.FirstChanceException += (_, thrown) => ExitFor(thrown.Exception, errors);

        // The runtime may lack the memory to raise the event above.
        domain.UnhandledException += (_, unhandled) =>
            ExitFor(unhandled.ExceptionObject as Exception, errors);
    }

    private static void ExitFor(Exception? error, TextWriter errors)
    {
        if (error?.GetBaseException() is not OutOfMemoryException)
        {
            return;
        }

        var thread = Environment.CurrentManagedThreadId;
        var earlier = Interlocked.CompareExchange(ref _exitingThread, thread, comparand: 0);
        if (earlier == 0)
        {
            try
            {
                errors.WriteLine(Message);
            }
            finally
            {
                // The line may need memory, too.
                Environment.Exit(ExitCodes.Usage);
            }
        }
        else if (earlier != thread)
        {
            Thread.Sleep(ExitTimeMax);
        }
    }
}
