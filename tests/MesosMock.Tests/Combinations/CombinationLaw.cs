namespace MesosMock.Tests.Combinations;

internal enum Breach
{
    /// <summary>A harm has exited with 0.</summary>
    FalsePass,

    /// <summary>A framework has failed before it did any harm.</summary>
    FalseFail,

    /// <summary>A harm that is certain or forbidden has not failed.</summary>
    MissingFail,

    /// <summary>A correct framework of an ordinary design has not passed.</summary>
    MissingPass,

    /// <summary>Of the stories and the wait of one run, only one side has exited with 0.</summary>
    Disagreement,

    /// <summary>The true answer to a story's question has not decided it.</summary>
    UselessAnswer,
}

/// <summary>Why an answer stands that would otherwise break the law.</summary>
internal enum Excuse
{
    /// <summary>The harm came before the failure, or with the verdict or after it.</summary>
    OtherTime,

    /// <summary>The failure may not have hit the framework that did the harm.</summary>
    UncertainHit,

    /// <summary>The user has stated a condition or a free number, which allows the harm.</summary>
    Allowed,

    /// <summary>The harm has ended, or adds up with a change by design to the number from before.
    /// </summary>
    SameNumber,

    /// <summary>The framework has added a task, slowed its queue or held offers, and had not
    /// finished its start at the failure, or the test has not waited for that.</summary>
    Starting,

    /// <summary>A test may change the workload between two failures, so a wait need only count
    /// the last ones.</summary>
    EarlierFailure,

    /// <summary>The answer says that nothing was tested, or that the cluster is to blame.</summary>
    Doubt,

    /// <summary>A replay or an export fails like the story that it repeats.</summary>
    RepeatsFailedStory,

    /// <summary>A pool has shrunk without a KILL.</summary>
    QuietShrinking,
}

/// <summary>The law for one combination: a harm never exits with 0, a certain or forbidden one
/// fails, nothing fails without one, an ordinary design passes, and both answers to a question
/// work. The oracle is the frameworks' own account, and the test's actions.</summary>
internal sealed class CombinationLaw
{
    // A harm needs a moment to reach the master, and a verdict is read once a second.
    private const double Margin = 1.5;
    private const int QuestionsMax = 3;

    private readonly Combination _combination;

    private CombinationLaw(Combination combination, CombinationRun run, List<Answer> answers)
    {
        _combination = combination;
        Run = run;
        Answers = answers;
    }

    public CombinationRun Run { get; }

    public List<Answer> Answers { get; }

    /// <summary>The answers that must show a harm.</summary>
    public List<Answer> Harmed { get; } = [];

    public SortedSet<Breach> Breaches { get; } = [];

    public SortedSet<Excuse> Excuses { get; } = [];

    /// <summary>Each statement that has answered a question, with the verdict after it.</summary>
    public List<string> Replies { get; } = [];

    public string Verdicts => string.Join(' ', Answers.Select(answer => answer.Verdict));

    public static async Task<CombinationLaw> TryAsync(Combination combination)
    {
        var run = new CombinationRun(combination);
        var law = new CombinationLaw(combination, run, await run.PlayAsync());
        law.Answers.ForEach(law.Check);
        law.CheckAgreement();
        await law.CheckQuestionAsync();
        return law;
    }

    /// <summary>Makes a combination simpler for as long as it breaks the law in the same way.
    /// </summary>
    public static async Task<Combination> ShrinkAsync(Combination combination, Breach breach)
    {
        foreach (var simpler in combination.Shrink())
        {
            if ((await TryAsync(simpler)).Breaches.Contains(breach))
            {
                return await ShrinkAsync(simpler, breach);
            }
        }

        return combination;
    }

    /// <summary>The answers, what the frameworks know, and the stories with their steps.</summary>
    public string Describe() => string.Join('\n', [
        .. _combination.Stated.Lines,
        .. Answers.Select(answer => $"{answer}"),
        .. Replies,
        $"breaches: {string.Join(", ", Breaches)}; excuses: {string.Join(", ", Excuses)}",
        .. Run.Accounts.Select(account => $"{account}"),
        .. Run.Stories.SelectMany(story => story.Steps
            .Select(step => $"  +{step.After.TotalSeconds} s {step.Text}")
            .Prepend(story.Line)
            .Append($"  {story.ShownVerdict}: {story.End}")),
        Run.File,
    ]);

