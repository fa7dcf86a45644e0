using System.Globalization;

namespace MesosMock.Tests.Combinations;

/// <summary>The design of a correct framework.</summary>
internal enum Shape
{
    Replicas,
    Daemon,
    DaemonOfOneName,
    ShrinkingPool,
    GrowingPool,
    Upgrade,
    Queue,
}

internal enum Harm
{
    None,
    GivesUp,
    Adds,
    KeepsCopy,
    Crashes,
}

/// <summary>The console's main actions.</summary>
internal enum Failure
{
    Fail,
    Drop,
    Partition,
    ShortPartition,
    Kill,
    Restart,
    Failover,
    Disconnect,
    Ratio,
}

/// <summary>What the user has stated about the first framework.</summary>
internal enum Statement
{
    Nothing,
    Replicas,

    /// <summary>A condition that allows fewer tasks than the framework ever wants.</summary>
    Slack,
}

internal enum Asker
{
    Story,
    Wait,
    Scenario,

    /// <summary>A scenario that waits for a count of tasks, and not for <c>steady</c>.</summary>
    HastyScenario,
    Replay,
    Export,
}

/// <summary>One framework of a combination.</summary>
/// <param name="Shape">Its design.</param>
/// <param name="ChangeAt">The second at which a pool is scaled, or an upgrade begins. That
/// of the first framework is the cluster's seed, too.</param>
/// <param name="Harm">What it does wrong.</param>
/// <param name="HarmAfter">The seconds from the first action to that.</param>
internal sealed record Member(Shape Shape, int ChangeAt, Harm Harm, int HarmAfter)
{
    public bool HasFixedNumber => Shape is Shape.Replicas or Shape.Upgrade;

    public override string ToString() => $"{Shape} {ChangeAt} {Harm} {HarmAfter}";
}

/// <summary>One action of a combination.</summary>
/// <param name="Pause">The seconds since the action before it, or since the start.</param>
/// <param name="Failure">What it does.</param>
/// <param name="Member">The index of the framework whose task it aims at.</param>
/// <param name="Victim">The index of that task among the running ones.</param>
internal sealed record Blow(int Pause, Failure Failure, int Member, int Victim)
{
    /// <summary>Every framework hears of a lost agent, and may have had its offer.</summary>
    public bool MayTouchAll => Failure is not (Failure.Fail or Failure.Drop or Failure.Disconnect);

    public override string ToString() => $"{Pause} {Failure} {Member} {Victim}";
}

/// <summary>Frameworks, actions, a statement and who asks for the verdict. Its text, such as
/// <c>Story Nothing 4; Daemon 0 None 0; 25 Kill 0 1</c>, is the literal form of a test case.
/// </summary>
internal sealed record Combination(
    Asker Asker, Statement Statement, int Agents, Member[] Members, Blow[] Blows)
{
    private const int FirstPause = 25;

    public bool IsCorrect => Members.All(member => member.Harm == Harm.None);

    public static Combination Draw(int seed)
    {
        var random = new Random(seed);
        var count = One(1, 1, 2);
        var harmed = random.Next(2 * count);
        var members = Enumerable.Range(0, count).Select(DrawMember).ToArray();
        var blows = Enumerable.Range(0, One(1, 2, 3)).Select(DrawBlow).ToArray();
        var statement = One(Statement.Nothing, Statement.Nothing, Statement.Slack,
            members[0].HasFixedNumber ? Statement.Replicas : Statement.Nothing);
        var asker = One([Asker.Story, Asker.Story, .. Enum.GetValues<Asker>()]);
        if (members.Any(member => member.Harm == Harm.KeepsCopy))
        {
            // No other failure leaves a copy.
            var partition = One(Failure.Partition, Failure.ShortPartition);
            var index = random.Next(blows.Length);
            blows[index] = blows[index] with { Failure = partition };
        }

        return new(asker, statement, One(3, 4, 5), members, blows);

        T One<T>(params T[] choices) => choices[random.Next(choices.Length)];

        Member DrawMember(int index)
        {
            var shape = One([Shape.Replicas, .. Enum.GetValues<Shape>()]);
            var harm = shape switch
            {
                _ when index != harmed => Harm.None,
                Shape.Queue => One(Harm.GivesUp, Harm.Crashes),
                Shape.Daemon or Shape.DaemonOfOneName => One(Harm.GivesUp, Harm.Adds, Harm.Crashes),
                _ => One(Harm.GivesUp, Harm.Adds, Harm.KeepsCopy, Harm.Crashes),
            };
            var after = harm == Harm.None ? 0 : random.Next(One(5, 20, 70));
            return new(shape, random.Next(12, One(45, 100)), harm, after);
        }

        Blow DrawBlow(int index) => new(
            index == 0 ? FirstPause : random.Next(One(5, 30)),
            One([Failure.Partition, .. Enum.GetValues<Failure>()]),
            random.Next(count),
            random.Next(3));
    }

    public static Combination Parse(string text)
    {
        var parts = text.Split("; ");
        var head = parts[0].Split(' ');
        var members = Words(parts[1]).Select(words => new Member(
            Enum.Parse<Shape>(words[0]), Number(words[1]),
            Enum.Parse<Harm>(words[2]), Number(words[3])));
        var blows = Words(parts[2]).Select(words => new Blow(
            Number(words[0]), Enum.Parse<Failure>(words[1]), Number(words[2]), Number(words[3])));
        return new(
            Enum.Parse<Asker>(head[0]), Enum.Parse<Statement>(head[1]), Number(head[2]),
            [.. members], [.. blows]);

        static IEnumerable<string[]> Words(string list) =>
            list.Split(", ").Select(item => item.Split(' '));

        static int Number(string word) => int.Parse(word, CultureInfo.InvariantCulture);
    }

    /// <summary>The combinations that are simpler by one step, the largest steps first.</summary>
    public IEnumerable<Combination> Shrink()
    {
        for (var kept = 0; Members.Length > 1 && kept < Members.Length; kept++)
        {
            var member = Members[kept];
            var mayBeStated = Statement != Statement.Replicas || member.HasFixedNumber;
            Blow[] blows = [.. Blows.Select(blow => blow with { Member = 0 })];
            if (mayBeStated)
            {
                yield return this with { Members = [member], Blows = blows };
            }
        }

        for (var gone = 0; Blows.Length > 1 && gone < Blows.Length; gone++)
        {
            List<Blow> rest = [.. Blows];
            rest.RemoveAt(gone);
            rest[0] = rest[0] with { Pause = FirstPause };
            yield return this with { Blows = [.. rest] };
        }

        Combination[] plainer =
        [
            this with { Statement = Statement.Nothing },
            this with { Asker = Asker.Story },
            this with { Agents = 4 },
            .. Members.Select((member, i) => With(i, member with { Shape = Shape.Replicas })),
            .. Members.Select((member, i) => With(i, member with { HarmAfter = 0 })),
            .. Blows.Select((blow, i) => With(i, blow with { Failure = Failure.Fail })),
            .. Blows.Select((blow, i) => With(i, blow with { Victim = 0 })),
        ];
        foreach (var other in plainer.Where(other => $"{other}" != $"{this}"))
        {
            yield return other;
        }
    }

    public override string ToString() =>
        $"{Asker} {Statement} {Agents}; {string.Join<Member>(", ", Members)}; "
        + string.Join<Blow>(", ", Blows);

    private Combination With(int index, Member member) =>
        this with { Members = [.. Members[..index], member, .. Members[(index + 1)..]] };

    private Combination With(int index, Blow blow) =>
        this with { Blows = [.. Blows[..index], blow, .. Blows[(index + 1)..]] };
}
