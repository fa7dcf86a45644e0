using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Judging;

/// <summary>The judge compares whatever a master accepts.</summary>
public sealed class TaskFieldsTests
{
    private const string Web = "launch web-1.a web-2.a; wait 25; fail web-1.a";
    private const string Database = "volume d1 r1; on S0; launch db.1; wait 25; fail db.1";

    [Theory]
    [InlineData(double.NaN, "Unclear VersionChanged")]
    [InlineData(double.PositiveInfinity, "Unclear VersionChanged")]
    [InlineData(1000, "Pass")]
    public void A_number_that_json_lacks_is_compared_like_any_other(double time, string expected)
    {
        var run = new ScriptedRun { HealthCheck = CheckOf(1000) }.Play(Web);

        run.HealthCheck = CheckOf(time);

        Assert.Equal(expected, run.Play("launch web-1.b; wait 50").Outcome);

        static HealthCheck CheckOf(double seconds) => new()
        {
            Type = HealthCheckType.Command,
            Command = new() { Value = "true" },
            TimeoutSeconds = seconds,
        };
    }

    [Theory]
    [InlineData("data")]
    [InlineData("labels")]
    [InlineData("environment")]
    [InlineData("resources")]
    public void The_key_of_a_map_may_be_the_name_of_a_field(string key)
    {
        var run = new ScriptedRun { Container = ContainerOf("old!") }.Play(Web);

        run.Container = ContainerOf("new!");

        Assert.Equal("Unclear VersionChanged", run.Play("launch web-1.b; wait 50").Outcome);

        ContainerInfo ContainerOf(string text)
        {
            Secret secret = new() { Type = SecretType.Reference, Reference = new() { Name = "s" } };
            var provisioning = new VolumeSourceCsiVolumeStaticProvisioning
            {
                VolumeId = "v",
                VolumeCapability = new() { AccessMode = new() { Mode = default } },
                VolumeContext = [new(key, text)],
                NodeStageSecrets = [new(key, secret)],
            };
            var source = new VolumeSource
            {
                Type = VolumeSourceType.CsiVolume,
                CsiVolume = new() { PluginName = "p", StaticProvisioning = provisioning },
            };
            return new()
            {
                Type = ContainerInfoType.Mesos,
                Volumes = [new() { Mode = VolumeMode.Rw, ContainerPath = "v", Source = source }],
            };
        }
    }

    [Theory]
    [InlineData("clean-up; wait 2", "Unclear DataDropped")]
    [InlineData("wait 2", "Pass")]
    public void A_volume_that_is_created_again_under_its_old_id_is_empty(
        string between, string expected)
    {
        var run = new ScriptedRun("apps.db.moves_data = true", design: Design.Database);

        Assert.Equal(expected, run.Play(Database, between, "launch db.2; wait 50").Outcome);
    }

    [Theory]
    [InlineData("wait 1", "Unclear SpreadLost")]
    [InlineData("on S0; launch a.1=a; on S1; launch b.1=b; on S2; launch c.1=c", "Pass")]
    public void A_replacement_may_share_an_agent_if_no_other_one_has_fewer_tasks(
        string others, string expected)
    {
        var run = new ScriptedRun().Play("launch web-1.a web-2.a web-3.a", others, "wait 25");

        run.Play("fail web-1.a; on S3; launch web-1.b; wait 50");

        Assert.Equal(expected, run.Outcome);
    }

    [Theory]
    [InlineData("web-2", "Unclear VersionChanged")]
    [InlineData("web-1", "Pass")]
    public void A_replacement_with_the_name_of_a_sibling_in_its_command_differs(
        string argument, string expected)
    {
        var run = new ScriptedRun().Play(
            "launch web-1.a=run:web-1 web-2.a=run:web-2; wait 25; fail web-1.a",
            $"launch web-1.b=run:{argument}; wait 50");

        Assert.Equal(expected, run.Outcome);
    }
}
