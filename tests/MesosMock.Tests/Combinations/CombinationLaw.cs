namespace MesosMock.Tests.Combinations;

/// <summary>What a combination has shown.</summary>
/// <param name="Breach">How it breaks the law; null if it does not.</param>
/// <param name="Answers">The verdicts.</param>
/// <param name="Harmed">Those of them that a harm has preceded.</param>
internal sealed record Trial(Breach? Breach, List<Answer> Answers, List<Answer> Harmed)
{
    public string Verdicts => string.Join(' ', Answers.Select(answer => answer.Verdict));

    public override string ToString() => string.Join(
        " | ", Answers.Select(one => $"{one.From}-{one.At} s {one.Verdict}: {one.Text}"));
}

internal enum Breach
{
    FalsePass,
    FalseFail,
}

/// <summary>A harm that the stated expectation does not allow is never a plain pass, and without a
/// harm nothing fails. The oracle is the frameworks' own account, and the test's actions.</summary>
internal static class CombinationLaw
{
    // A harm needs a moment to reach the master, and a verdict is read once a second.
    private const double Margin = 1.5;

    public static async Task<Trial> TryAsync(Combination combination, string keys = "")
    {
        var run = new CombinationRun(combination) { Keys = keys };
        var answers = await run.PlayAsync();
        var harmed = answers.FindAll(answer => combination.Members.Index()
            .Any(member => MustShow(member.Index, combination, run.Accounts, answer)));
        Breach? breach = null;
        if (harmed.Exists(answer => answer.Verdict == Verdict.Pass))
        {
            breach = Breach.FalsePass;
        }
        else if (!run.RepeatsFailedStory && answers.Exists(answer => answer.Verdict == Verdict.Fail
            && !Enumerable.Range(0, run.Accounts.Length).Any(index => MayFail(index, answer))))
        {
            breach = Breach.FalseFail;
        }

        return new(breach, answers, harmed);

        // A story is not about a framework that no failure has touched.
        bool MayFail(int index, Answer answer) => run.Accounts[index].BlamedAt <= answer.At
            && (run.Accounts is [_] || (index == 0 && combination.Asker != Asker.Story)
                || run.Accounts[index].Losses is not []
                || answers.Exists(one => one.Hit[index])
                || combination.Blows.Any(blow => blow.MayTouchAll));
    }

    /// <summary>Makes a combination simpler for as long as it breaks the law in the same way.
    /// </summary>
    public static async Task<Combination> ShrinkAsync(Combination combination, Breach breach)
    {
        foreach (var simpler in combination.Shrink())
        {
            if ((await TryAsync(simpler)).Breach == breach)
            {
                return await ShrinkAsync(simpler, breach);
            }
        }

        return combination;
    }

    private static bool MustShow(
        int index, Combination combination, OwnAccount[] accounts, Answer answer)
    {
        var account = accounts[index];
        var member = combination.Members[index];
        var isInTime = account.BlamedAt > answer.From && account.HarmedAt <= answer.At - Margin;
        var hasSlack = index == 0 && combination.Statement == Statement.Slack;
        var isStated = index == 0 && combination.Statement == Statement.Replicas;
        var mayBeStarting = !isStated && account.MayBeStarting(answer.From);
        var before = account.Counts.FindLast(count => count.At <= answer.From);
        var tasks = account.Counts.FindLast(count => count.At <= answer.At).Tasks;
        var isAsBefore = tasks == before.Meant || tasks == before.Tasks;

        // A harm and a change by design may add up to the number from before. Only a task with a
        // name of its own has a copy; any other is one task more.
        var isAllowed = (member.Harm, member.Shape) switch
        {
            (Harm.Crashes, _) or (_, Shape.Queue) or (Harm.KeepsCopy, Shape.Replicas) => false,
            _ => hasSlack || isAsBefore || (tasks > before.Tasks && mayBeStarting),
        };
        return isInTime && answer.Hit[index] && !isAllowed;
    }
}
