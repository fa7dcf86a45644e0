namespace MesosMock.SystemTests.Packages;

/// <summary>An off-the-shelf OpenAPI generator makes a working control API client, as
/// docs/guides/TESTING.md describes.</summary>
[Trait(Tier.Name, Tier.Packages)]
public sealed class GeneratedClientTests
{
    // This code is appended to the program in docs/guides/TESTING.md.
    private const string More =
        """

        Console.WriteLine(string.Join(
            ' ', state.Seed, state.Clock.Paused, state.Ratios["task_failed"],
            state.Frameworks.First().State,
            state.Tasks.Any(one => one.State == TaskState.TASK_RUNNING),
            state.Offers.First().Role, state.Faults.First().Heals_at is null,
            state.Waits.Any(one => one.Kind == WaitKind.Answer_offers),
            state.Messages.First().Fault));
        var added = await client.ActAsync(new()
        {
            Action = "agents add",
            Parameters = new Dictionary<string, string> { ["n"] = "2" },
        });
        Console.WriteLine($"added {added.Touched.Count} {added.Touched.First().Kind}");
        var check = await client.CheckAsync(new() { Lines = ["heal", "agents heal agent(S99)"] });
        Console.WriteLine($"check [{string.Join('|', check.Reasons)}]");
        var actions = (await client.ListActionsAsync()).Actions;
        Console.WriteLine($"heal [{actions.Single(one => one.Name == "heal").Targets}]");
        Console.WriteLine($"rules {(await client.ListFaultsAsync()).Faults.Count}");
        using var journal = await client.ReadJournalAsync(after: cut.Seq - 1, limit: 1);
        var entry = System.Text.Json.JsonSerializer.Deserialize<JournalEntry>(journal.Stream);
        Console.WriteLine($"journal {entry?.Kind}");
        await RefusedAsync(client.ActAsync(new() { Action = "agents kil" }));
        await RefusedAsync(client.WaitForAsync(
            new() { Expr = "event(ERROR)", Timeout = "1ms", After = cut.Seq }));

        static async Task RefusedAsync(Task request)
        {
            try
            {
                await request;
            }
            catch (ApiException<Refusal> refusal)
            {
                Console.WriteLine($"{refusal.StatusCode} {refusal.Result.Nearest.First()}");
            }
        }
        """;

    [Fact]
    public async Task A_client_generated_from_OpenAPI_can_act_wait_read_state_and_see_refusals()
    {
        await using var master = await BusyMaster.StartAsync();
        using var reader = new ReaderFolder();
        var commands = Assert.Single(ReaderFolder.BlocksOf(nameof(GeneratedClientTests), "sh"));
        var code = Assert.Single(ReaderFolder.BlocksOf(nameof(GeneratedClientTests), "csharp"));

        await reader.TypeAsync(
            commands.Text.Replace("5050", $"{master.Port}", StringComparison.Ordinal));
        reader.Save("Program.cs", code.Text + More);
        var output = await reader.TypeAsync("dotnet run");

        Assert.Contains(
            """
            S1 is Unreachable
            1 True 0 Connected True * True True 2
            added 2 Agent
            check [|the master knows no agent S99]
            heal []
            rules 2
            journal Action
            400 agents kill
            408 event(ERROR) came 0 times
            """,
            output.ReplaceLineEndings("\n"));
    }
}
