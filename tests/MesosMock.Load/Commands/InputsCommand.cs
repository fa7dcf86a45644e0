using System.Net.Http.Headers;
using System.Text.Json.Nodes;
using MesosMock.Load.Rows;
using MesosMock.Load.Targets;

namespace MesosMock.Load.Commands;

/// <summary>Prints what ten times as large an input costs: the processor time of a mock that
/// starts, takes the input, and answers <c>/state</c> and <c>/roles</c>.</summary>
internal static class InputsCommand
{
    private const int Runs = 5;
    private const string Finite = "[mesos]\ncapacity = \"finite\"\n";

    private static readonly (string Name, int Size, Func<int, Input> Make)[] Kinds =
    [
        ("roles of a framework", 1000, count => new("") { Call = Subscribe(count) }),
        ("static reservations", 500, count => new(
            AgentWith(Join(";", count, i => $"cpus(role-{i}):1")))),
        ("dynamic reservations", 500, count => new(Finite) { Reserved = count }),
        ("imported frameworks", 500, count => Import(count, tasksEach: 1)),
        ("tasks with ports on one agent", 500, count => Import(1, tasksEach: count)),
        ("faults", 100, count => new(Join("", count, Fault))),
        ("port ranges in falling order", 2000, count => new(AgentWith(
            $"ports:[{Join(",", count, i => $"{2 * (count - i)}-{2 * (count - i)}")}]"))),
    ];

    public static async Task<int> RunAsync(IReadOnlyList<string> words, CancellationToken ending)
    {
        var server = new Arguments(words, "--server").Server;
        var table = new MarkdownTable("input", "size", "CPU ms", "at 10 times the size", "factor");
        foreach (var (name, size, make) in Kinds)
        {
            List<double> small = [], large = [];
            for (var run = 0; run < Runs; run++)
            {
                small.Add(await MeasureAsync(server, make(size), ending));
                large.Add(await MeasureAsync(server, make(10 * size), ending));
            }

            small.Sort();
            large.Sort();
            var (less, more) = (small[Runs / 2], large[Runs / 2]);
            table.Add(name, $"{size:N0}", $"{less:0}", $"{more:0}", $"{more / less:0.0}");
        }

        return 0;
    }

    private static async Task<double> MeasureAsync(
        string server, Input input, CancellationToken ending)
    {
        await using var mock =
            await TargetProcess.StartWithFileAsync(server, input.File, input.Flags);
        using var http = new HttpClient { BaseAddress = new($"http://{mock.EndPoint}/") };
        using var stream = input.Call is null
            ? null
            : await PostAsync(http, "api/v1/scheduler", input.Call, ending);
        if (input.Reserved > 0)
        {
            var agents = JsonNode.Parse(await http.GetStringAsync("state-summary", ending));
            var agent = $"{agents?["slaves"]?[0]?["id"]}";
            using var _ = await PostAsync(http, "api/v1", Reserve(agent, input.Reserved), ending);
        }

        _ = await http.GetByteArrayAsync("state", ending);
        _ = await http.GetByteArrayAsync("roles", ending);

        // The CPU times of a process come in steps of 10 ms; those of its threads in nanoseconds.
        return Directory.GetDirectories($"/proc/{mock.Id}/task").Sum(
            thread => long.Parse(File.ReadAllText($"{thread}/schedstat").Split(' ')[0])) / 1e6;
    }

    private static async Task<HttpResponseMessage> PostAsync(
        HttpClient http, string path, string json, CancellationToken ending)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path)
        {
            Content = new StringContent(json, new MediaTypeHeaderValue("application/json")),
        };
        var answer =
            await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, ending);
        return answer.IsSuccessStatusCode
            ? answer
            : throw new IOException(await answer.Content.ReadAsStringAsync(ending));
    }

    private static string Join(string separator, int count, Func<int, string> item) =>
        string.Join(separator, Enumerable.Range(0, count).Select(item));

    private static string AgentWith(string resources) =>
        $"{Finite}[[agents]]\ncount = 1\nresources = \"{resources}\"\n";

    private static string Fault(int number) =>
        $"[[fault]]\nfault = \"update.duplicate\"\ntarget = \"task(t{number})\"\n";

    private static string Subscribe(int roles) => $$"""
        {"type": "SUBSCRIBE", "subscribe": {"framework_info": {"user": "u", "name": "f",
         "capabilities": [{"type": "MULTI_ROLE"}],
         "roles": [{{Join(",", roles, i => $"\"role-{i}\"")}}] } } }
        """;

    private static string Reserve(string agent, int count) => $$"""
        {"type": "RESERVE_RESOURCES", "reserve_resources": {"agent_id": {"value": "{{agent}}"},
         "resources": [{{Join(",", count, Reservation)}}] } }
        """;

    private static string Reservation(int number) => $$"""
        {"name": "mem", "type": "SCALAR", "scalar": {"value": 1}, "reservations": [
         {"type": "DYNAMIC", "role": "db", "labels": {"labels": [{"key": "{{number}}"}] } }] }
        """;

    private static Input Import(int frameworks, int tasksEach)
    {
        return new($$"""
            {"slaves": [{"id": "S0", "hostname": "agent.example.org",
              "resources": {"cpus": 10000, "mem": 100000, "ports": "[1-60000]"} }],
             "frameworks": [{{Join(",", frameworks, Framework)}}]}
            """)
        {
            Flags = ["--with-tasks", "--from-state"],
        };

        string Framework(int f) => $$"""
            {"id": "f{{f}}", "name": "f{{f}}", "user": "u", "role": "role-{{f}}",
             "tasks": [{{Join(",", tasksEach, t => Task(f, t))}}]}
            """;

        // Every second port, so that no two ranges join.
        string Task(int f, int t) => $$"""
            {"id": "t{{t}}", "name": "t", "framework_id": "f{{f}}", "slave_id": "S0",
             "state": "TASK_RUNNING", "resources": {"cpus": 1, "mem": 1
              {{(tasksEach > 1 ? $", \"ports\": \"[{(2 * t) + 2}-{(2 * t) + 2}]\"" : "")}} } }
            """;
    }

    /// <summary>A file that the mock starts with, and the calls that are sent after the
    /// start.</summary>
    private sealed record Input(string File)
    {
        public string[] Flags { get; init; } = ["--config"];

        /// <summary>A SUBSCRIBE call; null for none.</summary>
        public string? Call { get; init; }

        /// <summary>How many reservations an operator makes in one call.</summary>
        public int Reserved { get; init; }
    }
}
