namespace MesosMock.Observing.Lint;

internal sealed class SubIgnoredChange : FrameworkRule
{
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-IGNORED-CHANGE",
        Severity = Severity.Hint,
        Fires = "A framework subscribes again with another user or checkpoint. The master keeps "
            + "the old value, and does not say so.",
        Spares = "A change of any other field; a new framework id.",
        Remedy = "Send the old value; a task's command can name another user. Or send TEARDOWN, "
            + "which kills all tasks, and subscribe as a new framework.",
        Source = "Apache Mesos, src/master/master.cpp",
    };

    public override void OnSubscribed(SeenStream stream)
    {
        var wanted = stream.Attempt.Info;
        var kept = Framework.Record.Info;
        if (wanted.User != kept.User)
        {
            Report(
                "user",
                $"{Name} asked for the user \"{wanted.User}\", but keeps \"{kept.User}\"",
                stream.Attempt.Entry);
        }

        if (wanted.Checkpoint != kept.Checkpoint)
        {
            var keptValue = kept.Checkpoint ? "true" : "false";
            Report(
                "checkpoint",
                $"{Name} changed checkpoint, but it stays {keptValue}",
                stream.Attempt.Entry);
        }
    }
}
