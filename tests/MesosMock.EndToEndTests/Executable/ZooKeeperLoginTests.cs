using MesosMock.Scenarios.Supervision;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Every user of a computer can read a command line.</summary>
public sealed class ZooKeeperLoginTests
{
    private const string WithLogin = "zk://me:sesame@127.0.0.1:2181/mesos";
    private const string Plain = "zk://127.0.0.1:2181/mesos";

    [LinuxFact(Linux.Processes)]
    public async Task The_login_of_ZooKeeper_is_in_variables_and_in_no_argument()
    {
        using var file = new TemporaryFile("");
        var plan = new FrameworkPlan
        {
            Command = ["sh", "-c", "echo $0 $OWN $MESOSMOCK_ZK >> $1", "--zk={zk}", file.Path],
            Variables = [new("OWN", "{zk}")],
            Flags = new(Reset: $"echo {{zk}} $MESOSMOCK_ZK >> {file.Path}"),
        };
        await using var supervisor = new Supervisor(plan, TimeProvider.System);
        supervisor.Attach(
            () => new(["http://127.0.0.1:1"], null, null) { More = [("zk", WithLogin)] },
            tick: () => { });

        await supervisor.BeginAsync(CancellationToken.None);
        supervisor.RunBeside(plan);
        await Patience.UntilAsync(async () =>
            await File.ReadAllLinesAsync(file.Path) is [_, _] ? null : "the framework is silent");

        Assert.Equal(
            [$"{Plain} {WithLogin}", $"--zk={Plain} {WithLogin} {WithLogin}"],
            await File.ReadAllLinesAsync(file.Path));
    }
}
