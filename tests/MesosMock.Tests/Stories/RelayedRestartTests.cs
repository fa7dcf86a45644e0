using MesosMock.Tests.Grading;
using static MesosMock.Tests.Judging.AgreementTests;
using static MesosMock.Tests.Stories.RestartLawTests;

namespace MesosMock.Tests.Stories;

/// <summary>A restart by hand never vanishes from an export in silence.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class RelayedRestartTests
{
    private const string Advice = "If you had stopped it yourself, add a step";

    [SampledTheory(2)]
    [InlineData("tunnel", $"{Fail};1", "flawed reconnected from the same process, ssh (pid 77)")]
    [InlineData("proxy", $"{Fail};1", null)]
    [InlineData("hidden", $"{Fail};1", null)]
    [InlineData("tunnel", $"{Failover};3", "reconnected from the same process, ssh (pid 77)")]
    [InlineData("proxy", $"{Failover};3", "or restarted behind a proxy, nginx (pid 77)")]
    [InlineData("proxy", $"{Twice};{Fail};2", "or restarted behind a proxy, nginx (pid 77)")]
    [InlineData("proxy", Fail, "or restarted behind a proxy, nginx (pid 77)")]
    [InlineData("hidden", $"{Failover};3", "or restarted; the mock cannot see its process")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_restart_behind_a_relay_is_a_step_or_is_named(
        string kind, string script, string? note)
    {
        var relay = kind switch
        {
            "tunnel" => new(77, Start: 0, "ssh"),
            "proxy" => new(77, Start: 0, "nginx") { IsRelay = true, IsListening = true },
            _ => ClientProcess.Hidden,
        };

        var run = RestartLawTests.Play(new() { Relay = relay }, $"{script};stop;1;start;60");

        var head = run.Export().Split("step = [")[0];
        Assert.Equal(note is null, run.Export().Contains(Restart));
        Assert.Equal(note is not null, head.Contains(Advice));
        if (note is not null)
        {
            Assert.Contains(note, head);
            Assert.Contains(run.Stories[^1].Steps, step => step.Text.Contains(note));
        }
    }

    [Fact]
    public void A_missed_restart_is_named_even_if_the_framework_has_lost_its_id()
    {
        var traits = new FrameworkTraits(Bug.ForgetsItsId) { Relay = ClientProcess.Hidden };

        var run = RestartLawTests.Play(traits, $"{Failover};3;stop;1;start;60");

        Assert.Contains("\", flawed reconnected or restarted;", run.Export());
    }

    [Fact]
    public void A_stop_that_counts_as_a_crash_is_named()
    {
        var traits = new FrameworkTraits(Bug.ForgetsItsId) { IsProcessVisible = true };

        var run = RestartLawTests.Play(traits, $"{Fail};stop;1;start;60");

        Assert.DoesNotContain(Restart, run.Export());
        Assert.Contains("its end just after a failure counts as a crash", run.Export());
    }

    [Fact]
    public void The_export_of_a_later_story_does_not_name_an_earlier_reconnect()
    {
        var traits = new FrameworkTraits { IsProcessVisible = true };

        var run = RestartLawTests.Play(traits, $"{Failover};120;{Fail};60");

        Assert.Contains(Advice, run.Export(run.Stories[0].Sequence));
        Assert.DoesNotContain(Advice, run.Export(run.Stories[1].Sequence));
    }
}
