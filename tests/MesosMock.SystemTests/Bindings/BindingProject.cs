using System.Diagnostics;

namespace MesosMock.SystemTests.Bindings;

/// <summary>A user's project outside the checkout, with no .NET on its PATH.</summary>
internal sealed class BindingProject(Binding binding) : IDisposable
{
    private const string Tools =
        "as cp curl cut gcc go grep gzip java javac ld ln ls mkdir node npm rm setsid sh sleep tar "
        + "touch tr uname";

    // The most sample frameworks that run at once, across all languages and test classes. More
    // would time out on two cores.
    private const int SamplesAtOnceMax = 6;

    private static readonly SemaphoreSlim SamplePlaces = new(SamplesAtOnceMax);

    private readonly TemporaryFolder _folder = new();

    // Failed tests leave their journals here.
    private readonly TemporaryFolder _temporary = new();

    public async Task InstallAsync()
    {
        var sources = Path.Combine(Checkout.Root, "bindings", binding.Name);
        var program = binding.NeedsProgramOnPath ? $"'{MockProgram.Path}'" : "";

        // Only the system's Python sees the pytest that .ci/install has installed.
        var script = $"""
            sources='{sources}'
            cp "$sources"/tests/*.* "$sources"/../*.sh "$sources"/../*.toml .
            cp "$sources"/../*.py "$sources/{binding.FirstTest}" .
            mkdir bin
            ln -s /usr/bin/python3 $(command -v {Tools}) {program} bin
            PATH=$PWD/bin
            {binding.Install}
            """;
        var (exitCode, output) = await RunAsync(script, _folder.Path);

        Assert.True(exitCode == 0, $"{script}\n{output}");
    }

    public string CreateFolder(string name) =>
        Directory.CreateDirectory(_folder.PathOf(name)).FullName;

    public Task<(int ExitCode, string Output)> PlayAsync(BindingCase played, string folder)
    {
        WriteSample(played, folder);
        var path = $"PATH='{_folder.PathOf("bin")}'";
        if (played.Steps is not { } steps)
        {
            return RunInTurnAsync($"{path}\n{binding.RunFirstTest}", folder);
        }

        var lines = string.Join('\n', steps.Select(words => string.Join('\t', words)));
        var command = binding.RunSample.Replace(' ', '\t');
        var token = played.HasToken ? "export MESOSMOCK_TOKEN=secret" : "";
        var script = $"{path}\n{token}\n{binding.RunSteps}";
        return played.RunsSample
            ? RunInTurnAsync(script, folder, lines.Replace("{sample}", command))
            : RunAsync(script, folder, lines);
    }

    /// <summary>Runs a shell script in a folder with the sample framework and the binding's test
    /// files from <c>runners</c>.</summary>
    public Task<(int ExitCode, string Output)> PlayInRunnerAsync(
        BindingCase played, string folder, string script)
    {
        WriteSample(played, folder);
        var tests = Path.Combine(Checkout.Root, "bindings", binding.Name, "runners");
        return RunInTurnAsync(
            $"PATH='{_folder.PathOf("bin")}'\ncp '{tests}'/*.* .\n{script}", folder);
    }

    public void Dispose()
    {
        _folder.Dispose();
        _temporary.Dispose();
    }

    private void WriteSample(BindingCase played, string folder)
    {
        var sample = File.ReadAllText(Path.Combine(Checkout.Root, "samples", binding.Sample));
        if (played.Bug?[binding.Name] is [var old, var replacement])
        {
            sample = sample.ReplaceOnce(old, replacement);
        }

        File.WriteAllText(Path.Combine(folder, Path.GetFileName(binding.Sample)), sample);
    }

    private async Task<(int ExitCode, string Output)> RunInTurnAsync(
        string script, string folder, string steps = "")
    {
        await SamplePlaces.WaitAsync();
        try
        {
            return await RunAsync(script, folder, steps);
        }
        finally
        {
            SamplePlaces.Release();
        }
    }

    private async Task<(int ExitCode, string Output)> RunAsync(
        string script, string folder, string steps = "")
    {
        var start = new ProcessStartInfo("bash", ["-ec", script])
        {
            WorkingDirectory = folder,
            Environment =
            {
                ["packages"] = Packed.Folder,
                ["STEPS"] = steps,
                ["DOTNET_ROOT"] = null,
                ["TMPDIR"] = _temporary.Path,
                ["GOPROXY"] = "off",
                ["PIP_NO_INDEX"] = "1",
                ["npm_config_offline"] = "true",
                ["npm_config_cache"] = Path.Combine(folder, "cache"),

                // Short runs gain nothing from the optimising compiler.
                ["JAVA_TOOL_OPTIONS"] = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
            },
        };
        var (exitCode, output, errors) =
            await Programs.RunAsync(start, timeMax: TimeSpan.FromMinutes(10));
        return (exitCode, output + errors);
    }
}
