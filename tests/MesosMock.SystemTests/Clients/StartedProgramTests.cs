using System.Diagnostics;
using System.Globalization;
using MesosMock.Testing;

namespace MesosMock.SystemTests.Clients;

/// <summary>Tests other programs that a cluster of the test library starts as frameworks.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class StartedProgramTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [FactWith("bash", "curl")]
    public async Task A_framework_process_gets_the_master_URL_and_ends_with_its_MockCluster()
    {
        var cluster = await StartAsync();
        var start = new ProcessStartInfo("bash",
        [
            "-c",
            """
            echo $$ $0 $MESOSMOCK_URL $MASTER
            exec curl -sN --noproxy '*' {url}/api/v1/scheduler -H Content-Type:application/json \
              -d '{"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"u","name":"n"}}}'
            """,
            "{url}",
        ])
        {
            Environment = { ["MASTER"] = "{url}" },
        };
        RunningFramework framework;

        await using (cluster)
        {
            framework = cluster.StartFramework(start);
            await cluster.ExpectCallAsync("SUBSCRIBE");
        }

        var words = framework.Output[0].Split(' ');
        Assert.Equal(Enumerable.Repeat($"http://127.0.0.1:{cluster.Url.Port}", 3), words[1..]);
        Assert.Throws<ArgumentException>(
            () => Process.GetProcessById(int.Parse(words[0], CultureInfo.InvariantCulture)));
    }

    [FactWith("bash")]
    public async Task A_failed_expectation_shows_the_exit_code_and_output_of_the_framework()
    {
        await using var cluster = await StartAsync();
        cluster.StartFramework(
            "bash", "-c", @"printf '\e[31mno master\e[0m in %s\n' ${PWD##*/} >&2; exit 3");

        var text = await FailUntilAsync(cluster, "ended");

        Assert.Contains(
            """
              started:       bash ended with exit code 3
                             | no master in MesosMock.SystemTests
            """,
            text.ReplaceLineEndings("\n"));
    }

    [FactWith("bash")]
    public async Task A_framework_launcher_is_reported_as_exited_even_if_its_child_still_runs()
    {
        await using var cluster = await StartAsync();
        var mark = _folder.PathOf("mark");
        await File.WriteAllTextAsync(mark, "");

        // The framework's child process exits when the test deletes this file.
        cluster.StartFramework("bash", "-c", "while [ -e \"$0\" ]; do sleep 0.1; done &", mark);
        var text = await FailUntilAsync(cluster, "bash exited");
        File.Delete(mark);

        Assert.Contains("bash exited with code 0, but its output is still open", text);
        await FailUntilAsync(cluster, "bash ended with exit code 0");
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>The message of the first failed expectation that has these words.</summary>
    private static async Task<string> FailUntilAsync(MockCluster cluster, string words)
    {
        using var patience = new CancellationTokenSource(Patience.Max);
        var text = "";
        while (!text.Contains(words, StringComparison.Ordinal))
        {
            text = (await Assert.ThrowsAsync<ExpectationException>(() => cluster.ExpectCallAsync(
                "SUBSCRIBE",
                within: TimeSpan.FromMilliseconds(50),
                cancellationToken: patience.Token))).Message;
        }

        return text;
    }

    private Task<MockCluster> StartAsync() => MockCluster.StartAsync(new()
    {
        Timeout = Patience.Max,
        JournalFolder = _folder.Path,
    });
}
