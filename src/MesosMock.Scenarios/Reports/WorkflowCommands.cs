namespace MesosMock.Scenarios.Reports;

/// <summary>Until disposed, keeps GitHub from treating log lines as workflow commands, since the
/// lines contain text from a framework.</summary>
internal sealed class WorkflowCommands : IDisposable
{
    private readonly string _token = $"{Guid.NewGuid():N}";
    private readonly TextWriter _output;

    private WorkflowCommands(TextWriter output)
    {
        _output = output;
        output.WriteLine($"::stop-commands::{_token}");
    }

    public static bool IsGitHub => Environment.GetEnvironmentVariable("GITHUB_ACTIONS") == "true";

    /// <returns>Null outside GitHub.</returns>
    public static WorkflowCommands? Stop(TextWriter output, bool isGitHub) =>
        isGitHub ? new(output) : null;

    public void Dispose() => _output.WriteLine($"::{_token}::");
}
