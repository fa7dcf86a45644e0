using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>With the same seed, faults hit the same targets, whatever extra calls a framework makes
/// and however late it acknowledges. Each run is compared with runs that have such noise.</summary>
public sealed partial class SameSeedTests
{
    private const int Agents = 8;

    public static TheoryData<string> Faults => [.. FaultCatalogue.All.Select(fault => fault.Id)];

    public static TheoryData<string> Actions => [.. ActionCatalogue.Infos
        .Where(info => info is { Targets: not null, IsQuestion: false }).Select(info => info.Name)];

    [Theory]
    [Trait(Tier.Name, Tier.Fuzz)]
    [MemberData(nameof(Faults))]
    public void With_the_same_seed_a_fault_hits_the_same_targets(string id)
    {
        // A fault that fires on its own needs a period, or it would have only one opportunity to
        // fire.
        var period = FaultCatalogue.Find(id)?.Create?.Invoke() is IActiveFault ? "--every 4s" : "";
        var parameters = string.Join(
            ' ', Preconditions.ParametersFor(id).Select(one => $"{one.Key}={one.Value}"));

        AssertSame(id, [(2, $"fault add {id} --probability 0.5 {period} {parameters}")]);
    }

    [Theory]
    [Trait(Tier.Name, Tier.Fuzz)]
    [MemberData(nameof(Actions))]
    public void With_the_same_seed_an_action_hits_the_same_targets(string name)
    {
        var required = ActionCatalogue.Infos.Single(info => info.Name == name).Parameters
            .Where(one => one.IsRequired)
            .Select(one => one.Type == ParameterType.State ? "FAILED" : "cpus:2");
        var values = string.Join(' ', required);

        AssertSame(
            name,
            [
                (2, "ratio set task_failed=0.3 task_error=0.1"),
                .. Preconditions.LinesBefore(name).Select(before => (10, before)),
                (10, $"{name} all --mode one {values}"),
                (20, $"{name} all --mode 30% {values}"),
            ]);
    }

    [Fact]
    public void With_the_same_seed_agents_are_offered_in_the_same_order()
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
    public void A_repeated_action_picks_its_random_targets_anew()
    {
        var cluster = new TestCluster(TestCluster.Options(Agents));

        var victims = Enumerable.Range(0, 6).Select(_ =>
            (Effect: cluster.Act("agents deactivate all --mode one"), cluster.Act("undo")).Effect);

        Assert.InRange(victims.Distinct().Count(), 3, 6);
    }

    private static void AssertSame(string tested, (int Second, string Line)[] script)
    {
        var quiet = Play(tested, script, null);
        foreach (var seed in (int[])[1, 2])
        {
            var noisy = Play(tested, script, new(seed));
            Assert.True(
                quiet.SetEquals(noisy),
                $"only without noise: {quiet.Except(noisy).FirstOrDefault()}\n"
                    + $"only with noise: {noisy.Except(quiet).FirstOrDefault()}");
        }
    }

    /// <returns>The targets that were hit, in no particular order.</returns>
    private static SortedSet<string> Play(
        string tested, (int Second, string Line)[] script, Random? noise)
    {
        var journal = new KeptJournal();
        var options = Preconditions.OptionsFor(tested, TestCluster.Options(Agents));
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
        Scheduler[] schedulers =
            [new(cluster, "a", tested, noise), new(cluster, "b", tested, noise)];
        List<string> hit = [];

        // Acknowledges within a second, since a later acknowledgement would give the fault another
        // opportunity to fire.
        var delay = (1 + (noise?.Next(1, 4) ?? 0)) / 8.0;
        for (var second = 0; second < 40; second++)
        {
            foreach (var step in script.Where(step => step.Second == second))
            {
                hit.Add(Act(cluster, step.Line));
            }

            Array.ForEach(schedulers, one => one.Work(second));
            cluster.Advance(delay);
            if (options.RunsTasks)
            {
                Preconditions.StartExecutors(cluster);
            }

            Array.ForEach(schedulers, one => one.Acknowledge());
            cluster.Advance((cluster.Simulator.Started - cluster.Now).TotalSeconds + second + 1);
        }

        var firings = TextsOf(journal.Entries.Where(
            entry => entry is { Kind: JournalKind.Fault, State: "FIRED" }));
        if (journal.Entries.Any(entry => entry.Kind == JournalKind.Fault)
            || FaultCatalogue.Find(tested) is not null)
        {
            Assert.True(firings.Length > 0, $"{tested} never fired");
        }

        hit.AddRange(firings);
        hit.AddRange(TextsOf(journal.Entries.Where(entry => entry.Kind == JournalKind.Draw)));
        return new(
            hit.GroupBy(text => text).Select(same => $"{same.Key} ({same.Count()} times)"),
            StringComparer.Ordinal);
    }

