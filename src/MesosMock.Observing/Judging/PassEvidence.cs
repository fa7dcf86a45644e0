namespace MesosMock.Observing.Judging;

/// <summary>Collects what a pass of one framework could not verify since the last action.</summary>
internal sealed class PassEvidence(Presence presence, Responsiveness answers, Observers observers)
{
    private long _launchesAtAction = -1;
    private long _subscriptionsAtAction = long.MaxValue;

    /// <summary>Clauses that hold until the next action.</summary>
    public IReadOnlyList<string> Notes { get; set; } = [];

    /// <summary>The clauses of the last poll that found the framework steady.</summary>
    public IReadOnlyList<string> OfLastPass { get; private set; } = [];

    private Framework Framework => presence.Framework;

    public void OnAction()
    {
        _launchesAtAction = Framework.Launches;
        _subscriptionsAtAction = presence.Subscriptions;
        Notes = [];
        OfLastPass = [];
    }

    /// <summary>Call it when the framework is steady.</summary>
    /// <param name="ofWork">What the comparison of its services and jobs could not verify.</param>
    /// <param name="tasks">The framework's tasks.</param>
    /// <param name="hasOnlyJobs">Whether the framework has jobs, and no service.</param>
    public void Collect(IEnumerable<string> ofWork, TaskSurvey tasks, bool hasOnlyJobs)
    {
        var hasLaunched = Framework.Launches > _launchesAtAction;
        List<string> clauses = [.. Notes, .. ofWork];
        if (tasks.Unhealthy is not [])
        {
            clauses.Add(JudgementText.KeepsUnhealthy);
        }

        if (answers.IsSilent && !hasLaunched && _launchesAtAction >= 0)
        {
            clauses.Add(JudgementText.Answers);
        }

        var hasJobs = hasOnlyJobs || tasks.Jobs is not [];
        if (hasJobs && observers.Jobs.Of(Framework).AreAlike)
        {
            clauses.Add(JudgementText.AlikeJobs);
        }

        var isBack = presence.Subscriptions > _subscriptionsAtAction;
        var hasNoNewJob = hasOnlyJobs && Framework.CanAnswer && !hasLaunched;
        if (hasNoNewJob || (isBack && !HasLaunchedOnStream(tasks)))
        {
            clauses.Add(JudgementText.CanLaunch);
        }

        clauses.AddRange(observers.Health?.FindUnverified(Framework) ?? []);
        OfLastPass = [.. clauses.Distinct()];
    }

    /// <summary>Whether a framework with services has launched a task since it subscribed again.
    /// Its old tasks run on even if it can no longer use an offer.</summary>
    private bool HasLaunchedOnStream(TaskSurvey tasks) =>
        tasks.Services is [] || Framework.Launches > presence.LaunchesBeforeStream;
}
