using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace MesosMock.Tests.Server;

/// <summary>Files of <c>--record</c> from older versions open; broken ones are refused with the
/// cause.</summary>
public sealed class RecordReaderTests
{
    private const string Act =
        "\"at\":1,\"effects\":0,\"digest\":\"\",\"command\":\"Act\",\"parts\":";

    /// <summary>Every cluster option in a <c>--record</c> file, including nested ones and those of
    /// list items.</summary>
    public static TheoryData<string> Options =>
    [
        .. NamesIn(Defaults()),
        .. ((string[])["TaskState", "Agent", "Resources", "Agents.0", "Faults.0", "TaskRules.0"])
            .SelectMany(table => NamesIn(Find(Defaults(), table)!.AsObject()) // as written below
                .Select(name => $"{table}.{name}")),
    ];

    [SampledTheory(10)]
    [MemberData(nameof(Options))]
    public void A_cluster_option_missing_from_a_recording_gets_its_default(string option)
    {
        var cluster = JsonNode.Parse(Released()[0])!["cluster"]!.AsObject(); // every record has it
        var end = option.LastIndexOf('.');
        var table = end < 0 ? cluster : Find(cluster, option[..end])!.AsObject();

        // Options added after the release that made the recording are already missing from it.
        table.Remove(option[(end + 1)..]);

        var options = Json(ReadHeader(HeaderOf(cluster.ToJsonString())));

        var expected = Find(end < 0 ? Json(new()) : Defaults(), option);
        Assert.Equal(expected?.ToJsonString(), Find(options, option)?.ToJsonString());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_recording_replays_the_same_when_options_at_their_defaults_are_removed()
    {
        var lines = Released();
        var header = JsonNode.Parse(lines[0])!; // a released record
        var cluster = header["cluster"]!.AsObject();
        var defaults = Json(new());
        var same = cluster.Where(option => JsonNode.DeepEquals(option.Value, defaults[option.Key]))
            .Select(option => option.Key)
            .ToArray();
        Assert.NotEmpty(same);
        Assert.All(same, name => Assert.True(cluster.Remove(name)));

        lines[0] = header.ToJsonString();
        using var record = FileOf(string.Join('\n', lines));
        using var whole = FileOf(string.Join('\n', Released()));
        var result = Replay.Run(record);

        Assert.Equal(Replay.Run(whole).Digest, result.Digest);
        Assert.False(result.IsCutShort);
    }

    [Theory]
    [InlineData("{\"Sed\":1}", "this program does not know ClusterOptions.Sed")]
    [InlineData("{\"Agent\":{\"x\":1}}", "this program does not know ClusterOptions.Agent.x")]
    [InlineData("{\"Seed\":\"x\"}", "ClusterOptions.Seed has a value of a wrong type")]
    [InlineData("{\"Capacity\":\"Some\"}", "ClusterOptions.Capacity has a value of a wrong type")]
    [InlineData("{\"Agents\":{}}", "ClusterOptions.Agents has a value of a wrong type")]
    [InlineData("{\"Faults\":[{}]}", "ClusterOptions.Faults[0].Fault is missing")]
    [InlineData("[]", "ClusterOptions is not an object")]
    [InlineData("{", "it is not JSON")]
    public void A_recording_with_a_malformed_header_is_refused_with_the_cause(
        string cluster, string cause)
    {
        var error = Assert.Throws<RecordException>(() => ReadHeader(HeaderOf(cluster)));

        Assert.Equal((1, cause), (error.Line, error.Message));
    }

    [Theory]
    [InlineData("{}", "Act.Line is missing")]
    [InlineData("{\"Line\":\"panic\",\"By\":\"x\"}", "this program does not know Act.By")]
    [InlineData("{\"Line\":7}", "Act.Line has a value of a wrong type")]
    public void A_recording_with_a_malformed_command_is_refused_with_the_cause(
        string parts, string cause)
    {
        using var file = FileOf($"{HeaderOf("{}")}\n{{{Act}{parts}}}\n");
        using var reader = new RecordReader(file);
        _ = reader.ReadHeader();

        var error = Assert.Throws<RecordException>(() => reader.ReadLine());

        Assert.Equal((2, cause), (error.Line, error.Message));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(30)]
    public void A_truncated_last_line_of_a_recording_is_skipped_wherever_it_was_cut(int missing)
    {
        var bytes = Encoding.UTF8.GetBytes(
            $"{HeaderOf("{}")}\n{{{Act}{{\"Line\":\"fault list\"}}}}\n{{{Act}{{\"Line\":\"ü\"}}}}");
        using var file = new MemoryStream(bytes[..^missing]);
        using var reader = new RecordReader(file);
        _ = reader.ReadHeader();

        Assert.Equal(new Command.Act("fault list"), reader.ReadLine()?.Command);
        Assert.Null(reader.ReadLine());
    }

    [Theory]
    [InlineData("latin1", "", "is not UTF-8")]
    [InlineData("utf-16", "", "it is not JSON", "u")]
    [InlineData("utf-16", "\uFEFF", null)]
    [InlineData("utf-8", "\uFEFF", null)]
    public void A_record_in_another_encoding_is_read_or_refused_with_the_cause(
        string encoding, string mark, string? cause, string text = "ü")
    {
        using var file = new MemoryStream(Encoding.GetEncoding(encoding).GetBytes(
            $"{mark}{HeaderOf("{}")}\r\n{{{Act}{{\"Line\":\"{text}\"}}}}\r\n\r\n\r\n"));

        if (cause is null)
        {
            Assert.Equal(1, Replay.Run(file).Commands);
            return;
        }

        Assert.Contains(cause, Assert.Throws<RecordException>(() => Replay.Run(file)).Message);
    }

    [Fact]
    public void A_replay_that_differs_from_its_recording_reports_what_happens_instead()
    {
        var lines = ReleasedFiles.Read("76fc905", "record.jsonl").Split('\n');
        lines[3] = lines[3].Replace("\"effects\":", "\"effects\":9", StringComparison.Ordinal);
        using var record = FileOf(string.Join('\n', lines));

        var difference = Replay.Run(record).Difference;

        Assert.Equal(3, difference!.Line);
        Assert.NotEmpty(difference.Now);
        Assert.All(difference.Now, entry => Assert.NotEmpty(entry));
    }

    private static string[] Released() =>
        ReleasedFiles.Read(ReleasedFiles.First, "record-of-failures.jsonl").Split('\n');

    private static string HeaderOf(string cluster) =>
        $"{{\"format\":2,\"start\":0,\"cluster\":{cluster}}}";

    private static ClusterOptions ReadHeader(string header)
    {
        using var file = FileOf(header);
        using var reader = new RecordReader(file);
        return reader.ReadHeader().Options;
    }

    private static MemoryStream FileOf(string text) => new(Encoding.UTF8.GetBytes(text));

    /// <summary>The default cluster options as JSON, with one item in each list.</summary>
    private static JsonObject Defaults() => Json(new()
    {
        Agents = [new()],
        Faults = [new() { Fault = "" }],
        TaskRules = [new() { Match = "" }],
    });

    private static JsonObject Json(ClusterOptions options) => JsonSerializer
        .SerializeToNode(options, RecordContext.Default.ClusterOptions)!.AsObject(); // not null

    /// <summary>The names of the options, without sums, which follow from other options, and
    /// without those that every list item must have.</summary>
    private static IEnumerable<string> NamesIn(JsonObject options) =>
        options.Select(option => option.Key)
            .Where(name => !name.EndsWith("Sum", StringComparison.Ordinal)
                && name is not ("Fault" or "Match"));

    private static JsonNode? Find(JsonNode json, string path) =>
        path.Split('.').Aggregate((JsonNode?)json, (node, name) =>
            int.TryParse(name, out var index) ? node?[index] : node?[name]);
}
