using MesosMock.CommandLine;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Runs a command that starts no mock, such as <c>ctl</c>. It runs in this process to save
/// JIT time, unless MESOSMOCK_PROGRAM names an executable to start.</summary>
internal static class MockCommand
{
    public static async Task<(int ExitCode, string Output, string Errors)> RunAsync(
        params string[] arguments)
    {
        if (MockProgram.Named is not null)
        {
            return await MockProcess.RunAsync(arguments);
        }

        await using var output = new StringWriter { NewLine = "\n" };
        await using var errors = new StringWriter { NewLine = "\n" };
        var context = new CommandContext(
            () => Stream.Null,
            output,
            errors,
            (_, _) => throw new InvalidOperationException("a mock needs a process of its own"));
        var exitCode = await CommandLineProgram.InvokeAsync(arguments, context, default);
        return (exitCode, output.ToString(), errors.ToString());
    }
}
