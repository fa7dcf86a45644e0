namespace MesosMock.Tests.Console;

/// <summary>
/// After any main keys and entries of the menus, each <c>u</c> ends exactly the newest thing that
/// still acts, the top line lists exactly what acts, no task fails once all is undone, and no
/// message has the syntax of a line. The oracle is the test's own list, <see cref="SwitchedOn"/>.
/// </summary>
public sealed class UndoLawTests
{
    private const int Steps = 25;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 40)];

    [SampledTheory(1, VerdictCases = 5)]
    [MemberData(nameof(Seeds))]
    public void Each_undo_ends_the_newest_action_that_still_acts(int seed)
    {
        var play = new UndoPlay(seed);

        try
        {
            play.Play(Steps);
        }
        catch (Exception failure)
        {
            Assert.Fail($"{failure}\n{play.Log}");
        }

        Assert.True(play.Undos > 0, play.Log);
    }
}