    public override string ToString() =>
        string.Join(" | ", Answers.Select(answer => $"{answer}").Concat(Replies));

    private void Demand(bool holds, Breach breach, Excuse? excuse = null)
    {
        if (holds)
        {
            return;
        }

        if (excuse is { } reason)
        {
            Excuses.Add(reason);
        }
        else
        {
            Breaches.Add(breach);
        }
    }

    private void Check(Answer answer)
    {
        var members = _combination.Members;
        var doubt = answer.HasDoubt ? Excuse.Doubt : (Excuse?)null;
        var mayFail = Enumerable.Range(0, members.Length).Any(index => MayFail(index, answer));
        Demand(answer.Verdict != Verdict.Fail || mayFail, Breach.FalseFail, ExcuseFail(answer));
        if (_combination.IsCorrect && _combination.Main.IsOrdinary)
        {
            Demand(answer.Verdict is Verdict.Pass or Verdict.Fail, Breach.MissingPass, doubt);
        }

        var harmed = Array.FindIndex(Run.Accounts, account => account.HarmedAt is not null);
        if (harmed < 0)
        {
            return;
        }

        var excuse = ExcusePass(harmed, answer);
        Demand(!answer.Succeeds, Breach.FalsePass, excuse);
        if (excuse is null)
        {
            Harmed.Add(answer);
            var isEnough = answer.Succeeds || !MustFail(harmed, answer);
            Demand(isEnough || answer.Verdict == Verdict.Fail, Breach.MissingFail, doubt);
        }
    }

    /// <summary>A story is not about a framework that no failure has touched.</summary>
    private bool MayFail(int index, Answer answer) => Run.Accounts[index].ErredAt <= answer.At
        && (Run.Accounts is [_] || (index == 0 && answer.Story is null)
            || Run.Accounts[index].Losses is not []
            || Answers.Exists(one => one.Hit[index])
            || _combination.Blows.Any(blow => blow.MayTouchAll));

    private Excuse? ExcuseFail(Answer answer)
    {
        if (Run.RepeatsFailedStory)
        {
            return Excuse.RepeatsFailedStory;
        }

        var unstated = Run.Accounts.Zip(_combination.Members)
            .Skip(_combination.Stated.Has(Statement.AppReplicas) ? 1 : 0);
        return unstated.Any(one => HasShrunkQuietly(one.First, one.Second))
            ? Excuse.QuietShrinking
            : null;

        // A KILL for a task whose agent has just been cut off looks like the answer to that.
        bool HasShrunkQuietly(OwnAccount own, Member member) => own.ShrankQuietlyAt <= answer.At
            || (member.Shape == Shape.ShrinkingPool
                && own.Losses.Exists(at => at - member.ChangeAt is > 0 and <= 1));
    }

    private Excuse? ExcusePass(int index, Answer answer)
    {
        var account = Run.Accounts[index];
        var member = _combination.Members[index];
        var before = account.CountsAt(answer.LastFrom);
        var after = account.CountsAt(answer.At);
        var isOnlyNumber = ChangesNumber(member) && !IsCopy(member);
        var isAsBefore = after.IsAsMeant
            || after.Tasks.SequenceEqual(before.Meant) || after.Tasks.SequenceEqual(before.Tasks);
        var isStarting = member.Harm switch
        {
            Harm.Stalls or Harm.LeaksSlot => !(account.FlowsSince <= answer.LastFrom),
            Harm.StopsOffers => !(account.DeclinesSince <= answer.LastFrom),
            _ => isOnlyNumber && after.HasSurplus
                && (before.IsStarting || _combination.Asker == Asker.HastyScenario),
        };

        return account switch
        {
            _ when account.ErredAt <= answer.From || account.HarmedAt > answer.At - Margin =>
                Excuse.OtherTime,
            _ when account.ErredAt <= answer.LastFrom => Excuse.EarlierFailure,
            _ when !answer.Hit[index] => Excuse.UncertainHit,
            _ when index == 0 && IsAllowed(member, after) => Excuse.Allowed,
            _ when isOnlyNumber && isAsBefore => Excuse.SameNumber,

            // No statement says how many jobs run at a time.
            _ when isStarting && (member.Harm == Harm.LeaksSlot || !IsForbidden(index)) =>
                Excuse.Starting,
            _ => null,
        };
    }

