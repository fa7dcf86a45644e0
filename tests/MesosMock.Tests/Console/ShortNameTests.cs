using System.Text.Json;

namespace MesosMock.Tests.Console;

/// <summary>The console shows a task by the same short name everywhere, and writes its full id to
/// files.</summary>
public sealed class ShortNameTests
{
    private const string Id = "prod_shop_db.instance-3f2a9c1e-7b4d-11ee-b962-0242ac120002._app.1";
    private const string Name = "db.3f2a9c1e.1";

    [Fact]
    public void Ids_are_shortened_to_distinct_names_both_alone_and_inside_longer_text()
    {
        var path = Path.Combine(Checkout.Root, "tests/MesosMock.Tests/Console/short-names.json");
        using var names = JsonDocument.Parse(File.ReadAllText(path));
        var pairs = names.RootElement.EnumerateObject().ToArray();

        Assert.Distinct(pairs.Select(pair => ShortId.Words(pair.Name)));
        Assert.All(pairs, pair =>
        {
            var name = $"{pair.Value}";
            Assert.Equal(name, ShortId.Words(name));
            Assert.Equal(
                $"task(id={name}), '{name}'",
                ShortId.Words($"task(id={pair.Name}), '{pair.Name}'"));
            Assert.True(new Glob(name).Matches(pair.Name) || name == "S2");
            Assert.All(name.Split('.', '-', '…'), piece => Assert.Contains(piece, pair.Name));
        });
    }

    [Theory]
    [InlineData("dcdc6652", "018f3c5e-7b4d-7cc3-98c4-dc0c0c073981")]
    [InlineData("cf703da2", "00000000-0000-4000-8000-000000000001")]
    [InlineData("7568ded53ac8.1…nnamed", "7568ded53ac8.1.web.default.test.unnamed")]
    [InlineData("backup.8c17f519", "ct:1420843781398:1:backup:")]
    [InlineData(
        "shop-checkou…EFAULT.ed6eed2a",
        "shop-checkout-deploy7-1420843781398-1-mesos_agent-DEFAULT")]
    public void A_released_short_name_still_selects_and_finds_its_task(
        string name, string id)
    {
        Assert.True(new Glob(name).Matches(id));
        Assert.True(ShortNames.CreateSearch(name)(id));
        Assert.False(new Glob(name).Matches(id.Replace("1", "2")));
    }

    [SampledTheory(1)]
    [InlineData("1")]
    [InlineData("3 Down")]
    [InlineData("4 Home")]
    [InlineData("4 Home x")]
    [InlineData("4 Home y")]
    [InlineData("4 * f f")]
    [InlineData("4 Home b F")]
    [InlineData("4 Home x z 1")]
    [InlineData("4 Home f f 1")]
    [InlineData("4 Home f f W")]
    [InlineData("4 Home f f 8")]
    public void Every_screen_shows_the_same_short_name_for_a_task(string keys)
    {
        var screen = Launch().Press(keys.Split(' ')).Screen();

        Assert.Contains(Name, screen);
        Assert.DoesNotContain("prod_", screen);
    }

    [Fact]
    public void A_lint_finding_shows_the_short_name_of_its_task()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 2));
        cluster.Cluster.Observers.StartLinter(new());
        var framework = cluster.Subscribe("shop");
        framework.Launch(framework.Offers.First(), Id);
        framework.Launch(framework.Offers.ElementAt(1), Id);
        var console = new HeadlessConsole(100, 40);
        console.App.Update(cluster.Cluster.View);

        var screen = console.Press("4", "l").Screen();

        Assert.Matches($"LAUNCH-SAME-ID .*{Name}", screen);
        Assert.DoesNotContain("prod_", screen);
    }

    [SampledTheory(1)]
    [InlineData(Id)]
    [InlineData($"id:={Name}")]
    [InlineData("db.3f")]
    public void Task_search_accepts_a_short_name_or_an_id_and_a_CSV_export_has_the_full_id(
        string filter)
    {
        var console = Launch().Press("4", "/").Type(filter).Press("Enter", "w");

        console.App.Press("Enter");

        var write = Assert.Single(console.App.Context.TakeIntents().OfType<Intent.Write>());
        Assert.Equal("1 row", write.What);
        Assert.Contains($"{Id},{Id},", write.Text);
    }

    [Theory]
    [InlineData(Name, true)]
    [InlineData("db.3f2a9c1e.2", false)]
    public void An_action_accepts_the_short_name_of_a_task(string name, bool isFound)
    {
        var reply = Launch().Cluster.Apply(new Command.Act($"tasks kill task({name})"));

        Assert.Equal(isFound, reply.IsSuccess);
    }

    [Fact]
    public void The_describe_view_of_the_console_shows_the_full_id_of_a_task() =>
        Assert.Contains(
            $"Id:            {Id}", Launch().Press("4", "/").Type("db").Press("Enter",
            "d").Screen());

    private static DrivenConsole Launch()
    {
        var console = new DrivenConsole();
        console.Framework.Launch(console.Framework.Offers.ElementAt(1), Id);
        console.Cluster.Advance(2);
        console.Refresh();
        return console;
    }
}