    /// <returns>The action's effect, which only counts several targets, and their ids.</returns>
    private static string Act(TestCluster cluster, string line)
    {
        var reply = cluster.Apply(new Command.Act(line));
        Assert.True(reply.IsSuccess, $"{line}: {reply.Body}");
        var touched = Assert.IsType<ReplyContent.Action>(reply.Content).Result.Touched;
        return $"{reply.Body}: {string.Join(' ', touched.Select(target => target.Id))}";
    }

    private static string[] TextsOf(IEnumerable<JournalEntry> entries) => [.. entries
        .Select(entry => HeldNumber().Replace(entry.Text, ""))
        .Where(text => !Noise().IsMatch(text))];

    [GeneratedRegex("RECONCILE|DECLINE|nobody")]
    private static partial Regex Noise();

    [GeneratedRegex(@"(?<=FIRED )\d+: ")]
    private static partial Regex HeldNumber();

    /// <summary>A test scheduler that does the same work at the same times, whatever happens to its
    /// tasks.</summary>
    private sealed class Scheduler(TestCluster cluster, string name, string tested, Random? noise)
    {
        private const string Reconcile =
            """{"type":"RECONCILE","reconcile":{"tasks":[{"task_id":{"value":"nobody"}}]}}""";

        private TestFramework? _stream;
        private int _eventsRead;

        // An extra RECONCILE would affect these two faults: one truncates its answers, and the
        // other counts them.
        private bool IsReconcileHarmless => tested is not ("recon.interrupted" or "update.reorder");

        private bool Resubscribes => tested is "subscribe.mute" or "framework.amnesia-probe"
            or "conn.slow" or "wire.fragment";

        public void Work(int second)
        {
            if (_stream is null || ((_stream.IsEnded || Resubscribes) && second % 5 == 0))
            {
                var id = _stream?.Id.Value is null ? (FrameworkId?)null : _stream.Id;
                var info = TestCluster.InfoOf(
                    name, null, FrameworkInfoCapabilityType.PartitionAware);
                _stream = cluster.Subscribe(info with { Id = id, FailoverTimeout = 600 });
                _eventsRead = 0;
            }

            for (var i = noise?.Next(3) ?? 0; i > 0; i--)
            {
                _stream.Call(noise?.Next(2) == 0 && IsReconcileHarmless
                    ? Reconcile
                    : """{"type":"DECLINE","decline":{"offer_ids":[]}}""");
            }

            var agent = cluster.AgentId(second % Agents);
            if (_stream.Offers.LastOrDefault(one => one.AgentId == agent) is { } offer)
            {
                var number = tested == "launch.duplicate-id" ? second % 20 : second;
                var task = TestFramework.TaskOf(offer, $"{name}-{number}");
                _stream.Accept(offer, TestFramework.LaunchOf(Preconditions.TaskFor(tested, task)));
            }

            if (second % 3 == 0)
            {
                _stream.Kill($"{name}-{second - 4}");
                GiveOpportunity(_stream);
            }
        }

        public void Acknowledge()
        {
            while (_stream?.Events.ElementAtOrDefault(_eventsRead) is { } message)
            {
                _eventsRead++;
                if (message.Update?.Status is { Uuid: not null } update)
                {
                    _stream.Acknowledge(update);
                }
            }
        }

        /// <summary>Makes the request that the tested fault waits for.</summary>
        private void GiveOpportunity(TestFramework stream)
        {
            switch (tested)
            {
                case "offer.revive-lost":
                    stream.Send(CallType.Revive);
                    break;
                case "operation.dropped" when stream.Offers.LastOrDefault() is { } offer:
                    stream.Accept(
                        offer,
                        new OfferOperation { Type = OfferOperationType.Reserve, Id = new("o") });
                    break;
                case "recon.interrupted" or "recon.unknown-task":
                    stream.Call("""{"type":"RECONCILE","reconcile":{"tasks":[]}}""");
                    break;
                case "read.cut" or "read.refused" or "read.slow" or "read.stale":
                    cluster.Apply(new Command.Ask("state"));
                    break;
            }
        }
    }
}
