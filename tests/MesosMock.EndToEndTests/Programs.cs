using System.Diagnostics;

namespace MesosMock.EndToEndTests;

/// <summary>Other programs that tests run.</summary>
internal static class Programs
{
    // This timeout only ends a program that hangs. Some programs are compilers, which take minutes
    // on a busy computer, so the timeout is far above any program's run time.
    private static readonly TimeSpan TimeMax = TimeSpan.FromMinutes(25);

    /// <summary>Runs a program that ends by itself.</summary>
    public static async Task<(int ExitCode, string Output, string Errors)> RunAsync(
        ProcessStartInfo start, string input = "", TimeSpan? timeMax = null)
    {
        start.RedirectStandardInput = true;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        using var process = Process.Start(start)!; // a program that cannot be started throws
        using var patience = new CancellationTokenSource(timeMax ?? TimeMax);
        try
        {
            var output = process.StandardOutput.ReadToEndAsync(patience.Token);
            var errors = process.StandardError.ReadToEndAsync(patience.Token);
            await process.StandardInput.WriteAsync(input);
            process.StandardInput.Close();
            await process.WaitForExitAsync(patience.Token);
            return (process.ExitCode, await output, await errors);
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
            }
        }
    }
}
