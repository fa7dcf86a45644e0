using System.Text.RegularExpressions;

namespace MesosMock.Tests.Console;

/// <summary>What an 80x24 screen says of answered offers, missing offers and refused launches.
/// </summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class OfferScreenTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_agent_card_side_panel_and_describe_view_say_why_no_offer_is_sent()
    {
        var world = new OfferWorld("cpus:4;mem:4096;gpus:2");
        world.Cluster.Advance(3);

        var board = world.Press();
        var agent = world.Press("d");
        var framework = world.Press("Esc", "2", "d");

        const string Reason = "S0 has GPUs, and web lacks GPU_RESOURCES";
        Assert.Contains("no offer: lacks GPU_RESOURCES", board);
        Assert.Contains($"web has launched nothing; it has had no offer {Reason}", board);
        Assert.Matches($"Resources: .*gpus:2.*{Reason}; add that capability", agent);
        Assert.Matches($@"Roles: \* Capabilities: none .*{Reason} \(similar on S1\)", framework);
    }

    [Fact]
    public void The_console_shows_the_offer_filters_of_a_framework_that_declines_all()
    {
        var world = new OfferWorld();
        world.Web.Offers.ToList().ForEach(offer => world.Web.Decline(offer, refuseSeconds: 300));
        world.Cluster.Advance(3);

        var board = world.Press();

        Assert.Contains("offer declined; filter ends in 4:57", board);
        Assert.Contains("its offers: 2 declined", board);
        Assert.Contains("Filters: web on S0 for 4:57", world.Press("d"));
    }

    [Fact]
    public void The_agent_card_shows_why_a_launch_was_refused_until_a_launch_succeeds()
    {
        var world = new OfferWorld();
        var offer = world.Web.Offers.First();
        var task = TestFramework.TaskOf(offer, "web-0") with { Command = null };
        world.Web.Accept(offer, TestFramework.LaunchOf(task));
        world.Cluster.Advance(20);

        var board = world.Press();
        world.Web.Launch(world.Web.Offers.Last(), "web-1");

        Assert.Contains("✖ refused web-0", board);
        Assert.Contains(world.Web.Updates.First().Message!, board);
        Assert.DoesNotContain("refused", world.Press());
    }

    [Theory]
    [InlineData("launch", "accepted after 250 ms, 0 s ago launched web-0; filtered for 5 s")]
    [InlineData("decline", "declined after 250 ms, 0 s ago filtered for 5 min")]
    [InlineData("offers rescind offer(O0)", "rescinded after 250 ms")]
    [InlineData("offers expire offer(O0)", "expired after 250 ms")]
    [InlineData("offers rescind offer(O0) --silent", "discarded after 250 ms")]
    public void An_ended_offer_stays_in_the_Offers_pane_with_its_outcome(string end, string shown)
    {
        var world = new OfferWorld();
        var offer = world.Web.Offers.First();
        world.Cluster.Advance(0.25);

        var reply = end switch
        {
            "launch" => world.Web.Launch(offer, "web-0"),
            "decline" => world.Web.Decline(offer, refuseSeconds: 300),
            _ => world.Cluster.Apply(new Command.Act(end)),
        };

        Assert.True(reply.IsSuccess);
        Assert.Contains(shown, world.Press("5", "End"));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void If_an_offer_is_already_answered_the_console_suggests_rescinding_the_next()
    {
        var world = new OfferWorld();
        world.Web.Offers.ToList().ForEach(offer => world.Web.Decline(offer));

        Assert.Contains("A to rescind the next one", world.Press("5", "r"));
    }

    [Fact]
    public void The_offer_history_of_the_console_keeps_only_the_newest_ended_offers()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: OfferHistory.OffersMax + 50));
        var web = cluster.Subscribe("web");

        web.Offers.ToList().ForEach(offer => web.Decline(offer));

        var ended = cluster.Cluster.ViewForConsole().OfferReport!.Ended;
        Assert.Equal(web.Offers.Skip(50).Select(one => one.Id), ended.Select(one => one.Offer.Id));
    }

    private sealed class OfferWorld
    {
        public OfferWorld(string resources = "cpus:4;mem:4096")
        {
            Cluster = new(TestCluster.Options(agents: 2, resources));
            Web = Cluster.Subscribe("web");
        }

        public TestCluster Cluster { get; }

        public TestFramework Web { get; }

        private HeadlessConsole Terminal { get; } = new(80, 24);

        /// <returns>The words on the screen, without frames and line breaks.</returns>
        public string Press(params string[] keys)
        {
            Terminal.Obey(Cluster.Apply, Cluster.Cluster);
            foreach (var key in keys)
            {
                Terminal.Press(key).Obey(Cluster.Apply, Cluster.Cluster);
            }

            return Regex.Replace(Terminal.Screen(), @"[\s\p{IsBoxDrawing}▸]+", " ");
        }
    }
}
