namespace MesosMock.EndToEndTests.Executable;

/// <summary>Only a clipboard program that ends well counts as having the text.</summary>
public sealed class ClipboardTests
{
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(50);

    [LinuxTheory(Linux.Processes)]
    [InlineData("cat >/dev/null", true)]
    [InlineData("cat >/dev/null; exit 1", false)]
    [InlineData("exit 1", false)]
    public void The_exit_code_decides(string script, bool expected) => Assert.Equal(
        expected, Clipboard.TryPipeTo(["sh", "-c", script], "text", Patience.Max));

    [LinuxTheory(Linux.Processes)]
    [InlineData(1)]
    [InlineData(1_000_000)]
    public async Task A_program_that_hangs_has_not_copied_and_does_not_block(int length)
    {
        var copy = Task.Run(
            () => Clipboard.TryPipeTo(["sleep", "600"], new string('x', length), Moment));

        Assert.False(await copy.WaitAsync(Patience.Max));
    }
}
