using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

[Trait(Tier.Name, Tier.Verdicts)]
public sealed class StoryExcerptTests
{
    [Fact]
    public void Only_so_many_stories_keep_a_picture_and_a_failed_one_keeps_it_longest()
    {
        var run = new HandRun(Bug.IgnoresDropped);
        var failed = run.Act("tasks force task(work-0) DROPPED", 150);

        for (var i = 0; i <= ExcerptDraft.PicturesMax; i++)
        {
            run.Act("tasks force task(work-1) FAILED", 150);
        }

        var pictured = run.Stories.Where(story => story.Excerpt?.Picture is not null).ToList();
        Assert.Equal(ExcerptDraft.PicturesMax, pictured.Count);
        Assert.Same(failed.Excerpt, pictured[0].Excerpt);
        Assert.Same(run.Stories[^1], pictured[^1]);
    }
}
