using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Console;

/// <summary>A task is shown by its name, with as much of its id as tells it apart.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class TaskLabelTests : IDisposable
{
    private const string Api = "afe87159-7b4d-41ee-b962-0242ac120002";

    private static readonly string[] Webs =
        [.. Enumerable.Range(1, 4).Select(i => $"{i}833aff9-7b4d-41ee-b962-0242ac120002")];

    private readonly DrivenConsole _console = new(140, 40);

    public TaskLabelTests()
    {
        _console.Cluster.Act("tasks force task(web-1) FINISHED");
        _console.Cluster.Act("expect set run_for=never");
        Launch([.. Webs.Select(id => (id, "web")), (Api, "api")]);
    }

    public void Dispose() => _console.Dispose();

    [SampledTheory(3)]
    [InlineData(Api, "api", "api afe8")]
    [InlineData(Api, "a", "a afe8")]
    [InlineData(Api, "4", "4 afe8")]
    [InlineData(Api, "", "afe87159")]
    [InlineData(Api, Api, "afe87159")]
    [InlineData(Api, $"api-{Api}", "api-afe87159")]
    [InlineData("afe871597b4d41eeb9620242ac120002", "api", "api afe8")]
    [InlineData("018f3c5e-7b4d-7cc3-98c4-dc0c0c073981", "api", "api 0c073981")]
    [InlineData($"task-{Api}", "api", "api task-afe87159")]
    [InlineData("17", "api", "api 17")]
    [InlineData("17", "Task 17", "Task 17")]
    [InlineData("web-1.3", "web-1", "web-1.3")]
    [InlineData("web-1.3", "web", "web-1.3")]
    [InlineData($"prod_db.instance-{Api}._app.1", "db.prod", "db.afe87159.1")]
    [InlineData("ct:1420843781398:0:backup:", "ChronosTask:backup", "backup.843781398.0")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_label_adds_the_name_only_if_the_id_does_not_say_it(
        string id, string name, string label) => Assert.Equal(label, new TaskLabel(id, name).Text);

    [Theory]
    [InlineData("web web api web web", "4 web, 1 api")]
    [InlineData("web-37 web-81 web-9 web12", "4 web")]
    [InlineData("web-v1 web-v1 web-v2 ec2", "2 web-v1, 1 web-v2, 1 ec2")]
    [InlineData("1 2 3 4", "4 tasks")]
    [InlineData("auth-1 auth-2 auth-3 db-7", "3 auth, 1 db")]
    [InlineData("f f odd e e d d c c b b b a a a", "3 a, 3 b, 2 c, 2 f, 1 odd and 4 more")]
    [InlineData("a a a b b b c c d d e e odd f f", "3 a, 3 b, 2 c, 2 f, 1 odd and 4 more")]
    public void A_long_list_counts_tasks_by_name_and_keeps_the_odd_one(string names, string list)
    {
        var tasks = names.Split(' ').Select(name => new TaskLabel(Api, name));

        Assert.Equal(list, TaskLabel.List([.. tasks], countMax: 3));
    }

    [Fact]
    public void A_story_shows_that_one_of_the_killed_tasks_has_another_name()
    {
        Act("agents partition agent:S0");
        foreach (var id in Webs.Append(Api).Append(Webs[0]))
        {
            _console.Framework.Kill(id);
        }

        Advance();

        Assert.Contains("demo sent KILL for 4 web, 1 api (6 times)", _console.Screen());
    }

    [Theory]
    [InlineData("1", "api afe8")]
    [InlineData("W", "fail task api afe8")]
    [InlineData("8", "UPDATE api afe8 TASK_FAILED")]
    public void The_screens_name_a_failed_task(string key, string text)
    {
        Act($"tasks force task:{Api} FAILED");
        Advance();

        Assert.Contains(text, _console.Press(key).Screen());
    }

    [Fact]
    public void The_status_line_names_the_task_and_the_targets_have_its_id()
    {
        Act($"tasks kill task:{Api}");

        Assert.Contains("✓ task api afe8 ", _console.Screen());
        Assert.Equal(Api, IdOfTarget(_console.Answers[^1].Reply));
    }

    [Theory]
    [InlineData("tasks kill task:api", "tasks kill task:api", "task api afe8 is ")]
    [InlineData("heal", "tasks resume task:api", "task api afe8 is simulated")]
    [InlineData("heal", "tasks ready task:api", "task api afe8 has no check")]
    [InlineData("heal", "tasks message task:api hi", "task api afe8 has an executor")]
    [InlineData("tasks unhealthy task:api", "undo", "api afe8 is healthy again")]
    public void An_answer_is_shown_with_the_label(string before, string line, string shown)
    {
        Act(before);

        Act(line);

        Assert.Contains(shown, _console.App.Context.Status.Current?.Text);
        Assert.Contains(shown, _console.Answers[^1].Reply.Body);
    }

    [Theory]
    [InlineData("messages list", "1 KILL api afe8 of demo, held")]
    [InlineData("messages send 1", "KILL api afe8 of demo sent on")]
    [InlineData("messages drop 1", "KILL api afe8 of demo lost")]
    public void An_action_on_a_held_message_is_shown_with_the_label(string line, string shown)
    {
        Act("messages hold all --type kill");
        _console.Framework.Kill(Api);

        Act(line);

        Assert.Contains(shown, _console.App.Context.Status.Current?.Text);
        Assert.Contains(shown, _console.Answers[^1].Reply.Body);
    }

    [Fact]
    public void A_forecast_is_shown_with_the_label()
    {
        var forecast = _console.Cluster.Cluster.Forecast(["tasks kill task:api"])[0]!;

        Assert.StartsWith("ends api afe8 as ", forecast);
    }

    [Fact]
    public void The_timeline_has_the_answer_of_an_action_and_its_file_also_the_line()
    {
        Act($"tasks kill task:{Api}");
        var entries = _console.Journal;
        var row = new TimelineRow(entries.Last(entry => entry.Kind == JournalKind.Action));
        var note = entries.Last(entry => entry.Content is ActionSummary);

        Assert.True(row.TryAddEffect(note));

        Assert.Equal("✓ task api afe8 killed", row.ShownText);
        Assert.EndsWith($"task:{Api} ✓ task api afe8 killed", row.Text);
    }

    [Fact]
    public void An_update_for_the_web_page_begins_with_the_label()
    {
        Act("tasks force task:api FAILED");
        Advance();

        var update = _console.Journal.Last(entry => entry.EventType is EventType.Update);

        Assert.StartsWith("api afe8 TASK_FAILED ", JournalTexts.OfUpdate(update.WithLabel()));
    }

    [Fact]
    public void The_line_of_a_framework_names_its_missing_task()
    {
        // Both apps have appeared during a story, so the line would ask whether they are meant.
        Act("expect set apps.web.replicas=4 apps.api.replicas=1");
        Act($"tasks force task:{Webs[0]} FAILED");
        Advance();

        Assert.Contains("web 1833 missing", _console.Press("1").Screen());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_timeline_labels_all_replicas_alike()
    {
        Act("tasks force task:web FAILED");
        Advance();

        var lanes = _console.Cluster.Cluster.ViewForConsole().Timeline!.Lanes;

        Assert.Equal(
            ["web 1833", "web 2833", "web 3833", "web 4833"],
            lanes.Where(lane => lane.TaskName == "web").Select(lane => lane.Work).Order());
    }

    [Fact]
    public void A_lost_job_is_named_by_its_label_if_other_jobs_have_its_name()
    {
        var launch = new JobLaunchView(Api, "S1", default, null, null) { TaskName = "etl" };

        Assert.StartsWith("etl afe8 ", JobsText.Of(new JobView(Api, JobFate.Lost, [launch])));
    }

    [Fact]
    public void Tasks_whose_ids_begin_alike_have_labels_that_select_one_each()
    {
        const string Twin = "afe80000-7b4d-41ee-b962-0242ac120002";
        Launch([(Twin, "api")]);

        Assert.Contains("api afe80000", _console.Press("1").Screen());
        Assert.Equal(Api, Kill("task(api afe8)"));
        Assert.Equal(Twin, Kill("task(api afe80000)"));

        string Kill(string selector) =>
            IdOfTarget(_console.Cluster.Apply(new Command.Act($"tasks kill {selector}")));
    }

    [SampledTheory(1)]
    [InlineData("api")]
    [InlineData("api afe8")]
    [InlineData("task:=api")]
    [InlineData(Api)]
    [Trait(Tier.Name, Tier.Fast)]
    public void Traffic_finds_a_task_by_its_name_or_its_id(string filter)
    {
        var traffic = new FakeTraffic();
        _console.App.Context.Sources.Traffic = traffic;
        foreach (var id in new[] { Api, Webs[0] })
        {
            traffic.Add(RecordOf(KillOf(id)));
        }

        _console.Refresh();

        var screen = _console.Press("7", "/").Type(filter).Press("Enter").Screen();

        Assert.Matches("KILL +demo +api afe8", screen);
        Assert.DoesNotMatch("KILL +demo +web 1833", screen);
    }

    [Fact]
    public void Traffic_takes_the_name_of_a_task_that_the_master_does_not_list_from_its_launch()
    {
        var traffic = new FakeTraffic();
        _console.App.Context.Sources.Traffic = traffic;
        var task = TestFramework.TaskOf(_console.Framework.Offers.Last(), "17");
        var accept = new AcceptCall
        {
            Operations = [TestFramework.LaunchOf(task with { Name = "cron" })],
        };
        traffic.Add(RecordOf(new() { Type = CallType.Accept, Accept = accept }));
        traffic.Add(RecordOf(KillOf("17")));
        _console.Refresh();

        Assert.Matches("KILL +demo +cron 17", _console.Press("7").Screen());
    }

    [Fact]
    public void The_timeline_finds_a_task_by_its_name()
    {
        Act("tasks force task:api FAILED");
        Advance();
        Act($"tasks force task:{Webs[0]} LOST");
        Advance();

        var screen = _console.Press("8", "/").Type("api afe8").Press("Enter").Screen();

        Assert.Contains("UPDATE api afe8 TASK_FAILED", screen);
        Assert.DoesNotContain("UPDATE web 1833", screen);
    }

    [Fact]
    public void A_breakpoint_takes_a_label_and_names_the_task_of_its_message()
    {
        Act("break call(KILL, task=\"api afe8\")");
        Assert.Contains("✓ breakpoint set at KILL", _console.Screen());

        _console.Framework.Kill(Webs[0]);
        _console.Framework.Kill(Api);
        _console.Refresh();

        Assert.Contains("stopped at KILL api afe8 of demo", _console.Screen());
    }

    [Fact]
    public void A_breakpoint_that_takes_a_name_for_an_id_says_so()
    {
        Act("break call(KILL, task=api)");

        Assert.Contains(
            "task=api matches nothing so far; did you mean name=api?", _console.Screen());
        Assert.Single(_console.Cluster.Simulator.Breakpoints.All);
    }

    [Fact]
    public void A_breakpoint_that_is_being_typed_shows_its_command()
    {
        var screen = _console.Press(":").Type("break call(KILL, name=web*)").Screen();

        Assert.DoesNotContain("nothing matches", screen);
        Assert.Contains("Stops time whenever", screen);
    }

    [Fact]
    public void A_lint_message_names_the_task_and_its_subject_is_the_id()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 2), new KeptJournal());
        cluster.Cluster.Observers.StartLinter(new());
        var framework = cluster.Subscribe("shop");
        var offer = framework.Offers.First();
        var task = TestFramework.TaskOf(offer, Api) with { Name = "api", Command = null };

        framework.Accept(offer, TestFramework.LaunchOf(task));

        var finding = Assert.Single(cluster.Cluster.View.Lint.Findings);
        Assert.StartsWith("api afe8 was refused", finding.Message);
        Assert.Equal(Api, finding.Subject);
    }

    private static Call KillOf(string id) =>
        new() { Type = CallType.Kill, Kill = new() { TaskId = new(id) } };

    private static TrafficRecord RecordOf(Call call) => new()
    {
        IsCall = true,
        Framework = "demo",
        Message = new TrafficMessage.OfScheduler(call),
    };

    private static string IdOfTarget(CallReply reply) =>
        Assert.Single(Assert.IsType<ReplyContent.Action>(reply.Content).Result.Touched).Id;

    private void Act(string line) => _console.Press(":").Type(line).Press("Enter");

    private void Advance()
    {
        _console.Cluster.Advance(2);
        _console.Refresh();
    }

    private void Launch((string Id, string Name)[] tasks)
    {
        var offer = _console.Framework.Offers.Last();
        var infos = tasks.Select(
            task => TestFramework.TaskOf(offer, task.Id) with { Name = task.Name });
        _console.Framework.Accept(offer, TestFramework.LaunchOf([.. infos]));
        _console.Cluster.Advance(10);
        _console.Refresh();
    }
}
