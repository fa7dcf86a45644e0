using System.IO.Compression;
using System.Text;

namespace MesosMock.Tests.Import;

/// <summary>Tests importing the saved state responses of real masters, in the formats in which
/// users have them.</summary>
public sealed class SavedStateTests
{
    // src/master/readonly_handler.cpp, Master::ReadOnlyHandler::state and SlaveWriter.
    private const string State =
        """
        {
          "version": "1.9.0", "git_sha": "5e79a58", "hostname": "master.example.org",
          "domain": {"fault_domain": {"region": {"name": "eu"}, "zone": {"name": "a"}}},
          "cluster": "prod", "flags": {"allocation_interval": "2secs", "quorum": "2"},
          "slaves": [
            {
              "id": "m-S0", "hostname": "a1.example.org", "port": 5051, "active": true,
              "pid": "slave(1)@10.0.0.7:5051",
              "attributes": {"rack": "r1", "level": 3.0, "span": "[1-2]"},
              "domain": {"fault_domain": {"region": {"name": "eu"}, "zone": {"name": "b"}}},
              "resources": {"cpus": 8.0, "gpus": 0.0, "mem": 4096.0, "disk": 0.0,
                "ports": "[31000-31009]"},
              "reserved_resources": {"web": {"cpus": 2.0, "gpus": 0.0, "mem": 0.0, "disk": 0.0}},
              "unreserved_resources": {"cpus": 6.0, "gpus": 0.0, "mem": 4096.0, "disk": 0.0,
                "ports": "[31000-31009]"}
            },
            {
              "id": "m-S1", "hostname": "a7.example.org", "active": false, "colour": "red",
              "resources": {"cpus": 8.0, "gpus": 0.0, "mem": 4096.0, "disk": 100.0}
            }
          ],
          "recovered_slaves": [{"id": "m-S2", "hostname": "a3.example.org"}],
          "frameworks": [], "completed_frameworks": [{}, {}]
        }
        """;

    // docs/operator-http-api.md, GET_STATE.
    private const string GetState =
        """
        {"type": "GET_STATE", "get_state": {"get_tasks": {}, "get_agents": {"agents": [{
          "agent_info": {"hostname": "a1.example.org", "port": 5051, "id": {"value": "m-S0"},
            "attributes": [{"name": "rack", "type": "TEXT", "text": {"value": "r1"}},
              {"name": "level", "type": "SCALAR", "scalar": {"value": 3}},
              {"name": "span", "type": "RANGES",
                "ranges": {"range": [{"begin": 1, "end": 2}]}}],
            "domain": {"fault_domain": {"region": {"name": "eu"}, "zone": {"name": "b"}}}},
          "pid": "slave(1)@10.0.0.7:5051",
          "active": true, "version": "1.9.0", "total_resources": [
            {"name": "cpus", "type": "SCALAR", "scalar": {"value": 6}, "role": "*"},
            {"name": "cpus", "type": "SCALAR", "scalar": {"value": 2}, "role": "web",
              "reservations": [{"type": "DYNAMIC", "role": "web", "principal": "p"}]},
            {"name": "mem", "type": "SCALAR", "scalar": {"value": 4096}, "role": "*"},
            {"name": "ports", "type": "RANGES", "role": "*",
              "ranges": {"range": [{"begin": 31000, "end": 31009}]}}]}]}}}
        """;

    private static readonly SavedAgent First = new()
    {
        Id = "m-S0",
        Hostname = "a1.example.org",
        Ip = "10.0.0.7",
        Port = 5051,
        Attributes = "rack:r1;level:3;span:[1-2]",
        Resources = "cpus:6;cpus(web):2;mem:4096;ports:[31000-31009];disk:0",
        Region = "eu",
        Zone = "b",
    };

    [Fact]
    public void A_saved_state_yields_its_agents_and_notes_on_the_parts_left_out()
    {
        var state = Read(Encoding.UTF8.GetBytes(State));

        Assert.Equal(("1.9.0", ("eu", "a")), (state.Version, state.Domain));
        Assert.Equal("2secs", state.Flags["master.allocation_interval"]);
        Assert.Equal(
            [
                First,
                new()
                {
                    Id = "m-S1",
                    Hostname = "a7.example.org",
                    Resources = "cpus:8;mem:4096;disk:100;ports:[]",
                },
            ],
            state.Agents);
        Assert.Equal(
            [
                "cluster left out",
                "the master's flags left out, but for allocation_interval and offer_timeout",
                "1 agent: inactive there, active here",
                "1 agent: colour left out",
                "1 agent: not registered again, so left out",
                "2 completed frameworks: left out",
            ],
            state.Notes.Lines);
    }

    [Fact]
    public void A_GET_STATE_response_imports_like_the_state_endpoint()
    {
        var state = Read(Encoding.UTF8.GetBytes(GetState));

        Assert.Equal([First], state.Agents);
        Assert.Equal(
            [
                "1 agent: dynamic reservations made static, for the same role",
                "1 agent: another version there, that of the master here",
                "the file lacks the master's region, so no agent counts as remote; set [master] "
                    + "region and zone",
            ],
            state.Notes.Lines);
    }

