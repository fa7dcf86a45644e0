using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>The journal records refused calls, so that a test can assert that there are
/// none.</summary>
public sealed class RefusalTests
{
    [Fact]
    public void The_journal_records_a_refused_call_with_its_status_and_reason()
    {
        var journal = new KeptJournal();
        var cluster = new TestCluster(journal: journal);
        var framework = cluster.Subscribe("demo");
        framework.Send(CallType.Revive);
        Assert.DoesNotContain(journal.Entries, entry => entry.Kind == JournalKind.Refusal);

        framework.Call(new Call { Type = CallType.Revive }, "another stream");

        var refusal = Assert.Single(
            journal.Entries, entry => entry.Kind == JournalKind.Refusal);
        Assert.Equal(("REVIVE", "demo"), (refusal.Type, refusal.Framework));
        Assert.StartsWith("400 The stream ID 'another stream'", refusal.Detail);
        Assert.Equal("REVIVE", journal.Entries[(int)refusal.Cause - 1].Type);
        Assert.True(WaitExpression.TryParse("refusal(*)", out var expression, out _));
        expression!.Observe(refusal);
        Assert.True(expression.IsMet(_ => 0));
    }
}
