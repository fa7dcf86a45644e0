using MesosMock.Server.Processes;

AddressSpace.Conserve();
if (AddressSpace.FindProblem() is { } problem)
{
    AddressSpace.WriteError($"{CommandLineProgram.Name}: {problem}");
    return ExitCodes.Usage;
}

if (OperatingSystem.IsLinux())
{
    // The runtime keeps the setting that it finds when it first handles a signal.
    Posix.ResetChildSignal();
    var needsInit = Environment.ProcessId == 1
        && Array.Exists(args, word => word.StartsWith("--run-tasks", StringComparison.Ordinal));
    if (needsInit)
    {
        return InitProcess.Run();
    }
}

using var signals = new ShutdownSignals(TimeProvider.System);

using var codePage = StandardStream.UseUtf8();
using var output = StandardStream.Output();
using var errors = StandardStream.Error();
CommandLineProgram.ExitWhenOutOfMemory(errors);
var context = new CommandContext(Console.OpenStandardInput, output, errors, RunCommand.RunAsync)
{
    IsInputTerminal = () => !Console.IsInputRedirected,
    IsOutputTerminal = () => !Console.IsOutputRedirected,
};

// Not an async Main: nothing else needs this thread, and the program starts faster.
return CommandLineProgram.InvokeAsync(args, context, signals.Token).GetAwaiter().GetResult();

/// <summary>Without this declaration, a generator of ASP.NET Core makes the class public.</summary>
internal sealed partial class Program;