    [Theory]
    [InlineData("utf-8 with a mark")]
    [InlineData("utf-16")]
    [InlineData("gzip")]
    [InlineData("headers")]
    [InlineData("headers in utf-16")]
    [InlineData("headers and gzip")]
    public void A_master_state_imports_the_same_with_any_encoding_or_saved_HTTP_headers(string way)
    {
        const string Headers = "HTTP/1.1 307 Temporary Redirect\r\nLocation: //m2:5050\r\n\r\n"
            + "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n";
        var plain = Encoding.UTF8.GetBytes(State);
        var headers = Encoding.UTF8.GetBytes(Headers);

        var state = Read(way switch
        {
            "utf-8 with a mark" => [.. Encoding.UTF8.Preamble, .. plain],
            "utf-16" => [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(State)],
            "gzip" => Compress(plain),
            "headers" => [.. headers, .. plain],
            "headers in utf-16" =>
                [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(Headers + State)],
            _ => [.. headers, .. Compress(plain)],
        });

        Assert.Equal(First, state.Agents[0]);
        Assert.Equal(6, state.Notes.Lines.Count);
    }

    [Theory]
    [InlineData("", "is empty")]
    [InlineData("{\"slaves\": [{\"id\": \"m", "is cut off after 21 bytes; save it again")]
    [InlineData("{\"slaves\": [}", "is not JSON after 12 bytes")]
    [InlineData("<html><title>Sign in</title>", "is a page of HTML with the title \"Sign in\"")]
    [InlineData("HTTP/1.1 503 Service Unavailable\r\n\r\n", "503 Service Unavailable\", not a")]
    [InlineData("HTTP/1.1 307 X\r\nLocation: //m2:5050/state\r\n\r\n", "; ask //m2:5050/state")]
    [InlineData("PK\u0003\u0004", "is a ZIP archive")]
    [InlineData("No leader elected", "is not JSON but begins with \"No leader elected\"")]
    [InlineData("\u0008\u0009\u0001", "ask for JSON with the header Accept")]
    [InlineData("{\"slaves\": []}", "has no agents")]
    [InlineData("{\"master_hostname\": \"m\"}", "is the state of one agent; ask the master")]
    [InlineData("{\"a\": {}}", "has no list of agents; save /state")]
    public void Input_that_is_not_a_Mesos_state_is_reported(string content, string expected)
    {
        var error = Assert.Throws<FormatException>(() => Read(Encoding.UTF8.GetBytes(content)));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("latin-1", 0)]
    [InlineData("latin-1", 200_000)]
    [InlineData("utf-16 without a mark", 0)]
    public void A_master_state_in_another_encoding_is_refused(string way, int padding)
    {
        var content = way == "latin-1"
            ? Encoding.Latin1.GetBytes($"{{\"a\": \"{new string(' ', padding)}ü\", {State[1..]}")
            : Encoding.Unicode.GetBytes(State);

        var error = Assert.Throws<FormatException>(() => Read(content));

        Assert.Equal(SavedAnswer.NoText, error.Message);
    }

    [Fact]
    public void Half_a_character_of_UTF_16_becomes_the_replacement_character()
    {
        using var stream = new Utf8Stream(TextFile.Open(new MemoryStream([0xFF, 0xFE, 0, 0xD8])));
        using var copy = new MemoryStream();

        stream.CopyTo(copy);

        Assert.Equal("\uFFFD"u8.ToArray(), copy.ToArray());
    }

    [Fact]
    public void Characters_survive_the_borders_between_the_chunks_of_a_state()
    {
        var text = "a" + string.Concat(Enumerable.Repeat("😀ü€", 30_000));
        byte[] file = [0xFF, 0xFE, .. Encoding.Unicode.GetBytes(text)];
        using var stream = new Utf8Stream(TextFile.Open(new MemoryStream(file)));
        using var copy = new MemoryStream();

        stream.CopyTo(copy, bufferSize: 1000);

        Assert.Equal(Encoding.UTF8.GetBytes(text), copy.ToArray());
    }

    [Fact]
    public void A_large_saved_master_state_is_read_incrementally()
    {
        var one = State[State.IndexOf("{\n", 2, StringComparison.Ordinal)..State.IndexOf(
            "],\n  \"recovered", StringComparison.Ordinal)];
        var many = string.Join(',', Enumerable.Repeat(one, 500));

        var state = Read(Encoding.UTF8.GetBytes($$"""{"slaves": [{{many}}]}"""));

        Assert.Equal(1000, state.Agents.Count);
    }

    private static SavedState Read(byte[] content)
    {
        using var file = new MemoryStream(content);
        return SavedState.Read(file);
    }

    private static byte[] Compress(byte[] content)
    {
        using var output = new MemoryStream();
        using (var gzip = new GZipStream(output, CompressionLevel.Fastest))
        {
            gzip.Write(content);
        }

        return output.ToArray();
    }
}
