using System.Diagnostics;

namespace MesosMock.SystemTests.Page;

/// <summary>Tests the mock's web page in Chromium. The test steps are in the scripts beside this
/// file.</summary>
[Trait(Tier.Name, Tier.System)]
[LongTests]
public sealed class BrowserTests
{
    [BrowserTheory]
    [InlineData("watching.mjs")]
    [InlineData("breaking.mjs")]
    [InlineData("choosing.mjs")]
    [InlineData("guarding.mjs")]
    [InlineData("naming.mjs")]
    [InlineData("pointing.mjs")]
    public Task The_web_page_of_the_mock_works_in_a_browser(string script) =>
        RunAsync(script, ("MESOSMOCK_PROGRAM", Path.GetFullPath(MockProgram.Path)));

    /// <summary>Runs a browser test script with environment variables set, and asserts that it
    /// passes.</summary>
    internal static async Task RunAsync(
        string script, params (string Name, string Value)[] variables)
    {
        var start = new ProcessStartInfo("node", ["--test-reporter=tap", script])
        {
            WorkingDirectory = Path.Combine(Checkout.Root, "tests/MesosMock.SystemTests/Page"),
        };
        foreach (var (name, value) in variables)
        {
            start.Environment[name] = value;
        }

        var (exitCode, output, errors) = await Programs.RunAsync(start);

        Assert.True(exitCode == 0, output + errors);
        Assert.Matches("# pass [1-9]", output);
    }
}

/// <summary>A test that needs Chromium and its driver; see <see cref="FactWithAttribute"/>.
/// </summary>
public sealed class BrowserTheoryAttribute : TheoryAttribute
{
    public BrowserTheoryAttribute() => Skip = FindMissing([]);

    /// <returns>What to install; null if the test can run.</returns>
    internal static string? FindMissing(string[] otherPrograms)
    {
        var folder =
            Path.Combine(Checkout.Root, "tests", "MesosMock.SystemTests", "Clients", "browser");
        var mustRun = Installed.IsRequired
            || Path.Exists(Path.Combine(folder, "node_modules"));
        return Installed.Missing(["node", "chromium", .. otherPrograms])
            ?? (mustRun ? null : $"needs the browser's driver: npm ci --prefix {folder}");
    }
}

/// <inheritdoc cref="BrowserTheoryAttribute"/>
public sealed class BrowserFactAttribute : FactAttribute
{
    public BrowserFactAttribute(params string[] otherPrograms) =>
        Skip = BrowserTheoryAttribute.FindMissing(otherPrograms);
}
