using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>
/// The same seed gives the same victims, whatever else a framework says and however late it
/// acknowledges. Each run is compared with runs that have such noise.
/// </summary>
public sealed partial class SameSeedTests
{
    private const int Agents = 8;

    // For two faults a RECONCILE is not harmless: one cuts its answers, and one counts them.
    public static TheoryData<string> Faults => [.. FaultCatalogue.All.Select(fault => fault.Id)
        .Except(["recon.interrupted", "update.reorder"])];

    public static TheoryData<string> Actions => [.. ActionCatalogue.Infos
        .Where(info => info is { Targets: not null, IsQuestion: false }).Select(info => info.Name)];

    [Theory]
    [MemberData(nameof(Faults))]
    public void A_fault_has_the_same_victims(string id) =>
        AssertSame($"fault add {id} --probability 0.5", []);

    [Theory]
    [MemberData(nameof(Actions))]
    public void An_action_has_the_same_victims(string name)
    {
        var required = ActionCatalogue.Infos.Single(info => info.Name == name).Parameters
            .Where(one => one.IsRequired)
            .Select(one => one.Type == ParameterType.State ? "FAILED" : "cpus:2");
        var line = $"{name} all {string.Join(' ', required)} --mode";

        AssertSame("ratio set task_failed=0.3 task_error=0.1", [$"{line} one", $"{line} 30%"]);
    }

    [Fact]
    public void Agents_are_offered_in_the_same_order()
    {
        IEnumerable<AgentId> OrderAfter(int visitors)
        {
            var cluster = new TestCluster(
                TestCluster.Options(Agents, capacity: CapacityMode.Finite));
            for (var i = 0; i < visitors; i++)
            {
                cluster.Subscribe("visitor").Send(CallType.Teardown);
            }

            return cluster.Subscribe().Offers.Select(offer => offer.AgentId);
        }

        Assert.Equal(Agents, OrderAfter(0).Count());
        Assert.Equal(OrderAfter(0), OrderAfter(3));
    }

    [Fact]
    public void Repeated_actions_draw_anew()
    {
        var cluster = new TestCluster(TestCluster.Options(Agents));

        var victims = Enumerable.Range(0, 6).Select(_ =>
            (Effect: cluster.Act("agents deactivate all --mode one"), cluster.Act("undo")).Effect);

        Assert.InRange(victims.Distinct().Count(), 3, 6);
    }

    private static void AssertSame(string first, string[] later)
    {
        var quiet = Play(first, later, null);
        foreach (var seed in (int[])[1, 2])
        {
            var noisy = Play(first, later, new(seed));
            Assert.True(
                quiet.SetEquals(noisy),
                $"only without noise: {quiet.Except(noisy).FirstOrDefault()}\n"
                    + $"only with noise: {noisy.Except(quiet).FirstOrDefault()}");
        }
    }

    /// <returns>What was hit, without an order.</returns>
    private static SortedSet<string> Play(string first, string[] later, Random? noise)
    {
        var journal = new KeptJournal();
        var options = TestCluster.Options(Agents);
        var cluster = new TestCluster(
            options with
            {
                Agent = options.Agent with
                {
                    DelayAgentDetected = DurationDistribution.Uniform(
                        TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(9)),
                },
            },
            journal);
        Scheduler[] schedulers = [new(cluster, "a", noise), new(cluster, "b", noise)];
        List<string> hit = [];

        // It stays within a second, or a late acknowledgement would be another opportunity.
        var delay = (1 + (noise?.Next(1, 4) ?? 0)) / 8.0;
        for (var second = 0; second < 40; second++)
        {
            var line = second == 2 ? first
                : second % 10 == 0 ? later.ElementAtOrDefault((second / 10) - 1)
                : null;
            if (line is not null && cluster.Apply(new Command.Act(line)) is var reply)
            {
                Assert.True(reply.IsSuccess || line != first, reply.Body);
                hit.Add(reply.Body);
            }

            Array.ForEach(schedulers, one => one.Work(second));
            cluster.Advance(delay);
            Array.ForEach(schedulers, one => one.Acknowledge());
            cluster.Advance((cluster.Simulator.Started - cluster.Now).TotalSeconds + second + 1);
        }

        hit.AddRange(journal.Entries
            .Where(entry => entry is { Kind: JournalKind.Fault, State: "FIRED" }
                or { Kind: JournalKind.Draw })
            .Select(entry => HeldNumber().Replace(entry.Text, ""))
            .Where(text => !Noise().IsMatch(text)));
        return new(
            hit.GroupBy(text => text).Select(same => $"{same.Key} ({same.Count()} times)"),
            StringComparer.Ordinal);
    }

    [GeneratedRegex("RECONCILE|DECLINE|nobody")]
    private static partial Regex Noise();

    [GeneratedRegex(@"(?<=FIRED )\d+: ")]
    private static partial Regex HeldNumber();

    /// <summary>Does the same work at the same times, whatever happens to its tasks.</summary>
    private sealed class Scheduler(TestCluster cluster, string name, Random? noise)
    {
        private const string Reconcile =
            """{"type":"RECONCILE","reconcile":{"tasks":[{"task_id":{"value":"nobody"}}]}}""";

        private TestFramework? _stream;
        private int _acknowledged;

        public void Work(int second)
        {
            if (_stream is null || (_stream.IsEnded && second % 5 == 0))
            {
                var id = _stream?.Id.Value is null ? (FrameworkId?)null : _stream.Id;
                var info = TestCluster.InfoOf(
                    name, null, FrameworkInfoCapabilityType.PartitionAware);
                (_stream, _acknowledged) =
                    (cluster.Subscribe(info with { Id = id, FailoverTimeout = 600 }), 0);
            }

            for (var i = noise?.Next(3) ?? 0; i > 0; i--)
            {
                _stream.Call(noise?.Next(2) == 0
                    ? Reconcile
                    : """{"type":"DECLINE","decline":{"offer_ids":[]}}""");
            }

            var agent = cluster.AgentId(second % Agents);
            if (_stream.Offers.LastOrDefault(one => one.AgentId == agent) is { } offer)
            {
                _stream.Launch(offer, $"{name}-{second}");
            }

            if (second % 3 == 0)
            {
                _stream.Kill($"{name}-{second - 4}");
            }
        }

        public void Acknowledge()
        {
            while (_stream?.Updates.ElementAtOrDefault(_acknowledged) is { } update)
            {
                _acknowledged++;
                if (update.Uuid is not null)
                {
                    _stream.Acknowledge(update);
                }
            }
        }
    }
}
