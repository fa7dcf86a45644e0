namespace MesosMock.Observing.Judging;

/// <summary>What the mock asks where a difference may be a bug or a design. Each answer is one key
/// about one app.</summary>
/// <param name="Text">Such as <c>Does it run one on each agent?</c></param>
/// <param name="Yes">The statement that makes the difference a pass.</param>
/// <param name="No">The statement that makes it a fail.</param>
internal sealed record Question(string Text, AppStatement Yes, AppStatement No)
{
    /// <summary>A further statement that makes a pass: the app wants as many tasks as it has now.
    /// Null for other questions.</summary>
    public AppStatement? WantsNumber { get; init; }

    /// <summary>The same question, once for all apps.</summary>
    public Question ForAllApps()
    {
        var no = No.Keys.Replicas is null ? No.Keys : new() { Replicas = AppReplicas.Fixed };
        const string All = AppDesign.All;
        return Yes.App == All
            ? this
            : new($"All apps differ alike. {Text}", new(All, Yes.Keys), new(All, no));
    }

    /// <param name="design">What the user has stated.</param>
    /// <param name="app">The app of the difference, whose keys answer for all apps, too.</param>
    /// <returns>Null if the statements do not decide.</returns>
    public bool? FindAnswer(FrameworkDesign design, string app)
    {
        var stated = design.Of(Yes.App == AppDesign.All ? app : Yes.App);
        var isOfNumber = Yes.Keys.Replicas is not null;
        var isOfVersions = Yes.Keys.Versions is not null;
        return stated switch
        {
            _ when Holds(Yes) || Holds(WantsNumber) => true,
            _ when Holds(No) => false,
            { Replicas: { } replicas } when isOfNumber && replicas == AppReplicas.Any => true,
            { Replicas.IsFixed: true } when No.Keys.Replicas is not null => false,
            { Replicas.Count: not null } when WantsNumber is not null => false,
            { Versions: AppVersions.Mixed } when isOfVersions => true,
            { GangSize: { } size } when Yes.Keys.GangSize is { } needed => size >= needed,
            _ => null,
        };

        bool Holds(AppStatement? answer) =>
            answer is not null && answer.Keys.Over(stated) == stated;
    }
}
