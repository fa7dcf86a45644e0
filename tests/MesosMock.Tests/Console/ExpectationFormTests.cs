using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>The console shows what the mock expects, and offers the key that changes it.</summary>
public sealed class ExpectationFormTests
{
    [Fact]
    public void The_form_marks_what_is_guessed_and_fits_a_small_screen()
    {
        var console = new PlayedConsole();

        console.Press("V");

        Golden.Verify("Console/expectation-80x24.txt", console.Screen);
    }

    [Fact]
    public void The_form_guesses_neither_batch_nor_queue_for_a_framework_of_jobs()
    {
        var console = JobsConsoleTests.Start(new(Purpose: Purpose.Queue));

        var guessed = console.Press("V").Screen;
        var stated = console.Press("Tab Tab q u e u e Enter V").Screen;

        Assert.Matches(@"kind of framework +jobs \(guessed\)", guessed);
        Assert.Matches("kind of framework +queue +║", stated);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void The_form_sends_only_what_the_user_has_changed()
    {
        var console = new PlayedConsole().Press("V Enter V 9 s Tab Tab Tab 4 Enter");

        Assert.Equal(["expect set timeout=9s replicas=4"], console.Lines);
        Assert.Contains("3/4 services  1 missing", console.Screen);
        Assert.Equal(9, console.Run.Cluster.View.Options.Design.Timeout?.TotalSeconds);
        Assert.DoesNotContain("4 (guessed)", console.Press("V").Screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void The_form_states_whether_jobs_are_repeated_and_takes_that_back()
    {
        const string Field = "V Tab Tab Tab Tab Tab";

        var console = new PlayedConsole()
            .Press($"{Field} y e s Enter {Field} n o Enter {Field} Backspace Enter");

        string[] values = ["yes", "no", "auto"];
        Assert.Equal(values.Select(value => $"expect set repeats_jobs={value}"), console.Lines);
    }

    [Fact]
    public void A_wrong_value_in_the_form_is_explained_and_changes_nothing()
    {
        var console = new PlayedConsole().Press("V 5 s Tab Tab x Enter");

        Assert.Empty(console.Lines);
        Assert.Contains("kind of framework: \"x\" is unknown", console.Screen);
        Assert.Contains("✓ flawed  3/3 services  ", console.Press("Escape").Screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void The_key_is_offered_after_ten_seconds_of_a_problem_and_shortens_the_time_limit()
    {
        const string Hint = "V to shorten the time limit";
        var console = new PlayedConsole(bug: Bug.IgnoresFailed).Press("f f");

        var early = console.Wait(5).Screen;
        var late = console.Wait(7).Screen;
        var counting = console.Press("V 1 0 s Enter").Wait(1).Screen;
        console.Wait(3);

        Assert.DoesNotContain(Hint, early);
        Assert.Contains(Hint, late);
        Assert.Contains("fails in 0:03", counting);
        Assert.Equal(Verdict.Fail, Assert.Single(console.Run.Stories).Verdict);
    }

    [Fact]
    public void The_form_lists_the_keys_of_apps_and_takes_a_deleted_one_back()
    {
        var console = new PlayedConsole();
        console.Run.Act("expect set apps.db.gang_size=2 apps.web.replicas=3", 0);

        var form = console.Wait(0).Press("V").Screen;
        console.Press(string.Join(' ', Enumerable.Repeat("Tab", 11)));
        console.Terminal.Type("apps.web.replicas=any");
        console.Press("Enter");

        Assert.Matches("about single apps +apps.db.gang_size=2 apps.web.replicas=3", form);
        Assert.Equal(["expect set apps.web.replicas=any apps.db.gang_size=auto"], console.Lines);
    }
}
