namespace MesosMock.Tests.Combinations;

/// <summary>Draws the combination of a seed. Most harms get a failure that triggers them, and many
/// a key that forbids them.</summary>
internal sealed class CombinationDraw(int seed)
{
    // The newest of this many tasks is a job, if the framework has any.
    private const int Victims = 5;

    private static readonly Failure[] Returns = [Failure.Partition, Failure.ShortPartition];

    private static readonly Failure[] Losses =
    [
        Failure.Fail, Failure.Drop, Failure.KillTask, Failure.Kill, Failure.Ratio,
        Failure.EndlessPartition, .. Returns,
    ];

    private readonly Random _random = new(seed);

    public Combination Draw()
    {
        var asker = One([Asker.Story, Asker.StoryAndWait, .. Enum.GetValues<Asker>()]);

        // A story and a wait are about the same frameworks only if there is just one.
        var count = asker == Asker.StoryAndWait ? 1 : One(1, 1, 1, 2);
        var harmed = _random.Next(5) < 3 ? _random.Next(count) : -1;
        Member[] members = [.. Enumerable.Range(0, count).Select(i => DrawMember(i == harmed))];
        Blow[] blows = [.. Enumerable.Range(0, One(1, 1, 2, 3)).Select(i => DrawBlow(i, count))];
        if (harmed >= 0 && TriggersOf(members[harmed]) is [_, ..] triggers)
        {
            var index = _random.Next(blows.Length);
            var victim = members[harmed].HarmsJobs ? Victims - 1 : _random.Next(3);
            blows[index] = new(blows[index].Pause, One(triggers), harmed, victim);
        }

        return new(asker, DrawStatement(members[0]), One(3, 4, 5), members, blows);
    }

    private T One<T>(params T[] choices) => choices[_random.Next(choices.Length)];

    private Member DrawMember(bool isHarmed)
    {
        var harm = isHarmed ? One(Enum.GetValues<Harm>()[1..]) : Harm.None;
        var isTimed = harm is >= Harm.GivesUp and <= Harm.Crashes;
        var after = isTimed ? _random.Next(One(5, 20, 70)) : 0;
        var changeAt = _random.Next(12, One(45, 100));
        var member = One([.. Enum.GetValues<Shape>()
            .Select(shape => new Member(shape, changeAt, harm, after, Quirks.None))
            .Where(one => one.IsPossible)]);

        // Without the capability, it could not tell an unreachable task from a dead one.
        var waits = member.IsDaemon || member.Shape == Shape.Patient;
        var awareness = waits ? Quirks.None : One(Quirks.None, Quirks.None, Quirks.Unaware);
        return member with { Quirks = awareness | One(Quirks.None, Quirks.None, Quirks.RandomIds) };
    }

    private Blow DrawBlow(int index, int members)
    {
        Failure[] failures = [Failure.Partition, .. Enum.GetValues<Failure>()[..^2]];
        var isRepair = index > 0 && _random.Next(3) == 0;
        return new(
            index == 0 ? Combination.FirstPause : _random.Next(One(5, 30)),
            isRepair ? One(Failure.Heal, Failure.Undo) : One(failures),
            _random.Next(members),
            _random.Next(Victims));
    }

    private static Failure[] TriggersOf(Member member) => member.Harm switch
    {
        >= Harm.Forgets and <= Harm.LeaksSlot => Losses,
        Harm.KeepsCopy => Returns,
        Harm.KeepsUnhealthy => [Failure.Unhealthy],
        Harm.NoReturn or Harm.StopsOffers => [Failure.Failover, Failure.Disconnect],
        _ => [],
    };

    private Statement DrawStatement(Member member)
    {
        Statement[] all = [.. Enum.GetValues<Statement>().Where(HasLines)];
        Statement[] against = [.. StatedKeys.Against(member).Where(HasLines)];
        return One(
            Statement.Nothing, Statement.Nothing, One(all), One(against is [] ? all : against),
            One(Statement.AllKeys, Statement.AllAppKeys));

        bool HasLines(Statement statement) => new StatedKeys(statement, member).Lines.Any();
    }
}
