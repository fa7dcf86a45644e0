using System.Text;
using System.Text.Json;

namespace MesosMock.Tests.Console;

/// <summary>Saving the console's lists as files.</summary>
public sealed class TableFileTests
{
    [Fact]
    public void W_writes_the_rows_that_are_shown_as_csv()
    {
        var write = Written(Console().Press("3", "/").Type("agent-1").Press("Enter", "w", "Enter"));

        Assert.Equal(("agents.csv", "1 row", false), (write.Path, write.What, write.Replaces));
        var lines = write.Text.Split('\n');
        Assert.Equal("id,host,state,cpu,mem,tasks,offers,attributes", lines[0]);
        Assert.Matches(
            @"^[0-9a-f-]{36}-S1,mesos-agent-1,registered,[0-9.]+%,[0-9.]+%,\d+,\d+,$", lines[1]);
    }

    [Fact]
    public void Of_marked_rows_only_those_are_written_and_jsonl_is_an_object_a_line()
    {
        var write = Written(Console().Press("3", "Down", " ", "w").Type("a.jsonl").Press("Enter"));

        using var row = JsonDocument.Parse(Assert.Single(write.Text.TrimEnd().Split('\n')));
        Assert.EndsWith("-S1", row.RootElement.GetProperty("id").GetString());
        Assert.Equal("registered", row.RootElement.GetProperty("state").GetString());
        Assert.Equal(JsonValueKind.Number, row.RootElement.GetProperty("tasks").ValueKind);
    }

    [Fact]
    public void Messages_are_written_whole()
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
    public void A_body_that_is_no_text_in_the_end_is_shown_and_written_as_it_came()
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
    public void Another_kind_of_file_is_not_written() => Assert.Contains(
        "unknown file type; use .csv or .jsonl",
        Console().Press("3", "w").Type("a.txt").Press("Enter").Screen());

    [Fact]
    public void A_file_that_is_there_is_replaced_only_after_a_question()
    {
        var console = Console();
        var write = new Intent.Write("a.csv", "x", "1 row", Replaces: false);

        console.App.AskToReplace(write, "/tmp/a.csv");
        Assert.Empty(console.Press("Enter").Wishes());
        Assert.Contains("/tmp/a.csv already exists", console.Screen());

        Assert.Equal(write with { Replaces = true }, Assert.Single(console.Press("y").Wishes()));
        console.App.CompleteWrite(write, "/tmp/a.csv");
        console.Time.Advance(ConsoleContext.ToastTime);
        Assert.Contains("> write a.csv   ✓ 1 row written into /tmp/a.csv", console.Screen());
    }

    [Fact]
    public void A_name_that_looks_like_a_formula_stays_text_in_a_spreadsheet()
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
