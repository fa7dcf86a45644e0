namespace MesosMock.Tests.Console;

/// <summary>How a small console shows the files that could not be written. Each snapshot takes the
/// way of a remote console's.</summary>
public sealed class WriteFailureScreenTests : IDisposable
{
    private const string Full = "No space left on device";

    private static readonly WriteFailure Record = new(RunFile.Record, "rec.jsonl", Full);

    private readonly HeadlessConsole _console = new(80, 24);
    private readonly TestCluster _cluster = new(journal: new KeptJournal());

    public void Dispose() => _console.Dispose();

    [Fact]
    public void The_top_line_names_the_loss_while_it_lasts()
    {
        Assert.Matches("not written: record +press F for the cause", ShowTopLine(Record));
        Assert.DoesNotContain("not written", ShowTopLine());
    }

    [Fact]
    public void A_crowded_top_line_keeps_the_notice_and_the_count_of_faults()
    {
        _cluster.Act("agents kill agent:S0");
        _cluster.Act("ratio set failed=0.5 lost=0.5");
        _cluster.Act("time pause");
        WriteFailure[] all =
            [.. Enum.GetValues<RunFile>().Select(one => Record with { File = one })];

        Assert.Matches("not written: record.*(killed|active faults)", ShowTopLine(all));
    }

    [Fact]
    public void The_key_shows_the_file_and_the_cause()
    {
        ShowTopLine(Record);

        Assert.Contains($"rec.jsonl has ended early: {Full}", _console.Press("F").Screen());
    }

    [Fact]
    public void The_menu_of_active_faults_leads_to_the_file_and_the_cause()
    {
        _cluster.Act("agents kill agent:S0");
        ShowTopLine(Record);

        Assert.Contains($"rec.jsonl has ended early: {Full}", _console.Press("F", "0").Screen());
    }

    [Fact]
    public void A_remote_console_adds_its_own_report()
    {
        _console.App.Context.Facts = new()
        {
            ListOwnWriteFailures = () => [new(RunFile.Report, "run.html", Full)],
        };

        Assert.Contains("not written: record, report", ShowTopLine(Record));
    }

    [Fact]
    public void Another_user_sees_the_loss_but_not_the_file()
    {
        var view = _cluster.Cluster.ViewForConsole() with { WriteFailures = [Record] };
        var journey = new Journey { Writer = new(new TaskSecrets(command => command)) };

        _console.App.Update(journey.Send(new() { View = view }).View);
        var screen = _console.Press("F").Screen();

        Assert.Matches("(?s)not written: record.*only the user who started", screen);
        Assert.DoesNotContain(Record.Path, screen);
    }

    private string ShowTopLine(params WriteFailure[] failures)
    {
        var view = _cluster.Cluster.ViewForConsole() with { WriteFailures = failures };
        _console.App.Update(new Journey().Send(new() { View = view }).View);
        return _console.Screen().Split('\n')[0];
    }
}
