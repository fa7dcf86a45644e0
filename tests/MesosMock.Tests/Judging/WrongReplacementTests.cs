using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>The lost work runs again under its name, and something else is wrong.</summary>
public sealed class WrongReplacementTests
{
    private const string Asked = "Unclear VersionChanged";

    [Theory]
    [InlineData("", "shard/2", "Pass")]
    [InlineData("", "shard/1", Asked)]
    [InlineData("apps.kv.versions = 'mixed'", "shard/1", "Pass")]
    [InlineData("apps.kv.versions = 'fixed'", "shard/1", "Fail VersionChanged")]
    public void A_replacement_must_not_have_the_own_command_of_another_task(
        string statement, string command, string expected)
    {
        var run = new ScriptedRun(statement).Play("launch kv-1@a=shard/1 kv-2@b=shard/2; wait 20");

        Assert.Equal(expected, run.Play($"fail b; launch kv-2@c={command}; wait 50").Outcome);
    }

    [Theory]
    [InlineData(Bug.None, Verdict.Pass)]
    [InlineData(Bug.RelaunchesWhenSubscribed, Verdict.Unclear)]
    internal void A_new_id_hides_no_copy_under_the_old_one(Bug bug, Verdict expected)
    {
        var run = new HandRun(new FrameworkTraits(bug));
        run.Act("frameworks disconnect all", 0);
        run.Act("tasks force task(work-0) FAILED", 15);

        run.Act("frameworks expire all", 60);

        Assert.Equal(expected, run.Stories[0].Verdict);
    }

    [Fact]
    public void Two_lost_tasks_may_swap_their_commands()
    {
        var run = new ScriptedRun().Play("launch kv@a=shard/1 kv@b=shard/2; wait 20; fail a b");

        Assert.Equal("Pass", run.Play("launch kv@c=shard/2 kv@d=shard/1; wait 50").Outcome);
    }

    [Theory]
    [InlineData(true, true, "db", "Pass")]
    [InlineData(false, true, "db", Asked)]
    [InlineData(true, false, "db", Asked)]
    [InlineData(true, true, "root", Asked)]
    public void A_replacement_keeps_its_volumes_its_health_check_and_its_user(
        bool hasVolume, bool hasCheck, string user, string expected)
    {
        Volume data = new() { Mode = VolumeMode.Rw, ContainerPath = "data", HostPath = "/srv" };
        var run = new ScriptedRun
        {
            Container = new() { Type = ContainerInfoType.Mesos, Volumes = [data] },
            HealthCheck = new() { Type = HealthCheckType.Tcp, Tcp = new() { Port = 80 } },
            User = "db",
        };
        run.Play("launch db.1; wait 20; fail db.1");
        run.Container = hasVolume ? run.Container : null;
        run.HealthCheck = hasCheck ? run.HealthCheck : null;
        run.User = user;

        Assert.Equal(expected, run.Play("launch db.2; wait 50").Outcome);
    }

    [Theory]
    [InlineData("", "convert/2", "Pass")]
    [InlineData("", "true", Asked)]
    [InlineData("apps.job.versions = 'mixed'", "true", "Pass")]
    [InlineData("apps.job.versions = 'fixed'", "true", "Fail VersionChanged")]
    public void A_retry_runs_the_program_of_its_job(
        string statement, string command, string expected)
    {
        var run = new ScriptedRun($"retries_jobs = true\n{statement}")
            .Play("launch job-1.a=convert/1 job-2.a=convert/2; wait 20; fail job-2.a");

        Assert.Equal(expected, run.Play($"launch job-2.b={command}; wait 130").Outcome);
    }

    [Theory]
    [InlineData("", "Pass")]
    [InlineData("stop-acknowledging", "Fail UpdateUnacknowledged")]
    public void A_pass_waits_for_the_acknowledgements_of_the_recovery(string bug, string expected)
    {
        var run = new ScriptedRun().Play("launch web.1 web.2; wait 20; fail web.1; wait 1", bug);

        Assert.Equal(expected, run.Play("launch web.3; wait 140").Outcome);
    }

    [Theory]
    [InlineData("", true, "Pass")]
    [InlineData("", false, "Unclear JobsStopped")]
    [InlineData("apps.save.constant_flow = false", false, "Pass")]
    [InlineData("apps.save.constant_flow = true", false, "Fail JobsStopped")]
    public void One_kind_of_jobs_does_not_hide_the_end_of_another(
        string statement, bool goesOn, string expected)
    {
        var run = new ScriptedRun(statement, runFor: "6s");
        for (var job = 1; job <= 20; job++)
        {
            var isBefore = job <= 5;
            var other = isBefore || goesOn ? $"save-{job}=save" : $"note-{job}=note";
            run.Play($"launch mail-{job}=mail {other}");
            run.Play(job == 5 ? "fail save-5; launch save-5.2=save" : "", "wait 6");
        }

        Assert.Equal(expected, run.Outcome);
    }
}
