using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Server;

/// <summary>The digest of a record covers what peers receive, and no sentence of the mock.
/// </summary>
public sealed class RunDigestTests
{
    private static readonly Command Action = new Command.Act("agents kill one");

    [Fact]
    public void The_words_of_a_note_are_left_out_but_the_note_is_counted()
    {
        using var digest = new RunDigest();
        var before = digest.Current;

        digest.Add(new Effect.Note(NoteLevel.Warning, "any words"));

        Assert.Equal((before, 1), (digest.Current, digest.Effects));
    }

    [Fact]
    public void An_action_counts_by_its_status_number_and_targets_but_not_by_its_words()
    {
        var first = DigestOf(Action, Done(7, "S1", "these words"));

        Assert.Equal(first, DigestOf(Action, Done(7, "S1", "other words")));
        Assert.NotEqual(first, DigestOf(Action, Done(8, "S1", "these words")));
        Assert.NotEqual(first, DigestOf(Action, Done(7, "S2", "these words")));
    }

    [Fact]
    public void A_refused_action_counts_by_its_status_alone()
    {
        var first = DigestOf(Action, ActionRunner.Refuse(ActionRefusal.Bad("these words")));

        Assert.Equal(first, DigestOf(Action, ActionRunner.Refuse(ActionRefusal.Bad("x", ["y"]))));
        Assert.NotEqual(first, DigestOf(Action, ActionRunner.Refuse(ActionRefusal.Missing("x"))));
    }

    [Fact]
    public void The_answer_to_a_framework_counts_with_its_body()
    {
        var call = new Command.Scheduler("s", new() { Type = CallType.Revive });

        Assert.NotEqual(
            DigestOf(call, CallReply.BadRequest("one")), DigestOf(call, CallReply.BadRequest("b")));
    }

    [Fact]
    public void Each_effect_that_reaches_a_peer_or_a_process_has_a_digest_of_its_own()
    {
        Effect[] effects =
        [
            new Effect.Send("s", new() { Type = EventType.Heartbeat }),
            new Effect.Send("s", new() { Type = EventType.Error }),
            new Effect.Send("t", new() { Type = EventType.Error }),
            new Effect.SendDamaged("s", new(), new(RecordDamageKind.BitFlip, 0.5)),
            new Effect.Cut("s", StreamCut.Rst),
            new Effect.Cut("s", StreamCut.Fin),
            new Effect.Shape("s", new() { Split = StreamSplit.Bytes }),
            new Effect.EndStream("s"),
            new Effect.EndExecutorStream("s"),
            new Effect.SendToExecutor("s", new()),
            new Effect.Publish(new()),
            new Effect.SignalProcess(1, ProcessSignal.Kill),
            new Effect.SignalProcess(2, ProcessSignal.Kill),
            new Effect.DeleteDirectory("/volume"),
            new Effect.Fault(1, "conn.refused", FaultMoment.Fired, ""),
            new Effect.Fault(1, "conn.refused", FaultMoment.Healed, ""),
            new Effect.Fault(1, "tls.expire", FaultMoment.Fired, ""),
            new Effect.Note(NoteLevel.Warning, "stands for no effect"),
        ];

        Assert.Distinct(effects.Select(DigestOf));
    }

    private static CallReply Done(long sequence, string agent, string words)
    {
        var result = new ActionResult(
            sequence, "agents kill one", words, [new(TargetKind.Agent, agent)], default, null);
        return new(200, words, new ReplyContent.Action(result));
    }

    private static string DigestOf(Command command, CallReply reply)
    {
        using var digest = new RunDigest();
        digest.Add(command, reply);
        return digest.Current;
    }

    private static string DigestOf(Effect effect)
    {
        using var digest = new RunDigest();
        digest.Add(effect);
        return digest.Current;
    }
}
