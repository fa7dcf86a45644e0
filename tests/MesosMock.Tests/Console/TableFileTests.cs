using System.Text;
using System.Text.Json;

namespace MesosMock.Tests.Console;

/// <summary>Tests saving the console's lists as files.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class TableFileTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_W_key_exports_the_listed_rows_of_a_console_table_as_CSV()
    {
        var write = Written(Console().Press("3", "/").Type("agent-1").Press("Enter", "w", "Enter"));

        Assert.Equal(("agents.csv", "1 row", false), (write.Path, write.What, write.Replaces));
        var lines = write.Text.Split('\n');
        Assert.Equal("id,host,state,cpu,mem,tasks,offers,attributes", lines[0]);
        Assert.Matches(
            @"^[0-9a-f-]{36}-S1,mesos-agent-1,registered,[0-9.]+%,[0-9.]+%,\d+,\d+,$", lines[1]);
    }

    [Fact]
    public void A_table_export_has_only_the_marked_rows_and_JSONL_has_one_object_per_line()
    {
        var write = Written(Console().Press("3", "Down", " ", "w").Type("a.jsonl").Press("Enter"));

        using var row = JsonDocument.Parse(Assert.Single(write.Text.TrimEnd().Split('\n')));
        Assert.EndsWith("-S1", row.RootElement.GetProperty("id").GetString());
        Assert.Equal("registered", row.RootElement.GetProperty("state").GetString());
        Assert.Equal(JsonValueKind.Number, row.RootElement.GetProperty("tasks").ValueKind);
    }

    [Fact]
    public void An_export_of_the_Traffic_pane_contains_the_complete_message_bodies()
    {
        var console = Console();
        console.App.Context.Sources.Traffic = new FakeTraffic();
        console.Press("7");

        var rows = Written(console.Press("w").Type("t.jsonl").Press("Enter")).Text.Split('\n')
            .SkipLast(1).Select(line => JsonDocument.Parse(line).RootElement).ToArray();

        Assert.Equal("{", rows[0].GetProperty("body").GetString());
        Assert.Equal("UPDATE", rows[1].GetProperty("message").GetProperty("type").GetString());
    }

    [Fact]
    public void A_call_body_with_lone_surrogates_is_shown_and_exported_unchanged()
    {
        const string Body = """{"name": "\ud800", "\udc00": 1}""";
        var traffic = new FakeTraffic();
        traffic.Add(new()
        {
            IsCall = true,
            Status = 400,
            Size = Body.Length,
            Body = Encoding.ASCII.GetBytes(Body),
        });
        var console = Console();
        console.App.Context.Sources.Traffic = traffic;

        Assert.Contains(Body, console.Press("7", "End", "Enter").Screen());
        var rows = Written(console.Press("Escape", "w").Type("t.jsonl").Press("Enter")).Text;
        using var last = JsonDocument.Parse(rows.TrimEnd().Split('\n')[^1]);
        Assert.Equal(Body, last.RootElement.GetProperty("body").GetString());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_table_export_refuses_file_types_other_than_CSV_and_JSONL() => Assert.Contains(
        "unknown file type; use .csv or .jsonl",
        Console().Press("3", "w").Type("a.txt").Press("Enter").Screen());

    [Fact]
    public void A_table_export_overwrites_an_existing_file_only_after_a_confirmation()
    {
        var console = Console();
        var write = new Intent.Write("a.csv", "x", "1 row", Replaces: false);

        console.App.AskToReplace(write, "/tmp/a.csv");
        Assert.Empty(console.Press("Enter").Wishes());
        Assert.Contains("/tmp/a.csv already exists", console.Screen());

        Assert.Equal(write with { Replaces = true }, Assert.Single(console.Press("y").Wishes()));
        console.App.CompleteWrite(write, "/tmp/a.csv");
        Assert.Contains("✓ 1 row written into /tmp/a.csv", console.Screen());
    }

    [Fact]
    public void A_CSV_export_escapes_a_name_that_looks_like_a_spreadsheet_formula()
    {
        using var driven = new DrivenConsole();
        driven.Cluster.Subscribe("=1+1");
        var console = new HeadlessConsole();
        console.App.Update(driven.Cluster.Cluster.View);

        var write = Written(console.Press("2", "w", "Enter"));

        Assert.Contains(",'=1+1,", write.Text, StringComparison.Ordinal);
    }

    private static Intent.Write Written(HeadlessConsole console) =>
        Assert.IsType<Intent.Write>(Assert.Single(console.Wishes()));

    private static HeadlessConsole Console()
    {
        var console = new HeadlessConsole();
        console.App.Update(new DrivenConsole().Cluster.Cluster.View);
        return console;
    }
}
