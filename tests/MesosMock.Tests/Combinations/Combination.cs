using System.Globalization;

namespace MesosMock.Tests.Combinations;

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
    EndlessPartition,
    KillTask,
    Unhealthy,
    Heal,
    Undo,
}

internal enum Asker
{
    Story,
    Wait,

    /// <summary>The stories, and a wait after they have ended.</summary>
    StoryAndWait,
    Scenario,

    /// <summary>A scenario that waits for a count of tasks, and not for <c>steady</c>.</summary>
    HastyScenario,
    Replay,
    Export,
}

/// <summary>One action of a combination.</summary>
/// <param name="Pause">The seconds since the action before it, or since the start.</param>
/// <param name="Failure">What it does.</param>
/// <param name="Member">The index of the framework whose task it aims at.</param>
/// <param name="Victim">The index of that task among the running ones.</param>
internal sealed record Blow(int Pause, Failure Failure, int Member, int Victim)
{
    /// <summary>Every framework hears of a lost agent, and may have had its offer.</summary>
    public bool MayTouchAll => !IsRepair && Failure is not (Failure.Fail or Failure.Drop
        or Failure.KillTask or Failure.Unhealthy or Failure.Disconnect);

    public bool IsRepair => Failure is Failure.Heal or Failure.Undo;

    public override string ToString() => $"{Pause} {Failure} {Member} {Victim}";
}

/// <summary>Frameworks, actions, a statement and who asks for the verdict. Its text, such as
/// <c>Story Nothing 4; Daemon 0 None 0; 25 Kill 0 1</c>, is the literal form of a test case.
/// </summary>
internal sealed record Combination(
    Asker Asker, Statement Statement, int Agents, Member[] Members, Blow[] Blows)
{
    public const int FirstPause = 25;

    public bool IsCorrect => Members.All(member => member.Harm == Harm.None);

    /// <summary>The framework with the harm, else an unusual one, else any.</summary>
    public Member Main => Members.OrderBy(member => member.Harm == Harm.None)
        .ThenBy(member => member.IsOrdinary)
        .First();

    public StatedKeys Stated => new(Statement, Members[0]);

    public static Combination Draw(int seed) => new CombinationDraw(seed).Draw();

    public static Combination Parse(string text)
    {
        var parts = text.Split("; ");
        var head = parts[0].Split(' ');
        var members = Words(parts[1]).Select(words => new Member(
            Enum.Parse<Shape>(words[0]), Number(words[1]),
            Enum.Parse<Harm>(words[2]), Number(words[3]),
            Enum.Parse<Quirks>(string.Join(',', ["None", .. words[4..]]))));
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
            Blow[] blows = [.. Blows.Select(blow => blow with { Member = 0 })];
            yield return this with { Members = [Members[kept]], Blows = blows };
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
            .. Members.Select((member, i) => With(i, member with { Quirks = Quirks.None })),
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