    /// <summary>A condition replaces the comparison with earlier services. It allows no copy, and
    /// says nothing of jobs, offers or the process.</summary>
    private bool IsAllowed(Member member, ServiceCounts counts)
    {
        var stated = _combination.Stated;
        var isOfHealth = member.Harm == Harm.KeepsUnhealthy;
        if (member.IsPool && stated.Has(Statement.AppReplicas))
        {
            return ChangesNumber(member) && !isOfHealth;
        }

        var holds = stated.Has(Statement.Slack) || counts.IsAsMeant || isOfHealth;
        var isOfServices = ChangesNumber(member) || member.Harm
            is Harm.Relaunches or Harm.NoCommand or Harm.ChangesField
            or Harm.RestartsAll or Harm.EveryOffer;
        return stated.HasCondition && holds && isOfServices && !IsCopy(member);
    }

    /// <summary>A gap or a copy must fail only if it lasts: another failure may have ended it.
    /// </summary>
    private bool MustFail(int index, Answer answer)
    {
        var member = _combination.Members[index];
        var counts = Run.Accounts[index].CountsAt(answer.At);
        var isOver = IsCopy(member) ? !counts.HasSurplus : counts.IsAsMeant;
        if (ChangesNumber(member) && (isOver || counts.At > answer.At - Margin))
        {
            return false;
        }

        return member.Harm is Harm.Crashes or Harm.NoReturn || IsCopy(member) || IsForbidden(index);
    }

    private bool IsForbidden(int index) =>
        index == 0 && StatedKeys.Against(_combination.Members[0]).Any(_combination.Stated.Has);

    private static bool IsCopy(Member member) =>
        member.HasOwnNames && member.Harm is Harm.KeepsCopy or Harm.Twice;

    private static bool ChangesNumber(Member member) => member.Harm
        is Harm.GivesUp or Harm.Adds or Harm.Forgets or Harm.Twice or Harm.WrongApp
        or Harm.Suppresses or Harm.BlocksHost or Harm.KeepsCopy or Harm.KeepsUnhealthy;

    /// <summary>A failure that hits nothing leaves its story in doubt, while a wait passes.
    /// </summary>
    private void CheckAgreement()
    {
        if (_combination.Asker != Asker.StoryAndWait || Answers is not [_, .., var wait])
        {
            return;
        }

        var stories = Answers[..^1];
        var bad = stories.FindAll(story => !story.Succeeds);
        if (wait.Succeeds)
        {
            var firm = bad.FindAll(story => !story.HasDoubt);
            var isEarlier = firm.TrueForAll(story => story.From < wait.LastFrom);
            var excuse = firm is [] ? Excuse.Doubt : Excuse.EarlierFailure;
            Demand(bad is [], Breach.Disagreement, isEarlier ? excuse : null);
            return;
        }

        var account = Run.Accounts[0];
        double?[] changes = [account.ErredAt, account.HarmedAt, .. account.Changes];
        var hasUnseenChange = changes.Any(at => at > Combination.FirstPause / 2
            && !stories.Exists(story => at > story.From && at <= story.At - Margin));
        Demand(bad is not [], Breach.Disagreement, hasUnseenChange ? Excuse.OtherTime : null);
    }

    /// <summary>Answers the first story that asks, and plays the run again.</summary>
    private async Task CheckQuestionAsync()
    {
        // A statement is about the first framework, and cannot decide for an unusual second one.
        var isCorrect = _combination.IsCorrect;
        var mayPass = isCorrect && _combination.Members[1..].All(member => member.IsOrdinary);
        var answer = (mayPass ? Answers : Harmed).Find(one => one.Question is not null);
        if (answer is null || (!mayPass && Run.Accounts[0].HarmedAt is null))
        {
            return;
        }

        List<string> keys = [];
        while (answer?.Question is { } question && keys.Count < (isCorrect ? QuestionsMax : 1))
        {
            keys.Add(isCorrect ? question.Yes.Line : question.No.Line);
            var again = await new CombinationRun(_combination) { Keys = keys }.PlayAsync();
            var story = answer.Story;
            answer = again.Find(one => one.Story == story);
            Replies.Add($"with {keys[^1]}: {answer}");
        }

        var wanted = isCorrect ? Verdict.Pass : Verdict.Fail;
        var doubt = answer?.HasDoubt == true ? Excuse.Doubt : (Excuse?)null;
        Demand(answer?.Verdict == wanted, Breach.UselessAnswer, doubt);
    }
}
