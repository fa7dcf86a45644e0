namespace MesosMock.Server.Control;

/// <summary>The lines of health and of jobs in <c>GET state</c> and in JSON reports. Scripts may
/// match them, so they keep the parts that the screen leaves out.</summary>
internal static class ReleasedSentences
{
    public static string Of(JobsView jobs)
    {
        if (jobs.AreAlike)
        {
            return JobsText.Of(jobs);
        }

        var waiting = jobs.Waiting > 0 ? $", {jobs.Waiting:N0} waiting" : "";
        return $"jobs: {jobs.Finished:N0} finished, {jobs.Retried:N0} retried, "
            + $"{jobs.Overdue:N0} lost, {jobs.Twice:N0} twice{waiting}";
    }

    public static string Of(FrameworkHealth health, ClusterView view)
    {
        var design = view.Options.Design;
        var limit = design.HasNoTimeLimit
            ? ExpectationText.NoTimeLimit
            : $"time limit {SpanText.Exact(design.Timeout ?? Steadiness.RecoveryTimeout)}";
        var assumption = health.IsHealthStated ? $"healthy as stated, {limit}" : limit;
        var count = HealthText.CountOf(health with { Unconfirmed = 0 });
        var news = HealthText.NewsOf(health, view.Now) ?? assumption;
        var outlook = health is { IsRoutine: false, Doubt: { Kind: DoubtKind.NotDetected } doubt }
            ? $"; {JudgementText.ReasonOf(doubt)}"
            : HealthText.OutlookOf(health);
        var refusal = HealthText.RefusalOf(health).FirstOrDefault("");
        return HealthText.Join(HealthText.Join(count, news) + outlook, refusal);
    }
}
