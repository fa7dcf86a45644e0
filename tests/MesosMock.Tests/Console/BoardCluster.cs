using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Console;

/// <summary>A cluster of any size for tests of the board. Its framework launches the same number of
/// tasks on each agent, replaces none, and holds its further offers.</summary>
internal sealed class BoardCluster
{
    public BoardCluster(
        int agents,
        int racks = 1,
        int tasksEach = 2,
        string prefix = "web-",
        CapacityMode? capacity = null)
    {
        AgentGroupOptions RackOf(int rack) => new()
        {
            Count = (agents / racks) + (rack < agents % racks ? 1 : 0),
            Attributes = racks > 1 ? $"rack:r{rack + 1}" : "",
            Resources = "cpus:8;mem:8192",
        };
        var options = TestCluster.Options().KeepingTasksRunning() with
        {
            Agents = [.. Enumerable.Range(0, Math.Min(racks, agents)).Select(RackOf)],
        };
        options = options with { Capacity = capacity ?? options.Capacity };
        Mesos = new TestCluster(options, Journal);
        Framework = Mesos.Subscribe(
            TestCluster.InfoOf("shop", null, FrameworkInfoCapabilityType.PartitionAware) with
            {
                Checkpoint = true,
                FailoverTimeout = 3600,
            });
        Framework.Acknowledges = true;
        Mesos.Advance(1);
        var offers = tasksEach > 0 ? Framework.Offers.ToArray() : [];
        foreach (var offer in offers)
        {
            var agent = ShortId.Of(offer.AgentId.Value)[1..].ToString();
            var tasks = Enumerable.Range(0, tasksEach).Select(number =>
                TestFramework.TaskOf(offer, $"{prefix}{agent}.{number}", "cpus:0.02;mem:8"));
            Framework.Accept(offer, TestFramework.LaunchOf([.. tasks]));
        }

        Mesos.Advance(8);
    }

    public KeptJournal Journal { get; } = new();

    public TestCluster Mesos { get; }

    public TestFramework Framework { get; }

    public ObservedView View => Mesos.Cluster.ViewForConsole();
}

/// <summary>A console on a <see cref="BoardCluster"/>.</summary>
internal sealed class BoardConsole
{
    public BoardConsole(
        BoardCluster cluster, int width = 80, int height = 24, Theme? theme = null)
    {
        Cluster = cluster;
        Terminal = new(width, height, theme: theme);
        Wait(0);
    }

    public BoardCluster Cluster { get; }

    public HeadlessConsole Terminal { get; }

    public BoardPane Board => (BoardPane)Terminal.App.Deck.Board;

    /// <summary>The action lines that the cluster has carried out.</summary>
    public List<string> Lines { get; } = [];

    public string Screen => Terminal.Screen();

    /// <param name="keys">Names of keys, with spaces between.</param>
    public BoardConsole Press(string keys)
    {
        foreach (var key in keys.Split(' '))
        {
            Terminal.Press(key);
            Wait(0);
        }

        return this;
    }

    public BoardConsole Act(string line, double seconds = 2)
    {
        var reply = Cluster.Mesos.Apply(new Command.Act(line));
        Assert.True(reply.IsSuccess, reply.Body);
        return Wait(seconds);
    }

    public BoardConsole Wait(double seconds)
    {
        Cluster.Mesos.Advance(seconds);
        Lines.AddRange(Terminal.Obey(Cluster.Mesos.Apply, Cluster.Mesos.Cluster)
            .Where(answer => answer.Reply.IsSuccess)
            .Select(answer => ShortId.Shorten(answer.Line)));
        return this;
    }

    /// <summary>Clicks on the first position of a kind.</summary>
    public BoardConsole Click(BoardKind kind, Func<BoardTarget, bool> isWanted)
    {
        var frame = Terminal.App.Deck.Layout.Board;
        var picture = Board.Picture;
        var spot = Enumerable.Range(0, picture.Size.Height)
            .SelectMany(_ => Enumerable.Range(0, picture.Size.Width), (y, x) => (x, y))
            .Select(point => picture.FindAt(point.x, point.y))
            .First(one => one?.Target.Kind == kind && isWanted(one.Target))!;
        Terminal.Click(frame.X + 1 + spot.X, frame.Y + 1 + spot.Y);
        return this;
    }
}
