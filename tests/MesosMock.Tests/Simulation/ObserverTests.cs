namespace MesosMock.Tests.Simulation;

/// <summary>The linter, the stories and the judge cannot change what the simulator does.</summary>
public sealed class ObserverTests
{
    // Avoids multiples of five: those fuzz seeds run no actions, and so have no stories.
    public static TheoryData<int> Seeds => [1, 2, 3, 4];

    [Theory]
    [Trait(Tier.Name, Tier.Fuzz)]
    [MemberData(nameof(Seeds))]
    public void A_fuzz_run_gives_the_same_result_with_and_without_linter_and_journal(int seed)
    {
        CuriousClient? client = null;

        var alone = SeedRun.Execute(seed, new FuzzOptions { HasLinter = false });
        var observed = SeedRun.Execute(
            seed,
            new FuzzOptions { Journal = new KeptJournal() },
            world => client = new CuriousClient(world));

        Assert.False(alone.HasFailed);
        Assert.Equal(alone, observed);
        Assert.NotNull(client?.View);
        Assert.NotEmpty(client.View.Lint.Findings);
        Assert.Contains(client.View.Stories, story => story.Judgement is not null);
    }

    [Fact]
    public void No_notification_method_of_the_cluster_observers_returns_a_value()
    {
        var notifications = typeof(Observers).GetMethods()
            .Where(method => method.Name.StartsWith("On", StringComparison.Ordinal));

        Assert.Equal([typeof(void)], notifications.Select(method => method.ReturnType).Distinct());
    }

    /// <summary>Reads the stories and findings after each step, and waits for steady.</summary>
    private sealed class CuriousClient : Rule
    {
        private readonly WaitExpression _steady;

        public CuriousClient(World world)
            : base(world)
        {
            Assert.True(WaitExpression.TryParse("steady", out var steady, out _));
            _steady = steady!; // parsed, as just asserted
        }

        public ObservedView? View { get; private set; }

        public override void AfterStep()
        {
            _steady.IsMet(World.Cluster.Observers);
            View = World.Cluster.View;
        }
    }
}
