using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>Long names give way to the message of a line.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class LongNameTests
{
    private const string Framework = "python3 jobs/word_count.py --master mesos --parallel 4 a.txt";
    private const string Work = "production-europe-west-work-0-checkout-service-main";

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_steps_of_a_story_keep_their_message_and_the_part_of_an_id_that_differs() =>
        Assert.Matches("told pyth.*txt: 1 task FAILED: .*work-0", Fail(80, height: 35).Screen);

    [Fact]
    public void A_narrow_verdict_keeps_the_part_of_a_name_that_differs() =>
        Assert.Matches(@"still missing: .*work-0", Fail(width: 80).Screen);

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_board_and_the_list_of_tasks_keep_the_part_of_an_id_that_differs()
    {
        var console = Fail(width: 80);

        Assert.Matches("(?s)k-1-c.*k-2-c", console.Screen);
        Assert.Matches("(?s)k-1-c[^\n]*RUNNING.*k-2-c[^\n]*RUNNING", console.Press("4").Screen);
    }

    [Fact]
    public void A_wide_verdict_has_the_whole_name() =>
        Assert.Contains($"still missing: {Work} ", Fail(width: 108).Screen);

    [Fact]
    public void The_page_of_a_story_cuts_nothing()
    {
        var console = Fail(width: 80).Press("W Enter");
        var page = Assert.IsType<StoryPage>(console.Terminal.App.Context.Dialog);
        Assert.Contains(Work, console.Screen);

        var text = new TextLine();
        for (var i = 0; i < page.Count; i++)
        {
            page.Write(i, text);
        }

        Assert.DoesNotMatch("…|see W", text.ToString());
    }

    private static PlayedConsole Fail(int width, int height = 24)
    {
        var traits = new FrameworkTraits(Bug.IgnoresFailed)
        {
            Name = Framework,
            NameOf = work => Work.Replace("work-0", work),
            IdOf = (work, launch) => $"{Work.Replace("work-0", work)}.{launch}",
        };
        var console = new PlayedConsole(width, height, traits: traits);
        console.Run.Act("tasks force task({task}) FAILED", 130);
        return console.Wait(0);
    }
}
