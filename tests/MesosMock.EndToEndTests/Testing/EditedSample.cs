using System.Diagnostics;

namespace MesosMock.EndToEndTests.Testing;

/// <summary>The C# sample framework with some edits, built once for a test class and outside the
/// checkout, as a user builds a copy. Each edit takes effect when a file of its name exists in the
/// folder that the second argument names.</summary>
public sealed class EditedSample : IAsyncLifetime, IDisposable
{
    /// <summary>The framework never kills the old copy of a task that it has replaced.</summary>
    public const string KeepsCopies = "keeps-copies";

    /// <summary>The framework wants a fourth task.</summary>
    public const string ScalesUp = "scales-up";

    /// <summary>The framework's process exits with code 7.</summary>
    public const string Crashes = "crashes";

    private const string Loop = "private void DoWhatIsDue()\n    {";

    private const string EditedLoop = $$"""
        private static bool Has(string file) =>
            File.Exists(Path.Combine(Environment.GetCommandLineArgs()[2], file));

        {{Loop}}
            if (Has("{{Crashes}}"))
            {
                Environment.Exit(7);
            }

            if (_slots.Length == 3 && Has("{{ScalesUp}}"))
            {
                _slots = [.. _slots, new("web-3")];
            }
        """;

    private readonly TemporaryFolder _folder = new("samples/csharp/Framework.cs");

    /// <summary>The assembly that <c>dotnet</c> runs.</summary>
    public string Program => _folder.PathOf("built/Framework.dll");

    public async Task InitializeAsync()
    {
        var source = _folder.PathOf("Framework.cs");
        var edited = (await File.ReadAllTextAsync(source))
            .ReplaceOnce("Now >= stray.Value", $"Now >= stray.Value && !Has(\"{KeepsCopies}\")")
            .ReplaceOnce(Loop, EditedLoop);
        await File.WriteAllTextAsync(source, edited);

        var build = new ProcessStartInfo("dotnet", ["build", "Framework.cs", "-o", "built"])
        {
            WorkingDirectory = _folder.Path,
            Environment =
            {
                ["MSBUILDDISABLENODEREUSE"] = "1",

                // The SDK keeps the intermediate files of a single source file there.
                ["XDG_DATA_HOME"] = _folder.Path,
            },
        };
        var (exitCode, output, errors) = await Programs.RunAsync(build);
        Assert.True(exitCode == 0, output + errors);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose() => _folder.Dispose();
}
