namespace MesosMock.SystemTests.Documentation;

/// <summary>The README's script for CI, as it stands, in a plain shell.</summary>
public sealed class ReadmeScriptTests
{
    [TheoryWith("sh", "python3")]
    [InlineData("call(RECONCILE)", 0)]
    [InlineData("call(MESSAGE) --timeout 1s", 1)]
    public async Task It_tells_whether_the_framework_recovered_and_leaves_no_process(
        string awaited, int expected)
    {
        var script = Pages.Blocks.Single(block => block.OtherTest == nameof(ReadmeScriptTests))
            .Text.Replace("call(RECONCILE)", awaited, StringComparison.Ordinal);

        // A process that is left keeps the output open, and this would not return.
        var (exitCode, output, errors) = await Programs.RunAsync(new("sh", ["-c", script])
        {
            WorkingDirectory = Checkout.Root,
            Environment = { ["PATH"] = MockProgram.SearchPath },
        });

        Assert.True(exitCode == expected, output + errors);
        Assert.Contains("framework sample-python reset", output);
    }
}
