using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Master;

/// <summary>On random clusters, the reasons for missing offers are compared with what the allocator
/// then does.</summary>
public sealed class RandomOfferReasonTests
{
    private const int Seeds = 150;
    private const int Steps = 50;

    [Fact]
    [Trait(Tier.Name, Tier.Fuzz)]
    public void The_allocator_makes_an_offer_exactly_when_no_reason_against_it_is_reported()
    {
        HashSet<NoOfferCause> seen = [];

        for (var seed = 1; seed <= Seeds; seed++)
        {
            var random = new RandomCluster(seed);
            for (var step = 0; step < Steps; step++)
            {
                random.Step();
                seen.UnionWith(Compare(random.Cluster.Cluster, $"seed {seed}, step {step}"));
            }
        }

        Assert.Equal(Enum.GetValues<NoOfferCause>(), seen.Order());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fuzz)]
    public void Asking_why_a_framework_gets_no_offers_changes_no_scheduler_event()
    {
        for (var seed = 1; seed <= 20; seed++)
        {
            var asked = new RandomCluster(seed);
            var plain = new RandomCluster(seed);
            for (var step = 0; step < Steps; step++)
            {
                asked.Step();
                asked.Cluster.Cluster.ViewForConsole(asked.Cluster.AgentId(0).Value);
                asked.Cluster.Observers.ExplainOffers().OfAllFrameworks();
                plain.Step();
            }

            Assert.NotEmpty(EventsOf(plain));
            Assert.Equal(EventsOf(plain), EventsOf(asked));
        }

        static IEnumerable<string> EventsOf(RandomCluster random) => random.Cluster.Effects
            .OfType<Effect.Send>().Select(send => TestCluster.Json(send.Event));
    }

    private static IEnumerable<NoOfferCause> Compare(ObservedCluster cluster, string place)
    {
        var simulator = cluster.Simulator;
        var reasons = cluster.Observers.ExplainOffers();
        var pairs = (
            from framework in simulator.FrameworkTable.Known
            from role in framework.Roles
            from agent in reasons.Agents
            let words = reasons.WordsOf(role, agent)
            select (role, agent, reasons.Decide(role, agent).Cause, words.Text)).ToArray();
        var before = reasons.Agents.SelectMany(agent => agent.Offers).ToHashSet();

        simulator.Allocator.Run();

        var made = reasons.Agents.SelectMany(agent => agent.Offers).Except(before).ToArray();
        foreach (var (role, agent, cause, text) in pairs)
        {
            if (cause == NoOfferCause.None)
            {
                // The allocator may give the offer to another role instead; with a quota, even an
                // offer of another agent may take its place.
                var isOffered = made.Any(offer => offer.Agent == agent || simulator.Roles.HasQuota);
                Assert.True(isOffered, $"{place}: no offer, although {text}");
            }
            else
            {
                var isOffered = made.Any(one => one.Agent == agent && one.Subscription == role);
                Assert.False(isOffered, $"{place}: an offer, although {text}");
            }
        }

        return pairs.Select(pair => pair.Cause);
    }

    private sealed class RandomCluster
    {
        private readonly Random _random;
        private readonly List<TestFramework> _frameworks = [];
        private int _tasks;

        public RandomCluster(int seed)
        {
            _random = new(seed);
            Cluster = new(new ClusterOptions
            {
                Seed = (ulong)seed,
                Capacity = Any(CapacityMode.Finite, CapacityMode.Finite, CapacityMode.Infinite),
                Region = "home",
                Zone = "a",
                Whitelist = Any(null, null, null, "mesos-agent-0 mesos-agent-2"),
                MinAllocatableResources = Any("cpus:0.01|mem:32", "cpus:1;mem:256"),
                Agents = [.. Enumerable.Range(0, 4).Select(_ => MakeAgent())],
                Agent = new()
                {
                    DelayAgentRegistration = DurationDistribution.Uniform(
                        TimeSpan.Zero, TimeSpan.FromSeconds(20)),
                },
            });
            Subscribe();
        }

        public TestCluster Cluster { get; }

        public void Step()
        {
            var framework = Any([.. _frameworks.TakeLast(3)]);
            switch (_random.Next(14))
            {
                case < 5:
                    Answer(framework);
                    break;
                case 5:
                    framework.Send(Any(CallType.Revive, CallType.Revive, CallType.Suppress));
                    break;
                case 6:
                    Subscribe();
                    break;
                case 7:
                    SetQuota();
                    break;
                case < 11:
                    Cluster.Advance(_random.NextDouble() * 6);
                    break;
                default:
                    Cluster.Apply(new Command.Act(ChooseAction()));
                    break;
            }
        }

        private T Any<T>(params T[] values) => values[_random.Next(values.Length)];

        private AgentGroupOptions MakeAgent() => new()
        {
            Count = 1,
            Resources = Any(
                "cpus:4;mem:4096",
                "cpus:2;mem:1024;gpus:1",
                "cpus(a):2;mem(a):1024",
                "cpus:0.5;mem:128;cpus(b):2;mem(b):512;ports:[80-90]"),
            Attributes = Any("rack:r1", "rack:r2"),
            Region = Any("home", "home", "home", "far"),
            Zone = "a",
        };

        private void Subscribe()
        {
            var roles = Any<string[]>(["a"], ["b"], ["a", "b"], ["a/x"], ["*"]);
            FrameworkInfoCapabilityType[] all =
            [
                FrameworkInfoCapabilityType.GpuResources,
                FrameworkInfoCapabilityType.RegionAware,
                FrameworkInfoCapabilityType.RevocableResources,
            ];
            var info = TestCluster.InfoOf(
                $"f{_frameworks.Count}", roles, [.. all.Where(_ => _random.Next(2) == 0)]);
            var constraints = Any(null, null, OfferReasonTests.OnRack(Cluster, roles[0], "r1"));
            var framework = Cluster.Subscribe(
                info with { FailoverTimeout = 20 }, suppressed: null, constraints);
            framework.Acknowledges = true;
            _frameworks.Add(framework);
        }

        private void Answer(TestFramework framework)
        {
            foreach (var offer in framework.Offers.TakeLast(3).ToArray())
            {
                if (_random.Next(2) == 0)
                {
                    framework.Decline(offer, Any(0.0, 5, 60));
                }
                else
                {
                    var size = Any("cpus:0.5;mem:128", "cpus:2;mem:1024");
                    framework.Launch(offer, $"t{_tasks++}", size);
                }
            }
        }

        private void SetQuota() => OfferReasonTests.SetQuota(
            Cluster, Any("a", "b", "c"), Any("limits", "guarantees"), Any(0, 1, 3, 20));

        private string ChooseAction()
        {
            var agent = $"agent(S{_random.Next(4)})";
            return Any(
                $"agents drain {agent}",
                $"agents deactivate {agent}",
                $"agents reactivate {agent}",
                $"agents restart {agent}",
                $"agents oversubscribe {agent} cpus:2",
                $"offers withhold {agent}",
                "offers rescind all",
                "frameworks no-offers all --for 5s",
                "frameworks disconnect framework(f0)",
                "fault add offer.hoard-pressure --for 15s",
                $"resources shortage {Any(50, 100)}% --for 10s",
                "master failover",
                "heal");
        }
    }
}
