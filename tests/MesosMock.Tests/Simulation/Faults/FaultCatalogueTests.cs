namespace MesosMock.Tests.Simulation.Faults;

/// <summary>Tests properties that hold for every fault of the catalogue.</summary>
public sealed class FaultCatalogueTests
{
    public static TheoryData<string> Ids => [.. FaultCatalogue.All.Select(fault => fault.Id)];

    [SampledTheory(10)]
    [MemberData(nameof(Ids))]
    public void A_fault_with_probability_zero_changes_nothing(string id)
    {
        var usual = Play(id, null);

        var off = Play(id, RuleOf(id) with { Probability = 0 });

        Assert.Equal(usual.Select(TextOf), off.Select(TextOf));
    }

    [SampledTheory(10)]
    [MemberData(nameof(Ids))]
    public void A_dry_run_of_a_fault_is_reported_but_changes_nothing(string id)
    {
        var usual = Play(id, null);

        var dry = Play(id, RuleOf(id) with { DryRun = true });

        Assert.Equal(usual.Select(TextOf), dry.Where(one => !IsOfFaults(one)).Select(TextOf));
        Assert.Contains(dry, effect => effect is Effect.Fault { Moment: FaultMoment.WouldFire });
    }

    [Theory]
    [Trait(Tier.Name, Tier.Fuzz)]
    [MemberData(nameof(Ids))]
    public void A_fault_has_the_same_effects_with_the_same_seed(string id)
    {
        var fault = RuleOf(id) with { Probability = 0.5, Mode = "50%" };

        // Tries several seeds: the test run is short, so the fault does not fire with every one.
        for (var seed = 1u; seed <= 20; seed++)
        {
            var story = Play(id, fault, seed);
            if (story.Exists(effect => effect is Effect.Fault { Moment: FaultMoment.Fired }))
            {
                Assert.Equal(story.Select(TextOf), Play(id, fault, seed).Select(TextOf));
                return;
            }
        }

        Assert.Fail($"{id} never fired");
    }

    [Fact]
    public void Every_fault_has_an_id_of_its_own_and_a_file_named_after_its_type()
    {
        var faults = FaultCatalogue.All;

        Assert.Equal(faults.Count, faults.Select(fault => fault.Id).Distinct().Count());
        Assert.Equal(faults.Count, faults.Select(fault => fault.Rank).Distinct().Count());
        Assert.All(faults, fault => Assert.Equal(
            string.Concat(fault.Id.Split('.', '-').Select(
                word => char.ToUpperInvariant(word[0]) + word[1..])),
            fault.Create!().GetType().Name));
    }

    [Fact]
    public void Every_fault_describes_its_purpose()
    {
        Assert.All(FaultCatalogue.All, fault =>
        {
            Assert.EndsWith(".", fault.Does);
            Assert.EndsWith(".", fault.Must);
            Assert.EndsWith(".", fault.Heals);
            Assert.All(fault.Parameters, parameter =>
            {
                Assert.Null(parameter.Check(parameter.Default));
                Assert.NotNull(parameter.Help);
            });
        });
    }

    [Fact]
    public void Every_fault_has_evidence_for_the_manual_or_cites_a_report_in_its_source()
    {
        var folder = Path.Combine(Checkout.Root, "src/MesosMock.Simulation/Faults/Catalogue");

        Assert.All(FaultCatalogue.All.Where(fault => !fault.Evidence.Any()), fault =>
        {
            var file = Path.Combine(folder, $"{fault.Create!().GetType().Name}.cs");
            Assert.Contains("// Reported in ", File.ReadAllText(file));
        });
    }

    private static FaultOptions RuleOf(string id) =>
        new() { Fault = id, Parameters = Preconditions.ParametersFor(id) };

    private static bool IsOfFaults(Effect effect) =>
        effect is Effect.Fault or Effect.AskBeforeSubscribe or Effect.AskBeforeRead;

    /// <summary>A short run that reaches every point at which a fault can intervene.</summary>
    private static List<Effect> Play(string id, FaultOptions? fault, uint seed = 1)
    {
        var options = Preconditions.OptionsFor(id, TestCluster.Options(agents: 3));
        var cluster = new TestCluster(options with
        {
            Seed = seed,
            Faults = fault is null ? [] : [fault],
        });
        var framework = cluster.Subscribe(TestCluster.InfoOf("demo") with { Checkpoint = true });
        framework.Acknowledges = true;
        cluster.Advance(1);
        foreach (var offer in framework.Offers.Take(2).ToArray())
        {
            framework.Launch(offer, $"t-{offer.Id.Value[^1]}");
        }

        if (framework.Offers.LastOrDefault() is { } spare)
        {
            framework.Call($$$"""
                {"type":"ACCEPT","accept":{"offer_ids":[{"value":"{{{spare.Id.Value}}}"}],
                "operations":[{"id":{"value":"o"},"type":"RESERVE"}]}}
                """);
        }

        cluster.Advance(3);
        framework.Kill("t-0");
        framework.Call("""{"type":"RECONCILE","reconcile":{"tasks":[]}}""");
        cluster.Advance(30);
        if (framework.Offers.LastOrDefault() is { } last)
        {
            framework.Launch(last, "t-0");
        }

        cluster.Apply(new Command.Ask("state"));
        framework.Call("""{"type":"REVIVE"}""");
        cluster.Subscribe(TestCluster.InfoOf("demo") with { Id = framework.Id });
        cluster.Advance(30);
        return cluster.Effects;
    }

    private static string TextOf(Effect effect) => effect switch
    {
        Effect.Send send => $"{send.StreamId} {TestCluster.Json(send.Event)}",
        Effect.SendDamaged send =>
            $"{send.StreamId} {send.Damage} {TestCluster.Json(send.Event)}",
        _ => $"{effect}",
    };
}
