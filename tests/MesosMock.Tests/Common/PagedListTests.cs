namespace MesosMock.Tests.Common;

/// <summary>Tests lists whose snapshots cost only as much as the changes.</summary>
public sealed class PagedListTests
{
    private int _viewsAsked;

    [Theory]
    [InlineData(1, 5)]
    [InlineData(2, 5)]
    [InlineData(3, 5)]
    [InlineData(4, 4)]
    [InlineData(5, 4)]
    public void A_paged_list_matches_a_plain_list_under_random_changes(int seed, int addsInTen)
    {
        var random = new Random(seed);
        var list = NewList();
        var model = new List<Thing>();
        for (var step = 0; step < 3000; step++)
        {
            var choice = random.Next(10);
            if (choice < addsInTen || model.Count == 0)
            {
                model.Add(Add(list, $"{step}"));
            }
            else if (choice < 8)
            {
                var gone = model[random.Next(model.Count)];
                model.Remove(gone);
                list.Remove(gone.PageSlot);
            }
            else
            {
                model[random.Next(model.Count)].Change($"{step}'");
            }

            if (step % 7 == 0)
            {
                AssertSame(model, list, $"seed {seed}, step {step}");
            }
        }
    }

    [Fact]
    public void A_snapshot_of_a_paged_list_is_unaffected_by_later_changes()
    {
        var list = NewList();
        var things = Enumerable.Range(0, 200).Select(n => Add(list, $"{n}")).ToArray();
        var before = list.Views;
        var texts = before.Select(view => view.Text).ToArray();

        things[100].Change("changed");
        list.Remove(things[3].PageSlot);
        Add(list, "new");
        _ = list.Views;

        Assert.Equal(texts, before.Select(view => view.Text));
    }

    [Fact]
    public void Changing_one_item_of_a_paged_list_rebuilds_only_one_page()
    {
        var list = NewList();
        var things = Enumerable.Range(0, 100_000).Select(n => Add(list, $"{n}")).ToArray();
        _ = list.Views;
        _viewsAsked = 0;

        things[50_000].Change("changed");
        var views = list.Views;
        _ = list.Views;

        Assert.Equal("changed", views[50_000].Text);
        Assert.InRange(_viewsAsked, 1, 64);
    }

    [Fact]
    public void Iterating_a_paged_list_allows_removing_the_current_item_and_skips_new_ones()
    {
        var list = NewList();
        foreach (var number in Enumerable.Range(0, 300))
        {
            Add(list, $"{number}");
        }

        var walked = 0;
        foreach (var thing in list)
        {
            walked++;
            list.Remove(thing.PageSlot);
            Add(list, $"new {thing.Text}");
        }

        Assert.Equal(300, walked);
        Assert.Equal("new 0", list.First!.Text);
        Assert.Equal(300, list.Count);
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(3)]
    public void A_snapshot_of_a_paged_list_throws_for_an_index_out_of_range(int index)
    {
        var list = NewList();
        foreach (var text in (string[])["a", "b", "c"])
        {
            Add(list, text);
        }

        Assert.Throws<ArgumentOutOfRangeException>(() => list.Views[index]);
    }

    private static void AssertSame(
        List<Thing> model, PagedList<Thing, View> list, string moment)
    {
        var expected = model.Select(thing => thing.Text).ToArray();
        var views = list.Views;
        var walked = new List<string>();
        foreach (var view in views)
        {
            walked.Add(view.Text);
        }

        Assert.True(expected.SequenceEqual(list.Select(thing => thing.Text)), moment);
        Assert.True(expected.SequenceEqual(walked), moment);
        Assert.True(expected.SequenceEqual(views.Select(view => view.Text)), moment);
        Assert.True(
            expected.SequenceEqual(Enumerable.Range(0, views.Count).Select(n => views[n].Text)),
            moment);
        Assert.Equal(expected.Length, list.Count);
        Assert.Equal(expected.FirstOrDefault(), list.First?.Text);
    }

    private static Thing Add(PagedList<Thing, View> list, string text)
    {
        var thing = new Thing(text);
        thing.PageSlot = list.Add(thing);
        return thing;
    }

    private PagedList<Thing, View> NewList() => new(
        thing =>
        {
            _viewsAsked++;
            return thing.View;
        });

    private sealed record View(string Text);

    private sealed class Thing(string text)
    {
        public string Text { get; private set; } = text;

        public PageSlot PageSlot { get; set; }

        public View View => new(Text);

        public void Change(string text)
        {
            Text = text;
            PageSlot.Touch();
        }
    }
}
