AddressSpace.LimitMallocArenas();
if (AddressSpace.FindProblem() is { } problem)
{
    AddressSpace.WriteError($"{CommandLineProgram.Name}: {problem}");
    return ExitCodes.Usage;
}

if (OperatingSystem.IsLinux())
{
    // Resets SIGCHLD first: the .NET runtime keeps the disposition that it finds when it first
    // handles a signal.
    Posix.ResetChildSignal();
    var needsInit = Environment.ProcessId == 1
        && Array.Exists(args, word => word.StartsWith("--run-tasks", StringComparison.Ordinal));
    if (needsInit)
    {
        return InitProcess.Run();
    }
}

var standIn = StandIn.Find(args);

// The agent stand-in does not handle SIGTERM and SIGINT, since they kill a real Mesos agent.
using var signals =
    standIn is { IsMaster: false } ? null : new ShutdownSignals(TimeProvider.System);
var stopping = signals?.Token ?? CancellationToken.None;

using var continuing = JobControl.ContinueQuietly();
using var codePage = StandardStream.UseUtf8();
using var output = StandardStream.Output();
using var errors = StandardStream.Error();
OutOfMemoryExit.Install(errors);
var context = new CommandContext(Console.OpenStandardInput, output, errors, RunCommand.RunAsync)
{
    IsInputTerminal = () => !Console.IsInputRedirected,
    IsOutputTerminal = () => !Console.IsOutputRedirected,
};

var running = standIn?.RunAsync(context, stopping)
    ?? CommandLineProgram.InvokeAsync(args, context, stopping);

// Not an async Main: nothing else needs this thread, and the program starts faster.
var exitCode = running.GetAwaiter().GetResult();
if (StandardStream.FindLoss(output) is { } loss)
{
    errors.WriteLine($"{CommandLineProgram.Name}: {loss}");
    return exitCode == ExitCodes.Good ? ExitCodes.Usage : exitCode;
}

return exitCode;

/// <summary>Without this declaration, a generator of ASP.NET Core makes the class public.</summary>
internal sealed partial class Program;
