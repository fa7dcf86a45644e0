using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using MesosMock.Testing;

namespace MesosMock.EndToEndTests.Testing;

/// <summary>A mock that fails to start must leave no file or port open, since the test process
/// keeps running.</summary>
/// <remarks>This class runs alone: another test could take the port that has become free.</remarks>
[CollectionDefinition(nameof(FailedStartTests), DisableParallelization = true)]
[Collection(nameof(FailedStartTests))]
public sealed partial class FailedStartTests : IDisposable
{
    private static readonly TaskRuleOptions Invalid = new() { Match = "task(" };

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task A_server_that_fails_to_start_closes_its_port_and_its_files()
    {
        var record = _folder.PathOf("record.jsonl");
        var journal = _folder.PathOf("journal.jsonl");

        // Nothing validates these options, so the mock fails late in its start, with its files and
        // ports already open.
        await Assert.ThrowsAsync<InvariantBrokenException>(
            () => OwnMaster.StartAsync(options => options with
            {
                RecordFile = record,
                JournalFile = journal,
                Cluster = options.Cluster with { TaskRules = [Invalid] },
            }));

        // Each of these calls throws if the file or port is still open elsewhere.
        File.Open(journal, FileMode.Open, FileAccess.ReadWrite, FileShare.None).Dispose();
        using var reader = new StreamReader(
            File.Open(record, FileMode.Open, FileAccess.ReadWrite, FileShare.None));
        var port = Port().Match(await reader.ReadToEndAsync()).Groups[1].Value;

        // Avoids ProtocolType.Tcp, with which .NET would bind even if a socket that does not listen
        // still held the port.
        using var socket = new Socket(
            AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Unspecified);
        socket.Bind(IPEndPoint.Parse($"127.0.0.1:{port}"));
    }

    [Fact]
    public async Task The_startup_error_for_a_task_rule_with_an_invalid_selector_names_the_rule()
    {
        var error = await Assert.ThrowsAsync<ArgumentException>(() => MockCluster.StartAsync(
            new() { Configure = options => options with { TaskRules = [Invalid] } }));

        Assert.StartsWith("Task rule task(: ", error.Message);
    }

    public void Dispose() => _folder.Dispose();

    [GeneratedRegex("\"port\":([1-9][0-9]*)", RegexOptions.IgnoreCase)]
    private static partial Regex Port();
}
