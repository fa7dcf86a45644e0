using System.Diagnostics;
using System.Text.Json.Nodes;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Control;

/// <summary>A mock process, started the way that the test libraries of other languages start
/// it.</summary>
internal sealed class DrivenMock(Process process, JsonNode started) : IAsyncDisposable
{
    private const int SignalTerminate = 15;

    public static string[] Flags { get; } =
        ["--json", "--port", "0", "--exit-with", $"{Environment.ProcessId}"];

    public static string[] Demo { get; } = ["--", "mesosmock", "demo-framework", "{url}"];

    /// <summary>The startup information that the mock prints with <c>--json</c>.</summary>
    public JsonNode Started => started;

    public Uri ControlUrl { get; } = new($"{started["control_url"]}");

    public ControlClient Control => field ??= Connect();

    public required TemporaryFolder Folder { get; init; }

    public static async Task<DrivenMock> StartAsync(string input, params string[] arguments)
    {
        var folder = new TemporaryFolder();
        var process = Process.Start(new ProcessStartInfo(MockProgram.Path, [.. Flags, .. arguments])
        {
            WorkingDirectory = folder.Path,
            Environment = { ["TMPDIR"] = folder.Path },
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!; // else it throws
        var errors = process.StandardError.ReadToEndAsync();
        await process.StandardInput.WriteAsync(input);
        process.StandardInput.Close();
        var line = await process.StandardOutput.ReadLineAsync().WaitAsync(Patience.Max)
            ?? throw new IOException(await errors);
        return new DrivenMock(process, JsonNode.Parse(line)!) { Folder = folder };
    }

    /// <summary>Creates a control API client with connections of its own.</summary>
    public ControlClient Connect() => new(ControlUrl, (string?)started["control_token"]);

    /// <summary>The answer to a GET, or to the POST of a body, whatever its status.</summary>
    public async Task<JsonNode> AskAsync(string route, JsonObject? body = null)
    {
        var response = await Control.SendAsync(route, body, CancellationToken.None);
        return JsonNode.Parse(response.Text)!; // it is an object
    }

    public async Task WaitAsync(string expression)
    {
        var report = await Control.WaitAsync(expression, Patience.Max, after: 0);
        Assert.True(report.Sequence is not null, expression);
    }

    public async Task<int> WaitForExitAsync()
    {
        await process.WaitForExitAsync().WaitAsync(Patience.Max);
        return process.ExitCode;
    }

    public async ValueTask DisposeAsync()
    {
        Control.Dispose();
        if (OperatingSystem.IsWindows())
        {
            process.Kill();
        }
        else if (!process.HasExited)
        {
            _ = NativeTerminal.Kill(process.Id, SignalTerminate);
        }

        await WaitForExitAsync();
        process.Dispose();
        Folder.Dispose();
    }
}
