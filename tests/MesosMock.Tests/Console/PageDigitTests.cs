namespace MesosMock.Tests.Console;

public sealed class PageDigitTests
{
    [Fact]
    public void A_digit_leaves_every_kind_of_page_for_its_pane()
    {
        var console = new PlayedConsole();
        var app = console.Terminal.App;
        Page[] pages =
        [
            new StoriesPage(app.Context),
            new StoryPage(new(new(1, default, "", ""), Run: null), app.Context),
            new TextPage("text", "text"),
            new LogPage(app.Context),
            new DescriptionPage("description"),
            new HeldMessagePage(app.Context),
            new OutputPage(app.Context.View!.Frameworks[0].Tasks[0], app.Context),
            new MessagePage(new(new TrafficRecord()), [], app.Context),
        ];

        var kinds = typeof(Page).Assembly.GetTypes().Where(type => type.IsSubclassOf(typeof(Page)));
        Assert.Empty(kinds.Except(pages.Select(page => page.GetType())));
        Assert.All(pages, page =>
        {
            app.Press("1");
            app.Context.Open(new TextPage("below", "text"));
            app.Context.Open(page);
            app.Press("8");
            Assert.Null(app.Context.Dialog);
            Assert.Equal("Timeline", app.Pane.Title);
        });
    }

    [Fact]
    public void A_digit_in_the_search_of_a_page_is_text()
    {
        var console = new PlayedConsole().Press("W / 8");

        Assert.Equal("8", Assert.IsType<StoriesPage>(console.Terminal.App.Context.Dialog).Wanted);
    }
}
